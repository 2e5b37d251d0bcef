package workers

import (
	"cmp"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/proctree"
	"pogod/queue"
	"pogod/workers/attempts"
)

// The calls that worker scripts make over the link.

// Next is a runner's call for its next job, and ends its previous attempt. It is answered when
// there is a job, or with 0 when the script must leave its loop.
func (rs *Runners) Next(c *link.Conn, worker string) error {
	return rs.Wait(c, worker, forever, true, 0)
}

// Wait is Next for a loop that has work of its own between jobs. If no job comes within wait, the answer is 1 and
// nothing. A wait of 0 takes only a job that is ready now. Without take, only the time or the runner's end answers.
// unstarted is the lease of the runner's last delivery if the script gives that back, and otherwise 0.
//
// A job that ends a longer wait is tentative: the script must accept it.
func (rs *Runners) Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error {
	rs.mu.Lock()
	if rs.roster.find(worker) == nil && rs.loops[c] == nil {
		rs.mu.Unlock()
		rs.cfg.Log.Warn("a worker that is not in the configuration asked for jobs; add it as [[worker]]",
			"worker", worker, "pid", c.Peer.PID)
		return c.Answer(codeLeave, nil)
	}
	l := rs.loopOf(c, worker)
	rs.mu.Unlock()

	l.comeBack(wait, take, unstarted)
	l.serve()
	return nil
}

// Accept is a runner's call before it starts a tentative attempt. The answer is 1 if it may, and otherwise 0.
func (rs *Runners) Accept(c *link.Conn, lease uint64) error {
	rs.mu.Lock()
	l := rs.loops[c]
	accepted := l != nil && l.runs(lease) && rs.attempts.Accept(l.running)
	if !accepted {
		rs.mu.Unlock()
		return c.Answer(0, nil)
	}
	a := l.running
	l.mustAccept = false
	rs.mu.Unlock()

	if !recordBegun(rs.cfg.Progress, rs.cfg.Log, a) {
		rs.finish(a, command.Unstarted, "")
		return c.Answer(0, nil)
	}
	return c.Answer(1, nil)
}

// AckAsync is a runner's ack of its attempt, which has no answer. The node owes it until it is committed.
func (rs *Runners) AckAsync(c *link.Conn, lease uint64) {
	rs.mu.Lock()
	a := rs.attempts.Find(lease) // nil if the node has ended the attempt, and released its job
	taken := a != nil && ownerOf(a).setting().conn == c && rs.attempts.MarkAcked(a)
	if !taken {
		rs.mu.Unlock()
		return
	}
	rs.owed.BeginAck()
	if r, isReserved := a.Owner.(*reserver); isReserved {
		r.acked = a
	}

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

	if text != "" || !surplus { // when the load has fallen, nothing takes its place
		rs.countRestart(worker, pid, text)
	}
	l := rs.loops[c]
	if l != nil {
		l.request.stopWaiting()
	}
	rs.mu.Unlock()

	if cutShort {
		proctree.Kill(pid, lease) // before the job can run again
	}
	reason := cmp.Or(text, "the script ended before the job was settled")
	if l != nil {
		l.kept.end(command.Broke, reason)
	}
	released := a != nil && rs.finish(a, command.Broke, reason)

	if text != "" && !released && !rs.cfg.Processes.Starting(pid) {
		rs.cfg.Log.Warn("a worker script ended", "worker", worker, "status", status, "error", text)
	}
	return c.Answer(1, nil)
}

// countRestart counts a script that has ended. text is its error, or "". mu is held.
func (rs *Runners) countRestart(worker string, pid int, text string) {
	if rs.roster.find(worker) == nil {
		return
	}

	s := rs.restarts[worker]
	s.Restarts++
	if text != "" {
		s.LastError, s.LastErrorAt = text, rs.cfg.Clock.Now()
	} else if rs.leaving[pid] {
		s.Reloads++
	}
	rs.restarts[worker] = s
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
	rs.removeFeeder(c)
	rs.removeReserver(c, queue.ReasonAbandoned)

	rs.mu.Lock()
	l := rs.loops[c]
	if l == nil {
		rs.mu.Unlock()
		return
	}
	delete(rs.loops, c)
	rs.matcher.remove(l)
	l.request.stopWaiting()
	a := l.running
	interrupted := a != nil && rs.attempts.State(a).Interrupted != nil
	isUnseen := a != nil && c.HasLeftUnread && l.request.frame == c.Frames && isSmall(&a.Delivery)
	needsReason := len(l.kept.held) > 0 || a != nil && !interrupted
	rs.mu.Unlock()

	cause, reason := command.Interrupted, queue.ReasonWorkerLost
	hasExited := false
	if needsReason {
		if e, ok := rs.cfg.Processes.Ended(c.Peer.PID); ok {
			cause, reason = lostBy(e)
			hasExited = true
		}
	}
	l.kept.end(cause, reason)

	switch {
	case a == nil:
		return
	case isUnseen: // a process that was killed in its wait keeps its socket until it has ended
		cause = command.Unstarted
	case interrupted, hasExited && !rs.cfg.Attempts.Settling(a.Delivery.Lease):
		proctree.Kill(a.PID, a.Delivery.Lease)
	case !hasExited:
		rs.cfg.Processes.Interrupt(a.PID, a.Delivery.Lease) // the handler still runs, but has lost its job
	}
	rs.finish(a, cause, reason)
}

// isSmall reports whether reading a delivery cannot have ended its process. One that can must count as a crash, or it
// would be delivered without end.
func isSmall(d *queue.Delivery) bool { return d.Shelved == 0 && len(d.Payload) <= link.InlineAnswer }
