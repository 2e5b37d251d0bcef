package queue_test

import (
	"cmp"
	"slices"

	"pogod/internal/command"
)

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

	for most := first; most <= all; most *= 2 {
		for _, q := range order {
			if slices.Contains(m.queues, q) {
				r.jobs = min(r.moved+most, all)
				m.takeTurn(q, r, answer)
			}
		}
	}
	r.jobs = all
}

func (m *model) takeTurn(q *modelQueue, r *ration, answer *command.Result) {
	if r.spent() {
		return
	}
	m.endTimes(q)
	m.expireAll(q, r)
	for _, j := range m.in(q, isDelayed) {
		if j.due <= m.now && r.take(j) {
			m.ready(j)
		}
	}
	for _, j := range slices.Backward(m.in(q, isFailed)) { // the oldest first
		if m.keeps(j) || !r.take(j) {
			break
		}
		m.drop(j)
		q.counters[trimmed]++
		answer.Next++
	}
	m.trimCompleted(q, r)
	m.forgetPushes(q, r)
	m.tidyGroups(q, r)
	if q.auto && q.checkIdle <= m.now && r.take(&modelJob{}) && m.looks(q) {
		answer.To++
	}
}
