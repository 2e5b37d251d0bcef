package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// timeOutIn has an attempt time out after a wait, by when it has run for limit.
func (p *Pools) timeOutIn(a *attempt, wait, limit time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a.t.running == a {
		a.timer = p.cfg.Clock.AfterFunc(wait, func() { p.timeOut(a, limit) })
	}
}

// timeOut interrupts an attempt that has run for limit, unless a touch has given it more time.
func (p *Pools) timeOut(a *attempt, limit time.Duration) {
	held, _ := p.cfg.Reservations.Reserved(nil, p.cfg.Session.Session())
	for i := range held {
		if d := &held[i]; d.Lease == a.d.Lease && d.Timeout > limit {
			p.timeOutIn(a, d.Timeout-limit, d.Timeout)
			return
		}
	}

	reason := queue.TimeoutReason(limit)
	p.mu.Lock()
	if a.t.running != a || a.cut.done {
		p.mu.Unlock()
		return
	}
	a.cut = cut{true, command.TimedOut, reason}
	p.mu.Unlock()
	p.cfg.Log.Warn("an attempt "+reason+" and is interrupted", "queue", a.d.Queue, "job", a.d.Job, "attempt", a.d.Attempts)
	p.interrupt(a)
}

const reasonStopped = "it was deleted while it ran"

// cutStopped reports, once, that the attempt of a job which was deleted is to be interrupted. Nobody
// can interrupt one of pogo_queue_reserve, and one that is being settled ends anyway. mu is held.
func (p *Pools) cutStopped(lease uint64) bool {
	a := p.attempts[lease]
	if a == nil || a.cut.done || a.t.reserver != nil || p.cfg.Attempts.Settling(lease) {
		return false
	}
	a.cut = cut{true, command.Interrupted, reasonStopped}
	return true
}
