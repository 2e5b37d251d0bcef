package rules

import (
	"cmp"
	"fmt"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"
)

// Set is a list of rules that is ready for requests. It may be used by several goroutines.
type Set struct {
	rules   []*compiled
	guards  bool
	folders []string
}

// New compiles a list. It reads no file.
func New(list []Rule) (*Set, error) {
	s := &Set{}
	files := map[string]*Users{}
	checks := newChecker()
	for i, r := range list {
		c, err := compile(r)
		if err != nil {
			return nil, fmt.Errorf("rule %d: %w", i+1, err)
		}
		s.rules = append(s.rules, c)

		if r.Auth != "" && files[r.Auth] == nil {
			files[r.Auth] = newUsers(r.Auth, checks)
		}
		c.users = files[r.Auth]
		if r.IsGuard() {
			s.addGuard(c)
		}
	}
	return s, nil
}

func (s *Set) addGuard(c *compiled) {
	s.guards = true
	for _, p := range c.paths {
		for folder := path.Clean(rooted(p.prefix)); folder != "/"; folder = path.Dir(folder) {
			if !slices.Contains(s.folders, folder) {
				s.folders = append(s.folders, folder)
			}
		}
	}
}

// Request is what rules know of a request.
type Request struct {
	Host   string // in lower case, without a port or a final dot
	Scheme string // "http" or "https", as the visitor sees it
	Port   string // "": the usual one
	Prefix string // escaped: what a proxy has removed from the front of the path
	Method string
	URL    *url.URL
	Client netip.Addr
	// Claimed is the visitor for whom Client says that it is a proxy, though nobody trusts it; or else invalid. It must be
	// allowed too.
	Claimed netip.Addr
	// Login returns nil if the request comes from one of the users. It may return the errors of Users.Verify.
	Login func(*Users) error
}

// isAt reports whether the location of a redirect is the URL of the request itself.
func (r *Request) isAt(location string) bool {
	to, err := url.Parse(location)
	if err != nil || to.RawQuery != r.URL.RawQuery {
		return false
	}
	if to.Host == "" { // it gets the prefix
		return to.EscapedPath() == r.URL.EscapedPath()
	}

	usual := "80"
	if r.Scheme == "https" {
		usual = "443"
	}
	return to.Scheme == r.Scheme && strings.EqualFold(to.Hostname(), r.Host) &&
		cmp.Or(to.Port(), usual) == cmp.Or(r.Port, usual) && to.EscapedPath() == r.Prefix+r.URL.EscapedPath()
}

// Kind is what a path leads to.
type Kind int

// Values of Kind.
const (
	Nothing Kind = iota
	File
	Script
	Directory // with an index, and named without the slash at its end
)

// Target is what answers for a path.
type Target struct {
	Kind     Kind
	Name     string // under the root, with a slash at its beginning
	PathInfo string // what follows a script
	Index    bool   // the script is the application's index script, or that of a folder
	Missing  bool   // the path names nothing, so the index script answers, if there is one
}

// Site is the document root.
type Site interface {
	// Find returns what answers for a decoded path.
	Find(path, method string) Target
	// Links returns the other names under the root that a file or a script has by symbolic links. folders are those
	// that guards name, and may themselves be links that leave the root.
	Links(name string, folders []string) []string
}

// Guards returns the rules that keep requests from a file or a script of that name, such as "/data/users.db", for
// some host and method at least. Those with NoPHP do so only if it is a script.
func (s *Set) Guards(name string) (guards []Rule) {
	for _, c := range s.rules {
		if c.IsGuard() && (c.covers(name) || coversOriginal(c, name)) {
			guards = append(guards, c.Rule)
		}
	}
	return guards
}

// LeadsToGuarded reports whether the compressed copy of a file, which has a suffix after its name, leads by links to
// another file that Guards has a rule for. Decide has not seen that one.
func (s *Set) LeadsToGuarded(name, suffix string, site Site) bool {
	if !s.guards {
		return false
	}
	keepsFiles := func(r Rule) bool { return !r.NoPHP }
	for _, other := range site.Links(name+suffix, s.folders) {
		if slices.ContainsFunc(s.Guards(other), keepsFiles) {
			return true
		}
	}
	return false
}
