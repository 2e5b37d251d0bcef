package queue

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// listedAtOnce is how many jobs one command lists. They may be all over the data file, and pushes wait meanwhile.
const listedAtOnce = 250

// RunNow makes delayed jobs ready, in the order of ids. It returns how many, also with an error, and skips jobs that
// are gone or in another state. Errors: ErrUnknownQueue, command.ErrHeldBack until the feature level has it, those of
// Proposer.
func (c *Client) RunNow(ctx context.Context, queue string, ids []command.JobID) (n uint64, err error) {
	n, _, err = c.proposeListed(ctx, command.PromoteMany, queue, ids)
	return n, err
}

// RetryThese turns failed jobs into new jobs, in the order of ids. It skips jobs that are gone, or whose unique key is
// taken. The counts are also valid with an error: the first n+skipped ids were handled. Errors: ErrUnknownQueue,
// ErrFull, those of Proposer.
func (c *Client) RetryThese(ctx context.Context, queue string, ids []command.JobID) (n, skipped uint64, err error) {
	n, skipped, err = c.proposeListed(ctx, command.RetryMany, queue, ids)
	if !errors.Is(err, command.ErrHeldBack) {
		return n, skipped, err
	}

	// The feature level lacks that command. One commit for each job is slow, but keeps their order.
	for _, id := range ids[n+skipped:] {
		switch _, err := c.RetryFailed(ctx, queue, id.String()); {
		case err == nil:
			n++
		case errors.Is(err, ErrUnknownJob), errors.Is(err, ErrKeyTaken):
			skipped++
		default:
			return n, skipped, err
		}
	}
	return n, skipped, nil
}

// proposeListed proposes a command that lists jobs, until it has handled all ids.
func (c *Client) proposeListed(
	ctx context.Context, op command.Op, queue string, ids []command.JobID,
) (n, skipped uint64, err error) {
	for len(ids) > 0 {
		cmd := &command.Command{Op: op, Queue: queue}
		for _, id := range ids[:min(len(ids), listedAtOnce)] {
			cmd.Items = tagged.Item(cmd.Items, id.String())
		}
		r, err := c.operate(ctx, cmd)
		if err != nil {
			return n, skipped, err
		}

		n += r.Count
		skipped += r.Next - r.Count
		ids = ids[r.Next:]
		if r.Code == command.Full {
			return n, skipped, ErrFull
		}
	}
	return n, skipped, nil
}
