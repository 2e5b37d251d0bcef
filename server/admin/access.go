package admin

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/stranger"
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
	token = newSecret("pogod_")
	sum := sha256.Sum256([]byte(token))
	return token, hashPrefix + hex.EncodeToString(sum[:])
}

func newSecret(prefix string) string {
	var b [32]byte
	_, _ = rand.Read(b[:]) // never fails
	return prefix + base64.RawURLEncoding.EncodeToString(b[:])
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
	// Bearers are the holders of tokens. If there are any, every path except /healthz, /readyz and those
	// for signing in requires a token or a session.
	Bearers []Bearer
	// Open lets every client do everything, if there are no bearers and only this machine can reach
	// the listener. Otherwise, without bearers, clients see only health, status and metrics.
	Open bool
	// Closed requires a token even if there are no bearers, so that nobody has one. It overrules Open.
	Closed bool
}

// Within returns what both a and limit allow. No client may do more with it than with either of them.
func (a *Access) Within(limit Access) Access {
	both := Access{Open: a.Open && limit.Open, Closed: a.needsToken() || limit.needsToken()}
	for _, b := range a.Bearers {
		other, _ := limit.holderOfHash(b.Hash)
		b.Role = lesser(b.Role, other.Role)
		if b.Role > 0 {
			both.Bearers = append(both.Bearers, b)
		}
	}
	return both
}

// needsToken says whether status and metrics need a token too.
func (a *Access) needsToken() bool { return a.Closed || len(a.Bearers) > 0 }

// holderOf returns the holder of a token.
func (a *Access) holderOf(token string) (holder Bearer, known bool) {
	return a.holderOfHash(sha256.Sum256([]byte(token)))
}

func (a *Access) holderOfHash(sum [sha256.Size]byte) (holder Bearer, known bool) {
	for _, b := range a.Bearers { // compare all, so that the timing reveals nothing
		if subtle.ConstantTimeCompare(sum[:], b.Hash[:]) == 1 {
			holder, known = b, true
		}
	}
	return holder, known
}

// SetAccess sets who may use the server. It may be called at any time. Until then, Access is zero. The sessions and
// links of a token end if it is gone, or has another role.
func (s *Server) SetAccess(a Access) {
	s.access.Store(&a)
	s.sessions.keep(s.holds)
	s.links.keep(s.holds)
}

// isOpen says whether every client of a TCP listener may do everything.
func (s *Server) isOpen() bool {
	a := s.access.Load()
	return a.Open && !a.needsToken() && s.loopback
}

// caller is who has made a call, and with which role.
type caller struct {
	Bearer
	session    *grant // nil: the call has none
	passedOnBy string // the name of the sender who asks for this user; "": the caller is the sender
}

// anyoneIfOpen is each client of an open server.
var anyoneIfOpen = Bearer{Name: "anyone", Role: RoleAdmin}

// Why a sender is not known.
var (
	errNoToken = fail(fasthttp.StatusUnauthorized,
		"a token is needed, as Authorization: Bearer TOKEN; commands read it from --token-file or POGOD_TOKEN")
	errWrongToken = fail(fasthttp.StatusUnauthorized,
		"this token is not known here: it must be listed in [admin] tokens")
	errSessionEnded = fail(fasthttp.StatusUnauthorized, "this session has ended, or is of another node: sign in again")
)

// sender returns who sent a request, or one of the errors above.
func (s *Server) sender(h *fasthttp.RequestHeader) (caller, error) {
	switch {
	case s.ln == nil:
		return caller{Bearer: Bearer{Name: "the socket", Role: RoleApp}}, nil
	case s.socket:
		return caller{Bearer: Bearer{Name: "the socket", Role: RoleAdmin}}, nil
	}

	access := s.access.Load()
	scheme, token, _ := strings.Cut(string(h.Peek("Authorization")), " ")
	token, given := strings.TrimSpace(token), strings.EqualFold(scheme, "Bearer")
	if holder, known := access.holderOf(token); given && known {
		return caller{Bearer: holder}, nil
	}
	if given && strings.HasPrefix(token, sessionPrefix) {
		if g := s.sessions.find(token); s.holds(g) {
			return g.caller(), nil
		}
		return caller{}, errSessionEnded
	}

	switch {
	case s.isOpen():
		return caller{Bearer: anyoneIfOpen}, nil
	case !access.needsToken():
		return caller{Bearer: Bearer{Name: "anyone"}}, nil
	case given:
		return caller{}, errWrongToken
	}
	return caller{}, errNoToken
}

// refuseUnknown refuses a call whose sender is not known, for that reason. It lets those through who come to sign in.
func (s *Server) refuseUnknown(c *call, reason error) error {
	answer := &c.http.Response.Header
	asks := c.path == SessionPath && (c.http.IsGet() || c.http.IsHead())
	signsIn := c.path == SessionPath && c.http.IsPost()

	switch {
	case errors.Is(reason, errWrongToken):
		return s.refuseWrong(c, reason)
	case signsIn, asks && errors.Is(reason, errNoToken):
		return nil
	case errors.Is(reason, errSessionEnded):
		// Forgotten tabs are no attack. They are neither counted nor held, and give up their connections.
		answer.SetConnectionClose()
		answer.Set("WWW-Authenticate", invalidToken)
	default:
		answer.Set("WWW-Authenticate", `Bearer realm="pogod"`)
	}
	return reason
}

const invalidToken = `Bearer realm="pogod", error="invalid_token"`

// refuseWrong returns the error for a wrong token or code. It does so late if its network has sent many.
func (s *Server) refuseWrong(c *call, err error) error {
	ctx := c.http
	if s.failures.Add(stranger.NetworkOf(ctx.RemoteAddr()), time.Now()) {
		stranger.Hold(connOf(ctx).ctx) // a displaced connection must free its goroutine at once
	} else {
		s.log.Warn("a wrong token", "from", ctx.RemoteAddr().String(),
			"method", plainText(string(ctx.Method()), maxName), "path", c.loggedPath())
	}
	ctx.Response.Header.Set("WWW-Authenticate", invalidToken)
	return err
}
