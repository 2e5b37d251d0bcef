package rules

import (
	"net/http"
	"sync"

	"pogod/internal/parse"
)

// maxGateFiles is how many htpasswd files Gates remembers. It then forgets all.
const maxGateFiles = 100

// Gates applies Auth and Allow of rules that are found while a request is answered. It may be used by several
// goroutines.
type Gates struct {
	checks *checker

	mu    sync.Mutex // guards files
	files map[string]*Users
}

// NewGates returns Gates that share one bound on the checks of passwords.
func NewGates() *Gates { return &Gates{checks: newChecker(), files: map[string]*Users{}} }

// Admit sets the status of d if the visitor may not pass a rule. Only Auth, Realm and Allow count.
func (g *Gates) Admit(d *Decision, rule Rule, r *Request) {
	c := &compiled{Rule: rule}
	if err := parseAll(&c.allowed, "allow", rule.Allow, parse.Network); err != nil {
		d.Status, d.Err = http.StatusForbidden, err
		return
	}
	if rule.Auth != "" {
		c.users = g.users(rule.Auth)
	}
	d.Private = true
	d.admit(c, r)
}

func (g *Gates) users(file string) *Users {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.files[file] == nil {
		if len(g.files) == maxGateFiles {
			clear(g.files)
		}
		g.files[file] = newUsers(file, g.checks)
	}
	return g.files[file]
}
