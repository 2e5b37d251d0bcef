package htaccess

import (
	"regexp"
	"slices"
	"strings"
)

// conditions is what the RewriteConds before a RewriteRule ask of a request.
type conditions struct {
	only    []Scope // if there are any, its path is in one of them
	except  []Scope // its path is in none
	exists  bool    // it names a file
	missing bool    // it names no file
	unknown bool    // there is more, which a rule cannot ask
}

// readConditions reads those of a rule in dir. ruleTakesAll says that the rule's own pattern matches every path.
func readConditions(dir string, lines []*directive, ruleTakesAll bool) (c conditions) {
	for len(lines) > 0 {
		end := slices.IndexFunc(lines, func(d *directive) bool { return !hasFlag(d, orFlag) })
		if end < 0 {
			end = len(lines) - 1
		}
		c.add(dir, lines[:end+1], ruleTakesAll)
		lines = lines[end+1:]
	}
	return c
}

// add reads conditions of which one must hold.
func (c *conditions) add(dir string, group []*directive, ruleTakesAll bool) {
	first, alone := group[0], len(group) == 1
	switch {
	case allTest(group, "-f", "-F", "-s", "-l", "-d") && !allTest(group, "-l", "-d"):
		c.exists = true
	case alone && allTest(group, "!-f", "!-F", "!-s"):
		c.missing = true
	case alone && allTest(group, "!-d", "!-l"): // true of a plain file
	case alone && first.says("%{ENV:REDIRECT_STATUS}") && (first.arg(1) == "^$" || first.arg(1) == `=""`):
		// It is true of a visitor's own request.
	case alone && strings.HasPrefix(first.arg(1), "!"):
		scope, ok := testedPaths(dir, first, first.arg(1)[1:], ruleTakesAll)
		if !ok {
			c.unknown = true
		} else if !scope.empty {
			c.except = append(c.except, scope)
		}
	case c.only != nil, !ruleTakesAll: // a rule has one list of paths
		c.unknown = true
	default:
		for _, d := range group {
			scope, ok := testedPaths(dir, d, d.arg(1), ruleTakesAll)
			if !ok || scope.empty { // the site may have been served below a prefix
				c.only, c.unknown = nil, true
				return
			}
			c.only = append(c.only, scope)
		}
	}
}

var (
	orFlag        = regexp.MustCompile(`^(or|ornext)$`)
	requestedFile = regexp.MustCompile(`^(%\{(REQUEST|SCRIPT)_FILENAME\}|%\{DOCUMENT_ROOT\}/?%\{REQUEST_URI\})$`)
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
	if pattern == "" || strings.ContainsRune("!<>-", rune(pattern[0])) {
		return Scope{}, false
	}
	if text, found := strings.CutPrefix(pattern, "="); found {
		pattern = "^" + regexp.QuoteMeta(text) + "$"
	}

	switch tested := d.arg(0); {
	case tested == "%{REQUEST_URI}", requestedFile.MatchString(tested) && !strings.Contains(pattern, "^"):
		return within(dir, withCase(d, pattern))
	case ruleTakesAll && (tested == "$0" || tested == "$1"):
		return below(dir, withCase(d, pattern))
	}
	return Scope{}, false
}
