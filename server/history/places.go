package history

import (
	"cmp"
	"hash/maphash"
	"maps"
	"slices"
)

const (
	maxPlaces = 200 // for queues, and as many for names

	candidateSlots = 1024
	leastToEnter   = 4 // events; a single job takes nobody's place
)

// kind says what a series is for. It is the remainder of its id.
type kind uint64

const (
	ofQueue kind = iota
	ofName
	kinds
)

// The id of a kind's "other" is the kind itself. Ids from firstID on are given out once.
const (
	totalID  = 2
	foldedID = 3 // it has no figures, and marks a step; see fold.go
	firstID  = 4
)

func kindOf(id uint64) kind { return kind(id) % kinds }

// Subject is a queue, a name, or the jobs without a name in a queue. Only one of its fields is set.
type Subject struct{ Queue, Name string }

func nameOf(queue, name string) Subject {
	if name == "" {
		return Subject{Queue: queue}
	}
	return Subject{Name: name}
}

// series is a subject that has a place.
type series struct {
	Subject
	id    uint64
	since int64 // when it took another's place, unix milliseconds; 0: it has had a place from its first job on

	// These change, under recorder.mu.
	score uint64         // its events, halved each hour
	open  [sources]*cell // of the current tally; nil: it has none yet
}

// places are the series of one kind.
//
// A free place goes to whoever comes first. Later subjects are candidates, which share a fixed number of slots: an
// event raises the score of its slot if the slot is its subject's, and lowers it otherwise. So unique names cancel each
// other out, and a subject keeps its slot if it has more events than the rest of that slot together.
type places struct {
	kind    kind
	series  map[Subject]*series
	other   series
	lastID  uint64
	changed bool // since Collect has last copied series

	// Every event needs a series, and these two find most of them several times faster than the map.
	last   *series
	recent [candidateSlots]*series // by slot

	seed       maphash.Seed
	candidates []candidate // nil while a place is free
}

type candidate struct {
	Subject
	score uint64
}

func newPlaces(k kind) places {
	return places{
		kind: k, series: map[Subject]*series{}, other: series{id: uint64(k)}, lastID: firstID - uint64(kinds-k),
		seed: maphash.MakeSeed(),
	}
}

// find returns the series that counts an event of a subject.
func (p *places) find(of Subject) *series {
	if p.last != nil && p.last.Subject == of {
		return p.last
	}

	slot := p.slotOf(of)
	if s := p.recent[slot]; s != nil && s.Subject == of {
		p.last = s
		return s
	}

	s := p.series[of]
	switch {
	case s != nil:
	case len(p.series) < maxPlaces:
		s = p.add(of, 0)
	default:
		p.nominate(of, slot)
		return &p.other
	}
	p.last, p.recent[slot] = s, s
	return s
}

func (p *places) add(of Subject, since int64) *series {
	p.lastID += uint64(kinds)
	s := &series{Subject: of, id: p.lastID, since: since}
	p.series[of], p.changed = s, true
	return s
}

func (p *places) nominate(of Subject, slot uint64) {
	if p.candidates == nil {
		p.candidates = make([]candidate, candidateSlots)
	}

	switch c := &p.candidates[slot]; {
	case c.Subject == of:
		c.score++
	case c.score > 0:
		c.score--
	default:
		*c = candidate{of, 1}
	}
}

func (p *places) slotOf(of Subject) uint64 {
	return maphash.String(p.seed, cmp.Or(of.Name, of.Queue)) % candidateSlots
}

// promote gives candidates the places of series that are less than half as busy. That margin keeps equally busy
// subjects from taking turns. It reports whether a series has lost its place.
func (p *places) promote(now int64) (replaced bool) {
	if p.candidates == nil {
		return false
	}

	idlest := slices.SortedFunc(maps.Values(p.series), func(a, b *series) int { return cmp.Compare(a.score, b.score) })
	for i := 0; i < len(p.candidates) && len(idlest) > 0; i++ {
		if c := &p.candidates[i]; c.score >= leastToEnter && c.score > 2*idlest[0].score {
			delete(p.series, idlest[0].Subject)
			p.add(c.Subject, now).score = c.score
			*c, idlest, replaced = candidate{}, idlest[1:], true
		}
	}

	if replaced {
		p.last = nil
		clear(p.recent[:])
	}
	return replaced
}

// fade lets the past count half.
func (p *places) fade() {
	for _, s := range p.series {
		s.score /= 2
	}

	// Two busy subjects in one slot cancel each other out, so the slots are drawn again.
	old := slices.Clone(p.candidates)
	clear(p.candidates)
	p.seed = maphash.MakeSeed()
	for _, c := range old {
		if slot := &p.candidates[p.slotOf(c.Subject)]; c.score/2 > slot.score {
			*slot = candidate{c.Subject, c.score / 2}
		}
	}
}

// roster is a copy of who has a place. It never changes.
type roster struct {
	bySubject [kinds]map[Subject]*series
	byID      map[uint64]*series
}

func newRoster(bySubject [kinds]map[Subject]*series) *roster {
	r := &roster{bySubject: bySubject, byID: map[uint64]*series{}}
	for _, all := range bySubject {
		for _, s := range all {
			r.byID[s.id] = s
		}
	}
	return r
}

// heir returns under which id the figures of a series count now: those of one that has lost its place are "other".
func (r *roster) heir(id uint64) uint64 {
	if id < firstID || r.byID[id] != nil {
		return id
	}
	return uint64(kindOf(id))
}
