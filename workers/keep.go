package workers

import (
	"context"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/hosts"
)

// A worker's script that collects jobs into a batch keeps each when it asks for the next. A kept job is held like one
// of pogo_queue_reserve, but until the script ends. It shares the blame for that end, because any job of a batch may be
// the cause.

// Keep is a runner's call during an attempt. The answer is 1 if its next call will not release the job, or else 0.
func (rs *Runners) Keep(c *link.Conn, lease uint64) error {
	code := int32(0)
	rs.mu.Lock()
	if r := rs.runners[c]; r != nil && r.running != nil && r.running.delivery.Lease == lease && r.running.isOpen() {
		if r.kept == nil {
			r.kept = &reserver{held: map[uint64]*attempt{}}
		}
		if !r.kept.holding.reaches(maxHeldByConnection) && !rs.holding.reaches(maxHeldByNode) {
			r.running.keep, code = true, 1
		}
	}
	rs.mu.Unlock()
	return c.Answer(code, nil)
}

// isOpen reports whether the attempt has begun, and nobody has begun to end it. Runners.mu is held.
func (a *attempt) isOpen() bool { return !a.offered && a.settled.IsZero() && a.interrupted == nil }

// setAside frees a runner of a job that it keeps. It returns the attempt that is to be ended instead, if any.
func (rs *Runners) setAside(r *runner) *attempt {
	var ended handling
	rs.mu.Lock()
	if a := r.running; a != nil && a.keep && a.isOpen() {
		r.running, r.quick = nil, false
		r.noteTime(rs.cfg.Clock.Now().Sub(a.began))
		a.runner = &runner{conn: r.conn, worker: r.worker, running: a, reserver: r.kept}
		r.kept.held[a.delivery.Lease] = a
		rs.countHeld(a)
		ended = a.handling.take()
	}
	last, settled := r.running, r.kept.settled
	r.kept.settled = nil
	rs.mu.Unlock()

	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	rs.untie(ctx, ended)
	rs.forget(settled)
	return last
}

// releaseKept releases the jobs that a script has kept, when it has ended. r may be nil.
func (rs *Runners) releaseKept(r *runner, cause command.Cause, reason string) {
	if r == nil || r.kept == nil { // only the calls of its own connection set that
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	rs.finishHeld(ctx, r.kept, cause, reason)
	rs.signal()
}

// loseKept is releaseKept for a runner whose connection has closed.
func (rs *Runners) loseKept(r *runner) {
	rs.mu.Lock()
	holds := r.kept != nil && len(r.kept.held) > 0
	rs.mu.Unlock()

	cause, reason := command.Interrupted, reasonLost
	if holds {
		if e, ok := rs.cfg.Processes.Ended(r.conn.Peer.PID); ok {
			cause, reason = lostBy(e)
		}
	}
	rs.releaseKept(r, cause, reason)
}

// timeOutKept releases a kept job whose time is over. A script that hangs in its batch runs no attempt that could be
// interrupted. So its process is killed unless it waits, runs one, or soon asks for one.
func (rs *Runners) timeOutKept(a *attempt) {
	c := a.runner.conn
	rs.jobLog(&a.delivery).Warn("a job that its script has kept " + a.interrupted.reason)

	rs.mu.Lock()
	if r := rs.runners[c]; r != nil && !r.waiting && r.running == nil {
		calls := r.calls
		rs.cfg.Clock.AfterFunc(max(rs.set.Load().killGrace, hosts.MinGrace), func() {
			rs.mu.Lock()
			hangs := rs.runners[c] == r && r.calls == calls && !r.waiting && r.running == nil
			rs.mu.Unlock()
			if hangs {
				rs.cfg.Processes.Kill(c.Peer.PID, "a batch was stuck")
			}
		})
	}
	rs.mu.Unlock()
	rs.finish(a, command.TimedOut, "")
}
