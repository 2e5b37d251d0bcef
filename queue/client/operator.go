package client

import (
	"cmp"
	"context"
	"slices"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/search"
)

// Operator does what people ask of a queue: it pauses, limits, retries and deletes.
type Operator struct {
	// Recall does the work of ReturnAhead. It is nil if nothing is reserved ahead. Set it before the first call.
	Recall func(ctx context.Context, queue string)

	replica    *Replica
	statistics *Statistics
	lister     *search.Lister
}

// Pause stops all reservations from the queue, on every node, until Resume. Running attempts
// continue, and pushes are accepted. It fails with ErrUnknownQueue, or an error of Proposer.
func (o *Operator) Pause(ctx context.Context, name string) error {
	_, err := o.replica.operate(ctx, &command.Command{Op: command.Pause, Queue: name})
	return err
}

// Resume ends a Pause. Errors as with Pause.
func (o *Operator) Resume(ctx context.Context, name string) error {
	_, err := o.replica.operate(ctx, &command.Command{Op: command.Resume, Queue: name})
	return err
}

// Remove removes an empty queue and its counters. The queue must be undeclared, or created by a
// push; the next push creates such a queue again. It fails with ErrUnknownQueue, ErrDeclared,
// ErrNotEmpty, or an error of Proposer.
func (o *Operator) Remove(ctx context.Context, name string) error {
	r, err := o.replica.operate(ctx, &command.Command{Op: command.RemoveQueue, Queue: name})
	switch {
	case err != nil:
		return err
	case r.Count > 0:
		return queue.ErrNotEmpty
	case r.Code != command.Accepted:
		return queue.ErrDeclared
	}
	return nil
}

// ForgetFailed deletes a failed job and returns how many it deleted: 0 or 1.
func (o *Operator) ForgetFailed(ctx context.Context, name, id string) (uint64, error) {
	r, err := o.replica.operateOnJob(ctx, o.replica.onJob(command.ForgetFailed, name, id))
	return r.Count, err
}

// There are two ways to delete many jobs. Clear and PurgeFailed take all jobs of their states: the state machine walks
// them in order, and no id goes through the log. DeleteThose takes a selection: this node searches, and sends the ids.

// PurgeFailed deletes all failed jobs of a queue and returns how many. It deletes
// command.MaxRecords at a time. Jobs that fail meanwhile may be deleted too.
func (o *Operator) PurgeFailed(ctx context.Context, name string) (n uint64, err error) {
	return o.repeat(ctx, command.Command{Op: command.PurgeFailed, Queue: name})
}

// ReturnAhead makes the jobs of a queue ready again that this node has reserved for calls which have not come. Clear
// and DeleteThose call it first.
func (o *Operator) ReturnAhead(ctx context.Context, name string) {
	if o.Recall != nil {
		o.Recall(ctx, name)
	}
}

// Clear deletes the ready and delayed jobs of a queue, command.MaxRecords at a time. It returns how
// many, also with an error. Reserved and failed jobs stay. Jobs that are pushed meanwhile may or
// may not be deleted, and do not prolong the call. Errors as with Pause.
func (o *Operator) Clear(ctx context.Context, name string) (n uint64, err error) {
	o.ReturnAhead(ctx, name)
	before, err := o.statistics.Seen(name)
	if err != nil || name == "" {
		return 0, cmp.Or(err, queue.Unknown(name))
	}

	// Delayed jobs may be pushed as fast as they are deleted, and their order does not
	// separate old from new. Then switch to a search, which can.
	outrun := false
	n, err = o.repeatWhile(ctx, command.Command{Op: command.Clear, Queue: name}, func(next, deleted uint64) bool {
		outrun = next == 0 && deleted > before[0].Gauges.Delayed
		return !outrun
	})
	mayBeAside := len(o.replica.Queues().PausedNames(name)) > 0 // a pause moves ready jobs to the delayed ones
	if err != nil || !outrun && !mayBeAside {
		return n, err
	}

	delayed, ready := search.Selection{State: queue.IsDelayed}, search.Selection{State: queue.IsReady}
	rest, err := o.DeleteThose(ctx, name, delayed, ready)
	return n + rest, err
}

// RetryAll turns the failed jobs that match f into new jobs, oldest first. It returns how many,
// also with an error. Jobs that fail again meanwhile are not retried again. It reads
// command.MaxRecords at a time. Errors: ErrUnknownQueue, ErrFull, those of Proposer.
func (o *Operator) RetryAll(ctx context.Context, name string, f queue.Filter) (n uint64, err error) {
	if !f.FitsTheLog() {
		return o.retryListed(ctx, name, f)
	}
	cmd := command.Command{Op: command.RetryAll, Queue: name, Tag: f.Tag, Text: f.Text, Reason: f.Reason}
	cmd.Delay = uint64(f.Age.Milliseconds())
	return o.repeat(ctx, cmd)
}

// retryListed is RetryAll for a filter that its command cannot carry. This node searches, and the log gets the ids.
func (o *Operator) retryListed(ctx context.Context, name string, f queue.Filter) (n uint64, err error) {
	failed := []search.Selection{{State: queue.IsFailed, Filter: f, Now: clock.System().Now()}}
	err = o.lister.EachPage(ctx, name, failed, func(ids []command.JobID, _ queue.Mark) error {
		ids, err := search.WithoutHandled(o.replica, name, ids)
		if err != nil {
			return err
		}

		retried, _, err := o.RetryThese(ctx, name, ids)
		n += retried
		return err
	})
	return n, err
}

// repeat proposes a command until nothing is left for it, and returns how many jobs it affected.
func (o *Operator) repeat(ctx context.Context, cmd command.Command) (n uint64, err error) {
	return o.repeatWhile(ctx, cmd, func(_, _ uint64) bool { return true })
}

// repeatWhile is repeat that asks goOn before each further command, with its From and the jobs affected so far.
func (o *Operator) repeatWhile(
	ctx context.Context, cmd command.Command, goOn func(from, affected uint64) bool,
) (n uint64, err error) {
	for {
		each := cmd // Propose may keep it when it fails
		r, err := o.replica.operate(ctx, &each)
		if err != nil {
			return n, err
		}
		n += r.Count
		switch {
		case r.Code == command.Full:
			return n, queue.ErrFull
		case !r.More || !goOn(r.Next, n):
			return n, nil
		}
		cmd.From, cmd.To = r.Next, r.To
	}
}

// Delete deletes one job that waits or has failed. A running job is asked to stop and is not
// retried; running is then true. It fails with ErrUnknownQueue, ErrNoJob, or an error of Proposer.
func (o *Operator) Delete(ctx context.Context, name, id string) (running bool, err error) {
	return o.DeleteVersion(ctx, name, id, "")
}

// DeleteVersion is Delete, but fails with ErrChanged if a version is given, and the job has another.
func (o *Operator) DeleteVersion(ctx context.Context, name, id, version string) (running bool, err error) {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	cmd := &command.Command{Op: command.Delete, Queue: name, Job: job}
	if err := o.replica.expect(ctx, cmd, version); err != nil {
		return false, err
	}

	r, err := o.replica.operateOnJob(ctx, cmd)
	if err == nil && r.Count == 0 {
		err = queue.ErrNoJob
	}
	return r.Running, err
}

// DeleteThose deletes the selected jobs as Delete does. It returns how many, also with an error.
// Only this node searches, and the log gets the ids. A job that has left the selected states by
// then stays, and so do those that are pushed meanwhile, or replaced after they were read. One that runs meanwhile may
// stay. Errors as with Pause.
func (o *Operator) DeleteThose(ctx context.Context, name string, which ...search.Selection) (n uint64, err error) {
	if slices.ContainsFunc(which, func(w search.Selection) bool { return w.State == queue.IsReady }) {
		o.ReturnAhead(ctx, name)
	}

	var states uint64
	for _, w := range which {
		states |= queue.StateBits(w.State)
	}

	// A ready job may run before its turn, and then back off. So the delayed jobs are read once more.
	if len(which) > 1 && which[0].State == queue.IsDelayed {
		which = append(slices.Clip(which), which[0])
	}

	err = o.lister.EachPage(ctx, name, which, func(ids []command.JobID, seen queue.Mark) error {
		deleted, err := o.DeleteThese(ctx, name, states, seen, ids)
		n += deleted
		return err
	})
	return n, err
}
