package misspelt

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Pattern returns what is wrong with a valid entry of path, or nil.
func Pattern(text string, use Use) *Finding {
	return inPattern(text, use, "if paths do have that text, use regex")
}

// Exception is Pattern for an entry of except or except_routes, which have no form as a regular expression.
func Exception(text string, use Use) *Finding {
	return inPattern(text, use, "if paths do have that text, put a mark other than a comma in braces, such as {:}")
}

func inPattern(text string, use Use, literal string) *Finding {
	if oneFolder().MatchString(text) && !isParameter(text) {
		return nil
	}

	for _, s := range patternSigns() {
		if f := s.in(text, use); f != nil {
			f.Literal = cmp.Or(f.Literal, literal)
			return f.withoutClosingAll(use, coversAll)
		}
	}
	return nil
}

// coversAll reports whether the path of a guard has the whole site.
func coversAll(text string) bool { return slices.Contains([]string{"/*", "/*/", "/**", "/*/**"}, text) }

func isParameter(text string) bool {
	name := strings.ToLower(strings.Trim(text, "/*{}_"))
	return slices.Contains(strings.Fields("all any id lang language locale name page path slug tenant user"), name)
}

// oneFolder matches a pattern like "/{vendor}/**". As a parameter, that name would stand for the whole site.
var oneFolder = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^/\{\w+\}/\*{0,2}$`) })

const (
	noParameters = "a pattern has no parameters as a route has"
	onTheDisk    = "that is a place on the disk, and rules see the path of a URL"

	documentRoot = `/(?:var/www/[\w.-]+/public|var/www/html|usr/share/nginx/html|home/[\w-]+/public_html)`
)

var patternSigns = sync.OnceValue(func() []sign {
	return []sign{
		{
			shape:  regexp.MustCompile(`\{[^{},]*\.\.[^{},.]+\}|\{\w+(?:[; ]+\w+)+\}`),
			reason: "only commas separate the choices in braces: list each, as in {a,b,c}",
		},
		{
			// "*.{sql}" passes: that is a list of endings with one entry.
			shape: regexp.MustCompile(`([^.])\{ *[A-Za-z_!]\w*(?:-id|[<:][^{}]*|\.\.\.)? *\}|` +
				`(\.)\{(?:_?format|ext|extension)\}|(/)\{(?:http|re|vars|env)\.[\w.]+\}`),
			reason:  noParameters + ", and braces around one name match only that name",
			replace: "${1}${2}${3}*",
			literal: "if you mean that name, leave the braces out",
		},
		{
			shape: regexp.MustCompile(`/(?::[a-z_]\w*[*+]?|\(:[a-z]+\)|<\w+:[^<>/]+>|<(?:\w*[iI]d|slug|name)>|\$id|\*splat)` +
				`(/|\.[a-z]+$|$)|/\*path(/|$)`),
			reason: noParameters, replace: "/*${1}${2}",
		},
		{shape: regexp.MustCompile(`(.)\([./]:[a-z_]+\)`), reason: noParameters, replace: "${1}*"},
		{
			shape:  regexp.MustCompile(`\.\((\w+(?:, ?\w+)+)\)$`),
			reason: "choices are in braces", replace: ".{${1}}",
		},
		{
			shape:  regexp.MustCompile(`\.(\{\.\w+(?:, ?\.\w+)*\})`),
			reason: "that has the dot twice", replace: "${1}",
		},
		{
			// "*.c,v" is a file of RCS, and "*.php;*" may be meant too.
			shape: regexp.MustCompile(`[\w}][,;:\s]+\*+[./][\w{]|/\*+[,;]\*+(?:\.\w|/[a-zA-Z_])|\*\.\w+(?:[, ]+\.?\w\w+)+$|` +
				`[\w*][;\t\r\n]\s*/\w`),
			reason: `each entry is one pattern: write several as a list, such as ["*.sql", "*.log"]`,
		},
		{
			shape:  regexp.MustCompile(`(\w|\w/\**)(?:[,;>"]|">)$|(\w/\**) +[34]\d\d$`),
			reason: "its end is no part of a path", replace: "${1}${2}", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`(\w)\.\+$`),
			reason: "a dot is only a dot in a pattern", replace: "${1}*", guardsOnly: true,
		},
		{shape: regexp.MustCompile(`/(?:\.\.\.|…)$`), reason: "dots are only dots in a pattern", replace: "/**"},
		{
			shape:  regexp.MustCompile(`^` + documentRoot + `(/\w)`),
			reason: onTheDisk, replace: "${1}", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`(.)[\x{200B}\x{FEFF}]`),
			reason: "that has an invisible character", replace: "${1}", guardsOnly: true,
		},
	}
})
