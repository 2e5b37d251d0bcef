// Package pauses knows the names whose jobs a queue does not hand out, and how many jobs each has set aside.
//
// It owns a field of the queue's record.
package pauses

import (
	"fmt"
	"math"
	"slices"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/timeline"
)

// Most is how many names of a queue may be paused.
const Most = 64

// pause lasts beyond its end, until all of its jobs are back.
type pause struct {
	name   string
	slot   uint64 // below Most; it tells the jobs of this pause from those of the others
	until  int64  // steady time; 0: until it is resumed
	jobs   uint64
	isOver bool
}

// fields has the tags of a stored pause. Append-only.
func (p *pause) fields() tagged.Fields {
	return tagged.Fields{1: &p.name, 2: &p.slot, 3: &p.until, 4: &p.jobs, 5: &p.isOver}
}

// Sweep is the pass over the jobs that were ready before a pause.
type Sweep struct {
	From string // the key at which it goes on; "": there is none
	UpTo uint64 // the last place that it must read
}

// Set is the pauses of one queue. Its methods take cluster time, unless they say otherwise.
type Set struct {
	Sweep Sweep

	timeline *timeline.Timeline
	all      []pause  // the oldest first
	names    []string // of those that are not over; replaced, and never changed
}

// Attach gives a new or decoded Set what it shares with its queue.
func (s *Set) Attach(t *timeline.Timeline) { s.timeline = t }

// fields has the tags of a Set, given its encoded pauses. Append-only.
func (s *Set) fields(list *[]byte) tagged.Fields {
	return tagged.Fields{1: list, 2: &s.Sweep.From, 3: &s.Sweep.UpTo}
}

// Encode returns what is stored with the queue.
func (s *Set) Encode() []byte {
	var list []byte
	for i := range s.all {
		list = tagged.Item(list, s.all[i].fields().Append(nil))
	}
	return s.fields(&list).Append(nil)
}

// Decode reads what Encode returned.
func (s *Set) Decode(encoded []byte) error {
	var list []byte
	if err := s.fields(&list).Decode(encoded); err != nil {
		return err
	}
	err := tagged.Each(list, func(item []byte) error {
		s.all = append(s.all, pause{})
		return s.all[len(s.all)-1].fields().Decode(item)
	})
	s.listNames()
	return err
}

func (s *Set) listNames() {
	s.names = nil
	for _, p := range s.all {
		if !p.isOver {
			s.names = append(s.names, p.name)
		}
	}
}

func (s *Set) named(name string) int {
	return slices.IndexFunc(s.all, func(p pause) bool { return p.name == name })
}

func (s *Set) inSlot(slot uint64) int {
	return slices.IndexFunc(s.all, func(p pause) bool { return p.slot == slot })
}

// Names returns those that are paused. Anybody may keep the list, and nobody may change it.
func (s *Set) Names() []string { return s.names }

// Has reports whether a name is paused.
func (s *Set) Has(name string) bool { return slices.Contains(s.names, name) }

// Slot returns that of a name which is paused.
func (s *Set) Slot(name string) uint64 { return s.all[s.named(name)].slot }

// Begin pauses a name until a steady time, or for good with 0. It reports false if there are too many.
func (s *Set) Begin(name string, until int64) bool {
	if s.named(name) < 0 {
		slot := uint64(0)
		for s.inSlot(slot) >= 0 {
			slot++
		}
		if slot == Most {
			return false
		}
		s.all = append(s.all, pause{name: name, slot: slot})
	}

	p := &s.all[s.named(name)]
	p.until, p.isOver = until, false
	s.listNames()
	return true
}

// End ends the pause of a name, if it has one.
func (s *Set) End(name string) {
	if i := s.named(name); i >= 0 {
		s.all[i].until, s.all[i].isOver = 0, true
		s.listNames()
	}
	if len(s.names) == 0 {
		s.Sweep = Sweep{}
	}
}

// Expire ends the pauses whose time has come.
func (s *Set) Expire(now int64) {
	for _, p := range s.all {
		if p.until != 0 && p.until <= s.timeline.Steady(now) {
			s.End(p.name)
		}
	}
}

// Join counts a job that is set aside.
func (s *Set) Join(slot uint64) { s.all[s.inSlot(slot)].jobs++ }

// Leave undoes Join.
func (s *Set) Leave(slot uint64) { s.all[s.inSlot(slot)].jobs-- }

// NextToReturn forgets the pauses that are over and have no jobs. It returns the slot of the oldest that has some.
func (s *Set) NextToReturn() (slot uint64, ok bool) {
	s.all = slices.DeleteFunc(s.all, func(p pause) bool { return p.isOver && p.jobs == 0 })
	for _, p := range s.all {
		if p.isOver {
			return p.slot, true
		}
	}
	return 0, false
}

// Due returns when a pause ends. It is 0 while jobs must be set aside, or returned.
func (s *Set) Due() int64 {
	if s.Sweep.From != "" || len(s.all) > len(s.names) {
		return 0
	}
	first := int64(math.MaxInt64)
	for _, p := range s.all {
		if p.until != 0 {
			first = min(first, s.timeline.ClusterTime(p.until))
		}
	}
	return first
}

// Stats holds the statistics of a pause.
type Stats struct {
	Name  string
	Until int64  // unix milliseconds; 0: it has no end
	Jobs  uint64 // that it has set aside
}

// Stats lists the pauses that are not over, the oldest first.
func (s *Set) Stats() (all []Stats) {
	for _, p := range s.all {
		if !p.isOver {
			all = append(all, Stats{p.name, s.timeline.ClusterTime(p.until), p.jobs})
		}
	}
	return all
}

// Census counts the jobs that are set aside, by slot.
type Census [Most]uint64

// Compare fails unless each pause knows of its jobs.
func (c *Census) Compare(s *Set) error {
	var said Census
	for _, p := range s.all {
		said[p.slot] = p.jobs
	}
	if said != *c {
		return fmt.Errorf("%w: its pauses have %v jobs, and say %v", buckets.ErrInconsistent, *c, said)
	}
	return nil
}
