package tasks

import (
	"fmt"
	"time"

	"pogod/internal/link"
)

// maxAwait bounds a time-out, so that times can be added to it.
const maxAwait = 365 * 24 * time.Hour

// Await is a caller's request for the result of a handle. It is answered when there is a result, or
// at the time-out, which cancels the task. A time-out of 0 does not wait.
func (d *Dispatch) Await(c *link.Conn, handle int64, timeout time.Duration) error {
	timeout = min(max(timeout, 0), maxAwait)
	d.mu.Lock()
	defer d.unlock()

	caller := d.callers[c]
	var t *task
	if caller != nil {
		t = caller.tasks[handle]
	}

	switch {
	case t == nil:
		why := fmt.Appendf(nil, "the node knows no handle %d of this connection", handle)
		d.replies = append(d.replies, reply{conn: c, code: 5, body: why})
	case caller.awaited != nil:
		return fmt.Errorf("%w: a connection awaits one handle at a time", link.ErrFrame)
	case t.outcome != link.NoOutcome:
		d.resultsLocked(caller, t)
	default:
		caller.awaited, caller.timeout, caller.deadline = t, timeout, d.cfg.Clock.Now().Add(timeout)
		d.armLocked(caller, timeout)
	}
	return nil
}

// armLocked makes the caller's timer fire at the deadline or before. One that fires early is set again,
// so most calls leave the timer alone. With no time left, the call times out now. mu is held.
func (d *Dispatch) armLocked(caller *taskCaller, left time.Duration) {
	if left <= 0 {
		d.timeOutLocked(caller)
		return
	}
	if !caller.fires.IsZero() && !caller.fires.After(caller.deadline) {
		return
	}

	caller.fires = caller.deadline
	if caller.timer == nil {
		caller.timer = d.cfg.Clock.AfterFunc(left, func() { d.awaitedTooLong(caller) })
		return
	}
	caller.timer.Reset(left)
}

// awaitedTooLong is a caller's timer.
func (d *Dispatch) awaitedTooLong(caller *taskCaller) {
	d.mu.Lock()
	defer d.unlock()

	now := d.cfg.Clock.Now()
	if caller.fires.After(now) || d.callers[caller.conn] != caller { // the timer was reset, or the caller is gone
		return
	}

	caller.fires = time.Time{}
	if caller.awaited != nil {
		d.armLocked(caller, caller.deadline.Sub(now))
	}
}

// timeOutLocked cancels what the caller waits for and tells it so. mu is held.
func (d *Dispatch) timeOutLocked(caller *taskCaller) {
	t := caller.awaited
	fate := "its task runs, and is cancelled"
	if t.queued != nil {
		fate = fmt.Sprintf("its task waits for a process of pool %q, and is cancelled", t.pool.Name)
	} else if t.pool.FinishTasks {
		fate = "its task runs on"
	}
	t.pool.figures.TimedOut++
	d.cancelLocked(t, "its caller timed out")
	why := fmt.Appendf(nil, "no result within the time-out of %s: %s", caller.timeout, fate)
	d.concludeLocked(t, link.Broke, why)
}

// cancelLocked takes a task from its queue, or interrupts one that runs, unless its pool finishes those. It does not
// answer the caller. mu is held.
func (d *Dispatch) cancelLocked(t *task, why string) {
	switch {
	case t.queued != nil:
		d.unqueueLocked(t)
	case t.runner != nil && d.running[t.number] == t:
		t.canceled = why
		if !t.pool.FinishTasks {
			d.stopLocked(t, why)
		}
	}
}

// stopLocked interrupts a task that runs, once. mu is held.
func (d *Dispatch) stopLocked(t *task, why string) {
	if !t.isStopped {
		t.canceled, t.isStopped = why, true
		d.stops = append(d.stops, t)
	}
}

// CallOff ends a connection's call of Await, if that still waits, and cancels its task.
func (d *Dispatch) CallOff(c *link.Conn) {
	d.mu.Lock()
	defer d.unlock()

	caller := d.callers[c]
	if caller == nil || caller.awaited == nil {
		return
	}
	const why = "its caller has stopped waiting"
	t := caller.awaited
	t.pool.figures.Cancelled++
	d.cancelLocked(t, why)
	d.concludeLocked(t, link.Broke, []byte(why))
}

// Abandon gives up all handles of a connection.
func (d *Dispatch) Abandon(c *link.Conn) {
	d.mu.Lock()
	defer d.unlock()

	if caller := d.callers[c]; caller != nil {
		d.abandonLocked(caller, "the script that dispatched it has ended")
	}
}

// abandonLocked cancels what a caller has not awaited. mu is held.
func (d *Dispatch) abandonLocked(caller *taskCaller, why string) {
	for _, t := range caller.tasks {
		if t.outcome == link.NoOutcome {
			t.pool.figures.Cancelled++
			d.cancelLocked(t, why)
		}
	}
	clear(caller.tasks)
	d.kept -= caller.kept
	caller.done, caller.kept, caller.awaited = nil, 0, nil
}

// waitedTooLong is a pool's timer: it fails the tasks that found no runner in time.
func (d *Dispatch) waitedTooLong(p *taskPool) {
	d.mu.Lock()
	defer d.unlock()

	now := d.cfg.Clock.Now()
	p.armed = false

	for p.queue.Len() > 0 {
		t := p.oldest()
		if left := p.MaxWait - now.Sub(t.at); left > 0 {
			p.armed = true
			p.timer.Reset(left)
			break
		}
		d.unqueueLocked(t)
		p.figures.TimedOut++
		why := fmt.Sprintf("no process of pool %q was free within %s (its max_wait)", p.Name, p.MaxWait)
		if p.figures.LastError != "" && d.runnersLocked(p) == 0 {
			why += "; its script last failed with: " + p.figures.LastError
		}
		d.concludeLocked(t, link.Broke, []byte(why))
	}
}

// runnersLocked counts the runners of a pool that are connected. mu is held.
func (d *Dispatch) runnersLocked(p *taskPool) (n int) {
	for _, runner := range d.runners {
		if runner.pool == p {
			n++
		}
	}
	return n
}
