package htaccess

import (
	"net/http"
	"slices"
)

// This file says which guards hold for one request. It leaves out those that are unclear.

// Held is a guard that holds, and the file that has it.
type Held struct {
	*Guard
	File *File
}

// IsEmpty reports whether no file lies on the way.
func (w Way) IsEmpty() bool { return len(w.files) == 0 }

// Access returns the guards of Require, Order and the handler for the file at the end of the way. path is that of the
// request. As in Apache, the last section that speaks of a family decides it.
func (w Way) Access(method, path string) []Held {
	var held [len(families)][]Held
	for turn := range turns {
		for _, f := range w.files {
			for _, s := range f.sections {
				if s.turn() == turn && s.isAbout(method, w.name, path) {
					s.merge(&held, f)
				}
			}
		}
	}
	return slices.Concat(held[:]...)
}

// turns is how often Apache goes through the files: for their plain lines, for <Files>, and for <If>.
const turns = 3

func (s *section) turn() int {
	switch {
	case s.byPath:
		return 2
	case s.byName:
		return 1
	}
	return 0
}

// isAbout reports whether a section counts for a request. One with a condition that is not understood opens nothing.
func (s *section) isAbout(method, name, path string) bool {
	if s.byPath {
		name = path
	}
	speaks := len(s.settled) > 0 || s.users != ""
	return speaks && !s.unclear && hasMethod(s.methods, method) && match{scope: s.scope, except: s.except}.has(name)
}

// hasMethod reports whether a method is among some, of which nil means all.
func hasMethod(methods []string, method string) bool {
	if method == http.MethodHead && slices.Contains(methods, http.MethodGet) {
		return true
	}
	return methods == nil || slices.Contains(methods, method) ||
		slices.Contains(methods, inventedMethod) && !slices.Contains(knownMethods, method)
}

// merge applies a section of f to the guards that earlier ones have left.
func (s *section) merge(held *[len(families)][]Held, f *File) {
	for family, guards := range s.settled {
		// Where it is not known whom a section admits, the earlier guards stay.
		if !slices.ContainsFunc(guards, func(g *Guard) bool { return g.Unclear && !g.Filter && !g.Wider }) {
			held[family] = nil
		}
		for _, g := range guards {
			if !g.Unclear {
				held[family] = append(held[family], Held{g, f})
			}
		}
	}

	if required, spoken := s.settled[byRequire]; spoken && len(required) == 0 && s.saysSatisfyAny() {
		held[byOrder] = nil
	}
	for i, h := range held[byRequire] {
		if h.Kind == Password && s.users != "" && s.users != h.Users {
			held[byRequire][i].Guard = new(*h.Guard)
			held[byRequire][i].Users = s.users
		}
	}
}

// Rewriting returns the first guard of mod_rewrite or mod_alias that holds for a path, or a Held without one. Those that
// steer hold only if the path names a file.
func (w Way) Rewriting(method, path string, namesFile bool) Held {
	overridden := false // a file with rewrites of its own inherits none
	for _, f := range slices.Backward(w.files) {
		for _, g := range f.Guards {
			skipped := g.source == bySection || g.source == byRewrite && overridden || g.Unclear
			needsFile := g.Steers() || g.afterRewrite
			if !skipped && (namesFile || !needsFile) && hasMethod(g.limited, method) && g.Has(path) {
				return Held{g, f}
			}
		}
		overridden = overridden || f.ownRewrites
	}
	return Held{}
}
