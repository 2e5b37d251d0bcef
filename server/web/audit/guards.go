package audit

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/htaccess"
	"pogod/server/web/rules"
)

// Gap is a path that an .htaccess guards, and that the rules leave open.
type Gap struct {
	Path   string
	Runs   bool // it is a script
	Exists bool
}

// String says what happens to the path.
func (g *Gap) String() string {
	switch {
	case g.Exists && g.Runs:
		return fmt.Sprintf("%q runs", g.Path)
	case g.Exists:
		return fmt.Sprintf("%q is served", g.Path)
	case g.Runs:
		return fmt.Sprintf("a script %q would run", g.Path)
	}
	return fmt.Sprintf("a file %q would be served", g.Path)
}

// Finder finds the gaps that the rules of a configuration leave in the guards of a tree. It compiles the rules once for
// each kind of guard, so changed rules need a new Finder.
type Finder struct {
	tree    *htaccess.Tree
	handler *web.Handler
	hosts   []string
	rules   []rules.Rule
	sets    map[htaccess.Kind]*rules.Set // the rules that can do the work of such a guard
}

// NewFinder returns a Finder for the rules that w has now.
func NewFinder(w *config.Web, tree *htaccess.Tree) *Finder {
	return &Finder{
		tree: tree, handler: handlerOf(w), hosts: hostsOf(w), rules: w.Rules, sets: map[htaccess.Kind]*rules.Set{},
	}
}

// Gap returns where the rules fail to do what a guard does, or nil.
func (f *Finder) Gap(g *htaccess.Guard) *Gap {
	set := f.rulesFor(g.Kind)
	methods := g.Methods
	if methods == nil {
		methods = []string{http.MethodGet, http.MethodPost}
	}

	found, invented := f.tree.Samples(g)
	for i, path := range slices.Concat(found, invented) {
		for _, host := range f.hosts {
			for _, method := range methods {
				kind := web.Exposed(f.handler, set, host, method, path)
				sent := kind == rules.File && g.Kind != htaccess.NoPHP && method == http.MethodGet
				if sent || kind == rules.Script {
					return &Gap{Path: path, Runs: !sent, Exists: i < len(found)}
				}
			}
		}
	}
	return nil
}

func (f *Finder) rulesFor(kind htaccess.Kind) *rules.Set {
	if f.sets[kind] == nil {
		unrelated := func(r rules.Rule) bool { return !replaces(&r, kind) }
		related := slices.DeleteFunc(slices.Clone(f.rules), unrelated)
		f.sets[kind], _ = rules.New(related) // the configuration has checked them
	}
	return f.sets[kind]
}

// handlerOf returns the web server of a configuration, without its rules and without PHP.
func handlerOf(w *config.Web) *web.Handler {
	return web.NewFor(w.Spec(), w.Root, nil, nil, nil)
}

// hostsOf returns the hosts to try. Without domains, a visitor may name any, so a rule for some hosts is not enough.
func hostsOf(w *config.Web) []string {
	if w.HTTPS.On() {
		return w.HTTPS.Domains
	}
	return []string{""}
}

// replaces reports whether a rule is of a kind that can do the work of a guard. A password or a redirect for the whole
// site does not make up for a denial.
func replaces(r *rules.Rule, guard htaccess.Kind) bool {
	alike := map[htaccess.Kind]bool{
		htaccess.Password: r.Auth != "", htaccess.Addresses: len(r.Allow) > 0, htaccess.Replace: r.Rewrite != "",
		htaccess.Redirect: r.Rewrite != "" || r.Redirect != "" && !strings.Contains(r.Redirect, "$path"),
	}
	return r.Deny != 0 || r.NoPHP || alike[guard]
}

// Patterns returns a scope as patterns that a rule accepts and that do not look misspelt, or nil.
func Patterns(s htaccess.Scope) []string {
	r := rules.Rule{Path: s.Patterns(), Deny: http.StatusForbidden}
	if r.Check() != nil || len(r.Mistakes()) > 0 {
		return nil
	}
	return r.Path
}

// Regex returns a scope as an expression that does not look misspelt. Apache takes `\?a=` and `(a,b)` literally, so
// where pogod would doubt that, the special characters are put in brackets.
func Regex(s htaccess.Scope) string {
	r := rules.Rule{Regex: []string{s.Regex()}, Deny: http.StatusForbidden}
	if len(r.Mistakes()) == 0 {
		return s.Regex()
	}
	return regexToken.ReplaceAllStringFunc(s.Regex(), func(token string) string {
		if isPunctuation(token) {
			return "[" + token + "]"
		}
		return token
	})
}

var (
	// regexToken matches an escape, a class, the beginning of a group, a count, or one character.
	regexToken    = regexp.MustCompile(`\\x\{\w+\}|\\.|\[(?:\\.|[^\]])*\]|\(\?[\w-]*:|\{[\d,]+\}|.`)
	isPunctuation = regexp.MustCompile(`^(\\\W|[ /,;:%#=])$`).MatchString
)
