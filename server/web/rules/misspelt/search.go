package misspelt

import (
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

// search looks for a text that an expression matches. It walks the expression's program, and knows of the text only
// what kind of character is on either side of its place. That is all that ^, $ and \b ask.
type search struct {
	anyStart bool   // the text need not begin with a slash
	cleaned  bool   // it has no doubled slash
	without  string // it has none of these characters
}

// The kinds of characters, each by one of them.
const (
	edge      = -1 // before or after the text
	slash     = '/'
	letter    = 'a' // or a digit, or _
	lineBreak = '\n'
	other     = '-'
)

var kinds = []rune{edge, slash, letter, lineBreak, other}

func kindOf(c rune) rune {
	switch {
	case c == slash, c == lineBreak:
		return c
	case syntax.IsWordChar(c):
		return letter
	}
	return other
}

// place is an instruction of a program, between two kinds of characters.
type place struct {
	at            uint32
	before, after rune
}

// way leads to a place.
type way struct {
	place
	read *trail
}

// trail is the characters that a way has read, the last one first. Ways share their beginnings.
type trail struct {
	last   rune
	before *trail
}

func (t *trail) String() string {
	var all []rune
	for ; t != nil; t = t.before {
		all = append(all, t.last)
	}
	slices.Reverse(all)
	return string(all)
}

// finds reports whether the expression matches any text.
func (s search) finds(tree *syntax.Regexp) bool {
	_, found := s.example(tree)
	return found
}

// example returns the matched part of one text. It visits each place once, so its time is linear in the program.
func (s search) example(tree *syntax.Regexp) (matched string, found bool) {
	program, err := syntax.Compile(tree.Simplify())
	if err != nil {
		return "", true // nothing is known
	}

	var open []way
	for _, before := range kinds {
		open = append(open, s.waysAfter(before, uint32(program.Start), nil)...)
	}
	seen := map[place]bool{}
	for len(open) > 0 {
		w := open[len(open)-1]
		open = open[:len(open)-1]
		if seen[w.place] {
			continue
		}
		seen[w.place] = true

		step := &program.Inst[w.at]
		if step.Op == syntax.InstMatch {
			return w.read.String(), true
		}
		open = append(open, s.follow(step, w)...)
	}
	return "", false
}

// waysAfter returns a way to an instruction for each kind of character that may follow another.
func (s search) waysAfter(before rune, at uint32, read *trail) (all []way) {
	for _, after := range kinds {
		unrooted := before == edge && after != slash && !s.anyStart
		doubled := before == slash && after == slash && s.cleaned
		if !unrooted && !doubled {
			all = append(all, way{place{at, before, after}, read})
		}
	}
	return all
}

// follow returns where an instruction leads.
func (s search) follow(step *syntax.Inst, w way) []way {
	to := func(at uint32) way { return way{place{at, w.before, w.after}, w.read} }
	switch step.Op {
	case syntax.InstAlt, syntax.InstAltMatch:
		return []way{to(step.Arg), to(step.Out)}
	case syntax.InstCapture, syntax.InstNop:
		return []way{to(step.Out)}
	case syntax.InstEmptyWidth:
		if step.MatchEmptyWidth(w.before, w.after) {
			return []way{to(step.Out)}
		}
	case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
		if c, ok := s.character(step, w.after); ok {
			return s.waysAfter(w.after, step.Out, &trail{c, w.read})
		}
	}
	return nil
}

// character returns a character of a kind that an instruction reads.
func (s search) character(step *syntax.Inst, kind rune) (c rune, ok bool) {
	fits := func(c rune) bool { return kindOf(c) == kind && !strings.ContainsRune(s.without, c) }
	if len(step.Rune) == 1 { // else they are the bounds of ranges
		return step.Rune[0], fits(step.Rune[0])
	}

	for i := 0; i < len(step.Rune); i += 2 {
		first, last := step.Rune[i], step.Rune[i+1]
		// Beyond ASCII all characters are of one kind, so the first stands for the rest.
		for c := first; c <= min(last, max(first, unicode.MaxASCII+1)); c++ {
			if fits(c) {
				return c, true
			}
		}
	}
	return 0, false
}
