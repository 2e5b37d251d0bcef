// Package owed keeps what a node still has to tell the cluster about its jobs.
//
// When the end of an attempt cannot be committed, its job stays reserved and nobody runs it. Its time-out would
// free it late, and spend an attempt. So the node owes that end, and proposes it again until it is committed or the
// state no longer has the lease. The same holds for a job that the node gives back.
//
// The node also owes each ack that a script did not wait for, until that ack has an outcome.
package owed

import (
	"context"
	"errors"
	"log/slog"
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
	"pogod/raftfsm/proposer"
	"pogod/workers/joblog"
)

const (
	// RepayEvery is the pause before each round of tries.
	RepayEvery = 500 * time.Millisecond
	// RepaidAtOnce is how many debts are proposed together, so that they share log entries.
	RepaidAtOnce = 256
)

// Queue proposes the ends of attempts. Its errors are a *client.OwedError.
type Queue interface {
	End(ctx context.Context, d *queue.Delivery, cause command.Cause, reason string) (released bool, err error)
	GiveBack(ctx context.Context, d *queue.Delivery) error
}

// Config of a Ledger.
type Config struct {
	Queue   Queue
	Timeout time.Duration // of one try that the ledger starts itself
	Clock   clock.Clock
	Log     *slog.Logger
}

// Ledger is what one node owes. It has at most one debt for each lease of the node's session.
type Ledger struct {
	cfg Config

	mu      sync.Mutex       // guards the next fields; nothing else is called while it is held
	debts   map[uint64]*debt // by lease
	leases  []uint64         // of the session, in rising order
	overdue bool             // the session counts as lost
	acks    int              // asynchronous acks without an outcome
	noAcks  chan struct{}    // not nil while somebody waits in WaitForAcks

	owing chan struct{} // holds one signal: there is a debt to try
	stop  context.CancelFunc
	wg    sync.WaitGroup
}

// debt is an end of an attempt, or a give-back, that may not be committed yet.
type debt struct {
	delivery *queue.Delivery
	cause    command.Cause // with reason, for the log
	reason   string
	again    func(ctx context.Context) (released bool, err error)
}

// New returns an empty ledger. It repays its debts until Close.
func New(cfg Config) *Ledger {
	ctx, stop := context.WithCancel(context.Background())
	l := &Ledger{cfg: cfg, debts: map[uint64]*debt{}, owing: make(chan struct{}, 1), stop: stop}
	l.wg.Go(func() { l.repay(ctx) }) // ended by Close
	return l
}

// Close gives up the debts. The end of the session frees their jobs.
func (l *Ledger) Close() {
	l.stop()
	l.wg.Wait()
}

// Observe tells the ledger which jobs the session has now, oldest lease first. Nothing is owed for any other.
// So the ledger must have observed a job before that job starts or is given back.
func (l *Ledger) Observe(reserved []queue.Delivery, freshness proposer.Freshness) {
	l.mu.Lock()
	defer l.mu.Unlock()

	l.leases = l.leases[:0]
	for i := range reserved {
		l.leases = append(l.leases, reserved[i].Lease)
	}
	maps.DeleteFunc(l.debts, func(lease uint64, _ *debt) bool { return !l.hasLeaseLocked(lease) })

	l.overdue = freshness == proposer.Overdue
	l.endWaitLocked()
}

func (l *Ledger) hasLeaseLocked(lease uint64) bool {
	_, found := slices.BinarySearch(l.leases, lease)
	return found
}

// End ends an attempt, and reports whether that has released its job. If it is not committed, the node owes it.
func (l *Ledger) End(ctx context.Context, d *queue.Delivery, cause command.Cause, reason string) (released bool) {
	released, err := l.cfg.Queue.End(ctx, d, cause, reason)
	switch {
	case err != nil:
		l.owe(&debt{delivery: d, cause: cause, reason: reason}, err)
	case released:
		joblog.Release(l.cfg.Log, d, cause, reason)
	}
	return released
}

// GiveBack releases a job that never started. If that is not committed, the node owes it.
func (l *Ledger) GiveBack(d *queue.Delivery) {
	ctx, cancel := context.WithTimeout(context.Background(), l.cfg.Timeout)
	defer cancel()
	if err := l.cfg.Queue.GiveBack(ctx, d); err != nil {
		l.owe(&debt{delivery: d, cause: command.Unstarted}, err)
	}
}

// Debts returns how many ends and give-backs the node owes.
func (l *Ledger) Debts() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.debts)
}

// owe keeps a debt whose first try has failed with err.
func (l *Ledger) owe(d *debt, err error) {
	log := joblog.For(l.cfg.Log, d.delivery)
	owed, ok := errors.AsType[*client.OwedError](err)
	if !ok {
		log.Error("could not release a job; its lease will expire", "error", err)
		return
	}
	log.Warn("could not settle a job yet; the node keeps trying", "error", err)
	d.again = owed.Again

	l.mu.Lock()
	if l.hasLeaseLocked(d.delivery.Lease) {
		l.debts[d.delivery.Lease] = d
	}
	l.mu.Unlock()
	wake.Signal(l.owing)
}

// repay proposes the debts in rounds while there are any, until ctx ends.
func (l *Ledger) repay(ctx context.Context) {
	for wake.Wait(ctx, l.owing) && clock.Sleep(l.cfg.Clock, RepayEvery, ctx.Done()) {
		l.mu.Lock()
		debts := slices.Collect(maps.Values(l.debts))
		l.mu.Unlock()

		paid := l.payAll(ctx, debts)
		if !paid {
			wake.Signal(l.owing)
		}
	}
}

// payAll reports whether it has paid all debts. The first goes alone, so an outage costs one call for each round.
func (l *Ledger) payAll(ctx context.Context, debts []*debt) bool {
	var failed atomic.Bool
	for n := 1; len(debts) > 0 && !failed.Load(); n = min(len(debts), RepaidAtOnce) {
		var paid sync.WaitGroup
		for _, d := range debts[:n] {
			paid.Go(func() { // ended by Config.Timeout
				answered := l.pay(ctx, d)
				if !answered {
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
func (l *Ledger) pay(ctx context.Context, d *debt) bool {
	ctx, cancel := context.WithTimeout(ctx, l.cfg.Timeout)
	defer cancel()
	released, err := d.again(ctx)
	if err != nil {
		return false
	}

	l.mu.Lock()
	delete(l.debts, d.delivery.Lease)
	l.mu.Unlock()

	if released {
		joblog.Release(l.cfg.Log, d.delivery, d.cause, d.reason)
	}
	return true
}
