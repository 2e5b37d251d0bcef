package rules

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// names are all the paths by which a rule may know a request.
type names struct {
	asked  string   // decoded and cleaned
	routes []string // what else an application may make of it
	led    []string // what it leads to: a rewritten path, and the file or script
	links  []string // the other names of that file or script
	target Target
	routed bool // a script answers that the path does not name
}

// readings returns the other ways in which an application may read a path. Most ignore a slash at its end. Laravel and
// Symfony take /index.php/admin, and even /index.phpadmin, for /admin.
func readings(p string, script Target) (all []string) {
	if len(p) > 1 && strings.HasSuffix(p, "/") {
		all = append(all, rooted(strings.TrimRight(p, "/")))
	}
	if rest, ok := strings.CutPrefix(p, script.Name); ok && rest != "" && script.Index {
		route := strings.TrimSuffix(path.Dir(script.Name), "/") + rooted(rest)
		all = append(all, route, rooted(strings.TrimRight(route, "/")))
	}
	return all
}

// addScript adds the names that only a script gives a request. It gets the path as that was written, with its dots.
func (n *names) addScript(written string) {
	n.routed = !strings.HasPrefix(n.asked, n.target.Name)
	n.routes = readings(n.asked, n.target)
	if written != n.asked {
		for _, route := range append(readings(rooted(written), n.target), written) {
			n.routes = append(n.routes, rooted(route), Clean(route))
		}
	}
	if len(n.led) > 0 {
		n.led = append(n.led, readings(n.led[0], n.target)...)
	}
}

// guarded returns the name by which a guard applies to a request, or "".
func (n *names) guarded(c *compiled, r *Request) string {
	if c.NoPHP {
		if n.target.Kind != Script {
			return ""
		}
		return n.firstCovered(c, []string{n.target.Name}, n.links)
	}

	if name := n.firstCovered(c, []string{n.asked}, n.routes); name != "" {
		return name
	}
	if n.routed && c.opensRoute(r, n.asked) {
		return ""
	}
	return cmp.Or(n.firstCovered(c, n.led, n.links), n.closedRoute(c, r))
}

// closedRoute returns a path of a guard whose exception does not hold, because a script answers that is no exception
// itself. With except = "*.css", the application would take /admin/users/1.css for a page.
func (n *names) closedRoute(c *compiled, r *Request) string {
	if c.except == nil || n.target.Kind != Script || c.excepts(n.target.Name) {
		return ""
	}
	for _, name := range slices.Concat([]string{n.asked}, n.routes, n.led) {
		if c.names(name) && !c.opensRoute(r, name) {
			return name
		}
	}
	return ""
}

func (n *names) firstCovered(c *compiled, lists ...[]string) string {
	for _, list := range lists {
		for _, name := range list {
			if c.covers(name) || (n.target.Kind == File && coversOriginal(c, name)) {
				return name
			}
		}
	}
	return ""
}

// coversOriginal reports whether a name is that of a compressed copy of what a rule covers.
func coversOriginal(c *compiled, name string) bool {
	ext := path.Ext(name)
	if (ext != ".gz" && ext != ".br" && ext != ".zst") || c.excepts(name) {
		return false
	}
	original := strings.TrimSuffix(name, ext)
	return c.covers(original) || coversOriginal(c, original)
}

// labelled returns the name by which the headers of a rule apply, or "". Unlike with a guard, an exception for one
// name holds for all.
func (n *names) labelled(c *compiled) (by string) {
	for _, list := range [][]string{{n.asked}, n.led, n.routes} {
		for _, name := range list {
			if c.excepts(name) {
				return ""
			}
			if by == "" && c.names(name) {
				by = name
			}
		}
	}
	return by
}
