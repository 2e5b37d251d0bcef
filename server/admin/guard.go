package admin

import (
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/unauthenticated"
	"pogod/server/api"
	"pogod/server/call"
)

// place is where a server listens.
type place int

const (
	onTCP         place = iota // a token or a session gives the role
	onAdminSocket              // everybody has the role admin
	onNodeSocket               // everybody has the role app
)

// guard finds out who has sent a request, and refuses those who may not use its route.
type guard struct {
	place    place
	loopback bool // only this machine can reach the server, so Host is checked
	log      *slog.Logger

	access   atomic.Pointer[Access]
	failures unauthenticated.Failures // wrong tokens
	sessions grants
	links    grants
	now      func() time.Time // for their expiry
}

// setAccess ends the sessions and links of a token that is gone, or has another role.
func (g *guard) setAccess(a Access) {
	g.access.Store(&a)
	g.sessions.keep(g.holds)
	g.links.keep(g.holds)
}

// isOpen says whether every client of a TCP listener may do everything.
func (g *guard) isOpen() bool {
	a := g.access.Load()
	return a.Open && !a.needsToken() && g.loopback
}

// holds says whether a grant is still good: it has not expired, and its maker could make it again. It is false for nil.
func (g *guard) holds(granted *grant) bool {
	if granted == nil || !g.now().Before(granted.expires) {
		return false
	}
	same := func(b api.Bearer) bool { return b.Hash == granted.maker.Hash && b.Role == granted.maker.Role }
	stillOpen := granted.maker == anyoneIfOpen && g.isOpen()
	return granted.local || stillOpen || slices.ContainsFunc(g.access.Load().Bearers, same)
}

// anyoneIfOpen is each client of an open server.
var anyoneIfOpen = api.Bearer{Name: "anyone", Role: api.RoleAdmin}

// Why a sender is not known.
var (
	errNoToken = call.Fail(fasthttp.StatusUnauthorized,
		"a token is needed, as Authorization: Bearer TOKEN; commands read it from --token-file or POGOD_TOKEN")
	errWrongToken = call.Fail(fasthttp.StatusUnauthorized,
		"this token is not known here: it must be listed in [admin] tokens")
	errSessionEnded = call.Fail(fasthttp.StatusUnauthorized,
		"this session has ended, or is of another node: sign in again")
)

// sender returns who sent a request, or one of the errors above.
func (g *guard) sender(h *fasthttp.RequestHeader) (call.Caller, error) {
	switch {
	case g.place == onNodeSocket:
		return call.Caller{Bearer: api.Bearer{Name: "the socket", Role: api.RoleApp}}, nil
	case g.place == onAdminSocket:
		return call.Caller{Bearer: api.Bearer{Name: "the socket", Role: api.RoleAdmin}}, nil
	}

	access := g.access.Load()
	token, given := bearerToken(h)
	if bearer, known := access.bearerOf(token); given && known {
		return call.Caller{Bearer: bearer}, nil
	}
	if given && strings.HasPrefix(token, sessionPrefix) {
		if granted := g.sessions.find(token); g.holds(granted) {
			return granted.caller(), nil
		}
		return call.Caller{}, errSessionEnded
	}

	switch {
	case g.isOpen():
		return call.Caller{Bearer: anyoneIfOpen}, nil
	case !access.needsToken():
		return call.Caller{Bearer: api.Bearer{Name: "anyone"}}, nil
	case given:
		return call.Caller{}, errWrongToken
	}
	return call.Caller{}, errNoToken
}

func bearerToken(h *fasthttp.RequestHeader) (token string, given bool) {
	scheme, token, _ := strings.Cut(string(h.Peek("Authorization")), " ")
	return strings.TrimSpace(token), strings.EqualFold(scheme, "Bearer")
}

// refuseUnknown refuses a call whose sender is not known, for that reason. It lets those through who come to sign in.
func (g *guard) refuseUnknown(c *incoming, reason error) error {
	answer := &c.HTTP.Response.Header
	asks := c.path == api.OpenSession.Path && (c.HTTP.IsGet() || c.HTTP.IsHead())
	signsIn := c.path == api.OpenSession.Path && c.HTTP.IsPost()

	switch {
	case errors.Is(reason, errWrongToken):
		return g.refuseWrong(&c.Call, reason)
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
func (g *guard) refuseWrong(c *call.Call, err error) error {
	ctx := c.HTTP
	if g.failures.Add(unauthenticated.NetworkOf(ctx.RemoteAddr()), time.Now()) {
		unauthenticated.Hold(connOf(ctx).ctx) // a displaced connection must free its goroutine at once
	} else {
		g.log.Warn("a wrong token", "from", ctx.RemoteAddr().String(),
			"method", call.PlainText(string(ctx.Method()), maxName), "path", loggedPath(ctx))
	}
	ctx.Response.Header.Set("WWW-Authenticate", invalidToken)
	return err
}

// authorize refuses a call whose sender lacks the role for its route.
func (g *guard) authorize(c *incoming) error {
	allowed := c.allowed()
	passedOn := c.Who.PassedOnBy != ""
	switch {
	case passedOn && c.Route != nil && c.Route.Direct:
		return call.Fail(fasthttp.StatusForbidden, "this cannot be done through an application: use pogod's commands")
	case allowed.Has(c.Who.Role):
		return nil
	case passedOn || c.Who.Session != nil:
		return call.Fail(fasthttp.StatusForbidden, "you have the role %s, but this request needs %s",
			c.Who.Role, allowed.Least())
	case c.Who.Role == 0:
		return call.Fail(fasthttp.StatusForbidden,
			"without a token this address shows only /healthz, /readyz, /status and /metrics: "+
				`use the node's socket, as pogod's commands do on its machine, `+
				`or a token from "pogod admin token"`)
	case g.place == onNodeSocket:
		return call.Fail(fasthttp.StatusForbidden, "[node] socket gives the role app, but this request needs %s: "+
			"use [admin] socket, as pogod's commands do", allowed.Least())
	}
	return call.Fail(fasthttp.StatusForbidden, "the token %s has the role %s, but this request needs %s",
		c.Who.Name, c.Who.Role, allowed.Least())
}

// allowed returns the roles of the request's route, without those that may not send its parameters.
func (c *incoming) allowed() api.Roles {
	switch { // without a route, these may learn which methods the path has
	case c.Route == nil && (c.path == api.GetStatus.Path || c.path == api.GetMetrics.Path):
		return api.Everybody
	case c.Route == nil:
		return api.Readers | api.App
	}

	allowed := c.Route.Roles
	for name := range c.HTTP.QueryArgs().All() {
		allowed &= c.Route.RolesFor(string(name))
	}
	return allowed
}
