package scaffold

import (
	"net/http"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/htaccess"
	"pogod/server/web"
	"pogod/server/web/audit"
	"pogod/server/web/rules"
)

// converted is the rule for a guard of an .htaccess. Where it cannot do the same, it lets fewer requests pass.
type converted struct {
	rules.Rule
	stricter []string // in which ways it does so
}

// wellKnownFile stands for what clients look up below /.well-known.
const wellKnownFile = rules.WellKnown + "/example"

// ruleFor converts a guard. root is the document root, as the configuration names it.
func ruleFor(w *config.Web, root, name string, g *htaccess.Guard) converted {
	r := converted{Rule: rules.Rule{Name: name, Method: g.Methods}}
	r.setAction(w, g)
	r.setPaths(w, root, g.Scope)
	r.setExceptions(g.Except)
	if g.Wider {
		r.stricter = append(r.stricter, "it leaves out a lookahead, a lookbehind or a test for a file")
	}
	return r
}

func (r *converted) setAction(w *config.Web, g *htaccess.Guard) {
	switch g.Kind {
	case htaccess.Deny:
		r.Deny = forbidden
	case htaccess.NoPHP:
		r.NoPHP = true
	case htaccess.Replace: // the application may have routes there, which a denial would close
		r.Rewrite = g.Target
	case htaccess.Addresses:
		r.Allow = g.Allowed
	case htaccess.Password:
		if problem := usersProblem(w, g.Users); problem != "" {
			r.Deny = forbidden
			r.stricter = append(r.stricter, "it denies everybody until you give it auth: "+problem)
		} else {
			r.Auth, r.Realm = g.Users, g.Realm
		}
	}
}

// setPaths prefers patterns, which are easier to read.
func (r *converted) setPaths(w *config.Web, root string, s htaccess.Scope) {
	r.Path = audit.Patterns(s)
	likeRoot := func(pattern string) bool { return strings.HasPrefix(pattern, "/"+root+"/") }
	switch {
	case r.Path == nil:
	case slices.ContainsFunc(r.Path, likeRoot): // the configuration takes that for a mistake
	case !s.Has(wellKnownFile) && refuses(w, []rules.Rule{r.Rule}, wellKnownFile): // a pattern covers folders too
	default:
		return
	}
	r.Path, r.Regex = nil, []string{s.Regex()}
}

func (r *converted) setExceptions(all []htaccess.Scope) {
	isInvalid := func(pattern string) bool {
		return (&rules.Rule{Except: []string{pattern}, Deny: forbidden}).Check() != nil
	}

	whole := true
	for _, scope := range all {
		whole = whole && audit.Patterns(scope) != nil
		r.Except = append(r.Except, slices.DeleteFunc(scope.SomePatterns(), isInvalid)...)
	}
	if !whole {
		r.stricter = append(r.stricter, "except has only what patterns can say of the exceptions, and heeds case")
	}
}

// table writes the rule as pogod.toml has it.
func (r *converted) table() string {
	comments := ""
	for _, reason := range r.stricter {
		comments += printable("# This refuses more than Apache does: %s.", reason) + "\n"
	}
	return "\n" + comments + strings.TrimPrefix(ruleTable(r.Rule), "\n")
}

// refuses reports whether a site with only these rules keeps a file from strangers. The file need not exist.
func refuses(w *config.Web, only []rules.Rule, path string) bool {
	set, err := rules.New(only)
	return err == nil && web.Exposed(web.NewFor(w.Spec(), w.Root, nil, nil, nil), set, "", http.MethodGet, path) ==
		rules.Nothing
}

// usersProblem says why a rule cannot have an htpasswd file, or returns "".
func usersProblem(w *config.Web, file string) string {
	if err := rules.CheckUsers(file); err != nil {
		return err.Error()
	}
	if w.Publishes(file) {
		return "visitors could download " + file
	}
	return ""
}
