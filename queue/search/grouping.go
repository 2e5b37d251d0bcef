package search

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/reason"
)

// maxGroups limits a list of reasons.
const maxGroups = 200

// alike is failed jobs whose reasons have one key.
type alike struct {
	Reason // without its Label, which shape has
	shape  reason.Shape
	job    command.JobID // the last that failed, whose Line it has
	place  uint64        // of that job
}

// alikeOf returns a group of one job. It refers to the job's memory.
func alikeOf(j queue.Record) alike {
	shape := reason.ShapeOf(j.Reason)
	one := Reason{Key: shape.Key(), Line: reason.Line(j.Reason), Count: 1, Oldest: j.EndedAt, Newest: j.EndedAt}
	return alike{one, shape, j.ID, j.Place()}
}

// join adds the jobs of another group with the same key. It keeps no reference to that group.
func (a *alike) join(other *alike) {
	if a.Count == 0 {
		a.shape = other.shape.Clone()
	} else {
		a.shape.Add(other.shape)
	}

	if a.Count == 0 || other.place > a.place {
		a.Line = strings.Clone(other.Line) // not the stack trace behind it
		a.job, a.place = other.job, other.place
	}
	a.add(other.Count, other.Oldest, other.Newest)
}

// grouping adds up failed jobs by the keys of their reasons. Every list of reasons is made by one. The key "" has the
// jobs beyond maxKinds.
type grouping map[string]*alike

func (g grouping) addJob(j queue.Record) { g.add(new(alikeOf(j))) }

func (g grouping) add(some *alike) {
	key := some.Key
	if g[key] == nil && len(g) >= maxKinds {
		key = ""
	}
	if g[key] == nil {
		g[key] = &alike{Reason: Reason{Key: key}}
	}
	g[key].join(some)
}

// largest returns up to maxGroups groups, the largest first, and all other jobs as one group without a text.
func (g grouping) largest() (groups []*alike, other alike) {
	largestFirst := func(a, b *alike) int { return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Key, b.Key)) }
	for _, a := range slices.SortedFunc(maps.Values(g), largestFirst) {
		if a.Key != "" && len(groups) < maxGroups {
			groups = append(groups, a)
			continue
		}

		if a.place > other.place {
			other.job, other.place = a.job, a.place
		}
		other.add(a.Count, a.Oldest, a.Newest)
	}
	return groups, other
}

func (g grouping) reasons() (r Reasons) {
	groups, other := g.largest()
	for _, a := range groups {
		a.Label = a.shape.Label()
		r.Groups = append(r.Groups, a.Reason)
	}
	r.Other = other.Count
	return r
}
