package workers

import (
	"cmp"
	"slices"
	"strings"

	"pogod/internal/children"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

// The calls that runners make over the link.

// Next is a runner's call for its next job, and ends its previous attempt. It is answered when
// there is a job, or with 0 when the script must leave its loop.
func (rs *Runners) Next(c *link.Conn, worker string) error { return rs.ask(c, worker, nil, 0) }

// ask serves Next and Wait. limit is nil for Next.
func (rs *Runners) ask(c *link.Conn, worker string, limit *waitLimit, unstarted uint64) error {
	script, known := rs.script(worker)
	rs.mu.Lock()
	r := rs.runners[c]
	if !known && r == nil {
		rs.mu.Unlock()
		rs.cfg.Log.Warn("a worker that is not in the configuration asked for jobs; add it as [[worker]]",
			"worker", worker, "pid", c.Peer.PID)
		return c.Answer(0, nil)
	}

	if r == nil {
		r = &runner{conn: c, worker: worker, usual: shortJob}
		rs.runners[c] = r
	}
	r.limit.stop()
	r.limit = limit
	r.calls++
	r.frame, r.calledOff = c.Frames, false
	last, keeps := r.running, r.kept != nil
	rs.mu.Unlock()

	if keeps {
		last = rs.setAside(r)
	}
	rs.releaseHeld(c, "the attempt that reserved it has ended")
	if last != nil && last.delivery.Lease == unstarted {
		rs.finishQuietly(last, command.Unstarted, "")
	} else if last != nil {
		rs.finishQuietly(last, command.Unsettled, "the handler in "+script+" ended without ack, release or fail")
	}

	rs.setFree(r)
	return nil
}

func (rs *Runners) script(worker string) (script string, known bool) {
	w := rs.worker(worker)
	if w == nil || w.Script == "" {
		return "worker " + worker, w != nil
	}
	return w.Script, true
}

// worker returns the worker of that name, nil when there is none.
func (rs *Runners) worker(name string) *Worker {
	all := rs.workers()
	i := slices.IndexFunc(all, func(w Worker) bool { return w.Name == name })
	if i < 0 {
		return nil
	}
	return &all[i]
}

// Ended is called when a runner's script has ended. lease belongs to the attempt that it was running, or 0.
func (rs *Runners) Ended(c *link.Conn, worker string, lease uint64, status int64, text string) error {
	surplus := rs.cfg.Processes.Surplus(c.Peer.PID)
	rs.mu.Lock()
	a := rs.attempts[lease]
	interrupted := a != nil && a.interrupted != nil
	overLimit := a != nil && a.settled.IsZero() && strings.HasPrefix(text, "Maximum execution time") // PHP's own
	if interrupted {
		text = a.interrupted.reason // PHP's own text only describes the effect of the interrupt
	}
	_, retired := rs.leaving[c.Peer.PID]
	if rs.worker(worker) != nil && (!surplus || text != "") {
		s := rs.ends[worker]
		s.Restarts++
		if text != "" {
			s.LastError, s.LastErrorAt = text, rs.cfg.Clock.Now()
		} else if retired {
			s.Reloads++
		}
		rs.ends[worker] = s
	}
	r := rs.runners[c]
	if r != nil {
		r.waiting = false
	}
	rs.mu.Unlock()

	if interrupted || overLimit {
		children.Kill(c.Peer.PID, lease) // before the job can run again
	}
	reason := cmp.Or(text, "the script ended before the job was settled")
	rs.releaseKept(r, command.Broke, reason)
	released := a != nil && rs.finish(a, command.Broke, reason)
	if text != "" && !released && !rs.cfg.Processes.Starting(c.Peer.PID) {
		rs.cfg.Log.Warn("a worker script ended", "worker", worker, "status", status, "error", text)
	}
	return c.Answer(1, nil)
}

// Closed is called when a connection has closed. It releases the runner's job. The reason is the
// signal that killed the host, or the lost connection. The connections of a dead host call Closed
// concurrently, so their releases share log entries.
func (rs *Runners) Closed(c *link.Conn) {
	rs.releaseHeld(c, queue.ReasonAbandoned)
	rs.mu.Lock()
	r := rs.runners[c]
	if r == nil {
		rs.mu.Unlock()
		return
	}
	delete(rs.runners, c)
	r.limit.stop()
	r.waiting = false
	a := r.running
	interrupted := a != nil && a.interrupted != nil
	rs.mu.Unlock()

	rs.loseKept(r)
	switch {
	case a == nil:
		rs.signal()
	case interrupted:
		children.Kill(c.Peer.PID, a.delivery.Lease)
		rs.finish(a, command.TimedOut, "")
	default:
		cause, reason := command.Interrupted, queue.ReasonWorkerLost
		if e, ok := rs.cfg.Processes.Ended(c.Peer.PID); ok {
			cause, reason = lostBy(e)
			if !rs.cfg.Attempts.Settling(a.delivery.Lease) {
				children.Kill(c.Peer.PID, a.delivery.Lease)
			}
		} else {
			rs.cfg.Processes.Interrupt(c.Peer.PID, a.delivery.Lease) // the handler still runs, but has lost its job
		}
		rs.finish(a, cause, reason)
	}
}
