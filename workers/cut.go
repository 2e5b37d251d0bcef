package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// timeOutIn starts the timer of an attempt. After wait it has run for limit in all.
func (rs *Runners) timeOutIn(a *attempt, wait, limit time.Duration) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if a.runner.running == a {
		a.timer = rs.cfg.Clock.AfterFunc(wait, func() { rs.timeOut(a, limit) })
	}
}

// timeOut interrupts an attempt that has run for limit, unless a touch has given it more time.
func (rs *Runners) timeOut(a *attempt, limit time.Duration) {
	held, _ := rs.cfg.Reservations.Reserved(nil, rs.cfg.Session.Session())
	for i := range held {
		if d := &held[i]; d.Lease == a.delivery.Lease && d.Timeout > limit {
			rs.timeOutIn(a, d.Timeout-limit, d.Timeout)
			return
		}
	}

	reason := queue.TimeoutReason(limit)
	rs.mu.Lock()
	if a.runner.running != a || a.cut.done {
		rs.mu.Unlock()
		return
	}
	a.cut = cut{true, command.TimedOut, reason}
	rs.mu.Unlock()

	rs.jobLog(&a.delivery).Warn("an attempt " + reason + " and is interrupted")
	rs.interrupt(a)
}

const reasonStopped = "it was deleted while it ran"

// markDeleted reports, once, that the attempt of a job which was deleted is to be interrupted. Nobody
// can interrupt one of pogo_queue_reserve, and one that is being settled ends anyway. mu is held.
func (rs *Runners) markDeleted(lease uint64) bool {
	a := rs.attempts[lease]
	if a == nil || a.cut.done || a.runner.reserver != nil || rs.cfg.Attempts.Settling(lease) {
		return false
	}
	a.cut = cut{true, command.Interrupted, reasonStopped}
	return true
}
