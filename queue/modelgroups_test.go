package queue_test

import (
	"cmp"
	"slices"
)

// The model of groups: whose turn it is, and which of a group's jobs is next.

// modelGroup is there for each name that was ever used. The jobs without a group have the one named "".
type modelGroup struct {
	name          string
	turn          int // its place in line
	heldUntil     int64
	pace, started modelPace
	modelFiling
}

func (q *modelQueue) group(name string) *modelGroup {
	for _, g := range q.groups {
		if g.name == name {
			return g
		}
	}
	q.groups = append(q.groups, &modelGroup{name: name})
	return q.groups[len(q.groups)-1]
}

func (j *modelJob) group() *modelGroup { return j.queue.group(j.options.Group) }

func (j *modelJob) ordered() bool {
	return j.options.Group != "" && j.queue.inForce().groupConcurrency == 1
}

func (j *modelJob) isMember() bool {
	return j.place == isReady || j.place == isReserved || j.place == isDelayed && j.keepsPlace
}

func (m *model) members(q *modelQueue, g *modelGroup) (jobs []*modelJob) {
	for _, j := range m.jobs {
		if j.queue == q && j.options.Group == g.name && j.isMember() {
			jobs = append(jobs, j)
		}
	}
	return jobs
}

func countIn(jobs []*modelJob, place modelPlace) (n uint64) {
	for _, j := range jobs {
		if j.place == place {
			n++
		}
	}
	return n
}

func (m *model) toBack(g *modelGroup) {
	m.turn++
	g.turn = m.turn
}

// joins puts a group in line that had no job before j.
func (m *model) joins(j *modelJob) {
	if j.options.Group != "" && j.isMember() && len(m.members(j.queue, j.group())) == 1 {
		m.toBack(j.group())
		j.queue.touch(j.group())
	}
}

func byTurn(a, b *modelJob) int { return cmp.Compare(a.turn, b.turn) }

// byLane is the order in which ready jobs are stored: in each priority, those without a group come first.
func byLane(a, b *modelJob) int {
	grouped := func(j *modelJob) int { return min(len(j.options.Group), 1) }
	return cmp.Or(cmp.Compare(b.priority(), a.priority()), cmp.Compare(grouped(a), grouped(b)))
}

// offer returns the job that a group would be given, and what that waits for. It is nil if none is ready.
func (m *model) offer(q *modelQueue, g *modelGroup) (next *modelJob, waitsFor string) {
	members := m.members(q, g)
	ready := slices.DeleteFunc(slices.Clone(members), func(j *modelJob) bool { return j.place != isReady })
	if len(ready) == 0 {
		return nil, ""
	}
	next = slices.MinFunc(ready, func(a, b *modelJob) int {
		return cmp.Or(cmp.Compare(b.priority(), a.priority()), byTurn(a, b))
	})
	if next.ordered() {
		next = slices.MinFunc(ready, byTurn)
	}

	switch limits := q.inForce(); {
	case g.name == "":
	case g.heldUntil > m.now:
		waitsFor = "group_hold"
	case m.hasNoRoom(q, g):
		waitsFor = "group_concurrency"
	case g.pace.allowedAt(limits.groupRate) > m.now:
		waitsFor = "group_rate"
	}
	return next, waitsFor
}

// hasNoRoom reports whether a group is at its concurrency. An ordered one also waits for a delayed member.
func (m *model) hasNoRoom(q *modelQueue, g *modelGroup) bool {
	members, limit := m.members(q, g), q.inForce().groupConcurrency
	return limit > 0 && countIn(members, isReserved) >= limit || limit == 1 && countIn(members, isDelayed) > 0
}

// next returns the job that a Reserve meets first, or nil.
func (m *model) next(q *modelQueue) (first *modelJob) {
	if m.queueWaitsFor(q) != "" {
		return nil
	}
	q.group("")
	for _, g := range q.groups {
		j, waitsFor := m.offer(q, g)
		if j == nil || waitsFor != "" {
			continue
		}
		if first == nil || j.priority() > first.priority() ||
			j.priority() == first.priority() && g.turn < first.group().turn {
			first = j
		}
	}
	return first
}

// served charges a reservation to the job's queue and group.
func (m *model) served(j *modelJob) {
	j.turnBefore = j.group().turn
	m.toBack(j.group())
	for _, r := range j.rates() {
		r.pace.spend(r.modelRate, m.now)
	}
	if !m.isOffered(j) {
		m.start(j)
	}
}

// jobWaitsFor is the waits_for of a job.
func (m *model) jobWaitsFor(j *modelJob) string {
	if reason := j.controlWaitsFor(); reason != "" || j.place != isReady {
		return reason
	}
	_, ofGroup := m.offer(j.queue, j.group())
	return m.firstWait(j.queue, ofGroup)
}

// firstWait puts the reason of a group behind a pause and a hold, and before the limits of the queue.
func (m *model) firstWait(q *modelQueue, ofGroup string) string {
	if q.paused || q.heldUntil != 0 {
		return m.queueWaitsFor(q)
	}
	return cmp.Or(ofGroup, m.queueWaitsFor(q))
}
