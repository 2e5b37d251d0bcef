package queue_test

import (
	"cmp"
	"math"
	"slices"

	"pogod/internal/command"
)

// The model of pauses by name. A job that is set aside counts as delayed. It is listed behind all that are ever due:
// first the successors, and then pause by pause, the most urgent first. Its due time says so.

const modelNever = math.MaxInt64 - 1000

type modelPause struct {
	name   string
	slot   int64 // the lowest that was free
	until  int64
	isOver bool // it is forgotten when its jobs are back
}

// modelPass reads the jobs that were ready before a pause, lane by lane.
type modelPass struct {
	upTo int      // the last turn
	from modelJob // its lane and its turn
}

type modelPauses struct {
	pauses []*modelPause // the oldest first
	pass   *modelPass
}

func (j *modelJob) isAside() bool { return j.place == isDelayed && j.due >= modelNever }

func (j *modelJob) isPaused() bool { return slices.Contains(j.queue.pausedNames(), j.options.Name) }

func (q *modelQueue) pausedNames() (names []string) {
	for _, p := range q.pauses {
		if !p.isOver {
			names = append(names, p.name)
		}
	}
	return names
}

func (q *modelQueue) pauseOf(name string) *modelPause {
	if i := slices.IndexFunc(q.pauses, func(p *modelPause) bool { return p.name == name }); i >= 0 {
		return q.pauses[i]
	}
	return nil
}

func (m *model) asideFor(q *modelQueue, p *modelPause) []*modelJob {
	return slices.DeleteFunc(m.in(q, isDelayed), func(j *modelJob) bool {
		return j.due <= modelNever || j.options.Name != p.name
	})
}

func (j *modelJob) enterPause() {
	j.place, j.keepsPlace = isDelayed, true
	j.due = modelNever + 10*(j.queue.pauseOf(j.options.Name).slot+1) - int64(j.priority())
}

// divert sets a job aside that has become ready, and may not start. In an ordered group, a paused one stays in line.
func (m *model) divert(j *modelJob) {
	if j.place != isReady {
		return
	}
	if j.predecessor != nil && !m.hasEnded(j.predecessor) {
		j.place, j.due = isDelayed, modelNever
		return
	}
	if j.predecessor = nil; j.isPaused() && !j.ordered() {
		j.enterPause()
	}
}

// pauseName never meets the limit of names in these tests.
func (m *model) pauseName(q *modelQueue, c *command.Command) command.Result {
	p := q.pauseOf(c.Text)
	switch {
	case c.Key != "":
		return command.Result{Code: command.Failure}
	case c.Op == command.Resume:
		q.endPause(p)
	case p == nil:
		p = &modelPause{name: c.Text, isOver: true}
		for slices.ContainsFunc(q.pauses, func(other *modelPause) bool { return other.slot == p.slot }) {
			p.slot++
		}
		q.pauses = append(q.pauses, p)
		fallthrough
	default:
		if p.isOver {
			q.pass = &modelPass{upTo: m.turn, from: modelJob{options: command.Options{Priority: command.Some(9)}}}
		}
		p.until, p.isOver = m.until(c.Delay), false
	}

	m.followPauses(q, m.rationed)
	return command.Result{Code: command.Accepted}
}

func (q *modelQueue) endPause(p *modelPause) {
	if p != nil {
		p.until, p.isOver = 0, true
	}
	if len(q.pausedNames()) == 0 {
		q.pass = nil
	}
}

func (m *model) endPauses(q *modelQueue) {
	for _, p := range q.pauses {
		if p.until != 0 && p.until <= m.now {
			q.endPause(p)
		}
	}
}

// followPauses returns jobs to their places, and then sets others aside.
func (m *model) followPauses(q *modelQueue, r *ration) {
	q.pauses = slices.DeleteFunc(q.pauses, func(p *modelPause) bool {
		for _, j := range m.asideFor(q, p) {
			if p.isOver && r.take(j) {
				j.place, j.keepsPlace = isReady, false
			}
		}
		return p.isOver && len(m.asideFor(q, p)) == 0
	})
	if q.pass != nil && !r.spent() && m.passOver(q, r) {
		q.pass = nil
	}
}

// passOver counts each job that it reads, paused or not.
func (m *model) passOver(q *modelQueue, r *ration) (done bool) {
	inOrder := func(a, b *modelJob) int { return cmp.Or(byLane(a, b), byTurn(a, b)) }
	for _, j := range slices.SortedFunc(slices.Values(m.in(q, isReady)), inOrder) {
		if inOrder(j, &q.pass.from) < 0 {
			continue
		}

		q.pass.from = *j
		switch {
		case j.turn > q.pass.upTo:
			if q.pass.from.turn = math.MaxInt; r.spent() {
				return false
			}
		case !r.take(j):
			return false
		default:
			m.divert(j)
		}
	}
	return true
}

// pausesDue is when a Tick has something to do for them.
func (q *modelQueue) pausesDue() int64 {
	if q.pass != nil || len(q.pauses) > len(q.pausedNames()) {
		return 0
	}
	due := int64(math.MaxInt64)
	for _, p := range q.pauses {
		due = min(due, cmp.Or(p.until, due))
	}
	return due
}

// asideDue is jobsDue for a job that is set aside.
func (m *model) asideDue(j *modelJob) int64 {
	if j.due == modelNever && m.hasEnded(j.predecessor) || j.due > modelNever && !j.isPaused() {
		return m.now
	}
	return j.expiry()
}

// controlWaitsFor is the waits_for of a job that is paused, or waits for its predecessor.
func (j *modelJob) controlWaitsFor() string {
	switch {
	case j.isAside() && j.due == modelNever:
		return "predecessor"
	case j.isAside(), j.place == isReady && j.isPaused():
		return "name_pause"
	}
	return ""
}
