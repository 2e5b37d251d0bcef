package queue

import (
	"bytes"
	"context"
	"time"

	"pogod/internal/command"
)

// Ack settles a delivery: its job is done. Errors: ErrUnknownQueue,
// ErrNotHeld, those of Proposer. The same call again during the same attempt
// succeeds again; another verb fails with ErrNotHeld.
func (c *Client) Ack(ctx context.Context, queue, delivery string) error {
	return c.settle(ctx, delivery, &command.Command{Op: command.Ack, Queue: queue})
}

// Release puts the job back, to be ready after delay. Errors as with Ack.
func (c *Client) Release(ctx context.Context, queue, delivery string, delay time.Duration) error {
	return c.settle(ctx, delivery, &command.Command{
		Op: command.Release, Queue: queue, Delay: uint64(delay.Milliseconds()),
	})
}

// Fail marks the job as failed, and keeps up to MaxReason bytes of reason. Errors as with Ack.
func (c *Client) Fail(ctx context.Context, queue, delivery, reason string) error {
	return c.settle(ctx, delivery, &command.Command{Op: command.Fail, Queue: queue, Reason: CutReason(reason)})
}

// AckAsync is Ack without the wait, for an attempt that runs on this node. Whatever the node proposes afterwards comes
// after it. done gets the result, however long that takes, and must not block.
func (c *Client) AckAsync(d *Delivery, when command.Urgency, done func(error)) {
	cmd := &command.Command{Op: command.Ack, Queue: d.Queue}
	a, err := c.beginSettling(d.ID(), cmd)
	if a == nil {
		done(err)
		return
	}

	c.mu.Lock()
	a.posted = true
	c.mu.Unlock()
	c.proposer.Post(cmd, when, func(r command.Result, err error) { done(c.endSettling(a, cmd, r, err)) })
}

// Settlement says how to settle a delivery.
type Settlement struct {
	Op              command.Op // Ack, Release, Fail or Postpone
	Queue, Delivery string
	Delay           time.Duration // only for Release and Postpone
	Reason          string        // only for Fail and Release
}

func (s *Settlement) command() *command.Command {
	return &command.Command{Op: s.Op, Queue: s.Queue, Delay: millis(s.Delay), Reason: CutReason(s.Reason)}
}

// SettleMany settles deliveries in one commit. It returns for each what Ack, Release, Fail or Postpone would.
func (c *Client) SettleMany(ctx context.Context, all []Settlement) []error {
	errs, attempts := make([]error, len(all)), make([]*running, len(all))
	cmds := make([]*command.Command, 0, len(all))
	for i, s := range all {
		cmd := s.command()
		if s.Op == command.Postpone && !c.Features().HasGroups() {
			errs[i] = command.ErrHeldBack
		} else if attempts[i], errs[i] = c.beginSettling(s.Delivery, cmd); attempts[i] != nil {
			cmds = append(cmds, cmd)
		}
	}
	if len(cmds) == 0 {
		return errs
	}

	results, err := c.proposer.ProposeAll(ctx, cmds)
	if err != nil {
		results = make([]command.Result, len(cmds))
	}
	for i, a := range attempts {
		if a != nil {
			errs[i] = c.answerSettling(a, cmds[0], results[0], err)
			cmds, results = cmds[1:], results[1:]
		}
	}
	return errs
}

// SettleAs is Release or Fail, and gives the job another payload, which must not be empty. A Release keeps its Reason.
// After command.ErrHeldBack, ErrPayloadTooLarge and ErrPayloadNotUTF8 the delivery is still to be settled.
func (c *Client) SettleAs(ctx context.Context, s Settlement, payload []byte) error {
	if !c.Features().ReplacesPayloads() { // before the node could come to owe it
		return command.ErrHeldBack
	}
	limit, _ := c.reader.Queues().Declared(s.Queue)
	if err := checkPayload(payload, limit); err != nil {
		return err
	}

	cmd := s.command()
	cmd.Payload = bytes.Clone(payload) // the node may repeat the command after the call has ended
	return c.settle(ctx, s.Delivery, cmd)
}

// settle proposes an Ack, Release, Fail or Postpone.
func (c *Client) settle(ctx context.Context, delivery string, cmd *command.Command) error {
	a, err := c.beginSettling(delivery, cmd)
	if a == nil {
		return err
	}
	r, err := c.proposer.Propose(ctx, cmd)
	return c.answerSettling(a, cmd, r, err)
}

// beginSettling completes cmd, and returns the attempt for endSettling. It returns nil and the answer if there is
// nothing to propose: a repeated call within one attempt is answered from the first.
func (c *Client) beginSettling(delivery string, cmd *command.Command) (*running, error) {
	q := c.reader.Queues().find(cmd.Queue)
	if q == nil {
		return nil, Unknown(cmd.Queue)
	}
	id, lease, ok := ParseDeliveryID(delivery)
	if !ok {
		return nil, ErrNotHeld
	}
	cmd.Job, cmd.Lease = id, lease

	c.mu.Lock()
	a := c.attempt(lease)
	if a == nil || a.delivery.Queue != cmd.Queue || a.delivery.Job != id {
		a = &running{} // the attempt runs on another node, has ended, or the id is wrong
	}
	settled, before := a.settled, a.before
	if cmd.Op != command.Ack && a.delivery != nil {
		cmd.Moves = len(a.delivery.Payload)
	}
	if settled == 0 {
		a.settling++
		if cmd.Op != command.Ack || q.keepsCompleted {
			cmd.Output = a.printed.text()
		}
		a.asked = cmd
	}
	c.mu.Unlock()

	switch {
	case settled == cmd.Op:
		return nil, nil //nolint:nilnil // the answer is success
	case settled != 0:
		return nil, ErrNotHeld
	case before != nil:
		before()
	}
	return a, nil
}

// answerSettling is endSettling for a caller that waits. It succeeds too if the node has made the same call earlier.
func (c *Client) answerSettling(a *running, cmd *command.Command, r command.Result, err error) error {
	if err = c.endSettling(a, cmd, r, err); r.Code == command.Failure && c.settledFor(a, cmd.Op) {
		return nil
	}
	return err
}

// endSettling notes what the proposer has answered. It does not block.
func (c *Client) endSettling(a *running, cmd *command.Command, r command.Result, err error) error {
	c.mu.Lock()
	a.settling--
	if err == nil && r.Code == command.Accepted {
		a.settled = cmd.Op
	}
	d := a.delivery
	c.mu.Unlock()

	switch {
	case err != nil:
		c.refuse(cmd.Queue, refusals{backend: 1})
		return err
	case r.Code == command.UnknownQueue:
		return ErrUnknownQueue
	case r.Code != command.Accepted:
		return ErrNotHeld
	}
	c.reportFailure(d, cmd)
	return nil
}

// reportFailure calls OnFail if a handler's accepted command has failed its job. d is nil for an attempt elsewhere.
func (c *Client) reportFailure(d *Delivery, cmd *command.Command) {
	switch {
	case d == nil || c.OnFail == nil:
	case cmd.Op == command.Fail:
		c.OnFail(d, cmd.Reason)
	case cmd.Op == command.Release && d.Last:
		c.OnFail(d, reasonMaxAttempts)
	}
}
