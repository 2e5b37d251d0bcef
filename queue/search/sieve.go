package search

// As a tree, a value of two bytes takes a hundred. So a long list or object keeps its beginning, which is all that is
// printed of it, and of the rest only what decides the search.

// keptValues is how many values that beginning has, at any depth.
const keptValues = 2000

// sieve collects the members of one list or object.
type sieve struct {
	into   *datum
	search *printed
	known  map[evidence]bool // what the members after the beginning have shown
}

// evidence is one way in which a member can satisfy a term.
type evidence struct {
	term      int
	asElement bool // it is the term's value, so the key of its list may be the term's key
	asID      bool // it is the whole value, so its list or object may be a reference
}

func (s *sieve) add(m member) {
	if s.into.values >= keptValues {
		m.datum = s.search.opened(m.datum) // once for all terms
		if !s.showsMore(m) {
			return
		}
	}
	s.into.members = append(s.into.members, m)
	s.into.values += 1 + m.values
}

// showsMore reports whether a member is new evidence.
func (s *sieve) showsMore(m member) bool {
	if s.known == nil {
		s.known = map[evidence]bool{}
	}

	before := len(s.known)
	for i := range s.search.terms {
		t := &s.search.terms[i]
		if e := (evidence{term: i}); !s.known[e] && t.inMember(m, 0) {
			s.known[e] = true
		}
		if e := (evidence{term: i, asElement: true}); s.into.isList && !s.known[e] && t.describes(m.datum, 0) {
			s.known[e] = true
		}
		if e := (evidence{term: i, asID: true}); s.into.mayHaveIDIn(m) && !s.known[e] && t.identifies(m.datum, 0) {
			s.known[e] = true
		}
	}
	return len(s.known) > before
}
