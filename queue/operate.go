package queue

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/tagged"
)

var (
	// ErrDeclared is returned by Remove for a queue that the configuration declares.
	ErrDeclared = errors.New("the queue is declared: take it out of the configuration of all nodes, and reload them")
	// ErrNotEmpty is returned by Remove for a queue that has jobs.
	ErrNotEmpty = errors.New("the queue has jobs: clear deletes the waiting jobs, and purge deletes the failed jobs")
	// ErrNoJob is returned for a job that does not exist.
	ErrNoJob = errors.New("there is no job with this id: " +
		"it is done or deleted, it was retried with another id, or it never existed")
)

// Pause stops all reservations from the queue, on every node, until Resume. Running attempts
// continue, and pushes are accepted. It fails with ErrUnknownQueue, or an error of Proposer.
func (c *Client) Pause(ctx context.Context, queue string) error {
	_, err := c.operate(ctx, &command.Command{Op: command.Pause, Queue: queue})
	return err
}

// Resume ends a Pause. Errors as with Pause.
func (c *Client) Resume(ctx context.Context, queue string) error {
	_, err := c.operate(ctx, &command.Command{Op: command.Resume, Queue: queue})
	return err
}

func (c *Client) operate(ctx context.Context, cmd *command.Command) (command.Result, error) {
	r, err := c.proposer.Propose(ctx, cmd)
	if err == nil && r.Code == command.UnknownQueue {
		err = Unknown(cmd.Queue)
	}
	return r, err
}

// Remove removes an empty queue and its counters. The queue must be undeclared, or created by a
// push; the next push creates such a queue again. It fails with ErrUnknownQueue, ErrDeclared,
// ErrNotEmpty, or an error of Proposer.
func (c *Client) Remove(ctx context.Context, queue string) error {
	r, err := c.operate(ctx, &command.Command{Op: command.RemoveQueue, Queue: queue})
	switch {
	case err != nil:
		return err
	case r.Count > 0:
		return ErrNotEmpty
	case r.Code != command.Accepted:
		return ErrDeclared
	}
	return nil
}

// There are two ways to delete many jobs. Clear and PurgeFailed take all jobs of their states: the state machine walks
// them in order, and no id goes through the log. DeleteThose takes a selection: this node searches, and sends the ids.

// PurgeFailed deletes all failed jobs of a queue and returns how many. It deletes
// command.MaxRecords at a time. Jobs that fail meanwhile may be deleted too.
func (c *Client) PurgeFailed(ctx context.Context, queue string) (n uint64, err error) {
	return c.repeat(ctx, command.Command{Op: command.PurgeFailed, Queue: queue})
}

// Clear deletes the ready and delayed jobs of a queue, command.MaxRecords at a time. It returns how
// many, also with an error. Reserved and failed jobs stay. Jobs that are pushed meanwhile may or
// may not be deleted, and do not prolong the call. Errors as with Pause.
func (c *Client) Clear(ctx context.Context, queue string) (n uint64, err error) {
	before, err := c.Seen(queue)
	if err != nil || queue == "" {
		return 0, cmp.Or(err, Unknown(queue))
	}

	cmd := command.Command{Op: command.Clear, Queue: queue}
	for {
		each := cmd // Propose may keep it when it fails
		r, err := c.operate(ctx, &each)
		if err != nil {
			return n, err
		}
		n += r.Count
		if !r.More {
			return n, nil
		}

		// Delayed jobs are being pushed as fast as they are deleted, and their order does not
		// separate old from new. So switch to a list of ids, which is finite.
		cmd.From = r.Next
		if cmd.From == 0 && n > before[0].Gauges.Delayed {
			rest, err := c.DeleteThose(ctx, queue, Selection{State: IsDelayed}, Selection{State: IsReady})
			return n + rest, err
		}
	}
}

// RetryAll turns the failed jobs that match f into new jobs, oldest first. It returns how many,
// also with an error. Jobs that fail again meanwhile are not retried again. It reads
// command.MaxRecords at a time. Errors: ErrUnknownQueue, ErrFull, those of Proposer.
func (c *Client) RetryAll(ctx context.Context, queue string, f Filter) (n uint64, err error) {
	if f.Name != "" || f.InGroup != "" {
		return c.retryNamed(ctx, queue, f)
	}
	cmd := command.Command{Op: command.RetryAll, Queue: queue, Tag: f.Tag, Text: f.Text, Reason: f.Reason}
	cmd.Delay = uint64(f.Age.Milliseconds())
	return c.repeat(ctx, cmd)
}

// retryNamed is RetryAll for a filter with a name or a group, which its command does not have. This node searches,
// and the log gets the ids.
func (c *Client) retryNamed(ctx context.Context, queue string, f Filter) (n uint64, err error) {
	var ids []command.JobID
	which := Selection{IsFailed, f, clock.System().Now()}
	err = c.each(ctx, queue, which, Position{}, func(r record) bool { ids = append(ids, r.ID); return true })
	if err != nil {
		return 0, err
	}

	slices.Reverse(ids)
	n, _, err = c.RetryThese(ctx, queue, ids)
	return n, err
}

// repeat proposes a command until nothing is left for it, and returns how many jobs it affected.
func (c *Client) repeat(ctx context.Context, cmd command.Command) (n uint64, err error) {
	for {
		each := cmd // Propose may keep it when it fails
		r, err := c.operate(ctx, &each)
		if err != nil {
			return n, err
		}
		n += r.Count
		switch {
		case r.Code == command.Full:
			return n, ErrFull
		case !r.More:
			return n, nil
		}
		cmd.From, cmd.To = r.Next, r.To
	}
}

// Delete deletes one job that waits or has failed. A running job is asked to stop and is not
// retried; running is then true. It fails with ErrUnknownQueue, ErrNoJob, or an error of Proposer.
func (c *Client) Delete(ctx context.Context, queue, id string) (running bool, err error) {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	r, err := c.operate(ctx, &command.Command{Op: command.Delete, Queue: queue, Job: job})
	if err == nil && r.Count == 0 {
		err = ErrNoJob
	}
	return r.Running, err
}

// DeleteThose deletes the selected jobs as Delete does. It returns how many, also with an error.
// Only this node searches, and the log gets the ids. A job that has left the selected states by
// then stays. Errors as with Pause.
func (c *Client) DeleteThose(ctx context.Context, queue string, which ...Selection) (n uint64, err error) {
	var ids []command.JobID
	var states uint64
	for _, w := range which {
		states |= stateBits(w.State)
		err := c.each(ctx, queue, w, Position{}, func(r record) bool { ids = append(ids, r.ID); return true })
		if err != nil {
			return 0, err
		}
	}
	return c.deleteThese(ctx, queue, states, ids)
}

// deleteThese deletes the listed jobs that are in one of the states.
func (c *Client) deleteThese(
	ctx context.Context, queue string, states uint64, ids []command.JobID,
) (n uint64, err error) {
	for len(ids) > 0 {
		cmd := &command.Command{Op: command.DeleteMany, Queue: queue, States: states}
		for _, id := range ids[:min(len(ids), listedAtOnce)] {
			cmd.Items = tagged.Item(cmd.Items, id.String())
		}
		r, err := c.operate(ctx, cmd)
		if err != nil {
			return n, err
		}
		n, ids = n+r.Count, ids[r.Next:]
	}
	return n, nil
}
