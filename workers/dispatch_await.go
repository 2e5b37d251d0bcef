package workers

import (
	"fmt"
	"time"

	"pogod/internal/link"
)

// maxAwait bounds a time-out, so that times can be added to it.
const maxAwait = 365 * 24 * time.Hour

// Await is a caller's call for the result of a handle. It is answered when there is one,
// or at the time-out, which cancels the task; 0 takes what is there.
func (d *Dispatch) Await(c *link.Conn, handle int64, timeout time.Duration) error {
	timeout = min(max(timeout, 0), maxAwait)
	d.mu.Lock()
	caller := d.callers[c]
	var t *task
	if caller != nil {
		t = caller.tasks[handle]
	}
	if t == nil {
		d.mu.Unlock()
		return c.Answer(5, fmt.Appendf(nil, "the node knows no handle %d of this connection", handle))
	}

	if caller.awaited != nil {
		d.mu.Unlock()
		return fmt.Errorf("%w: a connection awaits one handle at a time", link.ErrFrame)
	}

	if t.outcome != link.NoOutcome {
		r := d.resultsLocked(caller, t)
		d.mu.Unlock()
		d.post(r)
		return nil
	}

	caller.awaited, caller.timeout = t, timeout
	if timeout == 0 {
		r, stops := d.timeOutLocked(caller)
		d.mu.Unlock()
		d.post(r)
		d.interrupt(stops)
		return nil
	}

	caller.deadline = d.cfg.Clock.Now().Add(timeout)
	d.armLocked(caller, timeout)
	d.mu.Unlock()
	return nil
}

// armLocked makes the caller's timer fire at the deadline or before. One that fires early is set again,
// so most calls leave the timer alone. mu is held.
func (d *Dispatch) armLocked(caller *taskCaller, left time.Duration) {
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
	now := d.cfg.Clock.Now()
	if caller.fires.After(now) || d.callers[caller.conn] != caller { // it was set anew meanwhile, or the caller is gone
		d.mu.Unlock()
		return
	}

	caller.fires = time.Time{}
	if caller.awaited == nil {
		d.mu.Unlock()
		return
	}
	if left := caller.deadline.Sub(now); left > 0 {
		d.armLocked(caller, left)
		d.mu.Unlock()
		return
	}

	r, stops := d.timeOutLocked(caller)
	d.mu.Unlock()
	d.post(r)
	d.interrupt(stops)
}

// timeOutLocked cancels what the caller waits for and tells it so. mu is held.
func (d *Dispatch) timeOutLocked(caller *taskCaller) (reply, []taskInterrupt) {
	t := caller.awaited
	where := "its job runs"
	if t.queued {
		where = fmt.Sprintf("its job waits for a process of pool %q", t.pool.Name)
	}
	t.pool.figures.timedOut++
	stops := d.cutLocked(t, "its caller's time-out was over")
	why := fmt.Appendf(nil, "no result within the time-out of %s: %s, and is cancelled", caller.timeout, where)
	r := d.concludeLocked(t, link.Broke, why)
	d.idleLocked()
	return r, stops
}

// cutLocked takes a task from its queue, or returns the interrupt for one that runs. It leaves the
// caller alone. mu is held.
func (d *Dispatch) cutLocked(t *task, why string) []taskInterrupt {
	switch {
	case t.queued:
		d.unqueueLocked(t)
	case t.runner != nil && d.running[t.number] == t:
		t.cut = why
		return []taskInterrupt{{t.runner.conn.Peer.PID, t.number}}
	}
	return nil
}

// Abandon gives up all handles of a connection.
func (d *Dispatch) Abandon(c *link.Conn) {
	d.mu.Lock()
	var stops []taskInterrupt
	if caller := d.callers[c]; caller != nil {
		stops = d.abandonLocked(caller, "the script that dispatched it has ended")
		d.idleLocked()
	}
	d.mu.Unlock()
	d.interrupt(stops)
}

// abandonLocked cancels what a caller has not awaited. mu is held.
func (d *Dispatch) abandonLocked(caller *taskCaller, why string) (stops []taskInterrupt) {
	for _, t := range caller.tasks {
		if t.outcome == link.NoOutcome {
			t.pool.figures.cancelled++
			stops = append(stops, d.cutLocked(t, why)...)
		}
	}
	clear(caller.tasks)
	caller.done, caller.kept, caller.awaited = nil, 0, nil
	return stops
}

// waitedTooLong is a pool's timer: it breaks the tasks that found no runner in time.
func (d *Dispatch) waitedTooLong(p *taskPool) {
	d.mu.Lock()
	now := d.cfg.Clock.Now()
	var replies []reply
	p.armed = false

	for t := p.head; t != nil; t = p.head {
		if left := p.MaxWait - now.Sub(t.at); left > 0 {
			p.armed = true
			p.timer.Reset(left)
			break
		}
		d.unqueueLocked(t)
		p.figures.timedOut++
		why := fmt.Sprintf("no process of pool %q was free within %s (its max_wait)", p.Name, p.MaxWait)
		if p.figures.lastError != "" && d.runnersLocked(p) == 0 {
			why += "; its script last failed with: " + p.figures.lastError
		}
		replies = append(replies, d.concludeLocked(t, link.Broke, []byte(why)))
	}

	d.idleLocked()
	d.mu.Unlock()
	d.postAll(replies)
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
