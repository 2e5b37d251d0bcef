package cron

import (
	"cmp"
	"slices"
	"time"
)

// Window is a time to look ahead at, in equal steps.
type Window struct {
	From  time.Time
	Step  time.Duration
	Steps int
}

// Upcoming says when a schedule has slots in a Window.
type Upcoming struct {
	Name  string
	Count int
	More  bool   // not all slots were counted
	Steps []bool // which have a slot
}

// countedInAll bounds the work of Upcoming: the schedules share that many slots. Beyond its share, a schedule counts
// only the first slot of each step.
const countedInAll = 50_000

// Upcoming returns the slots of all schedules that are still to come in a window, by name. A schedule that is paused,
// or that this node cannot compute, has none. It does not wait for this node's own writes.
func (c *Client) Upcoming(w Window) ([]Upcoming, error) {
	var copies []schedule
	err := c.reader.Schedules(func(s *State, _ int64) {
		copies = make([]schedule, len(s.line))
		for i, x := range s.line {
			copies[i] = *x
			copies[i].runs, copies[i].taken = nil, slices.Clone(x.taken)
		}
	})

	all := make([]Upcoming, len(copies))
	for i := range copies {
		all[i] = copies[i].upcoming(w, countedInAll/len(copies))
	}
	slices.SortFunc(all, func(a, b Upcoming) int { return cmp.Compare(a.Name, b.Name) })
	return all, err
}

func (x *schedule) upcoming(w Window, share int) Upcoming {
	u := Upcoming{Name: x.name(), Steps: make([]bool, w.Steps)}
	rule, err := x.def.rule(x.id)
	if err != nil || x.paused {
		return u
	}

	from, step := w.From.UnixMilli(), w.Step.Milliseconds()
	slot := x.slot
	if !x.ahead || slot < from {
		slot = x.taken.next(rule, max(slot, from-1))
	}
	for slot < from+step*int64(w.Steps) {
		at := (slot - from) / step
		u.Steps[at] = true
		u.Count++

		slot = x.taken.next(rule, slot)
		if end := from + (at+1)*step; u.Count >= share && slot < end {
			u.More, slot = true, x.taken.next(rule, end-1)
		}
	}
	return u
}
