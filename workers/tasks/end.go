package tasks

import (
	"fmt"
	"slices"
	"time"

	"pogod/internal/cut"
	"pogod/internal/link"
	"pogod/workers/hosts"
)

const mostErrorBytes = 1 << 10

// endLocked ends a task, if it runs. mu is held.
func (d *Dispatch) endLocked(number uint64, outcome link.Outcome, result []byte) {
	t := d.running[number]
	if t == nil {
		return
	}
	d.freeLocked(t)
	if t.canceled != "" {
		if !t.isStopped && outcome != link.Returned { // its caller is gone, so only the status can tell
			t.pool.figures.Failed++
			t.pool.figures.LastError = cut.First("a task has failed after "+t.canceled+": "+string(result), mostErrorBytes)
			t.pool.figures.LastErrorAt = d.cfg.Clock.Now()
		}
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
			result = []byte("the script ended before the task returned")
		}
	}
	d.concludeLocked(t, outcome, result)
}

// TaskEnded is called when a runner's script has ended. number is the task that it was running, or
// 0. If result is not an envelope, it says why the script ended, and is empty for a normal end.
func (d *Dispatch) TaskEnded(
	c *link.Conn, pool string, number uint64, outcome link.Outcome, result []byte, status int64,
) error {
	text := ""
	if outcome != link.Returned && outcome != link.Refused {
		text = string(result)
	}

	surplus := d.cfg.Processes.Surplus(c.Peer.PID)
	d.mu.Lock()
	t := d.running[number]
	if t != nil && t.isStopped {
		text = t.canceled // PHP's own text only describes the effect of the interrupt
	}
	p := d.pools[pool]
	_, retired := d.retired[c.Peer.PID]
	if p != nil && (!surplus || text != "") {
		p.figures.Restarts++
		if text != "" {
			p.figures.LastError, p.figures.LastErrorAt = text, d.cfg.Clock.Now()
		} else if retired {
			p.figures.Reloads++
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

// Closed is called when a connection has closed. It cancels the tasks that the connection
// dispatched, and fails the task that it was running.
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
		if t = runner.running; t != nil && t.isStopped {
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
		d.interrupt(t) // it still runs, but its result cannot arrive
	}

	d.mu.Lock()
	result := fmt.Appendf(nil, "the worker of pool %q failed: %s", runner.pool.Name, why)
	d.endLocked(t.number, link.Broke, result)
	d.unlock()
}

// interrupt stops a task that nobody waits for any more, and kills its process if it is stuck.
func (d *Dispatch) interrupt(t *task) {
	d.cfg.Processes.Interrupt(t.runner.conn.Peer.PID, t.number)
	d.cfg.Clock.AfterFunc(max(time.Duration(d.grace.Load()), hosts.MinGrace), func() { d.kill(t) }) // it runs once
}

// kill kills the process of a task that was interrupted and has not stopped.
func (d *Dispatch) kill(t *task) {
	d.mu.Lock()
	runs := d.running[t.number] == t
	d.mu.Unlock()
	if pid := t.runner.conn.Peer.PID; runs && d.cfg.Processes.Kill(pid, "a task was stuck") {
		d.cfg.Log.Error("a task was stuck in an operation that PHP cannot interrupt: its process was killed",
			"pool", t.pool.Name, "pid", pid)
	}
}
