package admin

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"mime"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/stranger"
)

// Role says what a client may do. Each role includes the roles before it.
type Role int

// The roles. No token has the zero role, which sees only health, status and metrics.
const (
	RoleRead    Role = iota + 1 // read everything, including payloads
	RoleOperate                 // change queues, reload PHP
	RoleAdmin                   // change the members of the cluster
)

var roleNames = []string{RoleRead: "read", RoleOperate: "operate", RoleAdmin: "admin"}

// String returns the role's name.
func (r Role) String() string { return roleNames[r] }

// ParseRole reads what String returned.
func ParseRole(name string) (Role, error) {
	if r := Role(slices.Index(roleNames, name)); r >= RoleRead {
		return r, nil
	}
	return 0, fmt.Errorf("a role is read, operate or admin, not %q", name)
}

// Bearer is the holder of a token. The token itself is not stored.
type Bearer struct {
	Name string
	Role Role
	Hash [sha256.Size]byte // of the token
}

// hashPrefix says how a token was hashed. A fast hash is safe, because a token is 256 random bits.
const hashPrefix = "sha256:"

// NewToken makes a token, and the text of its hash for the configuration.
func NewToken() (token, hash string) {
	var b [32]byte
	_, _ = rand.Read(b[:]) // never fails
	token = "pogod_" + base64.RawURLEncoding.EncodeToString(b[:])
	sum := sha256.Sum256([]byte(token))
	return token, hashPrefix + hex.EncodeToString(sum[:])
}

// NewBearer makes a Bearer from the values in the configuration.
func NewBearer(name, role, hash string) (Bearer, error) {
	r, err := ParseRole(role)
	if err != nil {
		return Bearer{}, err
	}

	digits, ok := strings.CutPrefix(hash, hashPrefix)
	sum, err := hex.DecodeString(digits)
	if !ok || err != nil || len(sum) != sha256.Size {
		return Bearer{}, errors.New(
			`the hash of a token is "sha256:" and 64 hexadecimal digits, as "pogod admin token" prints it`)
	}
	return Bearer{name, r, [sha256.Size]byte(sum)}, nil
}

// Access says who may use a server that listens on TCP. On a unix socket the file's mode decides
// who may connect, and they may do everything.
type Access struct {
	// Bearers are the holders of tokens. If there are any, every path except /healthz and /readyz
	// requires a token.
	Bearers []Bearer
	// Open lets every client do everything, if there are no bearers and only this machine can reach
	// the listener. Otherwise, without bearers, clients see only health, status and metrics.
	Open bool
}

// SetAccess sets who may use the server. It may be called at any time. Until then, Access is zero.
func (s *Server) SetAccess(a Access) { s.access.Store(&a) }

// bearer returns who sent a request. ok is false if it needs a token and has no valid one;
// given says whether it has one at all.
func (s *Server) bearer(h *fasthttp.RequestHeader) (who Bearer, given, ok bool) {
	access := s.access.Load()
	switch {
	case s.socket:
		return Bearer{Name: "the socket", Role: RoleAdmin}, false, true
	case len(access.Bearers) == 0 && access.Open && s.loopback:
		return Bearer{Name: "anyone", Role: RoleAdmin}, false, true
	case len(access.Bearers) == 0:
		return Bearer{Name: "anyone"}, false, true
	}

	scheme, token, _ := strings.Cut(string(h.Peek("Authorization")), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return Bearer{}, false, false
	}

	sum := sha256.Sum256([]byte(strings.TrimSpace(token)))
	for _, b := range access.Bearers { // compare all, so that the timing reveals nothing
		if subtle.ConstantTimeCompare(sum[:], b.Hash[:]) == 1 {
			who, ok = b, true
		}
	}
	return who, true, ok
}

// authenticate sets c.who, or refuses a call without a valid token.
func (s *Server) authenticate(c *call) error {
	ctx := c.http
	who, given, ok := s.bearer(&ctx.Request.Header)
	if ok {
		c.who = who
		return nil
	}

	if !given {
		ctx.Response.Header.Set("WWW-Authenticate", `Bearer realm="pogod"`)
		return fail(fasthttp.StatusUnauthorized, "a token is needed, as Authorization: Bearer TOKEN; "+
			"commands read it from --token-file or POGOD_TOKEN")
	}

	if s.failures.Add(stranger.NetworkOf(ctx.RemoteAddr()), time.Now()) {
		stranger.Hold(connOf(ctx).ctx) // a displaced connection must free its goroutine at once
	} else {
		s.log.Warn("a wrong token", "from", ctx.RemoteAddr().String(), "method", string(ctx.Method()),
			"path", string(ctx.URI().PathOriginal()))
	}
	ctx.Response.Header.Set("WWW-Authenticate", `Bearer realm="pogod", error="invalid_token"`)
	return fail(fasthttp.StatusUnauthorized, "this token is not known here: it must be listed in [admin] tokens")
}

// authorize refuses a call whose sender lacks the role for it. path is that of its route.
func authorize(c *call, path string) error {
	switch role := neededRole(c.http, path); {
	case c.who.Role >= role:
		return nil
	case c.who.Role == 0:
		return fail(fasthttp.StatusForbidden,
			"without a token this address shows only /healthz, /readyz, /status and /metrics: "+
				`use the node's socket, as pogod's commands do on its machine, `+
				`or a token from "pogod admin token"`)
	default:
		return fail(fasthttp.StatusForbidden, "the token %s has the role %s, but this request needs %s",
			c.who.Name, c.who.Role, role)
	}
}

func neededRole(ctx *fasthttp.RequestCtx, path string) Role {
	switch {
	case path == "/metrics" || path == "/status" && !ctx.QueryArgs().Has("hash"): // a hash reads the whole state
		return 0
	case ctx.IsGet() || ctx.IsHead():
		return RoleRead
	case strings.HasPrefix(path, "/api/v1/cluster/"):
		return RoleAdmin
	}
	return RoleOperate
}

// checkCrossSite keeps the pages of other sites from changing anything. A browser sends such a page's Origin.
// It also sends this Content-Type only after a preflight request, which is never granted.
func checkCrossSite(h *fasthttp.RequestHeader) error {
	for _, o := range h.PeekAll("Origin") {
		if u, err := url.Parse(string(o)); err != nil || !local(u.Host) {
			return fail(fasthttp.StatusForbidden,
				"pages of other sites may not do this: send no Origin, or use a page on localhost")
		}
	}
	if kind, _, err := mime.ParseMediaType(string(h.ContentType())); err != nil || kind != "application/json" {
		return fail(fasthttp.StatusUnsupportedMediaType, "the request must have Content-Type: application/json")
	}
	return nil
}

// audit logs a request for a change, and its outcome.
func (s *Server) audit(ctx *fasthttp.RequestCtx, who Bearer) {
	if ctx.IsGet() || ctx.IsHead() {
		return
	}
	from := ctx.RemoteAddr().String()
	if s.socket {
		who.Name, from = peer(connOf(ctx)), "the socket"
	}
	s.log.Info("asked for a change", "who", who.Name, "from", from, "method", string(ctx.Method()),
		"path", string(ctx.URI().PathOriginal()), "status", ctx.Response.StatusCode())
}
