package api

import (
	"fmt"
	"slices"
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

// Lesser returns the one of two roles that the other includes, or the zero role if neither includes the other.
func Lesser(a, b Role) Role {
	switch {
	case a.Includes(b):
		return b
	case b.Includes(a):
		return a
	}
	return 0
}

// Includes says whether a role may do all that the other may.
func (r Role) Includes(other Role) bool {
	return r == other || r == RoleAdmin || (r == RoleOperate && other != RoleAdmin)
}

// Roles is the set of roles that may use a route.
type Roles uint8

// The sets from which a route's roles are made.
const (
	Admins    Roles = 1 << RoleAdmin
	Operators       = Admins | 1<<RoleOperate
	Readers         = Operators | 1<<RoleRead
	App       Roles = 1 << RoleApp
	Guests    Roles = 1 << 0 // clients without a token, who have the zero role
	Everybody       = Readers | App | Guests
)

// Has says whether a role is in the set.
func (set Roles) Has(r Role) bool { return set&(1<<r) != 0 }

// Least returns the lowest of the roles read, operate and admin that the set has.
func (set Roles) Least() Role {
	for _, r := range []Role{RoleRead, RoleOperate} {
		if set.Has(r) {
			return r
		}
	}
	return RoleAdmin
}

// appReads are the parameters that RoleApp may send with a GET. No PHP function has a filter, so none is here.
func appReads() []string { return []string{"state", "limit", "cursor", "queue", "order"} }

// RolesFor returns those of the route's roles that may send a parameter.
func (r *Route) RolesFor(parameter string) Roles {
	allowed := r.Roles
	if parameter != Pretty.Name && !slices.Contains(r.AppQuery, parameter) {
		allowed &^= App
	}
	for _, p := range r.Query {
		if p.Name == parameter && p.Roles != 0 {
			allowed &= p.Roles
		}
	}
	return allowed
}
