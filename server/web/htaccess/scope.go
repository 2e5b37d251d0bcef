package htaccess

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

// Apache's patterns are about a file's name, or about a path below a folder. Here they all become regular
// expressions about the whole path of a URL, as rules have them.

// Scope is a set of paths.
type Scope struct {
	expr     string
	re       *regexp.Regexp
	examples []string // paths of files that it has, whether they exist or not
	empty    bool     // it has no path at all
}

// Has reports whether a path is in the scope.
func (s Scope) Has(path string) bool { return s.re.MatchString(path) }

// Regex returns the scope as a regular expression, in which a dot also matches a line break.
func (s Scope) Regex() string { return s.expr }

// overlaps reports whether two scopes are seen to have a path in common.
func (s Scope) overlaps(other Scope) bool {
	return slices.ContainsFunc(s.examples, other.Has) || slices.ContainsFunc(other.examples, s.Has)
}

// intersection returns the paths that two scopes in dir have in common. Unless one of them is a folder, it returns the
// second, which has more.
func intersection(dir string, a, b Scope) (both Scope, exact bool) {
	if a.expr == folder(dir).expr {
		return b, true
	}
	for _, pair := range [][2]Scope{{a, b}, {b, a}} {
		spelled, sp := pair[0].spell(speller{})
		if !sp.exact || len(spelled) != 1 {
			continue
		}
		inner, open := strings.CutSuffix(spelled[0], "/"+anyText)
		if open && !strings.ContainsAny(inner, anyName+anyText+anyFolders) {
			if both, ok := within(inner+"/", pair[1].expr); ok {
				return both, true
			}
		}
	}
	return b, false
}

// folder returns all paths below dir, which begins and ends with a slash.
func folder(dir string) Scope {
	s, _ := compile(begin(dir) + ".*$") // dir is quoted
	return s
}

// begin matches dir at the beginning of a path. An expression reads each byte that is not UTF-8 as U+FFFD.
func begin(dir string) string { return "^" + regexp.QuoteMeta(string([]rune(dir))) }

func compile(expr string) (s Scope, ok bool) {
	re, err := regexp.Compile("(?s)" + expr)
	if err != nil {
		return Scope{}, false
	}
	s = Scope{expr: expr, re: re, empty: isNoMatch(pruned(tree(expr)))}
	s.examples = s.invent()
	return s, true
}

// wildcards returns the files at any depth below dir whose names match a pattern of <Files>.
func wildcards(dir, pattern string) (s Scope, ok bool) {
	toRegex := strings.NewReplacer(`\*`, ".*", `\?`, ".", `\[!`, "[^", `\[\^`, "[^", `\[`, "[", `\]`, "]")
	return named(dir, "^"+toRegex.Replace(regexp.QuoteMeta(pattern))+"$")
}

// named returns the files at any depth below dir whose names match a regular expression.
func named(dir, expr string) (s Scope, ok bool) {
	name, ok := whole(expr, notSlash+"*", withoutSlash)
	if !ok {
		return Scope{}, false
	}
	if isNoMatch(pruned(tree(name))) { // that is printed with notSlash in it
		return compile(name)
	}
	return compile(begin(dir) + "(?:.*/)?" + strings.ReplaceAll(name, notSlash, "[^/]") + "$")
}

// below returns the paths whose part after dir matches a regular expression.
func below(dir, expr string) (s Scope, ok bool) {
	rest, ok := whole(expr, ".*", func(*syntax.Regexp) {})
	if !ok {
		return Scope{}, false
	}
	return compile(begin(dir) + rest + "$")
}

// whole turns an expression that is searched for in a text into one without anchors that matches all of it.
// filler matches any text. It fails for what only PCRE has, such as a lookahead, and for a ^ in the middle.
func whole(expr, filler string, adjust func(*syntax.Regexp)) (string, bool) {
	re, err := syntax.Parse(expr, syntax.Perl|syntax.DotNL)
	if err != nil || weight(re) > maxWeight {
		return "", false
	}
	fill := tree(filler)
	first := func([]*syntax.Regexp) int { return 0 }
	last := func(subs []*syntax.Regexp) int { return len(subs) - 1 }

	each(re, adjust)
	re = unanchor(re, syntax.OpBeginText, first, func(re *syntax.Regexp) *syntax.Regexp { return concat(fill, re) })
	re = unanchor(re, syntax.OpEndText, last, func(re *syntax.Regexp) *syntax.Regexp { return concat(re, fill) })

	anchored := false
	each(re, func(re *syntax.Regexp) {
		anchored = anchored || re.Op == syntax.OpBeginText || re.Op == syntax.OpBeginLine
	})
	return grouped(pruned(re)), !anchored
}

// grouped prints an expression so that others can stand beside it.
func grouped(re *syntax.Regexp) string {
	if re.Op == syntax.OpAlternate {
		return "(?:" + re.String() + ")"
	}
	return re.String()
}

// maxWeight bounds the work for one expression. The file may be an upload.
const maxWeight = 2_000

// weight is the size of an expression with its repetitions written out. A class such as [^a] is slow to print.
func weight(re *syntax.Regexp) int {
	sum := 1 + len(re.Rune)
	if re.Op == syntax.OpCharClass && slices.Contains(re.Rune, unicode.MaxRune) {
		sum += 200
	}
	for _, sub := range re.Sub {
		sum += weight(sub)
	}
	return sum * max(1, re.Min, re.Max)
}

// unanchor removes an anchor from one side of each alternative, and pads those that have none.
func unanchor(
	re *syntax.Regexp, anchor syntax.Op, side func([]*syntax.Regexp) int, pad func(*syntax.Regexp) *syntax.Regexp,
) *syntax.Regexp {
	switch re.Op {
	case anchor:
		return &syntax.Regexp{Op: syntax.OpEmptyMatch}
	case syntax.OpConcat, syntax.OpCapture:
		i := side(re.Sub)
		re.Sub[i] = unanchor(re.Sub[i], anchor, side, pad)
	case syntax.OpAlternate:
		for i := range re.Sub {
			re.Sub[i] = unanchor(re.Sub[i], anchor, side, pad)
		}
	default:
		return pad(re)
	}

	if re.Op == syntax.OpConcat {
		return concat(re.Sub...)
	}
	return re
}

// concat joins expressions, without those that are empty.
func concat(subs ...*syntax.Regexp) *syntax.Regexp {
	subs = slices.DeleteFunc(subs, func(re *syntax.Regexp) bool { return re.Op == syntax.OpEmptyMatch })
	if len(subs) == 0 {
		return &syntax.Regexp{Op: syntax.OpEmptyMatch}
	}
	return &syntax.Regexp{Op: syntax.OpConcat, Sub: subs}
}

// each calls f for an expression and all its parts.
func each(re *syntax.Regexp, f func(*syntax.Regexp)) {
	f(re)
	for _, sub := range re.Sub {
		each(sub, f)
	}
}

// notSlash stands for [^/] in an expression that will be printed. Printing that class takes milliseconds.
const notSlash = `\x00`

// withoutSlash keeps an expression from matching a slash, which no name has.
func withoutSlash(re *syntax.Regexp) {
	if re.Op == syntax.OpLiteral && slices.Contains(re.Rune, '/') {
		re.Op = syntax.OpNoMatch
	}
	if re.Op == syntax.OpAnyChar || re.Op == syntax.OpAnyCharNotNL {
		*re = *tree(notSlash)
	}
	if re.Op != syntax.OpCharClass {
		return
	}

	var ranges []rune
	for pair := range slices.Chunk(re.Rune, 2) {
		if pair[0] < '/' {
			ranges = append(ranges, pair[0], min(pair[1], '/'-1))
		}
		if pair[1] > '/' {
			ranges = append(ranges, max(pair[0], '/'+1), pair[1])
		}
	}
	re.Rune = ranges
}
