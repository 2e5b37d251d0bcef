package scaffold

import (
	"net/http"
	"reflect"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/audit"
	"pogod/server/web/htaccess"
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
	switch {
	case g.Wider:
		r.stricter = append(r.stricter, "it leaves out a lookahead, a lookbehind or a condition")
	case g.Unclear:
		r.stricter = append(r.stricter, "it is for all requests that the line may be about")
	}
	return r
}

func (r *converted) setAction(w *config.Web, g *htaccess.Guard) {
	if g.Steers() && g.Unclear && !g.Wider {
		r.Rewrite = "/" + w.Index
		return
	}

	switch g.Kind {
	case htaccess.Redirect:
		r.Redirect, r.Status = g.Target, g.Status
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
	r.Path, r.Regex = nil, []string{audit.Regex(s)}
}

func (r *converted) setExceptions(all []htaccess.Scope) {
	isInvalid := func(pattern string) bool {
		return check(rules.Rule{Except: []string{pattern}, Deny: forbidden}) != nil
	}

	whole := true
	for _, scope := range all {
		whole = whole && audit.Patterns(scope) != nil
		r.Except = append(r.Except, slices.DeleteFunc(scope.SomePatterns(), isInvalid)...)
	}
	slices.Sort(r.Except)
	r.Except = slices.Compact(r.Except)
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

// absorb adds the paths of another rule to r, if the two differ in nothing else.
func (r *converted) absorb(other converted) bool {
	joined := other
	joined.Path, joined.Regex = r.Path, r.Regex
	if !reflect.DeepEqual(joined, *r) || (r.Path == nil) != (other.Path == nil) {
		return false
	}
	r.Path, r.Regex = slices.Concat(r.Path, other.Path), slices.Concat(r.Regex, other.Regex)
	return true
}

// check returns why "pogod config check" would refuse a rule, or nil.
func check(r rules.Rule) error {
	if err := r.Check(); err != nil {
		return err
	}
	if mistakes := r.Mistakes(); len(mistakes) > 0 {
		return mistakes[0]
	}
	return nil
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
