package workers

import (
	"fmt"
	"slices"
	"time"

	"pogod/internal/link"
)

// taskInterrupt is an interrupt that is to be sent.
type taskInterrupt struct {
	pid    int
	number uint64
}

// endLocked ends a task, if it runs. mu is held.
func (d *Dispatch) endLocked(number uint64, outcome link.Outcome, result []byte) reply {
	t := d.running[number]
	if t == nil {
		return reply{}
	}
	d.freeLocked(t)
	if t.cut != "" {
		return reply{}
	}

	switch outcome {
	case link.Returned:
		t.pool.figures.done++
	case link.Refused:
		t.pool.figures.failed++
	default:
		t.pool.figures.failed++
		if outcome = link.Broke; len(result) == 0 {
			result = []byte("the script ended before the job returned")
		}
	}
	return d.concludeLocked(t, outcome, result)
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
	if t != nil && t.cut != "" {
		text = t.cut // PHP says what the interrupt looked like to it
	}
	p := d.pools[pool]
	if p != nil {
		p.figures.restarts++
		if text != "" {
			p.figures.lastError, p.figures.lastErrorAt = text, d.cfg.Clock.Now()
		}
	}

	if runner := d.runners[c]; runner != nil && p != nil {
		p.free = slices.DeleteFunc(p.free, func(x *taskRunner) bool { return x == runner })
	}
	if text != "" && t != nil {
		result = fmt.Appendf(nil, "the worker of pool %q failed: %s", pool, text)
	}
	concluded := d.endLocked(number, outcome, result)
	d.idleLocked()
	d.mu.Unlock()

	if text != "" {
		d.cfg.Log.Warn("the script of a pool ended", "pool", pool, "status", status, "error", text)
	}
	d.post(concluded)
	return c.Answer(1, nil)
}

// Closed is called when a connection has ended: nobody awaits its tasks any more, and what
// its runner ran is broken.
func (d *Dispatch) Closed(c *link.Conn) {
	d.mu.Lock()
	var stops []taskInterrupt
	if caller := d.callers[c]; caller != nil {
		stops = d.abandonLocked(caller, "the connection that dispatched it was lost")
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
		if t = runner.running; t != nil && t.cut != "" {
			d.freeLocked(t)
			t = nil
		}
	}
	d.idleLocked()
	d.mu.Unlock()

	d.interrupt(stops)
	if t == nil {
		return
	}

	why := "its connection was lost"
	if e, ok := d.cfg.Processes.Ended(c.Peer.PID); ok {
		why = "PHP ended by " + e.How
	} else {
		d.interrupt([]taskInterrupt{{c.Peer.PID, t.number}}) // it lives on, for nobody
	}

	d.mu.Lock()
	result := fmt.Appendf(nil, "the worker of pool %q failed: %s", runner.pool.Name, why)
	concluded := d.endLocked(t.number, link.Broke, result)
	d.idleLocked()
	d.mu.Unlock()
	d.post(concluded)
}

// interrupt stops tasks that nobody waits for any more, and kills the processes of those that
// are stuck.
func (d *Dispatch) interrupt(stops []taskInterrupt) {
	for _, h := range stops {
		d.cfg.Processes.Interrupt(h.pid, h.number)
		d.cfg.Clock.AfterFunc(max(time.Duration(d.grace.Load()), minGrace), func() { d.kill(h) }) // it runs once
	}
}

// kill ends the process of a task that was interrupted and has not come back.
func (d *Dispatch) kill(h taskInterrupt) {
	d.mu.Lock()
	t := d.running[h.number]
	d.mu.Unlock()
	if t != nil && d.cfg.Processes.Kill(h.pid, "a job of a pool was stuck") {
		d.cfg.Log.Error("a job of a pool was stuck in an operation that PHP cannot interrupt: its process was killed",
			"pool", t.pool.Name, "pid", h.pid)
	}
}
