package client

import (
	"cmp"
	"context"
	"slices"

	"pogod/internal/command"
	"pogod/queue"
)

// OwedError is returned by End and GiveBack when their command may not have been committed. The job may still be
// reserved, so the caller owes that command until the state no longer has the lease.
type OwedError struct {
	Err error // of Proposer
	// Again proposes the same command, and answers as End does. A repeat is harmless: it names the lease.
	Again func(ctx context.Context) (released bool, err error)
}

func (e *OwedError) Error() string { return e.Err.Error() }
func (e *OwedError) Unwrap() error { return e.Err }

// End records that the attempt has ended, and releases the job if its handler did not try to settle it. released
// reports whether it did. If the handler tried and got no answer, End proposes the handler's verdict instead.
// Every error is an *OwedError. A lease that was lost meanwhile is not an error.
func (as *Attempts) End(
	ctx context.Context, d *queue.Delivery, cause command.Cause, reason string,
) (released bool, err error) {
	as.mu.Lock()
	a := cmp.Or(as.find(d.Lease), &attempt{})
	delete(as.running, d.Lease)
	asked, posted := a.verdict.op != 0, a.posted
	var cmd *command.Command
	switch {
	case posted:
	case a.unheard || a.verdict.open != nil:
		a.printed = tail{}
		a.report = Report{}
		as.remember(a)
	case !asked && a.isLeft:
		a.isLeft = false
		as.remember(a)
	case !asked:
		cmd = d.Release(cause, CutReason(reason))
		if cause != command.Unstarted {
			as.addReport(a, cmd)
		}
	}
	as.mu.Unlock()

	switch {
	case posted:
		return false, nil
	case asked:
		return as.settleFor(ctx, a)
	case cmd == nil:
		return false, nil
	}
	return as.release(ctx, cmd)
}

// Leave keeps the next End from releasing the job of an attempt whose script goes on without this node.
func (as *Attempts) Leave(lease uint64) {
	as.mu.Lock()
	defer as.mu.Unlock()
	if a := as.running[lease]; a != nil {
		a.isLeft = true
	}
}

// GiveBack releases a delivery that never started. Every error is an *OwedError.
func (as *Attempts) GiveBack(ctx context.Context, d *queue.Delivery) error {
	_, err := as.release(ctx, d.Release(command.Unstarted, ""))
	return err
}

// release proposes the node's own release of a job.
func (as *Attempts) release(ctx context.Context, cmd *command.Command) (released bool, err error) {
	r, err := as.replica.proposer.Propose(ctx, cmd)
	if err != nil {
		return false, &OwedError{err, func(ctx context.Context) (bool, error) { return as.release(ctx, cmd) }}
	}
	return r.Code == command.Accepted, nil
}

// maxUnheard is how many attempts are remembered that have ended before their scripts.
const maxUnheard = 1000

// remember keeps such an attempt, without its payload. Its script may still report and settle, or repeat a call that
// had no answer. It must then hear that this has worked, even if the node was quicker. mu is held.
func (as *Attempts) remember(a *attempt) {
	if slices.Contains(as.unheard, a) {
		return
	}

	d := *a.delivery
	d.Payload = nil
	a.delivery, a.before = &d, nil
	as.unheard = append(as.unheard, a)
	if len(as.unheard) > maxUnheard {
		as.unheard = slices.Delete(as.unheard, 0, 1)
	}
}

// settleFor proposes a handler's verdict, if that is open. It is not the node's release, so released is false.
func (as *Attempts) settleFor(ctx context.Context, a *attempt) (released bool, err error) {
	as.mu.Lock()
	cmd, fails := a.verdict.open, a.verdict.failed != nil
	as.mu.Unlock()

	if cmd != nil {
		if err := as.proposeVerdicts(ctx, []*attempt{a}, []*command.Command{cmd}); err != nil {
			return false, &OwedError{err, func(ctx context.Context) (bool, error) { return as.settleFor(ctx, a) }}
		}
	}
	if fails {
		as.reportFailure(a)
	}
	return false, nil
}
