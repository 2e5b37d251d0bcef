package workers

import (
	"fmt"
	"slices"
	"time"

	"pogod/internal/link"
)

// endLocked ends a task, if it runs. mu is held.
func (d *Dispatch) endLocked(number uint64, outcome link.Outcome, result []byte) {
	t := d.running[number]
	if t == nil {
		return
	}
	d.freeLocked(t)
	if t.canceled != "" {
		return
	}

	switch outcome {
	case link.Returned:
		t.pool.figures.Done++
	case link.Refused:
		t.pool.figures.Failed++
	default:
		t.pool.figures.Failed++
		if outcome = link.Broke; len(result) == 0 {
			result = []byte("the script ended before the job returned")
		}
	}
	d.concludeLocked(t, outcome, result)
}

// TaskEnded is called when a runner's script has ended, within the task with that
// number, or 0. Without an envelope the result says why, "" when it came to its own end.
func (d *Dispatch) TaskEnded(
	c *link.Conn, pool string, number uint64, outcome link.Outcome, result []byte, status int64,
) error {
	text := ""
	if outcome != link.Returned && outcome != link.Refused {
		text = string(result)
	}

	d.mu.Lock()
	t := d.running[number]
	if t != nil && t.canceled != "" {
		text = t.canceled // PHP says what the interrupt looked like to it
	}
	p := d.pools[pool]
	if p != nil {
		p.figures.Restarts++
		if text != "" {
			p.figures.LastError, p.figures.LastErrorAt = text, d.cfg.Clock.Now()
		}
	}

	if runner := d.runners[c]; runner != nil && p != nil {
		p.free = slices.DeleteFunc(p.free, func(x *taskRunner) bool { return x == runner })
	}
	if text != "" && t != nil {
		result = fmt.Appendf(nil, "the worker of pool %q failed: %s", pool, text)
	}
	d.endLocked(number, outcome, result)
	d.unlock()

	if text != "" && !d.cfg.Processes.Starting(c.Peer.PID) {
		d.cfg.Log.Warn("the script of a pool ended", "pool", pool, "status", status, "error", text)
	}
	return c.Answer(1, nil)
}

// Closed is called when a connection has ended: nobody awaits its tasks any more, and what
// its runner ran is broken.
func (d *Dispatch) Closed(c *link.Conn) {
	d.mu.Lock()
	if caller := d.callers[c]; caller != nil {
		d.abandonLocked(caller, "the connection that dispatched it was lost")
		delete(d.callers, c)
		if caller.timer != nil {
			caller.timer.Stop()
		}
	}

	runner := d.runners[c]
	delete(d.runners, c)
	var t *task
	if runner != nil {
		runner.pool.free = slices.DeleteFunc(runner.pool.free, func(x *taskRunner) bool { return x == runner })
		if t = runner.running; t != nil && t.canceled != "" {
			d.freeLocked(t)
			t = nil
		}
	}
	d.unlock()

	if t == nil {
		return
	}

	why := "its connection was lost"
	if e, ok := d.cfg.Processes.Ended(c.Peer.PID); ok {
		why = "PHP ended by " + e.How
	} else {
		d.interrupt(t) // it lives on, for nobody
	}

	d.mu.Lock()
	result := fmt.Appendf(nil, "the worker of pool %q failed: %s", runner.pool.Name, why)
	d.endLocked(t.number, link.Broke, result)
	d.unlock()
}

// interrupt stops a task that nobody waits for any more, and kills its process if it is stuck.
func (d *Dispatch) interrupt(t *task) {
	d.cfg.Processes.Interrupt(t.runner.conn.Peer.PID, t.number)
	d.cfg.Clock.AfterFunc(max(time.Duration(d.grace.Load()), minGrace), func() { d.kill(t) }) // it runs once
}

// kill ends the process of a task that was interrupted and has not come back.
func (d *Dispatch) kill(t *task) {
	d.mu.Lock()
	runs := d.running[t.number] == t
	d.mu.Unlock()
	if pid := t.runner.conn.Peer.PID; runs && d.cfg.Processes.Kill(pid, "a job of a pool was stuck") {
		d.cfg.Log.Error("a job of a pool was stuck in an operation that PHP cannot interrupt: its process was killed",
			"pool", t.pool.Name, "pid", pid)
	}
}
