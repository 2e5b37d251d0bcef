package client

import (
	"context"
	"errors"
	"slices"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/storage"
)

// listedAtOnce is how many jobs one command lists. They may be all over the data file, and pushes wait meanwhile.
const listedAtOnce = 250

// RunThese makes delayed jobs ready, in the order of ids. It returns how many, also with an error. It skips jobs that
// are gone, are in another state, wait for children, or have got another wait or payload after seen, unless that is
// zero. A wait for a signal goes on, unless timesOut. Errors: ErrUnknownQueue, those of Proposer.
func (o *Operator) RunThese(
	ctx context.Context, name string, timesOut bool, seen queue.Mark, ids []command.JobID,
) (n uint64, err error) {
	cmd := command.Command{Op: command.PromoteMany, Queue: name}
	if o.replica.Features().ChecksVersions() {
		cmd.SparesWaits, cmd.To = !timesOut, seen.Counter
	}
	if timesOut || cmd.SparesWaits {
		n, _, err = o.proposeListed(ctx, cmd, ids)
		return n, err
	}

	// The feature level lacks those fields. So the node looks at the jobs itself, as late as it can.
	for some := range slices.Chunk(ids, listedAtOnce) {
		if some, err = o.withoutWaits(ctx, name, some); err != nil {
			return n, err
		}
		moved, _, err := o.proposeListed(ctx, cmd, some)
		n += moved
		if err != nil {
			return n, err
		}
	}
	return n, nil
}

// RunVersion is RunThese for one job. It fails with ErrChanged if a version is given, and the job has another.
func (o *Operator) RunVersion(ctx context.Context, name, id, version string, timesOut bool) (n uint64, err error) {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	cmd := command.Command{Op: command.PromoteMany, Queue: name, Job: job, SparesWaits: !timesOut}
	if err := o.replica.expect(ctx, &cmd, version); err != nil {
		return 0, err
	}
	if cmd.Version == "" {
		return o.RunThese(ctx, name, timesOut, queue.Mark{}, []command.JobID{job})
	}
	n, _, err = o.proposeListed(ctx, cmd, []command.JobID{job})
	return n, err
}

// withoutWaits returns those of the jobs that are delayed, and wait for no signal.
func (o *Operator) withoutWaits(
	ctx context.Context, name string, ids []command.JobID,
) (left []command.JobID, err error) {
	if err := o.replica.CatchUp(ctx); err != nil {
		return nil, err
	}

	for _, id := range ids {
		err := o.replica.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
			j, err := state.Job(tx, name, id, o.replica.Now())
			if err == nil && j.State == queue.IsDelayed && j.Awaits.Kind != queue.SignalStep {
				left = append(left, id)
			}
			return err
		})
		if err != nil && !errors.Is(err, queue.ErrNoJob) {
			return nil, err
		}
	}
	return left, nil
}

// RetryThese turns failed jobs into new jobs, in the order of ids. It skips jobs that are gone, or whose unique key is
// taken. The counts are also valid with an error: the first n+skipped ids were handled. Errors: ErrUnknownQueue,
// ErrFull, those of Proposer.
func (o *Operator) RetryThese(ctx context.Context, name string, ids []command.JobID) (n, skipped uint64, err error) {
	return o.proposeListed(ctx, command.Command{Op: command.RetryMany, Queue: name}, ids)
}

// RestartThese is RetryThese for jobs that are to do all their steps again. They keep their signals.
func (o *Operator) RestartThese(ctx context.Context, name string, ids []command.JobID) (n, skipped uint64, err error) {
	return o.proposeListed(ctx, command.Command{Op: command.RetryMany, Queue: name, FromStart: true}, ids)
}

// proposeListed proposes a command that lists jobs, until it has handled all ids.
func (o *Operator) proposeListed(
	ctx context.Context, cmd command.Command, ids []command.JobID,
) (n, skipped uint64, err error) {
	for len(ids) > 0 {
		each := cmd // Propose may keep it when it fails
		each.Items = firstListed(ids)
		r, err := o.replica.operate(ctx, &each)
		if err != nil {
			return n, skipped, err
		}

		n += r.Count
		skipped += r.Next - r.Count
		ids = ids[r.Next:]
		if r.Code == command.Full {
			return n, skipped, queue.ErrFull
		}
	}
	return n, skipped, nil
}

// DeleteThese deletes the listed jobs that are in one of the states, which come from queue.StateBits. A job stays
// that has got another wait or payload after seen, unless that is zero. It returns how many, also with an error.
func (o *Operator) DeleteThese(
	ctx context.Context, name string, states uint64, seen queue.Mark, ids []command.JobID,
) (n uint64, err error) {
	cmd := command.Command{Op: command.DeleteMany, Queue: name, States: states}
	if o.replica.Features().ChecksVersions() {
		cmd.To = seen.Counter
	}
	n, _, err = o.proposeListed(ctx, cmd, ids)
	return n, err
}

// firstListed encodes as many ids as one command lists.
func firstListed(ids []command.JobID) (items []byte) {
	for _, id := range ids[:min(len(ids), listedAtOnce)] {
		items = tagged.Item(items, id.String())
	}
	return items
}
