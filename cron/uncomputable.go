package cron

import (
	"cmp"
	"container/heap"
	"slices"
)

// A node may lack a time zone that another one has, or fail to parse an expression. That is a fact about the node, so
// it never goes into the log. The node sets the schedule aside in its own memory, where it is never due.

// Findings say, by a schedule's number, why this node cannot compute its slots. "" means that it can.
type Findings map[uint64]string

// Note sets aside the schedules that this node cannot compute, and brings back those that it can.
func (s *State) Note(found Findings) {
	for number, why := range found {
		if x := s.byNumber[number]; x != nil {
			x.surveyed, x.uncomputable = true, why
			heap.Fix(&s.line, x.place)
		}
	}
	s.next.Store(s.line.first())
}

// Uncomputable returns those of the due schedules that Plan makes no commands for, or nil.
func (p *Planner) Uncomputable(due []Due) (found Findings) {
	for i := range due {
		if _, err := p.rule(&due[i]); err != nil {
			if found == nil {
				found = Findings{}
			}
			found[due[i].Number] = err.Error()
		}
	}
	return found
}

// Uncomputable is a schedule whose slots this node cannot compute.
type Uncomputable struct{ Name, Why string }

// Survey tries the schedules whose times are new to this node, so that a follower knows before it leads. It parses
// them outside the state machine's lock.
func (c *Client) Survey() error { return c.survey(func(x *schedule) bool { return !x.surveyed }) }

// Resurvey is Survey, and also tries those that are set aside: their time zone may have been installed.
func (c *Client) Resurvey() error {
	return c.survey(func(x *schedule) bool { return !x.surveyed || x.uncomputable != "" })
}

func (c *Client) survey(wanted func(*schedule) bool) error {
	var open []Due
	err := c.reader.Schedules(func(s *State, _ int64) {
		for _, x := range s.line {
			if wanted(x) {
				open = append(open, Due{ID: x.id, Number: x.number, Definition: x.def})
			}
		}
	})
	if err != nil {
		return err
	}

	found := Findings{}
	for i := range open {
		d := &open[i]
		found[d.Number] = ""
		if _, err := d.Definition.rule(d.ID); err != nil {
			found[d.Number] = err.Error()
		}
	}

	var aside []Uncomputable
	err = c.reader.Schedules(func(s *State, _ int64) {
		s.Note(found)
		aside = s.aside()
	})
	slices.SortFunc(aside, func(a, b Uncomputable) int { return cmp.Compare(a.Name, b.Name) })
	c.found.Store(&aside)
	return err
}

func (s *State) aside() (all []Uncomputable) {
	for _, x := range s.line {
		if x.uncomputable != "" {
			all = append(all, Uncomputable{x.name(), x.uncomputable})
		}
	}
	return all
}

// Uncomputable returns the schedules that were set aside at the last survey, by name. It takes no lock. Do not change
// the result.
func (c *Client) Uncomputable() []Uncomputable {
	if all := c.found.Load(); all != nil {
		return *all
	}
	return nil
}
