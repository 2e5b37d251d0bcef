package workers

import (
	"time"

	"pogod/internal/link"
)

// claimLasts is how long a script that was woken has to take its job, before another is woken for that.
const claimLasts = 50 * time.Millisecond

// claim says that a script was woken for a job of a queue. It reserves nothing, and only lets the others sleep on.
type claim struct {
	queue string // "": there is none
	until time.Time
}

// Watch is a connection's sleep, which ends when one of the queues has a job that may be reserved. The answer is 1 and
// "true" then, and otherwise that of Reserve without a delivery.
func (rs *Runners) Watch(c *link.Conn, queues []string, wait time.Duration) error {
	q := &request{rs: rs, conn: c, frame: c.Frames, wait: max(wait, time.Millisecond), nothing: null}

	rs.mu.Lock()
	defer rs.mu.Unlock()
	r := rs.reserverOf(q)
	r.pace.Strays()
	r.beginRequest(q, queues, 0, rs.cfg.Clock.Now())
	r.watches = true
	r.endClaim()

	if rs.roster.isDraining() {
		q.answer(codeLeave, null)
		return nil
	}
	q.waits = true
	q.awaitRound()
	return nil
}

// endRoundOfWatch wakes the script if there is a job for it. It returns when it needs another round, or 0.
func (r *reserver) endRoundOfWatch(now time.Time) (again time.Duration) {
	rs := r.rs
	if r.watches && r.request.waits && r.refusal() == "" {
		var ready string
		if ready, again = rs.patterns.firstReady(r.order.queues, mostOfPattern, rs.claims); ready != "" {
			r.claim = claim{ready, now.Add(claimLasts)}
			rs.claims[ready]++
			r.request.stopWaiting()
			r.request.answer(codeGoOn, []byte("true"))
		}
	}

	if left := r.claim.until.Sub(now); left > 0 {
		return left
	}
	r.endClaim()
	return again
}

func (r *reserver) endClaim() {
	rs, name := r.rs, r.claim.queue
	if name == "" {
		return
	}

	r.claim = claim{}
	if rs.claims[name]--; rs.claims[name] == 0 {
		delete(rs.claims, name)
	}
	rs.mu.afterwards(rs.signal)
}
