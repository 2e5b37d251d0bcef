package htaccess

import (
	"regexp"
	"regexp/syntax"
	"slices"
)

// RedirectMatch, RewriteCond and <If> see the whole path, but count only below the folder of their file. So the
// folder's name is matched here in advance, a character at a time (Brzozowski's derivative).

// within returns the paths below dir in which a regular expression finds something.
func within(dir, expr string) (s Scope, ok bool) {
	all, ok := whole(expr, ".*", func(*syntax.Regexp) {})
	if !ok {
		return Scope{}, false
	}

	re := tree(all).Simplify()
	each(re, func(re *syntax.Regexp) { ok = ok && !slices.Contains(boundaries, re.Op) })
	for _, r := range dir {
		if re = rest(re, r); !ok || weight(re) > 2*maxWeight {
			return Scope{}, false
		}
	}
	return compile(begin(dir) + grouped(re) + "$")
}

// boundaries depend on the characters around them, which rest does not know.
var boundaries = []syntax.Op{syntax.OpWordBoundary, syntax.OpNoWordBoundary, syntax.OpEndLine}

// rest returns what may follow r in a text that an expression matches as a whole. re has no counted repetition.
func rest(re *syntax.Regexp, r rune) *syntax.Regexp {
	switch re.Op {
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return concat()
	case syntax.OpCharClass:
		for pair := range slices.Chunk(re.Rune, 2) {
			if pair[0] <= r && r <= pair[1] {
				return concat()
			}
		}
	case syntax.OpLiteral:
		return restOfLiteral(re, r)
	case syntax.OpCapture, syntax.OpQuest:
		return rest(re.Sub[0], r)
	case syntax.OpStar, syntax.OpPlus:
		return sequence(rest(re.Sub[0], r), &syntax.Regexp{Op: syntax.OpStar, Sub: re.Sub})
	case syntax.OpAlternate:
		var ways []*syntax.Regexp
		for _, sub := range re.Sub {
			ways = append(ways, rest(sub, r))
		}
		return choice(ways...)
	case syntax.OpConcat:
		var ways []*syntax.Regexp
		for i, sub := range re.Sub {
			ways = append(ways, sequence(append([]*syntax.Regexp{rest(sub, r)}, re.Sub[i+1:]...)...))
			if !mayBeEmpty(sub) {
				break
			}
		}
		return choice(ways...)
	}
	return choice()
}

func restOfLiteral(re *syntax.Regexp, r rune) *syntax.Regexp {
	first := &syntax.Regexp{Op: syntax.OpLiteral, Flags: re.Flags, Rune: re.Rune[:1]}
	switch same, _ := regexp.MatchString(first.String(), string(r)); { // it was printed, so it is valid
	case !same:
		return choice()
	case len(re.Rune) == 1:
		return concat()
	}
	return &syntax.Regexp{Op: syntax.OpLiteral, Flags: re.Flags, Rune: re.Rune[1:]}
}

// mayBeEmpty reports whether an expression matches an empty text that is not the end of the path.
func mayBeEmpty(re *syntax.Regexp) bool {
	switch re.Op {
	case syntax.OpEmptyMatch, syntax.OpStar, syntax.OpQuest:
		return true
	case syntax.OpCapture, syntax.OpPlus, syntax.OpAlternate:
		return slices.ContainsFunc(re.Sub, mayBeEmpty)
	case syntax.OpConcat:
		return !slices.ContainsFunc(re.Sub, func(sub *syntax.Regexp) bool { return !mayBeEmpty(sub) })
	}
	return false
}
