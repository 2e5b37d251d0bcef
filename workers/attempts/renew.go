package attempts

import (
	"context"
	"time"
)

// The state frees a job a few seconds after its time-out, but a stuck process may live longer. So the node renews the
// lease until the attempt has ended, and the next attempt never runs beside it.

const (
	// renewEvery is also the wait for the first renewal: an attempt that obeys its interrupt costs no commit.
	renewEvery = time.Second
	// renewWithin leaves the time to kill the process before its lease ends.
	renewWithin = 2 * time.Second
	// renewFor is the time that each renewal asks for.
	renewFor = 5 * time.Second
)

// KeepLease is for an attempt whose time is over. The node cannot end a process that it has not started, so the state
// frees the job of such a process.
func (t *Table) KeepLease(a *Attempt) {
	if a.Stop == nil && !t.cfg.Processes.IsHost(a.PID) {
		return
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	if !a.ended {
		a.timeout = t.cfg.Clock.AfterFunc(renewEvery, func() { t.renew(a) })
	}
}

// renew renews the lease. If that fails, as for a job that was deleted, the process cannot have the rest of its grace.
func (t *Table) renew(a *Attempt) {
	ctx, cancel := context.WithTimeout(context.Background(), renewWithin)
	defer cancel()

	d := &a.Delivery
	err := t.cfg.Touch(ctx, d.Queue, d.ID(), renewFor)
	switch {
	case err == nil:
		t.KeepLease(a)
	case a.Stop == nil && !t.cfg.Queue.Settling(d.Lease): // a handler that has settled its job needs no lease
		t.kill(a)
	}
}
