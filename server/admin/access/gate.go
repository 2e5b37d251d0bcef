// Package access decides who may use a running node: which tokens its admin endpoint takes, and which credentials of
// worker nodes it refuses. Access ends as soon as the configuration is read, and begins only with a reload that
// succeeds.
package access

import (
	"fmt"
	"slices"
	"sync"

	"pogod/server/admin"
	"pogod/server/api"
	"pogod/server/config"
)

// Rights is all access that a configuration gives, and that a reload can change.
type Rights struct {
	admin   admin.Access // to [admin] listen
	revoked []string     // names of credentials of worker nodes, sorted
}

// RightsOf returns what file allows on a node that runs with the listener and the flags of running.
func RightsOf(file, running *config.Config) (Rights, error) {
	r := Rights{revoked: slices.Sorted(slices.Values(file.Cluster.Revoked))}
	for _, t := range file.Admin.Tokens {
		b, err := api.NewBearer(t.Name, t.Role, t.Hash)
		if err != nil {
			return Rights{}, fmt.Errorf("[admin] tokens: %q: %w", t.Name, err)
		}
		r.admin.Bearers = append(r.admin.Bearers, b)
	}

	// The listener stays until a restart. It lets others in without a token only if a start with file would.
	othersMayLook := running.Admin.Insecure && file.Admin.IsExposed()
	r.admin.Closed = len(r.admin.Bearers) > 0 || (running.Admin.IsExposed() && !othersMayLook)
	r.admin.Open = !r.admin.Closed && file.Node.Mode == config.ModeDevelopment
	return r, nil
}

// within returns what both r and limit allow.
func (r Rights) within(limit Rights) Rights {
	revoked := slices.Concat(r.revoked, limit.revoked)
	slices.Sort(revoked)
	return Rights{r.admin.Within(limit.admin), slices.Compact(revoked)}
}

// differingKeys names the lists in which r and other differ.
func (r Rights) differingKeys(other Rights) (keys []string) {
	if !slices.Equal(r.admin.Bearers, other.admin.Bearers) {
		keys = append(keys, "[admin] tokens")
	}
	if !slices.Equal(r.revoked, other.revoked) {
		keys = append(keys, "[cluster] revoked")
	}
	return keys
}

func (r Rights) equal(other Rights) bool {
	return len(r.differingKeys(other)) == 0 && r.admin.Closed == other.admin.Closed && r.admin.Open == other.admin.Open
}

// Gate holds the rights that are in effect. Every reading of the file withdraws at once what the file does not allow.
// Only a reload that succeeds grants more, and nothing that was withdrawn while it ran.
type Gate struct {
	mu       sync.Mutex    // guards the following
	server   *admin.Server // of [admin] listen; nil: there is none yet
	granted  Rights        // by the file of the start, or of the last reload that has succeeded
	inEffect Rights        // granted, without what was withdrawn
	limit    *Rights       // what every reading since Begin has allowed; nil: there was none
}

// Guard makes a server follow the rights in effect.
func (g *Gate) Guard(s *admin.Server) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.server = s
	g.setLocked(g.inEffect)
}

// Withdraw ends all access that file does not allow, and reports whether there was any.
func (g *Gate) Withdraw(file Rights) bool {
	g.mu.Lock()
	defer g.mu.Unlock()

	limit := file
	if g.limit != nil {
		limit = g.limit.within(file)
	}
	g.limit = &limit

	before := g.inEffect
	g.setLocked(before.within(file))
	return !g.inEffect.equal(before)
}

// Begin is called by the reload that holds the reload lock, before it reads the file.
func (g *Gate) Begin() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.limit = nil
}

// Grant puts file in effect, without what was withdrawn since Begin. It returns the keys whose effect has changed.
func (g *Gate) Grant(file Rights) (keys []string) {
	g.mu.Lock()
	defer g.mu.Unlock()

	g.granted = file
	if g.limit != nil {
		file = file.within(*g.limit)
	}
	keys = file.differingKeys(g.inEffect)
	g.setLocked(file)
	return keys
}

func (g *Gate) setLocked(r Rights) {
	g.inEffect = r
	if g.server != nil {
		g.server.SetAccess(r.admin)
	}
}

// HasWithdrawn reports whether the node allows less than the configuration that it runs with.
func (g *Gate) HasWithdrawn() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return !g.inEffect.equal(g.granted)
}

// Revoked returns the names of the credentials that are refused. The caller must not change them.
func (g *Gate) Revoked() []string {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.inEffect.revoked
}
