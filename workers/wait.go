package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
)

// Wait is Next for a loop that has work of its own between jobs. If no job comes within wait, the answer is 1 and
// nothing. A wait of 0 takes only a job that is ready now. Without take, only the time or the runner's end answers.
// unstarted is the lease of the runner's last delivery if the script gives that back, and otherwise 0.
//
// A job that ends a longer wait is an offer, which the script must accept.
func (rs *Runners) Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error {
	limit := &waitLimit{wait: wait, take: take}
	rs.mu.Lock()
	if r := rs.loops.byConn[c]; r != nil && r.limit != nil {
		rs.loops.slow.follow(r.worker, r.limit, limit, rs.cfg.Clock.Mono())
	}
	rs.mu.Unlock()

	return rs.ask(c, worker, limit, unstarted)
}

// Accept is a runner's call before it starts an offer. The answer is 1 if it may, and otherwise 0.
func (rs *Runners) Accept(c *link.Conn, lease uint64) error {
	rs.mu.Lock()
	a := rs.attempts.Find(lease)
	accepted := a != nil && runnerOf(a).conn == c && rs.attempts.Accept(a)
	if accepted && runnerOf(a).limit != nil {
		runnerOf(a).limit.offers = false
	}
	rs.mu.Unlock()

	switch {
	case !accepted:
		return c.Answer(0, nil)
	case !recordBegun(rs.cfg.Progress, rs.cfg.Log, a):
		rs.finish(a, command.Unstarted, "")
		return c.Answer(0, nil)
	}
	return c.Answer(1, nil)
}

// endWait answers a call of Wait without a job, unless it has its answer. A job that is reserved for it meanwhile
// waits for the next call.
func (rs *Runners) endWait(l *waitLimit) {
	rs.mu.Lock()
	r := l.runner
	waits := r.waiting && r.limit == l
	if waits {
		r.waiting = false
		l.endedAt = rs.cfg.Clock.Mono()
	}
	rs.mu.Unlock()

	if waits {
		_ = r.conn.Answer(1, nil) // a runner that is gone needs no answer
		rs.signal()
	}
}
