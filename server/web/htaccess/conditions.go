package htaccess

import (
	"regexp"
	"slices"
	"strings"
)

// conditions is what the RewriteConds before a RewriteRule ask of a request.
type conditions struct {
	only    [][]Scope // its path is in one scope of each list
	except  []Scope   // its path is in none
	methods []string  // nil: all
	exists  bool      // it names a file
	missing bool      // it names no file

	unusual bool // no ordinary visitor sends it
	partial bool // some unusual requests meet the conditions too
	unknown bool // there is more, which a rule cannot ask
	private bool // that is who the visitor is
}

// reachesFiles reports whether an ordinary request for a file may meet the conditions.
func (c *conditions) reachesFiles() bool {
	return !c.missing && !c.unusual && (c.methods == nil || slices.Contains(c.methods, "GET"))
}

// readConditions reads those of a rule in dir.
func readConditions(dir string, rule *directive, lines []*directive) (c conditions) {
	for len(lines) > 0 {
		end := slices.IndexFunc(lines, func(d *directive) bool { return !hasFlag(d, orFlag) })
		if end < 0 {
			end = len(lines) - 1
		}

		group := slices.DeleteFunc(slices.Clone(lines[:end+1]), func(d *directive) bool { return c.isUnusual(rule, d) })
		if len(group) == 0 {
			c.unusual = true
		} else {
			c.partial = c.partial || len(group) <= end
			c.add(dir, group, takesAll(rule.arg(0)))
		}
		lines = lines[end+1:]
	}
	return c
}

// isUnusual reports whether a condition of a rule keeps nothing from an ordinary visitor.
func (c *conditions) isUnusual(rule, d *directive) bool {
	switch {
	case d.says("%{QUERY_STRING}") && refuses(rule) && (!takesAll(rule.arg(0)) || c.only != nil):
		return false // it closes one function of a script
	case d.says("%{HTTP_REFERER}") && c.methods != nil && !slices.Contains(c.methods, "GET"):
		return true // a form comes from the site itself
	case namesVariant(d.arg(0)) && (d.arg(1) == "-f" || d.arg(1) == "-s"):
		toOtherScript := strings.Contains(rule.arg(1), ".php") && !strings.HasSuffix(d.arg(0), ".php")
		return !refuses(rule) && !toOtherScript
	}
	return sparesOrdinary(d)
}

// add reads conditions of which one must hold. ruleTakesAll says that the rule's own pattern matches every path.
func (c *conditions) add(dir string, group []*directive, ruleTakesAll bool) {
	first, alone := group[0], len(group) == 1
	switch methods, aboutMethod := methodsOf(group); {
	case aboutMethod && c.methods == nil:
		c.methods = methods
	case aboutMethod:
		c.methods = slices.DeleteFunc(c.methods, func(method string) bool { return !slices.Contains(methods, method) })
	case allTest(group, "-f", "-F", "-s", "-l", "-d") && !allTest(group, "-l", "-d"):
		c.exists = true
	case alone && allTest(group, "!-f", "!-F", "!-s", "-d"):
		c.missing = true
	case alone && allTest(group, "!-d", "!-l"): // true of a plain file
	case alone && first.says("%{ENV:REDIRECT_STATUS}") && (first.arg(1) == "^$" || first.arg(1) == `=""`):
		// It is true of a visitor's own request.
	case !c.addPaths(dir, group, ruleTakesAll):
		c.unknown = true
		c.private = c.private || slices.ContainsFunc(group, func(d *directive) bool { return namesVisitor(d.arg(0)) })
	}
}

// addPaths is add for conditions about the path. It reports whether they are understood.
func (c *conditions) addPaths(dir string, group []*directive, ruleTakesAll bool) bool {
	if pattern, negated := strings.CutPrefix(group[0].arg(1), "!"); negated && len(group) == 1 {
		scope, ok := testedPaths(dir, group[0], pattern, ruleTakesAll)
		if ok && !scope.empty {
			c.except = append(c.except, scope)
		}
		return ok
	}

	var scopes []Scope
	for _, d := range group {
		scope, ok := testedPaths(dir, d, d.arg(1), ruleTakesAll)
		if !ok || scope.empty { // the site may have been served below a prefix
			return false
		}
		scopes = append(scopes, scope)
	}
	c.only = append(c.only, scopes)
	return true
}

var (
	orFlag        = regexp.MustCompile(`^(or|ornext)$`)
	requestedFile = regexp.MustCompile(`^(%\{(REQUEST|SCRIPT)_FILENAME\}|%\{DOCUMENT_ROOT\}/?(%\{REQUEST_URI\}|\$[01]))$`)
)

// allTest reports whether each condition puts the requested file to one of these tests.
func allTest(group []*directive, tests ...string) bool {
	return !slices.ContainsFunc(group, func(d *directive) bool {
		return !requestedFile.MatchString(d.arg(0)) || !slices.Contains(tests, d.arg(1))
	})
}

// testsPath reports whether a condition may be about the path.
func testsPath(d *directive) bool {
	return slices.Contains([]string{"%{REQUEST_URI}", "$0", "$1"}, d.arg(0)) || requestedFile.MatchString(d.arg(0))
}

// testedPaths returns the paths that match the pattern of a condition, if the condition is about the path.
func testedPaths(dir string, d *directive, pattern string, ruleTakesAll bool) (s Scope, ok bool) {
	if pattern, ok = asExpression(pattern); !ok {
		return Scope{}, false
	}

	switch tested := d.arg(0); {
	case tested == "%{REQUEST_URI}", requestedFile.MatchString(tested) && !strings.Contains(pattern, "^"):
		return within(dir, withCase(d, pattern))
	case ruleTakesAll && (tested == "$0" || tested == "$1"):
		return below(dir, withCase(d, pattern))
	}
	return Scope{}, false
}
