package tasks

import (
	"context"
	"slices"
	"time"

	"pogod/internal/link"
	"pogod/internal/wake"
)

// Configure replaces DispatchConfig.Pools and KillGrace. A pool that stays keeps its queue and its
// statistics. In a removed pool, waiting tasks fail and running tasks may finish.
func (d *Dispatch) Configure(pools []TaskPool, killGrace time.Duration) {
	d.grace.Store(int64(killGrace))

	d.mu.Lock()
	defer d.unlock()

	before := d.pools
	d.pools, d.order = make(map[string]*taskPool, len(pools)), make([]*taskPool, 0, len(pools))
	for _, c := range pools {
		p := before[c.Name]
		if p == nil {
			p = &taskPool{}
		}
		p.TaskPool = c
		d.pools[c.Name] = p
		d.order = append(d.order, p)
		if p.armed { // max_wait may have changed
			p.timer.Reset(0)
		}
		if len(d.running) > 0 || p.watch != nil { // and so may timeout
			p.unwatch()
			d.watchLocked(p, 0)
		}
	}

	for name, p := range before {
		if d.pools[name] == nil {
			d.removeLocked(p)
		}
	}
}

// removeLocked ends a pool that is no longer configured. mu is held.
func (d *Dispatch) removeLocked(p *taskPool) {
	if p.timer != nil {
		p.timer.Stop()
	}
	for _, runner := range d.runners {
		runner.leaving = runner.leaving || runner.pool == p
	}

	d.failQueuedLocked(p, `pool "`+p.Name+`" is no longer in the configuration`)
	d.dismissFreeLocked(p)
}

// Retire tells the runners of a process to leave: waiting ones now, busy ones after their task, and
// new ones at their first call.
func (d *Dispatch) Retire(pid int) {
	d.mu.Lock()
	defer d.unlock()
	d.retired[pid] = struct{}{}
	for _, runner := range d.runners {
		runner.leaving = runner.leaving || runner.conn.Peer.PID == pid
	}
	d.dismissFreeLocked(d.order...)
}

// Left is called when a process has exited: its id may be reused.
func (d *Dispatch) Left(pid int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.retired, pid)
}

// Newest returns the number of the last task that was dispatched.
func (d *Dispatch) Newest() uint64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.number | link.TaskBit
}

// Unfinished names the tasks up to that number that run.
func (d *Dispatch) Unfinished(upTo uint64) (names []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for number, t := range d.running {
		if number <= upTo {
			names = append(names, "a task of pool "+t.pool.Name)
		}
	}
	return names
}

// Drain refuses new tasks, except those that running tasks dispatch. It waits until none is queued or runs,
// or ctx ends, and then tells all runners to leave their loops. It reports whether all have ended; CancelAll ends
// the others. Pages and jobs, which may dispatch, must have ended before.
func (d *Dispatch) Drain(ctx context.Context) (idle bool) {
	d.mu.Lock()
	d.leaving = true
	ended := make(chan struct{})
	d.idle = ended
	d.unlock()

	if !wake.Wait(ctx, ended) {
		return false
	}
	d.dismiss()
	return true
}

// dismiss stops starting tasks, and tells the waiting runners to leave.
func (d *Dispatch) dismiss() {
	d.mu.Lock()
	defer d.unlock()
	d.leaving, d.closed = true, true
	d.dismissFreeLocked(d.order...)
}

// dismissFreeLocked answers the waiting runners that must leave. mu is held.
func (d *Dispatch) dismissFreeLocked(pools ...*taskPool) {
	for _, p := range pools {
		p.free = slices.DeleteFunc(p.free, func(runner *taskRunner) bool {
			leaves := runner.leaving || d.closed
			if leaves {
				d.replies = append(d.replies, reply{conn: runner.conn})
			}
			return leaves
		})
	}
}

// failQueuedLocked fails all tasks that wait in a pool. mu is held.
func (d *Dispatch) failQueuedLocked(p *taskPool, why string) {
	for p.queue.Len() > 0 {
		t := p.oldest()
		d.unqueueLocked(t)
		p.figures.Failed++
		d.concludeLocked(t, link.Broke, []byte(why))
	}
}

// CancelAll fails the tasks that are queued or run, and tells all runners to leave their loops.
func (d *Dispatch) CancelAll() {
	const why = "the node was shut down"
	d.dismiss()

	d.mu.Lock()
	defer d.unlock()

	for _, p := range d.order {
		d.failQueuedLocked(p, why+" before a process was free")
	}
	for _, t := range d.running {
		if t.canceled == "" {
			t.pool.figures.Failed++
			d.concludeLocked(t, link.Broke, []byte(why+" while the task ran"))
		}
		d.stopLocked(t, why)
	}
}

// Close stops the timers and waits for answers that are being written. Close the link first.
func (d *Dispatch) Close() {
	d.CancelAll()
	d.mu.Lock()
	for _, p := range d.order {
		p.unwatch()
		if p.timer != nil {
			p.timer.Stop()
		}
	}
	d.mu.Unlock()
	d.wg.Wait()
}
