package admin

import (
	"fmt"
	"slices"

	"github.com/valyala/fasthttp"
)

// Role says what a client may do. RoleOperate includes RoleRead and RoleApp, and RoleAdmin includes all.
type Role int

// The roles. No token has the zero role, which sees only health, status and metrics.
const (
	RoleRead    Role = iota + 1 // read everything, including payloads
	RoleOperate                 // change queues, reload PHP
	RoleAdmin                   // change the members of the cluster, correct payloads
	RoleApp                     // what the PHP functions do, and nothing else
)

var roleNames = []string{RoleRead: "read", RoleOperate: "operate", RoleAdmin: "admin", RoleApp: "app"}

// String returns the role's name.
func (r Role) String() string { return roleNames[r] }

// ParseRole reads what String returned.
func ParseRole(name string) (Role, error) {
	if r := Role(slices.Index(roleNames, name)); r >= RoleRead {
		return r, nil
	}
	return 0, fmt.Errorf("a role is app, read, operate or admin, not %q", name)
}

// lesser returns the one of two roles that the other includes, or the zero role if neither includes the other.
func lesser(a, b Role) Role {
	switch {
	case a.includes(b):
		return b
	case b.includes(a):
		return a
	}
	return 0
}

func (r Role) includes(other Role) bool {
	return r == other || r == RoleAdmin || (r == RoleOperate && other != RoleAdmin)
}

// roles is the set of roles that may use a route. The zero set has none.
type roles uint8

const (
	admins    roles = 1 << RoleAdmin
	operators       = admins | 1<<RoleOperate
	readers         = operators | 1<<RoleRead
	onlookers       = readers | 1<<0 // also the zero role
	app       roles = 1 << RoleApp
	everybody       = onlookers | app // needs no token, even if there are tokens
)

// A route adds these to its roles, where they apply.
const (
	longBody  roles = 1 << 5 // beside withBody: the body may be as long as that of a push
	firstHand roles = 1 << 6 // not for a role that an application has passed on
	withBody  roles = 1 << 7 // the change reads c.body, of at most maxBody; all others refuse a body
)

func (set roles) has(r Role) bool { return set&(1<<r) != 0 }

// atLeast returns the roles that include RoleRead, or RoleOperate.
func atLeast(r Role) roles {
	if r == RoleRead {
		return readers
	}
	return operators
}

// least is the lowest role of an operator that a set has.
func (set roles) least() Role {
	for _, r := range []Role{RoleRead, RoleOperate} {
		if set.has(r) {
			return r
		}
	}
	return RoleAdmin
}

// The parameters that RoleApp may send. Filters are not among them, because no PHP function has one.
var (
	appReads   = []string{"pretty", "state", "limit", "cursor", "queue", "order"}
	appChanges = []string{"pretty"}
)

// authorize refuses a call whose sender lacks the role for its route.
func (s *Server) authorize(c *call) error {
	allowed := c.allowed()
	passedOn := c.who.passedOnBy != ""
	switch {
	case passedOn && allowed&firstHand != 0:
		return fail(fasthttp.StatusForbidden, "this cannot be done through an application: use pogod's commands")
	case allowed.has(c.who.Role):
		return nil
	case passedOn || c.who.session != nil:
		return fail(fasthttp.StatusForbidden, "you have the role %s, but this request needs %s",
			c.who.Role, allowed.least())
	case c.who.Role == 0:
		return fail(fasthttp.StatusForbidden,
			"without a token this address shows only /healthz, /readyz, /status and /metrics: "+
				`use the node's socket, as pogod's commands do on its machine, `+
				`or a token from "pogod admin token"`)
	case s.ln == nil:
		return fail(fasthttp.StatusForbidden, "[node] socket gives the role app, but this request needs %s: "+
			"use [admin] socket, as pogod's commands do", allowed.least())
	}
	return fail(fasthttp.StatusForbidden, "the token %s has the role %s, but this request needs %s",
		c.who.Name, c.who.Role, allowed.least())
}

// allowed returns the roles of the call's route, without those that may not send its parameters.
func (c *call) allowed() roles {
	args, known := c.http.QueryArgs(), appChanges
	switch {
	case c.route == nil && c.path != "/status" && c.path != "/metrics": // they may learn the methods of the path
		return readers | app
	case c.route == nil:
		return everybody
	case c.path == "/status" && args.Has("hash"): // a hash reads the whole state
		return readers
	case c.path == LocksPath:
		known = []string{"pretty", "prefix", "cursor", "limit"}
	case c.path == HolderPath:
		known = []string{"pretty", "name"}
	case c.path == valuePath:
		known = []string{"pretty", "key"}
	case c.route.method == "GET":
		known = appReads
	}

	for key := range args.All() {
		if !slices.Contains(known, string(key)) {
			return c.route.roles &^ app
		}
	}
	return c.route.roles
}
