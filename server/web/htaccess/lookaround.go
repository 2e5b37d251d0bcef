package htaccess

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
)

// Apache's expressions may look ahead or behind, and those of rules may not. So such an expression is split: the
// alternatives without a lookaround stay exact, and the others match more once it is left out.

// match is some of the paths that an expression is about.
type match struct {
	scope  Scope
	except []Scope
	wider  bool // it has paths that the expression may not match
}

func (m match) has(path string) bool { return (&Guard{Scope: m.scope, Except: m.except}).Has(path) }

// overlaps reports whether m and a scope are seen to have a path in common.
func (m match) overlaps(s Scope) bool {
	inBoth := func(path string) bool { return m.has(path) && s.Has(path) }
	return slices.ContainsFunc(s.examples, inBoth) || slices.ContainsFunc(m.scope.examples, inBoth)
}

// reading turns an expression without lookarounds into a scope below dir.
type reading func(dir, expr string) (s Scope, ok bool)

// names returns the matches of an expression about a file's name. They have at least all that it matches.
func names(dir, expr string) (all []match, ok bool) { return matches(named, dir, expr) }

// paths is like names, for an expression about a path. It keeps the usual exception for /.well-known.
func paths(read reading, dir, expr string) (all []match, ok bool) {
	all, ok = matches(read, dir, expr)
	if ok && all[len(all)-1].wider && sparesWellKnown(expr) && len(lookaround.FindAllString(expr, 2)) == 1 {
		all[len(all)-1].except = []Scope{folder(dir + ".well-known/")}
	}
	return all, ok
}

var (
	lookaround      = regexp.MustCompile(`\(\?<?[=!]`)
	sparesWellKnown = regexp.MustCompile(`(\\\.\(\?!|\(\?!\\\.)well\\?-known(\\?/)?\)`).MatchString
)

func matches(read reading, dir, expr string) (all []match, ok bool) {
	marked := markLookarounds(expr)
	if marked == expr {
		s, ok := read(dir, expr)
		return []match{{scope: s}}, ok
	}
	if re, err := syntax.Parse(marked, syntax.Perl|syntax.DotNL); err != nil || weight(re) > maxWeight {
		return nil, false
	}

	exact, isExact := read(dir, avoidingMarks(tree(marked)).String())
	wider, isWider := read(dir, passingMarks(tree(marked)).String())
	rest := match{scope: wider, wider: true}
	if text := exception(expr, marked); text != "" {
		if spared, ok := read(dir, text); ok {
			rest = match{scope: wider, except: []Scope{spared}}
		}
	}
	return []match{{scope: exact}, rest}, isExact && isWider
}

var (
	isFixedStart = regexp.MustCompile(`^(\(\?i\))?\^([\w/-]|\\\W)*$`).MatchString
	isFixedEnd   = regexp.MustCompile(`^(([\w/-]|\\\W)*|\\\.\((\?:)?[\w|]+\))\$$`).MatchString
)

// exception returns an expression for what the only lookaround of another rules out, or "". That is known if it is
// negative and can look at only one place, as in `^data/(?!pub/)` and `(?<!manifest)\.json$`.
func exception(expr, marked string) string {
	parts := strings.Split(marked, mark)
	if len(parts) != 2 {
		return ""
	}
	before, after := parts[0], parts[1]
	look := strings.TrimSuffix(strings.TrimPrefix(expr, before), after)

	if inner, ok := strings.CutPrefix(look, "(?!"); ok && isFixedStart(before) && strings.IndexAny(after, "?*{") != 0 {
		return before + "(?:" + inner
	}
	if inner, ok := strings.CutPrefix(look, "(?<!"); ok && isFixedEnd(after) {
		if strings.HasPrefix(before, "(?i)") {
			return "(?i)(?:" + inner + after
		}
		return "(?:" + inner + after
	}
	return ""
}

// mark is the empty group that stands for a lookaround.
const (
	markName = "lookaround"
	mark     = "(?P<" + markName + ">)"
)

// token matches an escape, a class, the beginning of a lookaround, or one character.
var token = regexp.MustCompile(`(?s)\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]])*\]|\(\?<?[=!]|.`)

func markLookarounds(expr string) string {
	var b strings.Builder
	depth := 0 // of the parentheses within a lookaround
	for _, t := range token.FindAllString(expr, -1) {
		switch {
		case depth > 0 && t[0] == '(':
			depth++
		case depth > 0 && t == ")":
			depth--
		case depth > 0:
		case t[0] == '(' && t != "(":
			depth = 1
			b.WriteString(mark)
		default:
			b.WriteString(t)
		}
	}
	if depth > 0 {
		return expr // it is not valid
	}
	return b.String()
}

func isMark(re *syntax.Regexp) bool { return re.Op == syntax.OpCapture && re.Name == markName }

func hasMark(re *syntax.Regexp) bool { return isMark(re) || slices.ContainsFunc(re.Sub, hasMark) }

// replaceMarks puts an operator without operands in the place of each mark.
func replaceMarks(re *syntax.Regexp, by syntax.Op) *syntax.Regexp {
	each(re, func(re *syntax.Regexp) {
		if isMark(re) {
			*re = syntax.Regexp{Op: by}
		}
	})
	return pruned(re)
}

// avoidingMarks keeps the ways through an expression that pass no mark.
func avoidingMarks(re *syntax.Regexp) *syntax.Regexp { return replaceMarks(re, syntax.OpNoMatch) }

// passingMarks keeps at least the ways that pass a mark, and lets each mark match.
func passingMarks(re *syntax.Regexp) *syntax.Regexp {
	dropUnmarked(re)
	return replaceMarks(re, syntax.OpEmptyMatch)
}

func dropUnmarked(re *syntax.Regexp) {
	marked := slices.DeleteFunc(slices.Clone(re.Sub), func(sub *syntax.Regexp) bool { return !hasMark(sub) })
	switch {
	case len(marked) == 0:
	case re.Op == syntax.OpAlternate:
		re.Sub = marked
		for _, sub := range marked {
			dropUnmarked(sub)
		}
	case len(marked) == 1 && (re.Op == syntax.OpConcat || re.Op == syntax.OpCapture):
		dropUnmarked(marked[0])
	}
}
