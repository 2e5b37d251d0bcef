package htaccess

import (
	"cmp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

// A regular expression is spelled out as a list of paths with wildcards. Such a list is easier to read in a rule,
// and it gives examples of paths.

// Marks in a spelled path. No path has these characters.
const (
	anyName    = "\x01" // any text without a slash
	anyText    = "\x02"
	anyFolders = "\x03" // none or more folders, each with its slash
)

// marked has what each mark stands for.
var marked = map[string]*syntax.Regexp{anyName: tree("[^/]*"), anyText: tree(".*"), anyFolders: tree("(?:.*/)?")}

// tree parses an expression that is known to be valid.
func tree(expr string) *syntax.Regexp {
	re, _ := syntax.Parse(expr, syntax.Perl|syntax.DotNL)
	return re
}

// maxSpellings is how many paths an expression is spelled as.
const maxSpellings = 64

// Patterns returns the scope as patterns with * and **, or nil if there are no such patterns.
func (s Scope) Patterns() (all []string) {
	spelled, sp := s.spell(speller{})
	for _, path := range spelled {
		all = append(all, asPattern(path))
	}
	if !sp.exact || slices.Contains(all, "") {
		return nil
	}
	return slices.Compact(all)
}

// SomePatterns returns patterns that match only paths of the scope, though perhaps not all: "*.png" for an expression
// that ignores case. A * also stands for a text that must not be empty.
func (s Scope) SomePatterns() (all []string) {
	spelled, sp := s.spell(speller{plain: true})
	if sp.guessed {
		return nil
	}
	for _, path := range spelled {
		pattern := cmp.Or(asPattern(path), asPattern(strings.ReplaceAll(path, anyText, anyName)))
		if pattern != "" && !slices.Contains(all, pattern) {
			all = append(all, pattern)
		}
	}
	return all
}

// asPattern returns a spelled path as a pattern, or "" if there is none for it.
func asPattern(path string) string {
	for _, mark := range []string{anyName, anyText} {
		for strings.Contains(path, mark+mark) {
			path = strings.ReplaceAll(path, mark+mark, mark)
		}
	}
	path = strings.ReplaceAll(path, "/"+anyText+"/", "/"+anyName+"/"+anyFolders)
	if dir, end, _ := strings.Cut(path, "/"+anyText); end != "" && !strings.Contains(end, "/") {
		path = dir + "/" + anyFolders + anyName + end
	}
	if dir, found := strings.CutSuffix(path, "/"+anyFolders+anyName); found {
		path = dir + "/" + anyText
	}
	if start, found := strings.CutSuffix(path, anyText); found && !strings.HasSuffix(start, "/") {
		path = strings.TrimSuffix(start, anyName) + anyName + "/" + anyText
	}

	fixed := strings.ReplaceAll(strings.TrimSuffix(path, "/"+anyText), "/"+anyFolders, "/")
	if strings.ContainsAny(fixed, anyText+anyFolders+`*?[]{}\%#`) || strings.HasSuffix(path, "/") {
		return ""
	}
	return strings.NewReplacer(anyName, "*", anyText, "**", anyFolders, "**/").Replace(path)
}

// invent returns the examples of a scope.
func (s Scope) invent() (all []string) {
	spelled, _ := s.spell(speller{})
	for _, path := range spelled {
		ends := []string{""}
		open := strings.TrimRight(path, anyName+anyText)
		switch {
		case open == path:
		case strings.HasSuffix(open, "/"), strings.HasSuffix(open, anyFolders):
			ends = []string{"example.txt", "example.php"}
		default:
			ends = []string{"", "-example.txt", "-example.php"}
		}

		for _, folders := range []string{"", "example/"} {
			fill := strings.NewReplacer(anyName, "example", anyText, folders+"example", anyFolders, folders)
			for _, end := range ends {
				if strings.HasSuffix(path, anyText) && end != "" {
					end = folders + end
				}
				all = append(all, fill.Replace(open)+end)
			}
		}
	}

	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(path string) bool {
		again := seen[path]
		seen[path] = true
		return again || !s.Has(path) || strings.HasSuffix(path, "/") || strings.Contains(path, "//")
	})
}

func (s Scope) spell(sp speller) ([]string, speller) {
	re := tree(s.Regex()).Simplify()
	each(re, func(re *syntax.Regexp) {
		if re.Op != syntax.OpLiteral { // flags would hide a wildcard, and change nothing that these match
			re.Flags = 0
		}
	})

	sp.exact = true
	paths := sp.spell(re)
	return paths, sp
}

// speller spells an expression.
type speller struct {
	plain bool // it spells only what the expression names, and invents no examples

	exact   bool // the spellings match all that the expression matches, and not only some of it
	guessed bool // they may match what the expression does not
}

func (sp *speller) spell(re *syntax.Regexp) (all []string) {
	for mark, wildcard := range marked {
		if re.Equal(wildcard) {
			return []string{mark}
		}
		if sp.plain && re.Op == syntax.OpPlus && wildcard.Op == syntax.OpStar && re.Sub[0].Equal(wildcard.Sub[0]) {
			return sp.only(mark)
		}
	}

	switch re.Op {
	case syntax.OpEmptyMatch, syntax.OpBeginText, syntax.OpEndText:
		return []string{""}
	case syntax.OpLiteral:
		if re.Flags&syntax.FoldCase != 0 {
			return sp.only(strings.ToLower(string(re.Rune)))
		}
		return []string{string(re.Rune)}
	case syntax.OpCharClass:
		return sp.class(re.Rune)
	case syntax.OpAnyChar, syntax.OpAnyCharNotNL:
		return append(sp.only("."), sp.invented("x")...) // people often mean a dot
	case syntax.OpCapture:
		return sp.spell(re.Sub[0])
	case syntax.OpQuest:
		return sp.limit(append([]string{""}, sp.spell(re.Sub[0])...))
	case syntax.OpStar:
		return sp.only(append([]string{""}, sp.invented(sp.spell(re.Sub[0])...)...)...)
	case syntax.OpPlus:
		return sp.invented(sp.spell(re.Sub[0])...)
	case syntax.OpAlternate:
		for _, sub := range re.Sub {
			all = sp.limit(append(all, sp.spell(sub)...))
		}
		return all
	case syntax.OpConcat:
		return sp.concat(re.Sub)
	case syntax.OpNoMatch:
		return nil
	}
	sp.guessed = true
	return sp.only("")
}

// only returns spellings that stand for more than themselves.
func (sp *speller) only(some ...string) []string {
	sp.exact = false
	return some
}

// invented is only, for spellings that are mere examples.
func (sp *speller) invented(some ...string) []string {
	if sp.plain {
		return sp.only()
	}
	return sp.only(some...)
}

func (sp *speller) limit(all []string) []string {
	if len(all) > maxSpellings {
		return sp.only(all[:maxSpellings]...)
	}
	return all
}

func (sp *speller) concat(subs []*syntax.Regexp) []string {
	all := []string{""}
	for _, sub := range subs {
		var longer []string
		ends := sp.spell(sub)
		for _, begin := range all {
			for _, end := range ends {
				longer = append(longer, begin+end)
			}
		}
		all = sp.limit(longer)
	}
	return all
}

// class spells the characters of a small class, or one of a large class.
func (sp *speller) class(ranges []rune) (all []string) {
	const small = 10
	size := 0
	for pair := range slices.Chunk(ranges, 2) {
		size += int(pair[1]-pair[0]) + 1
		for r := max(pair[0], ' '); r <= min(pair[1], unicode.MaxASCII); r++ {
			all = append(all, string(r))
		}
	}

	switch {
	case size == len(all) && size <= small:
		return all
	case slices.Contains(all, "x"):
		return sp.invented("x")
	}
	return sp.invented(all[:min(1, len(all))]...)
}
