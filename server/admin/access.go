package admin

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"log/slog"
	"mime"
	"net/url"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/server/stranger"
)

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
// who may connect.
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
	case s.ln == nil:
		return Bearer{Name: "the socket", Role: RoleApp}, false, true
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

// audit logs a request for a change, and its outcome. What an application does all day is only for debugging.
func (s *Server) audit(c *call) {
	ctx, level := c.http, slog.LevelInfo
	if c.who.Role == RoleApp && c.route.isRoutine() {
		level = slog.LevelDebug
	}
	if ctx.IsGet() || ctx.IsHead() || !s.log.Enabled(s.ctx, level) {
		return
	}

	who, from := c.who.Name, ctx.RemoteAddr().String()
	if s.socket {
		who, from = peer(ctx.Conn()), "the socket"
	}
	line := []any{
		"who", who, "from", from, "method", string(ctx.Method()),
		"path", string(ctx.URI().PathOriginal()), "status", ctx.Response.StatusCode(),
	}
	s.log.Log(s.ctx, level, "asked for a change", append(line, c.details...)...)
}
