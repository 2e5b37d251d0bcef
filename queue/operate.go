package queue

import (
	"cmp"
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

var (
	// ErrDeclared is returned for a queue to remove that the configuration declares.
	ErrDeclared = errors.New("the queue is declared: take it out of the configuration of all nodes, and reload them")
	// ErrNotEmpty is returned for a queue to remove that has jobs.
	ErrNotEmpty = errors.New("the queue has jobs: clear deletes those that wait, purge those that have failed")
	// ErrNoJob is returned for a job that is not there.
	ErrNoJob = errors.New("there is no job with this id: " +
		"it is done or deleted, it was retried with another id, or it never was")
)

// Pause stops all reservations from the queue, on every node, until Resume. Attempts that
// run go on, pushes are accepted. It fails with ErrUnknownQueue, or an error of Proposer.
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
		err = ErrUnknownQueue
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

// PurgeFailed deletes all failed jobs of a queue and returns how many. It takes
// command.MaxRecords at a time; jobs that fail meanwhile may go too.
func (c *Client) PurgeFailed(ctx context.Context, queue string) (n uint64, err error) {
	return c.repeat(ctx, command.Command{Op: command.PurgeFailed, Queue: queue})
}

// Clear deletes the jobs of a queue that wait (ready and delayed ones) and
// returns how many, with an error too. Reserved and failed ones stay; what is pushed while it
// goes on may go or stay, and does not prolong it. It takes command.MaxRecords at a time. Errors as with Pause.
func (c *Client) Clear(ctx context.Context, queue string) (n uint64, err error) {
	before, err := c.Seen(queue)
	if err != nil || queue == "" {
		return 0, cmp.Or(err, ErrUnknownQueue)
	}

	cmd := command.Command{Op: command.Clear, Queue: queue}
	for {
		each := cmd // Propose may keep it when it fails
		r, err := c.operate(ctx, &each)
		if err != nil {
			return n, err
		}
		if n += r.Count; !r.More {
			return n, nil
		}

		// Delayed jobs are pushed as fast as they go, and their order cannot tell old from new. A list of ids has an
		// end.
		if cmd.From = r.Next; cmd.From == 0 && n > before[0].Gauges.Delayed {
			rest, err := c.DeleteThose(ctx, queue, Selection{State: IsDelayed}, Selection{State: IsReady})
			return n + rest, err
		}
	}
}

// RetryAll makes fresh jobs of failed ones, the oldest first, and returns how many, with
// an error too. Those that fail again meanwhile are not retried again. It looks at
// command.MaxRecords at a time. Errors: ErrUnknownQueue, ErrFull, those of Proposer.
func (c *Client) RetryAll(ctx context.Context, queue string, f Filter) (n uint64, err error) {
	cmd := command.Command{Op: command.RetryAll, Queue: queue, Tag: f.Tag, Text: f.Text, Reason: f.Reason}
	cmd.Delay = uint64(f.Age.Milliseconds())
	return c.repeat(ctx, cmd)
}

// repeat proposes a command until nothing is left for it, and returns how many jobs it concerned.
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

// Delete deletes one job that waits or has failed. One that runs is asked to stop, and is not tried
// again: running says so. It fails with ErrUnknownQueue, ErrNoJob, or an error of Proposer.
func (c *Client) Delete(ctx context.Context, queue, id string) (running bool, err error) {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	r, err := c.operate(ctx, &command.Command{Op: command.Delete, Queue: queue, Job: job})
	if err == nil && r.Count == 0 {
		err = ErrNoJob
	}
	return r.Running, err
}

// deletedAtOnce is how many jobs DeleteThose deletes with one command. They may be all over the data
// file, and pushes wait meanwhile.
const deletedAtOnce = 250

// DeleteThose deletes the selected jobs as Delete does, and returns how many, with an error too.
// The search is this node's work alone, and the log gets the ids. A job that has left the selected
// states by then stays. Errors as with Pause.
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

	for len(ids) > 0 {
		cmd := &command.Command{Op: command.DeleteMany, Queue: queue, States: states}
		for _, id := range ids[:min(len(ids), deletedAtOnce)] {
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
