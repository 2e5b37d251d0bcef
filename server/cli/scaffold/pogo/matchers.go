package pogo

import (
	"regexp"
	"slices"
	"strings"

	"pogod/internal/lists"
	"pogod/server/cli/scaffold/caddyfile"
)

// matcher has the conditions that a request must all meet, such as "path /a/*". nil matches every request.
type matcher []directive

func (m matcher) has(is func(directive) bool) bool { return slices.ContainsFunc(m, is) }

func (m matcher) all(is func(directive) bool) bool {
	return !m.has(func(condition directive) bool { return !is(condition) })
}

// isMatcher reports whether a first argument is a matcher. A variable may hold one.
func isMatcher(w word) bool {
	return w.Text == "*" || strings.HasPrefix(w.Text, "/") || strings.HasPrefix(w.Text, "@") ||
		strings.HasPrefix(w.Text, "{$")
}

func hasMatcher(d directive) bool {
	args := d.Args()
	if len(args) == 1 && slices.Contains([]string{"root", "php_fastcgi"}, d.Name()) { // it is their value
		return false
	}
	return len(args) > 0 && isMatcher(args[0]) && args[0].Text != "*" && args[0].Text != "/*"
}

// matcherOf returns the conditions of a directive. A matcher that the site does not define is a condition of no kind.
func matcherOf(site, d directive) (m matcher) {
	if !hasMatcher(d) {
		return nil
	}
	name := d.Args()[0]
	if strings.HasPrefix(name.Text, "/") {
		return matcher{{Words: []word{{Text: "path"}, name}}}
	}

	caddyfile.Walk(site.Block, func(definition directive) {
		switch {
		case definition.Name() != name.Text:
		case len(definition.Args()) > 0:
			m = append(m, withoutName(definition))
		default:
			m = append(m, definition.Block...)
		}
	})
	if m == nil {
		return matcher{{Words: []word{name}}}
	}
	return m
}

func withoutName(d directive) directive {
	d.Words = d.Args()
	return d
}

// reads returns a test for conditions that match an expression, with a space between their words.
func reads(expression string) func(directive) bool {
	whole := regexp.MustCompile(`^(?:` + expression + `)$`)
	return func(condition directive) bool {
		return whole.MatchString(strings.Join(lists.Map(condition.Words, func(w word) string { return w.Text }), " "))
	}
}

// The kinds of condition.
var (
	isAnyScript   = reads(`path \*\.php.*`)
	isAboutPath   = reads(`(not )?(path|path_regexp|file)( .*)?`)
	isAboutHost   = reads(`(not )?(host|protocol|header X-Forwarded-Proto) .*`)
	isUpgrade     = reads(`(?i)header (Connection|Upgrade) .*`)
	isScript      = reads(`path( (\*\.php(/\*)?|/?[\w-]+\.php))+`)
	isProbe       = reads(`path( /(up|ping|(health|ready|readiness|live)[\w-]*))+`)
	isPreflight   = reads(`method OPTIONS`)
	isMissingFile = reads(`not file( \{path\}( \{path\}/\S*)*)?`)
	isNotMercure  = reads(`not path /\.well-known/mercure\*?`)
)
