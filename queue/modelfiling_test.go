package queue_test

import (
	"cmp"
	"slices"
)

// The model of how long a group is remembered. One without jobs is forgotten when it is filed with its hold over and
// its rate recovered. A command files the groups that it changes, a change of their limits files all, and a Tick those
// whose time has come.

type modelFiling struct {
	number  int   // rises with each group that comes to exist; 0: this one does not
	filed   bool  // at least once
	touched bool  // by the current command
	dropAt  int64 // when a Tick forgets it; 0: it had jobs when it was filed
}

func (q *modelQueue) touch(g *modelGroup) {
	if g.touched = true; g.number == 0 {
		q.numbered++
		g.number = q.numbered
	}
}

// existing lists the groups that are remembered, the oldest first.
func (q *modelQueue) existing() []*modelGroup {
	all := slices.DeleteFunc(slices.Clone(q.groups), func(g *modelGroup) bool { return g.number == 0 })
	slices.SortFunc(all, func(a, b *modelGroup) int { return cmp.Compare(a.number, b.number) })
	return all
}

func (m *model) file(q *modelQueue, g *modelGroup) {
	g.filed, g.touched, g.dropAt = true, false, 0
	switch end := max(g.heldUntil, g.pace.recoveredAt(q.inForce().groupRate)); {
	case len(m.members(q, g)) > 0:
	case end > m.now:
		g.dropAt = end - (end-m.jumped)%1000 + 1000 // the next whole second, by a clock that is never set
	default:
		*g = modelGroup{name: g.name}
		if len(q.existing()) == 0 {
			q.unswept = 0
		}
	}
}

// fileChanged ends a command.
func (m *model) fileChanged() {
	r := &ration{jobs: 1000, room: m.rationed.room}
	for _, q := range m.queues {
		for _, g := range q.existing() {
			if g.touched || g.dropAt == 0 {
				m.file(q, g)
			}
		}
	}
	for _, q := range m.relimited {
		m.sweep(q, r)
	}
	m.relimited = nil
}

// sweep files the groups that have not met their new limits yet.
func (m *model) sweep(q *modelQueue, r *ration) {
	for q.unswept != 0 && !r.spent() {
		all := q.existing()
		i := slices.IndexFunc(all, func(g *modelGroup) bool { return g.filed && g.number >= q.unswept })
		if i < 0 {
			q.unswept = 0
			return
		}
		r.moved++
		q.unswept = all[i].number + 1
		m.file(q, all[i])
	}
}

func (m *model) sweeping() bool {
	return slices.ContainsFunc(m.queues, func(q *modelQueue) bool { return q.unswept != 0 })
}

// tidyGroups is what a Tick does to groups. Each counts like a job.
func (m *model) tidyGroups(q *modelQueue, r *ration) {
	all := q.existing()
	slices.SortStableFunc(all, func(a, b *modelGroup) int { return cmp.Compare(a.dropAt, b.dropAt) })
	for _, g := range all {
		if g.dropAt != 0 && g.dropAt <= m.now && r.take(&modelJob{}) {
			m.file(q, g)
		}
	}
	m.sweep(q, r)
}
