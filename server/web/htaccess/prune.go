package htaccess

import (
	"regexp/syntax"
	"slices"
)

// pruned returns an expression without the alternatives that match nothing. If none is left, its Op is OpNoMatch.
func pruned(re *syntax.Regexp) *syntax.Regexp {
	for i, sub := range re.Sub {
		re.Sub[i] = pruned(sub)
	}

	switch {
	case re.Op == syntax.OpAlternate:
		return choice(re.Sub...)
	case re.Op == syntax.OpConcat:
		return sequence(re.Sub...)
	case re.Op == syntax.OpCharClass && len(re.Rune) == 0:
		return choice()
	case !slices.ContainsFunc(re.Sub, isNoMatch):
		return re
	case re.Op == syntax.OpStar, re.Op == syntax.OpQuest, re.Op == syntax.OpRepeat && re.Min == 0:
		return concat()
	}
	return choice()
}

func isNoMatch(re *syntax.Regexp) bool { return re.Op == syntax.OpNoMatch }

// sequence is concat, but matches nothing if a part does.
func sequence(parts ...*syntax.Regexp) *syntax.Regexp {
	if slices.ContainsFunc(parts, isNoMatch) {
		return choice()
	}
	return concat(parts...)
}

// choice matches what one of the ways matches.
func choice(ways ...*syntax.Regexp) *syntax.Regexp {
	switch ways = slices.DeleteFunc(ways, isNoMatch); len(ways) {
	case 0:
		return &syntax.Regexp{Op: syntax.OpNoMatch}
	case 1:
		return ways[0]
	}
	return &syntax.Regexp{Op: syntax.OpAlternate, Sub: ways}
}
