package tasks

import (
	"cmp"
	"fmt"
	"time"

	"pogod/internal/link"
)

// Each pool has one timer for the tasks that run, so that a short task costs none.

// watchLocked lets the pool look at its tasks after that time, unless it will anyway. mu is held.
func (d *Dispatch) watchLocked(p *taskPool, after time.Duration) {
	if p.watch == nil && p.Timeout > 0 {
		p.watch = d.cfg.Clock.AfterFunc(after, func() { d.ranTooLong(p) })
	}
}

// unwatch stops that timer. Dispatch.mu is held.
func (p *taskPool) unwatch() {
	if p.watch != nil {
		p.watch.Stop()
		p.watch = nil
	}
}

// ranTooLong is that timer: it interrupts the tasks whose time is over.
func (d *Dispatch) ranTooLong(p *taskPool) {
	d.mu.Lock()
	defer d.unlock()
	p.unwatch()
	if p.Timeout == 0 {
		return
	}

	now := d.cfg.Clock.Now()
	var next time.Duration // 0: no task is left
	for _, t := range d.running {
		switch left := p.Timeout - now.Sub(t.began); {
		case t.pool != p || t.isStopped:
		case left > 0:
			next = min(cmp.Or(next, left), left)
		default:
			d.expireLocked(t)
		}
	}
	if next > 0 {
		d.watchLocked(p, next)
	}
}

// expireLocked interrupts a task at its pool's timeout, and tells its caller if that still waits. mu is held.
func (d *Dispatch) expireLocked(t *task) {
	why := fmt.Sprintf("a task of pool %q ran longer than %s (its timeout)", t.pool.Name, t.pool.Timeout)
	if t.canceled == "" {
		t.pool.figures.TimedOut++
		d.concludeLocked(t, link.Broke, []byte(why))
	}
	d.stopLocked(t, why)
}
