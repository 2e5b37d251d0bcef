package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/attempts"
)

// A worker's script that collects jobs, to handle them together, keeps each when it asks for the next. A kept job is
// held like one of pogo_queue_reserve, but until the script ends. It shares the blame for that end, because any of the
// collected jobs may be the cause.

// Keep is a runner's call during an attempt. The answer is 1 if its next call will not release the job, or else 0.
func (rs *Runners) Keep(c *link.Conn, lease uint64) error {
	code := int32(0)

	rs.mu.Lock()
	r := rs.loops.byConn[c]
	runs := r != nil && r.running != nil && r.running.Delivery.Lease == lease
	if runs && rs.attempts.State(r.running).IsOpen() {
		if r.kept == nil {
			r.kept = newReserver()
		}
		if rs.reservers.mayKeep(r.kept) {
			r.keeps = true
			code = 1
		}
	}
	rs.mu.Unlock()

	return c.Answer(code, nil)
}

// setAside frees a runner of a job that it keeps. It returns the attempt that is to be ended instead, if any.
func (rs *Runners) setAside(r *runner) *attempts.Attempt {
	rs.mu.Lock()
	handler := rs.matcher.setAside(r)
	last := r.running
	settled := r.kept.takeSettled()
	rs.mu.Unlock()

	ctx, cancel := settleContext()
	defer cancel()
	handler.untie(ctx, rs.cfg.Untie)
	forget(rs.cfg.Attempts, settled)
	return last
}

// releaseKept releases the jobs that a script has kept, when it has ended. r may be nil.
func (rs *Runners) releaseKept(r *runner, cause command.Cause, reason string) {
	if r == nil || r.kept == nil { // only the calls of its own connection set that
		return
	}

	ctx, cancel := settleContext()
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

// takeBack ends an attempt that no process will end: an offer that was not accepted, or a held job that has timed
// out or lost its lease. If a worker's script has kept that job, the script is watched from now on.
func (rs *Runners) takeBack(a *attempts.Attempt, cause command.Cause) {
	rs.mu.Lock()
	holder := runnerOf(a)
	r := rs.loops.byConn[holder.conn]
	kept := r != nil && r.kept != nil && r.kept == holder.reserver
	if kept && !r.watched {
		grace := rs.roster.killGrace()
		first, later := grace, max(grace, a.Delivery.Timeout)
		if cause != command.TimedOut {
			first = later
		}
		rs.watchLocked(r, first, later)
	}
	rs.mu.Unlock()

	rs.finish(a, cause, "")
}

// watchLocked watches a script that still has a job which the node has taken back. If it hangs while it handles its
// collected jobs, it runs no attempt that could be interrupted. So it is killed if it neither runs one nor calls
// between two looks. The watch ends when the script rests. mu is held.
func (rs *Runners) watchLocked(r *runner, next, later time.Duration) {
	calls := r.calls
	wasOnItsOwn := !r.waiting && r.running == nil
	r.watched = true

	rs.cfg.Clock.AfterFunc(next, func() {
		rs.mu.Lock()
		gone := rs.loops.byConn[r.conn] != r
		rests := r.waiting && (r.limit == nil || r.limit.wait > 0)
		hangs := !gone && wasOnItsOwn && r.calls == calls && !r.waiting && r.running == nil

		r.watched = false
		if !gone && !rests && !hangs {
			rs.watchLocked(r, later, later)
		}
		rs.mu.Unlock()

		if hangs {
			rs.cfg.Processes.Kill(r.conn.Peer.PID, "a batch was stuck")
		}
	})
}
