package workers

import (
	"cmp"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
)

// waitLimit is what a call of Wait has beyond one of Next. Runners.mu guards it.
type waitLimit struct {
	runner *runner
	wait   time.Duration
	take   bool // a job may come
	timer  clock.Timer
}

// Wait is Next for a loop that has work of its own between jobs. If no job comes within wait, the answer is 1 and
// nothing. A wait of 0 takes only a job that is ready now. Without take, only the time or the runner's end answers.
// unstarted is the lease of the runner's last delivery if the script gives that back, and otherwise 0.
func (rs *Runners) Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error {
	return rs.ask(c, worker, &waitLimit{wait: wait, take: take}, unstarted)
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
		r.waiting = false
	}
	rs.mu.Unlock()

	if waits {
		_ = r.conn.Answer(1, nil) // a runner that is gone needs no answer
		rs.signal()
	}
}
