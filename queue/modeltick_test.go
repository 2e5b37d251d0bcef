package queue_test

import (
	"cmp"
	"math"
	"slices"
	"time"

	"pogod/internal/command"
)

func (m *model) tick(c *command.Command, o observed) command.Result {
	r := m.ration()
	m.freeOrphans(r)
	late := slices.DeleteFunc(m.in(nil, isReserved), func(j *modelJob) bool { return j.deadline > m.now })
	slices.SortFunc(late, func(a, b *modelJob) int {
		return cmp.Or(cmp.Compare(a.deadline, b.deadline), cmp.Compare(a.id.Seq, b.id.Seq))
	})
	for _, j := range late {
		if !r.take(j) {
			break
		}
		switch {
		case j.offer != 0 && c.Delay > 0:
			j.extendTo(m.now + int64(c.Delay))
		case j.offer == 0 && j.reservedAt <= c.Time:
			m.takeBack(j, command.Interrupted, "the node that ran it was lost")
		case j.offer == j.lease:
			m.takeBack(j, command.Interrupted, "the node that ran it was lost")
			j.lapsed = j.lease
		default:
			m.takeBack(j, command.TimedOut, j.lapseReason())
			if j.offer != 0 && m.level > 4 {
				j.lapsed = j.lease
			}
		}
	}
	m.doChores(r, o)
	answer := command.Result{Code: command.Accepted}
	m.takeTurns(r, &answer)
	answer.Count, m.cutShort = uint64(r.moved), r.spent()
	return answer
}

const modelDay = 24 * 60 * 60 * 1000

// keeps reports whether a failed job, of which all older ones are gone, stays.
func (m *model) keeps(j *modelJob) bool {
	l := j.queue.limits
	others := slices.DeleteFunc(m.unspared(j.queue), func(other *modelJob) bool { return other == j })
	return (l.failed == 0 || uint64(len(others)) < l.failed) && (l.retain == 0 || j.endedAt+l.retain > m.now)
}

func (m *model) unspared(q *modelQueue) []*modelJob {
	return slices.DeleteFunc(m.in(q, isFailed), func(j *modelJob) bool { return j.isSpared })
}

// isNeeded reports whether a failed job has a parent that is kept, and has not completed.
func (m *model) isNeeded(j *modelJob) bool {
	if m.level < 6 || !j.standsForChild() {
		return false
	}
	f := j.child.family
	isCompleted := f.parent.place == isCompleted && slices.Contains(m.jobs, f.parent)
	return !f.dropped && slices.Contains(m.queues, f.parent.queue) && !isCompleted
}

func (m *model) stopSparing(j *modelJob) {
	if !m.keeps(j) {
		m.drop(j)
		j.queue.counters[trimmed]++
		return
	}
	for _, other := range m.in(j.queue, isFailed) {
		other.isSpared = false
	}
}

// trim decides on all jobs of a turn before any goes, so a child outlasts a parent in the same turn.
func (m *model) trim(q *modelQueue, r *ration) (count uint64) {
	var gone []*modelJob
	for _, j := range slices.Backward(m.unspared(q)) { // the oldest first
		if m.keeps(j) || !r.take(j) {
			break
		}
		j.isSpared = true
		if !m.isNeeded(j) {
			gone = append(gone, j)
		}
	}

	for _, j := range gone {
		m.drop(j)
		q.counters[trimmed]++
	}
	return uint64(len(gone))
}

// looks removes a queue that was empty for a day, and reports whether it did.
func (m *model) looks(q *modelQueue) bool {
	jobs := len(m.in(q, isReady)) + len(m.in(q, isDelayed)) + len(m.in(q, isReserved)) + len(m.in(q, isFailed))
	empty := jobs == 0 && !q.paused && q.timesDue() == math.MaxInt64 && len(q.existing()) == 0
	empty = empty && len(q.pausedNames()) == 0
	paced := m.level > 2 && q.pace.recoveredAt(q.inForce().rate) > m.now
	keeps := q.limits.byAge() && q.limits.retainCompleted > 0 && len(m.completed(q)) > 0
	if empty && q.idle && !paced && !keeps && len(q.pushes) == 0 && q.seen == q.counters[enqueued] {
		m.remove(q)
		return true
	}
	q.idle, q.seen, q.checkIdle = empty, q.counters[enqueued], m.now+modelDay
	return false
}

func (m *model) remove(q *modelQueue) {
	m.queues = slices.DeleteFunc(m.queues, func(o *modelQueue) bool { return o == q })
	m.jobs = slices.DeleteFunc(m.jobs, func(j *modelJob) bool { return j.queue == q })
	m.dropFamilyOf(q)
}

func modelTimeoutReason(ms int64) string {
	return "timed out after " + (time.Duration(ms) * time.Millisecond).String()
}

// jobsDue is when something happens to a job by itself, but to a failed one.
func (m *model) jobsDue() int64 {
	if len(m.orphans()) > 0 || m.nextChore() != nil {
		return m.now
	}
	due := int64(math.MaxInt64)
	for _, j := range m.jobs {
		switch {
		case j.isAside():
			due = min(due, m.asideDue(j))
		case j.place == isReady:
			due = min(due, j.expiry())
		case j.place == isDelayed:
			due = min(due, j.due, j.expiry())
		case j.place == isReserved:
			due = min(due, j.deadline)
		}
	}
	return due
}

// nextDue is when the next thing happens by itself.
func (m *model) nextDue() int64 {
	due := m.jobsDue()
	for _, q := range m.queues {
		if failed := m.unspared(q); len(failed) > 0 {
			oldest := failed[len(failed)-1]
			if !m.keeps(oldest) {
				return m.now
			}
			if q.limits.retain > 0 {
				due = min(due, oldest.endedAt+q.limits.retain)
			}
		}
		if m.keepsTooMuch(q) || len(m.uncounted(q)) > 0 || len(m.unindexed(q)) > 0 || len(m.endedSuccessions(q)) > 0 {
			return m.now
		}
		for _, p := range q.pushes {
			due = min(due, p.end)
		}
		if q.auto {
			due = min(due, q.checkIdle)
		}
		due = min(due, q.timesDue(), q.pausesDue(), m.ageingDue(q))
	}
	return due
}

// takeTurns gives each queue turns of 1, 2, 4... jobs, in an order that is drawn from the time. At level 1 each queue
// has one turn without a limit, the oldest queue first.
func (m *model) takeTurns(r *ration, answer *command.Result) {
	all, order, first := r.jobs, slices.Clone(m.queues), r.jobs
	if m.level > 1 {
		lot := func(q *modelQueue) uint64 {
			n := (q.number<<32 ^ uint64(m.now)) * 0x9e3779b97f4a7c15
			return (n ^ n>>32) * 0x9e3779b97f4a7c15
		}
		slices.SortFunc(order, func(a, b *modelQueue) int { return cmp.Compare(lot(a), lot(b)) })
		first = 1
	}

	done := map[*modelQueue]bool{}
	for most := first; most <= all; most *= 2 {
		for _, q := range order {
			if !done[q] {
				r.jobs = min(r.moved+most, all)
				done[q] = m.takeTurn(q, r, answer)
			}
		}
	}
	r.jobs = all
}

func (m *model) takeTurn(q *modelQueue, r *ration, answer *command.Result) (done bool) {
	if r.spent() {
		return false
	}
	m.endTimes(q)
	m.endPauses(q)
	m.expireAll(q, r)
	for _, j := range m.in(q, isDelayed) {
		if j.due <= m.now && r.take(j) {
			m.ready(j)
		}
	}
	m.freeSuccessors(q, r)
	m.followPauses(q, r)
	answer.Next += m.trim(q, r)
	m.trimCompleted(q, r)
	m.forgetPushes(q, r)
	m.tidyGroups(q, r)
	m.indexFailed(q, r)

	done = !r.spent()
	if q.auto && q.checkIdle <= m.now && r.take(&modelJob{}) && m.looks(q) {
		answer.To++
	}
	return done
}
