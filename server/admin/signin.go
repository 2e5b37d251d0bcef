package admin

import (
	"cmp"
	"strings"

	"github.com/valyala/fasthttp"

	"pogod/server/api"
	"pogod/server/call"
)

// signIns opens and ends sessions, and makes the links that open one.
type signIns struct {
	guard *guard
	front *Server // the one that browsers reach, and whose guard holds the sessions
}

func (h *signIns) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.WhoAmI, h.identity),
		call.WithReader(api.OpenSession, readSignIn, h.signIn),
		call.Answer(api.SignOut, h.signOut),
		call.Answer(api.CreateSignInLink, h.newLink),
	}
}

func (h *signIns) identity(c *call.Call) (api.Identity, error) {
	doc := api.Identity{
		Role: c.Who.Role.String(), Session: c.Who.Session != nil,
		Tokens: len(h.front.guard.access.Load().Bearers) > 0,
	}
	if c.Who.Role > 0 {
		doc.Name = c.User()
	}
	return doc, nil
}

func readSignIn(c *call.Call) (shown api.SignIn, err error) {
	if !call.Strictly(c.Body, &shown) || (shown.Token == "") == (shown.Code == "") {
		return shown, call.BadRequest(`the body must be {"token":"..."}, or {"code":"..."} with the code of a link`)
	}
	return shown, nil
}

func (h *signIns) signIn(c *call.Call, shown api.SignIn) (api.Session, error) {
	redeem := h.redeemToken
	if shown.Code != "" {
		redeem = h.redeemCode
	}
	g, err := redeem(c, strings.TrimSpace(cmp.Or(shown.Token, shown.Code)))
	if err != nil {
		return api.Session{}, err
	}

	secret := api.NewSecret(sessionPrefix)
	g.expires = h.guard.now().Add(sessionLife)
	c.Who = h.front.guard.sessions.add(secret, g).caller() // for the log
	return api.Session{Secret: secret, Name: g.maker.Name, Role: g.role.String(), ExpiresAt: g.expires.UTC()}, nil
}

func (h *signIns) redeemToken(c *call.Call, token string) (grant, error) {
	bearer, known := h.front.guard.access.Load().bearerOf(token)
	switch {
	case !known:
		return grant{}, h.guard.refuseWrong(c, errWrongToken)
	case bearer.Role == api.RoleApp:
		return grant{}, call.Fail(fasthttp.StatusForbidden, "the token %s has the role app, which cannot sign in: "+
			"use a token with the role read or operate", bearer.Name)
	}
	return grant{maker: bearer, role: min(bearer.Role, api.RoleOperate)}, nil
}

func (h *signIns) redeemCode(c *call.Call, code string) (grant, error) {
	link := h.front.guard.links.find(code)
	if !h.front.guard.holds(link) || !h.front.guard.links.remove(&link.Session) {
		return grant{}, h.guard.refuseWrong(c, call.Fail(fasthttp.StatusUnauthorized,
			`this link was used, has expired, or is for another node: make a new one with "pogod dashboard"`))
	}
	return *link, nil
}

func (h *signIns) signOut(c *call.Call) (api.SignedOut, error) {
	return api.SignedOut{SignedOut: c.Who.Session != nil && h.guard.sessions.remove(c.Who.Session)}, nil
}

func (h *signIns) newLink(c *call.Call) (api.Link, error) {
	most := min(c.Who.Role, api.RoleOperate)
	role := most
	parse := func(text string) (api.Role, bool) {
		r, err := api.ParseRole(strings.ToLower(text))
		return r, err == nil && r <= api.RoleOperate
	}
	if err := call.ReadOnce(c, "role", "read or operate", &role, parse); err != nil {
		return api.Link{}, err
	}

	switch {
	case c.Who.Session != nil: // or it would never end
		return api.Link{}, call.Fail(fasthttp.StatusForbidden,
			`a session cannot make links: use a token, or "pogod dashboard"`)
	case role > most:
		return api.Link{}, call.Fail(fasthttp.StatusForbidden,
			"the token %s has the role %s, and cannot make a link for %s", c.Who.Name, c.Who.Role, role)
	}

	code := api.NewSecret("")
	g := grant{maker: c.Who.Bearer, local: c.OnSocket, role: role, expires: h.guard.now().Add(linkLife)}
	g.ByLink = true
	g.maker.Name = c.User()
	h.front.guard.links.add(code, g)
	c.Record("for", role.String())

	return api.Link{
		Code: code, Role: role.String(), ExpiresAt: g.expires.UTC(),
		Dashboard: h.front.DashboardURL(), Listen: h.front.Addr().String(), Open: h.front.guard.isOpen(),
	}, nil
}

// caller returns who has a session.
func (g *grant) caller() call.Caller {
	return call.Caller{Bearer: api.Bearer{Name: g.maker.Name, Role: g.role}, Session: &g.Session}
}
