package client

import (
	"context"
	"slices"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// Attempts follows the attempts that run on this node, and settles deliveries. A delivery may also be settled on
// another node than its attempt's.
type Attempts struct {
	// OnFail is called when a handler's own call has failed its job. It is optional; set it before the first Begin.
	OnFail func(d *queue.Delivery, reason string)
	// OnAck is called for the ack of an attempt on this node, while that is not committed. It is optional too.
	// An ack with a result is left out: nobody could repeat it from its lease alone.
	OnAck func(lease uint64)
	// OnUnknown may still begin the attempt that a call or some output names: a script takes jobs from its tray without
	// telling the node. It is optional too.
	OnUnknown func(lease uint64)

	replica *Replica
	reports *ReportWriter
	refused *unreported

	mu      sync.Mutex          // guards the rest; held for map operations only
	running map[uint64]*attempt // by lease
	unheard []*attempt          // ended before their scripts; oldest first; see remember
}

// attempt is one that runs or has run on this node.
type attempt struct {
	delivery *queue.Delivery
	verdict  verdict
	settling int    // calls of its script in progress
	unheard  bool   // the last of them has ended before the verdict was decided
	posted   bool   // AckAsync was called: the proposer keeps that ack until it has an outcome
	isLeft   bool   // Leave was called
	before   func() // called before a settling call is proposed; nil: nothing
	printed  tail   // what it printed last
	report   Report // its result and its failed step
}

// Begin records that an attempt starts on this node. Every Begin needs an End. If settling is not
// nil, it is called before each ack, release or fail of the handler is proposed.
func (as *Attempts) Begin(d *queue.Delivery, settling func()) {
	as.mu.Lock()
	as.running[d.Lease] = &attempt{delivery: d, before: settling}
	as.mu.Unlock()
}

// Settling reports whether the attempt's handler has settled, or is settling, it.
func (as *Attempts) Settling(lease uint64) bool {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.running[lease]
	return a != nil && (a.verdict.accepted() || a.settling > 0)
}

// hasVerdict reports whether the handler of an attempt on this node has asked to settle it, whatever came of that.
func (as *Attempts) hasVerdict(lease uint64) bool {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.find(lease)
	return a != nil && a.verdict.op != 0
}

// Touch lets an attempt run for the duration run from now on. 0 means its whole time-out again. It
// never shortens an attempt. Errors as with Ack; ErrNotHeld also when the job was asked to stop.
func (as *Attempts) Touch(ctx context.Context, name, delivery string, run time.Duration) error {
	cmd := onLease(&command.Command{Op: command.Touch, Queue: name, Delay: uint64(run.Milliseconds())}, delivery)

	as.mu.Lock()
	if a := as.running[cmd.Lease]; a != nil { // the next commit stores the job again
		cmd.Moves = a.delivery.PayloadSize()
	}
	as.mu.Unlock()

	r, err := as.replica.operate(ctx, cmd)
	switch {
	case err != nil:
		return err
	case r.Code != command.Accepted:
		return queue.ErrNotHeld
	}
	return as.replica.AwaitOwnWrites(ctx) // this node times the attempt by its own state
}

// expect gives OnUnknown its turn.
func (as *Attempts) expect(lease uint64) {
	as.mu.Lock()
	isKnown := as.running[lease] != nil
	as.mu.Unlock()
	if !isKnown && as.OnUnknown != nil {
		as.OnUnknown(lease)
	}
}

// adoptOutlived remembers an attempt whose lease has outlived a session, and which this process has never seen.
func (as *Attempts) adoptOutlived(on *command.Command) {
	var d queue.Delivery
	_ = as.replica.Inspect(func(state *queue.Reader, _ *storage.Tx) error { // without the state, nothing is adopted
		d, _ = state.Remote().Find(on.Job, on.Lease)
		return nil
	})

	as.mu.Lock()
	defer as.mu.Unlock()
	if queue.IsOutlived(d.Worker) && as.find(d.Lease) == nil {
		as.remember(&attempt{delivery: &d})
	}
}

// find returns the attempt under a lease, if it runs on this node or is remembered; otherwise nil. mu is held.
func (as *Attempts) find(lease uint64) *attempt {
	if a := as.running[lease]; a != nil {
		return a
	}
	if i := slices.IndexFunc(as.unheard, func(a *attempt) bool { return a.delivery.Lease == lease }); i >= 0 {
		return as.unheard[i]
	}
	return nil
}
