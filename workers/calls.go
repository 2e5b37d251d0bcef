package workers

import (
	"cmp"
	"strings"

	"pogod/internal/children"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/attempts"
)

// The calls that runners make over the link.

// Next is a runner's call for its next job, and ends its previous attempt. It is answered when
// there is a job, or with 0 when the script must leave its loop.
func (rs *Runners) Next(c *link.Conn, worker string) error { return rs.ask(c, worker, nil, 0) }

// ask serves Next and Wait. limit is nil for Next.
func (rs *Runners) ask(c *link.Conn, worker string, limit *waitLimit, unstarted uint64) error {
	script, known := rs.roster.script(worker)

	rs.mu.Lock()
	if !known && rs.loops.byConn[c] == nil {
		rs.mu.Unlock()
		rs.cfg.Log.Warn("a worker that is not in the configuration asked for jobs; add it as [[worker]]",
			"worker", worker, "pid", c.Peer.PID)
		return c.Answer(0, nil)
	}
	r := rs.loops.beginCall(c, worker, limit)
	last, keeps := r.running, r.kept != nil
	rs.mu.Unlock()

	if keeps {
		last = rs.setAside(r)
	}
	rs.releaseHeld(c, "the attempt that reserved it has ended")

	if last != nil {
		cause := command.Unsettled
		if last.Delivery.Lease == unstarted {
			cause = command.Unstarted
		}
		ctx, cancel := settleContext()
		rs.finishWithin(ctx, last, cause, "the handler in "+script+" ended without ack, release or fail")
		cancel()
	}

	rs.setFree(r)
	return nil
}

// setFree lets a runner, which is in Next or Wait, have its next job or wait for it.
func (rs *Runners) setFree(r *runner) {
	rs.mu.Lock()
	leave := rs.loops.letWait(r)
	next := rs.matcher.startPending(r)
	if limit := r.limit; r.waiting && limit != nil {
		limit.stop()
		limit.runner = r
		limit.timer = rs.cfg.Clock.AfterFunc(cmp.Or(limit.wait, noWaitLimit), func() { rs.endWait(limit) })
	}
	rs.mu.Unlock()

	if next != nil {
		rs.deliver(next)
		return
	}
	if leave {
		_ = r.conn.Answer(0, nil) // a runner that is gone needs no answer
	}
	rs.signal()
}

// AckAsync is a runner's ack of its attempt, which has no answer. The node owes it until it is committed.
func (rs *Runners) AckAsync(c *link.Conn, lease uint64) {
	rs.mu.Lock()
	a := rs.attempts.Find(lease) // nil if the node has ended the attempt, and released its job
	taken := a != nil && runnerOf(a).conn == c && rs.attempts.MarkAcked(a)
	if !taken {
		rs.mu.Unlock()
		return
	}
	rs.owed.BeginAck()

	when := command.AtOnce // its entry brings the next job
	if rs.pending.Len(a.Delivery.Worker) > 0 {
		when = command.Soon
	}
	rs.mu.Unlock()

	rs.cfg.Attempts.AckAsync(&a.Delivery, when, func(err error) { rs.owed.EndAck(&a.Delivery, err) })
}

// Ended is called when a runner's script has ended. lease belongs to the attempt that it was running, or 0.
func (rs *Runners) Ended(c *link.Conn, worker string, lease uint64, status int64, text string) error {
	pid := c.Peer.PID
	surplus := rs.cfg.Processes.Surplus(pid)

	rs.mu.Lock()
	a := rs.attempts.Find(lease)
	cutShort := false
	if a != nil {
		text, cutShort = explainEnd(rs.attempts.State(a), text)
	}

	_, retired := rs.loops.leaving[pid]
	switch {
	case rs.roster.find(worker) == nil:
	case text != "":
		rs.restarts.addError(worker, text, rs.cfg.Clock.Now())
	case surplus: // the load fell, and nothing takes its place
	case retired:
		rs.restarts.addReload(worker)
	default:
		rs.restarts.add(worker)
	}

	r := rs.loops.byConn[c]
	if r != nil {
		r.waiting = false
	}
	rs.mu.Unlock()

	if cutShort {
		children.Kill(pid, lease) // before the job can run again
	}
	reason := cmp.Or(text, "the script ended before the job was settled")
	rs.releaseKept(r, command.Broke, reason)
	released := a != nil && rs.finish(a, command.Broke, reason)

	if text != "" && !released && !rs.cfg.Processes.Starting(pid) {
		rs.cfg.Log.Warn("a worker script ended", "worker", worker, "status", status, "error", text)
	}
	return c.Answer(1, nil)
}

// explainEnd takes what PHP has said when a script ended during an attempt. It returns the real reason, and whether
// the attempt was cut short, by the node or by PHP's own time limit.
func explainEnd(state attempts.State, text string) (reason string, cutShort bool) {
	if state.Interrupted != nil {
		return state.Interrupted.Reason, true // PHP's text only describes the effect of the interrupt
	}
	return text, state.Settled.IsZero() && strings.HasPrefix(text, "Maximum execution time")
}

// Closed is called when a connection has closed. It releases the runner's job. The reason is the
// signal that killed the host, or the lost connection. The connections of a dead host call Closed
// concurrently, so their releases share log entries.
func (rs *Runners) Closed(c *link.Conn) {
	rs.releaseHeld(c, queue.ReasonAbandoned)

	rs.mu.Lock()
	r := rs.loops.remove(c)
	if r == nil {
		rs.mu.Unlock()
		return
	}
	a := r.running
	interrupted := a != nil && rs.attempts.State(a).Interrupted != nil
	rs.mu.Unlock()

	rs.loseKept(r)
	switch {
	case a == nil:
		rs.signal()
	case interrupted:
		children.Kill(a.PID, a.Delivery.Lease)
		rs.finish(a, command.TimedOut, "")
	default:
		cause, reason := command.Interrupted, queue.ReasonWorkerLost
		if e, ok := rs.cfg.Processes.Ended(a.PID); ok {
			cause, reason = lostBy(e)
			if !rs.cfg.Attempts.Settling(a.Delivery.Lease) {
				children.Kill(a.PID, a.Delivery.Lease)
			}
		} else {
			rs.cfg.Processes.Interrupt(a.PID, a.Delivery.Lease) // the handler still runs, but has lost its job
		}
		rs.finish(a, cause, reason)
	}
}
