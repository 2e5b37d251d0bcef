package queue

import (
	"context"

	"pogod/internal/command"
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

// End notes that the attempt has ended, and releases the job if its handler did not try to settle it. released
// reports whether it did. If the handler tried and got no answer, End proposes the handler's last call instead.
// Every error is an *OwedError. A lease that was lost meanwhile is not an error.
func (c *Client) End(ctx context.Context, d *Delivery, cause command.Cause, reason string) (released bool, err error) {
	var a running
	c.mu.Lock()
	if known := c.attempts[d.Lease]; known != nil {
		a = *known
	}
	delete(c.attempts, d.Lease)
	c.mu.Unlock()

	switch {
	case a.settled != 0:
		return false, nil
	case a.asked != nil:
		return c.settleFor(ctx, d, a.asked)
	}

	cmd := releaseOf(d, cause)
	cmd.Reason = CutReason(reason)
	if cause != command.Unstarted {
		cmd.Output = a.printed.text()
	}
	return c.release(ctx, cmd)
}

// GiveBack releases a delivery that never started. Every error is an *OwedError.
func (c *Client) GiveBack(ctx context.Context, d *Delivery) error {
	_, err := c.release(ctx, releaseOf(d, command.Unstarted))
	return err
}

func releaseOf(d *Delivery, cause command.Cause) *command.Command {
	return &command.Command{
		Op: command.Release, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Cause: cause, Moves: len(d.Payload),
	}
}

// release proposes the node's own release of a job.
func (c *Client) release(ctx context.Context, cmd *command.Command) (released bool, err error) {
	r, err := c.proposer.Propose(ctx, cmd)
	if err != nil {
		return false, &OwedError{err, func(ctx context.Context) (bool, error) { return c.release(ctx, cmd) }}
	}
	return r.Code == command.Accepted, nil
}

// settleFor proposes what a handler has asked for. That is not the node's release, so released is false.
func (c *Client) settleFor(ctx context.Context, d *Delivery, cmd *command.Command) (released bool, err error) {
	r, err := c.proposer.Propose(ctx, cmd)
	if err != nil {
		return false, &OwedError{err, func(ctx context.Context) (bool, error) { return c.settleFor(ctx, d, cmd) }}
	}
	if r.Code == command.Accepted {
		c.reportFailure(d, cmd)
	}
	return false, nil
}
