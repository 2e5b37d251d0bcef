package misspelt

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Target returns what is wrong with a valid redirect or rewrite, or nil. patterns are the entries of its rule's path,
// and groups counts how many of $1 to $9 it may have. That is costly, and few targets need it.
func Target(text string, patterns []string, groups func() int) *Finding {
	for _, s := range targetSigns() {
		if f := s.in(text, Steers); f != nil {
			f.Literal = literalTarget
			return f
		}
	}
	if !references().MatchString(text) {
		return nil
	}
	return repeatedWildcards(text, patterns, groups())
}

const literalTarget = "if the target does have that text, encode its special character, such as %2A for *"

var targetSigns = sync.OnceValue(func() []sign {
	return []sign{
		{shape: regexp.MustCompile(`\\([1-9])`), reason: "a group is $1 to $9 here", replace: "$$${1}"},
		{
			shape:  regexp.MustCompile(`\{(?:http\.)?(?:re|regexp)\.(?:\w+\.)?([1-9])\}`),
			reason: "a group is $1 to $9 here", replace: "$$${1}",
		},
		{
			shape:  regexp.MustCompile(`\{(?:http\.request\.)?(?:uri|uri\.path|path|query|host)\}`),
			reason: "that placeholder is only text here: write $path, $query, $host, or $1 for what a wildcard matched",
		},
		{
			shape:  regexp.MustCompile(`(\S)(?:\s+30[1278];?|\s+)$|(\$\w+);$`),
			reason: "its end is no part of a URL", replace: "${1}${2}",
		},
	}
})

var references = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`\(\.[*+]\)|\*\*?|\{\w+\}|:[a-z_]\w*`)
})

// repeatedWildcards finds a target that repeats a wildcard or a parameter, where it needs a variable.
func repeatedWildcards(text string, patterns []string, groups int) *Finding {
	queryAt := strings.IndexAny(text+"?", "?#")
	hasVariable := strings.Contains(strings.NewReplacer("$host", "", "$query", "").Replace(text), "$")

	meant, from, count := "", 0, 0
	for _, at := range references().FindAllStringIndex(text, -1) {
		found, inPath := text[at[0]:at[1]], at[0] < queryAt
		repeats := slices.ContainsFunc(patterns, func(p string) bool { return strings.Contains(p, "/"+found) })

		var sure bool
		switch {
		case found == "*": // other sites have it in their paths, as the Wayback Machine has in /web/*/
			ownOrLast := text[0] == '/' || !strings.Contains(text[min(at[1], queryAt):queryAt], "/")
			sure = inPath && ownOrLast && groups > 0 && !hasVariable
		case found[0] == ':':
			sure = repeats || found == ":splat"
		case found[0] == '{': // a query may hold the placeholders of another site
			sure = repeats || inPath
		default:
			sure = inPath || groups > 0
		}
		if sure {
			count++
			meant += text[from:at[0]] + "$" + strconv.Itoa(count)
			from = at[1]
		}
	}

	switch {
	case count == 0:
		return nil
	case count != groups || hasVariable:
		reason := "wildcards and parameters are only text in a target: write $1 to $9 for what each * of path, " +
			"or each group of regex, matched"
		return &Finding{Reason: reason, Literal: literalTarget}
	}
	return &Finding{"wildcards and parameters are only text in a target", meant + text[from:], literalTarget}
}
