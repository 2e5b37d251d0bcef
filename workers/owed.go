package workers

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
)

// When the end of an attempt cannot be committed, its job stays reserved and nobody runs it. Its time-out would
// free it late, and spend an attempt. So the node owes that end until it is committed, or the state no longer has
// the lease. There is at most one debt for each lease of the session.

// debt is an end of an attempt, or a give-back, that may not be committed yet.
type debt struct {
	delivery *queue.Delivery
	cause    command.Cause // with reason, for the log
	reason   string
	pay      func(ctx context.Context) (released bool, err error)
}

const (
	// repayEvery is the pause before each round of tries.
	repayEvery = 500 * time.Millisecond
	// repaidAtOnce is how many debts are proposed together, so that they share log entries.
	repaidAtOnce = 256
)

// owe keeps a debt whose first try has failed with err.
func (rs *Runners) owe(d *debt, err error) {
	owed, ok := errors.AsType[*client.OwedError](err)
	if !ok {
		rs.jobLog(d.delivery).Error("could not release a job; its lease will expire", "error", err)
		return
	}
	rs.jobLog(d.delivery).Warn("could not settle a job yet; the node keeps trying", "error", err)
	d.pay = owed.Again

	rs.mu.Lock()
	if _, held := rs.handled[d.delivery.Lease]; held {
		rs.owed[d.delivery.Lease] = d
	}
	rs.mu.Unlock()
	wake.Signal(rs.owing)
}

// repay proposes the debts in rounds while there are any, until Close.
func (rs *Runners) repay() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	rs.wg.Go(func() { <-rs.quit; cancel() }) // ended by Close

	for wake.Wait(ctx, rs.owing) && clock.Sleep(rs.cfg.Clock, repayEvery, rs.quit) {
		rs.mu.Lock()
		debts := slices.Collect(maps.Values(rs.owed))
		rs.mu.Unlock()

		if !rs.payAll(ctx, debts) {
			wake.Signal(rs.owing)
		}
	}
}

// payAll reports whether it has paid all debts. The first goes alone, so an outage costs one call for each round.
func (rs *Runners) payAll(ctx context.Context, debts []*debt) bool {
	var failed atomic.Bool
	for n := 1; len(debts) > 0 && !failed.Load(); n = min(len(debts), repaidAtOnce) {
		var paid sync.WaitGroup
		for _, d := range debts[:n] {
			paid.Go(func() { // ended by settleTimeout
				if !rs.pay(ctx, d) {
					failed.Store(true)
				}
			})
		}
		paid.Wait()
		debts = debts[n:]
	}
	return !failed.Load()
}

// pay tries a debt once, and reports whether the cluster has answered.
func (rs *Runners) pay(ctx context.Context, d *debt) bool {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	released, err := d.pay(ctx)
	if err != nil {
		return false
	}

	rs.mu.Lock()
	delete(rs.owed, d.delivery.Lease)
	rs.mu.Unlock()
	if released {
		rs.logRelease(d.delivery, d.cause, d.reason)
	}
	return true
}

// unheard reports whether a was taken with pogo_queue_reserve, and the call that settles it has failed. Its script
// goes on, so nothing else would end it before its time-out. mu is held.
func (rs *Runners) unheard(a *attempt) bool {
	return a.runner.reserver != nil && !a.settled.IsZero() && !rs.cfg.Attempts.Settling(a.delivery.Lease)
}
