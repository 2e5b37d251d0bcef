package workers

import (
	"context"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/workers/attempts"
	"pogod/workers/hosts"
)

// settleTimeout bounds one try to propose the end of an attempt, together with freeing its locks. If that fails, the
// node owes it.
const settleTimeout = 10 * time.Second

// settleContext returns the context for such a try.
func settleContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.Background(), settleTimeout)
}

// lostBy returns the cause and reason for an attempt whose process has exited. If the node stopped the
// process, the attempt does not count against the job.
func lostBy(e hosts.Exit) (command.Cause, string) {
	reason := "PHP ended by " + e.How
	if e.Planned {
		return command.Interrupted, reason
	}
	return command.Crashed, reason
}

// finish ends an attempt. It frees the runner, and releases the job unless the handler settled it.
// Only the first call for an attempt has an effect.
func (rs *Runners) finish(a *attempts.Attempt, cause command.Cause, reason string) (released bool) {
	defer rs.signal()
	ctx, cancel := settleContext()
	defer cancel()
	return rs.finishWithin(ctx, a, cause, reason)
}

// finishWithin is finish for a caller that wakes reconcile itself, if that is needed.
func (rs *Runners) finishWithin(
	ctx context.Context, a *attempts.Attempt, cause command.Cause, reason string,
) (released bool) {
	rs.mu.Lock()
	last, ok := rs.attempts.Remove(a)
	if !ok {
		rs.mu.Unlock()
		return false
	}
	why := last.Outcome(attempts.End{Cause: cause, Reason: reason})
	handler := ownerOf(a).vacate(a, why.Cause)
	rs.mu.Unlock()

	if why.Cause == command.Unstarted {
		rs.cfg.Progress.Unstarted(a.Delivery.Lease)
	}
	handler.untie(ctx, rs.cfg.Untie) // first, so that the job's next attempt finds its locks free
	return rs.owed.End(ctx, &a.Delivery, why.Cause, why.Reason)
}

// finishAll ends attempts together, so that they share log entries.
func (rs *Runners) finishAll(ctx context.Context, all []*attempts.Attempt, cause command.Cause, reason string) {
	var ended sync.WaitGroup
	for _, a := range all {
		ended.Go(func() { rs.finishWithin(ctx, a, cause, reason) })
	}
	ended.Wait()
}
