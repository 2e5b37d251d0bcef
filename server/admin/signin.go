package admin

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/valyala/fasthttp"
)

// The paths of signing in.
const (
	SessionPath = "/api/v1/session"       // GET, POST, DELETE
	LinksPath   = "/api/v1/session/links" // POST ?role=
)

// Identity is the answer of a GET of SessionPath.
type Identity struct {
	Name    string `json:"name"`
	Role    string `json:"role"`    // "": the caller must sign in
	Session bool   `json:"session"` // the caller can sign out
	Tokens  bool   `json:"tokens"`  // the node has tokens to sign in with
}

// Session is the answer of a POST to SessionPath.
type Session struct {
	Secret    string    `json:"secret"` // is sent like a token
	Name      string    `json:"name"`
	Role      string    `json:"role"`
	ExpiresAt time.Time `json:"expires_at"`
}

// SignedOut is the answer of a DELETE of SessionPath.
type SignedOut struct {
	SignedOut bool `json:"signed_out"` // false: the caller had no session
}

// Link is the answer of LinksPath.
type Link struct {
	Code      string    `json:"code"` // signs in once, at this node
	Role      string    `json:"role"`
	ExpiresAt time.Time `json:"expires_at"`

	Dashboard string `json:"dashboard"` // its URL, if no proxy or tunnel is in between
	Listen    string `json:"listen"`    // the address that the endpoint is bound to
	Open      bool   `json:"open"`      // nobody needs to sign in there
}

// SignInAt makes the links that a socket gives out work at tcp, where browsers ask. Call it before Serve.
func (s *Server) SignInAt(tcp *Server) { s.front = tcp }

func (s *Server) sessionRoutes() []route {
	return []route{
		{"GET", SessionPath, everybody, statusTimeout, s.identity},
		{"POST", SessionPath, onlookers | firstHand | withBody, statusTimeout, s.signIn},
		{"DELETE", SessionPath, readers | firstHand, statusTimeout, s.signOut},
		{"POST", LinksPath, readers | firstHand, statusTimeout, s.newLink},
	}
}

func (s *Server) identity(c *call) (any, error) {
	doc := Identity{
		Role: c.who.Role.String(), Session: c.who.session != nil, Tokens: len(s.front.access.Load().Bearers) > 0,
	}
	if c.who.Role > 0 {
		doc.Name = s.nameOf(c)
	}
	return doc, nil
}

func (s *Server) signIn(c *call) (any, error) {
	var shown struct{ Token, Code string }
	d := json.NewDecoder(bytes.NewReader(c.body))
	d.DisallowUnknownFields()
	if !json.Valid(c.body) || d.Decode(&shown) != nil || (shown.Token == "") == (shown.Code == "") {
		return nil, badRequest(`the body must be {"token":"..."}, or {"code":"..."} with the code of a link`)
	}

	redeem := s.redeemToken
	if shown.Code != "" {
		redeem = s.redeemCode
	}
	g, err := redeem(c, strings.TrimSpace(cmp.Or(shown.Token, shown.Code)))
	if err != nil {
		return nil, err
	}

	secret := newSecret(sessionPrefix)
	g.expires = s.now().Add(sessionLife)
	c.who = s.front.sessions.add(secret, g).caller() // for the log
	return Session{secret, g.maker.Name, g.role.String(), g.expires.UTC()}, nil
}

func (s *Server) redeemToken(c *call, token string) (grant, error) {
	holder, known := s.front.access.Load().holderOf(token)
	switch {
	case !known:
		return grant{}, s.refuseWrong(c, errWrongToken)
	case holder.Role == RoleApp:
		return grant{}, fail(fasthttp.StatusForbidden, "the token %s has the role app, which cannot sign in: "+
			"use a token with the role read or operate", holder.Name)
	}
	return grant{maker: holder, role: min(holder.Role, RoleOperate)}, nil
}

func (s *Server) redeemCode(c *call, code string) (grant, error) {
	link := s.front.links.find(code)
	if !s.front.holds(link) || !s.front.links.remove(link) {
		return grant{}, s.refuseWrong(c, fail(fasthttp.StatusUnauthorized,
			`this link was used, has expired, or is for another node: make a new one with "pogod dashboard"`))
	}
	return *link, nil
}

func (s *Server) signOut(c *call) (any, error) {
	return SignedOut{c.who.session != nil && s.sessions.remove(c.who.session)}, nil
}

func (s *Server) newLink(c *call) (any, error) {
	most := min(c.who.Role, RoleOperate)
	role := most
	parse := func(text string) (Role, bool) {
		r, err := ParseRole(strings.ToLower(text))
		return r, err == nil && r <= RoleOperate
	}
	if err := readOnce(c, "role", "read or operate", &role, parse); err != nil {
		return nil, err
	}

	switch {
	case c.who.session != nil: // or it would never end
		return nil, fail(fasthttp.StatusForbidden, `a session cannot make links: use a token, or "pogod dashboard"`)
	case role > most:
		return nil, fail(fasthttp.StatusForbidden, "the token %s has the role %s, and cannot make a link for %s",
			c.who.Name, c.who.Role, role)
	}

	code := newSecret("")
	g := grant{maker: c.who.Bearer, local: s.socket, byLink: true, role: role, expires: s.now().Add(linkLife)}
	g.maker.Name = s.nameOf(c)
	s.front.links.add(code, g)
	c.record("for", role.String())

	return Link{
		Code: code, Role: role.String(), ExpiresAt: g.expires.UTC(),
		Dashboard: s.front.DashboardURL(), Listen: s.front.Addr().String(), Open: s.front.isOpen(),
	}, nil
}

// holds says whether a grant is still good: it has not expired, and its maker could make it again. It is false for nil.
func (s *Server) holds(g *grant) bool {
	if g == nil || !s.now().Before(g.expires) {
		return false
	}
	same := func(b Bearer) bool { return b.Hash == g.maker.Hash && b.Role == g.maker.Role }
	return g.local || g.maker == anyoneIfOpen && s.isOpen() || slices.ContainsFunc(s.access.Load().Bearers, same)
}

// caller returns who has a session.
func (g *grant) caller() caller {
	return caller{Bearer: Bearer{Name: g.maker.Name, Role: g.role}, session: g}
}
