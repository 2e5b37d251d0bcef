package workers

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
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

	cause, reason := command.Interrupted, queue.ReasonWorkerLost
	if holds {
		if e, ok := rs.cfg.Processes.Ended(r.conn.Peer.PID); ok {
			cause, reason = lostBy(e)
		}
	}
	rs.releaseKept(r, cause, reason)
}

// takeBack ends the attempt of a held job that has timed out, or has lost its lease.
func (rs *Runners) takeBack(a *attempt) {
	rs.mu.Lock()
	if r := rs.runners[a.runner.conn]; a.keep && r != nil && !r.watched {
		grace := max(rs.set.Load().killGrace, hosts.MinGrace)
		first, later := grace, max(grace, a.delivery.Timeout)
		if a.interrupted.cause != command.TimedOut {
			first = later
		}
		rs.watchLocked(r, first, later)
	}
	rs.mu.Unlock()
	rs.finish(a, a.interrupted.cause, "")
}

// watchLocked watches a script that still has a job in its batch which the node has taken back. If it hangs in that
// batch, it runs no attempt that could be interrupted. So it is killed if it neither runs one nor calls between two
// looks. The watch ends when the script rests. mu is held.
func (rs *Runners) watchLocked(r *runner, next, later time.Duration) {
	calls, outside := r.calls, !r.waiting && r.running == nil
	r.watched = true
	rs.cfg.Clock.AfterFunc(next, func() {
		rs.mu.Lock()
		over := rs.runners[r.conn] != r || r.waiting && (r.limit == nil || r.limit.wait > 0)
		hangs := !over && outside && r.calls == calls && !r.waiting && r.running == nil
		if r.watched = false; !over && !hangs {
			rs.watchLocked(r, later, later)
		}
		rs.mu.Unlock()

		if hangs {
			rs.cfg.Processes.Kill(r.conn.Peer.PID, "a batch was stuck")
		}
	})
}
