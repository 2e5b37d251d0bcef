package workers

import (
	"cmp"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
)

// waitLimit is what a call of Wait has beyond one of Next. Runners.mu guards it.
type waitLimit struct {
	runner *runner
	wait   time.Duration
	take   bool // a job may come
	timer  clock.Timer

	offers  bool          // its answer is an offer that the script has not accepted
	wakes   bool          // it takes no job, but ends when there is one (slowloop.go)
	endedAt time.Duration // Mono, if it was answered without a job
}

// Wait is Next for a loop that has work of its own between jobs. If no job comes within wait, the answer is 1 and
// nothing. A wait of 0 takes only a job that is ready now. Without take, only the time or the runner's end answers.
// unstarted is the lease of the runner's last delivery if the script gives that back, and otherwise 0.
func (rs *Runners) Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error {
	limit := &waitLimit{wait: wait, take: take}
	rs.mu.Lock()
	if r := rs.runners[c]; r != nil && r.limit != nil {
		rs.slow.follow(r.worker, r.limit, limit, rs.cfg.Clock.Mono())
	}
	rs.mu.Unlock()

	return rs.ask(c, worker, limit, unstarted)
}

// offerLasts is how long a script may take to accept an offer. It is much shorter than the shortest lease.
const offerLasts = time.Second

// offerLocked makes an offer of an attempt that ends a runner's wait. The script has work of its own to do first, and
// if it hangs or dies in that, the job must not pay for it. mu is held.
func (rs *Runners) offerLocked(a *attempt) {
	if l := a.runner.limit; l != nil && l.wait > 0 {
		a.offered, l.offers = true, true
		a.withdraw = rs.cfg.Clock.AfterFunc(offerLasts, func() { rs.withdraw(a) })
	}
}

// withdraw gives the job of an offer back, unless its script has accepted it.
func (rs *Runners) withdraw(a *attempt) {
	rs.mu.Lock()
	open := a.offered
	a.withdrawn = open
	rs.mu.Unlock()

	if open {
		rs.finish(a, command.Unstarted, "")
	}
}

// Accept is a runner's call before it starts an offer. The answer is 1 if it may, and otherwise 0.
func (rs *Runners) Accept(c *link.Conn, lease uint64) error {
	rs.mu.Lock()
	a := rs.attempts[lease]
	may := a != nil && a.runner.conn == c && !a.withdrawn && a.interrupted == nil
	if may {
		a.offered = false
		if l := a.runner.limit; l != nil {
			l.offers = false
		}
	}
	rs.mu.Unlock()

	if may {
		return c.Answer(1, nil)
	}
	return c.Answer(0, nil)
}

// wantsJob reports whether the runner waits for a job. Runners.mu is held.
func (r *runner) wantsJob() bool { return r.waiting && (r.limit == nil || r.limit.take) }

func (l *waitLimit) stop() {
	if l != nil && l.timer != nil {
		l.timer.Stop()
	}
}

// limitLocked starts the timer of a runner that begins to wait, if its call has a limit. mu is held.
func (rs *Runners) limitLocked(r *runner) {
	if l := r.limit; l != nil {
		l.stop()
		l.runner = r
		l.timer = rs.cfg.Clock.AfterFunc(cmp.Or(l.wait, noWaitLimit), func() { rs.endWait(l) })
	}
}

// waitsWithoutJobs is callsWithoutJobs for Wait.
func (rs *Runners) waitsWithoutJobs() (calls []*waitLimit) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, r := range rs.runners {
		if l := r.limit; r.waiting && l != nil && l.wait == 0 {
			if w := rs.worker(r.worker); !l.take || w == nil || !rs.anyReady(w.Queues) {
				calls = append(calls, l)
			}
		}
	}
	return calls
}

// endWait answers a call of Wait without a job, unless it has its answer. A job that is reserved for it meanwhile
// waits for the next call.
func (rs *Runners) endWait(l *waitLimit) {
	rs.mu.Lock()
	r := l.runner
	waits := r.waiting && r.limit == l
	if waits {
		r.waiting, l.endedAt = false, rs.cfg.Clock.Mono()
	}
	rs.mu.Unlock()

	if waits {
		_ = r.conn.Answer(1, nil) // a runner that is gone needs no answer
		rs.signal()
	}
}
