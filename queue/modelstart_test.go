package queue_test

import "slices"

// The model of the difference between an offer and a start, from level 5 on.

// modelUse is a rate, with how far reservations and starts have used it.
type modelUse struct {
	modelRate
	pace, started *modelPace
}

func (j *modelJob) rates() []modelUse {
	q, g := j.queue, j.group()
	all := []modelUse{{q.inForce().rate, &q.pace, &q.started}}
	if g.name != "" {
		all = append(all, modelUse{q.inForce().groupRate, &g.pace, &g.started})
	}
	return all
}

// coverStarts lets nothing be reserved that could not start.
func (r modelUse) coverStarts() {
	if r.started.used && (!r.pace.used || r.pace.last < r.started.last) {
		*r.pace = *r.started
	}
}

func (m *model) isUnstarted(j *modelJob) bool { return m.level > 4 && m.isOffered(j) }

func (m *model) mayStart(j *modelJob) bool {
	isUsedUp := func(r modelUse) bool { return r.started.allowedAt(r.modelRate) > m.now }
	return !j.queue.paused && j.queue.heldUntil == 0 && j.group().heldUntil <= m.now && j.expiry() > m.now &&
		!j.isPaused() && !slices.ContainsFunc(j.rates(), isUsedUp)
}

func (m *model) start(j *modelJob) {
	if m.level < 5 {
		return
	}
	for _, r := range j.rates() {
		r.started.spend(r.modelRate, m.now)
		r.coverStarts()
	}
}

func (m *model) refund(j *modelJob) {
	for _, r := range j.rates() {
		if !m.isUnstarted(j) {
			r.pace.refund(r.modelRate, j.reservedAt)
			r.started.refund(r.modelRate, j.reservedAt)
		} else if r.pace.used {
			r.pace.last -= r.interval()
		}
		r.coverStarts()
	}
}
