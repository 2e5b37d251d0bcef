package queue

import (
	"errors"

	"pogod/internal/command"
)

// Commands that replace a failed or completed job with a new one. Each takes only the exact id, and removes that job.
// So a command that is repeated finds nothing, and never makes a second job.

// retryFailed turns a failed job into a new job.
func (s *State) retryFailed(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	old, err := q.records.find(env.Tx, c.Job, IsFailed)
	if err != nil || old.Job == nil {
		return command.Result{Code: command.Failure}, err
	}
	return q.replace(env, old, retryOf(old, c))
}

// rerun turns a completed job into a new job. It answers Unmet if the payload was not kept whole.
func (q *queueState) rerun(env *Env, c *command.Command) (command.Result, error) {
	old, err := q.records.find(env.Tx, c.Job, IsCompleted)
	if err != nil || old.Job == nil {
		return command.Result{Code: command.Failure}, err
	}
	if old.Omitted > 0 {
		return failure(command.Unmet)
	}
	return q.replace(env, old, retryOf(old, c))
}

// correct turns a failed or completed job into a new job with the command's payload. It answers Unmet in a queue of
// runs, into which nothing but the schedule may write.
func (s *State) correct(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	old, err := q.records.find(env.Tx, c.Job, IsFailed, IsCompleted)
	switch {
	case err != nil || old.Job == nil:
		return command.Result{Code: command.Failure}, err
	case HoldsRuns(q.name):
		return failure(command.Unmet)
	case q.def.isTooLarge(c.Payload):
		return failure(command.TooLarge)
	}

	how := retryOf(old, c)
	how.payload = c.Payload
	how.earlier.Corrected = true
	return q.replace(env, old, how)
}

// retry says how a job is replaced.
type retry struct {
	payload   []byte
	earlier   EarlierJob // what the trail keeps of the old job
	fromStart bool       // the new job has only the signals of the old one, and none of its other steps
}

// retryOf returns the retry that a command asks for. A completed job has no step left to do, so it starts again.
func retryOf(old Record, c *command.Command) retry {
	return retry{payload: old.Payload, earlier: old.asEarlier(), fromStart: c.FromStart || old.State == IsCompleted}
}

// fullFor reports whether the queue has no room for the new job.
//
// A failed job was accepted, and must go on. If it needed room for all its bytes, it might wait for ever, and so would
// the jobs behind it in a retry of many. So it needs only a queue that is not full yet, and room for what a correction
// adds. The same holds for a completed job that would not fit into the empty queue.
func (q *queueState) fullFor(env *Env, old *Job, how retry) (bool, error) {
	if !q.def.full(&q.gauges, 1, len(how.payload)+int(old.Kept.Bytes)) {
		return false, nil
	}

	size, err := how.bytes(old, q.steps(env.Tx, old))
	mayOverfill := old.State == IsFailed || uint64(size) > q.def.MaxBytes
	if mayOverfill && env.Features.Follows(command.RetriesOverfill) {
		added := len(how.payload) - len(old.Payload) - int(old.Omitted)
		size = max(added, min(size, 1))
	}
	return q.def.full(&q.gauges, 1, size), err
}

// bytes is what the new job counts against max_bytes, given the old one.
func (r retry) bytes(old *Job, its steps) (int, error) {
	size := len(r.payload)
	if !r.fromStart {
		return size + int(old.Kept.Bytes), nil
	}

	all, err := its.all()
	for i := range all {
		if all[i].isSignal() {
			size += int(all[i].size())
		}
	}
	return size, err
}

// dropSteps deletes the steps that the new job does not take over.
func (r retry) dropSteps(env *Env, old *Job, ss steps) error {
	switch features := env.Features; {
	case r.fromStart:
		return ss.dropAllButSignals(features)
	case features.Follows(command.HandledFailuresStay):
		return ss.passOn(old, env.comingID())
	case features.Follows(command.OldTriesDropped):
		return ss.dropEach((*Step).isOfOneJob)
	}
	return nil
}

// replace turns a job that has ended into a new job with the same options and steps, and notes it as earlier in their
// trail. The old job stays if the queue is full, or if another job has its unique key by now.
func (q *queueState) replace(env *Env, old Record, how retry) (command.Result, error) {
	if holder, err := q.keys.Holder(env.ofPart(), old.Options(), old.ID); err != nil || holder.Exists() {
		return command.Result{Code: command.Failure, Duplicate: true, Job: holder.Job}, err
	}
	if full, err := q.fullFor(env, old.Job, how); err != nil || full {
		return command.Result{Code: command.Full}, err
	}

	if old.State == IsFailed {
		q.counters.Retried++
	}
	j := &Job{First: old.FirstID(), Payload: how.payload, options: old.options, isDeadLetter: old.isDeadLetter}
	j.Schedule, j.PushedBy = old.Schedule, old.PushedBy
	j.Kept = old.Kept
	if err := how.dropSteps(env, old.Job, q.steps(env.Tx, j)); err != nil {
		return command.Result{}, err
	}

	if !env.Features.Follows(command.TrailsKept) {
		err := errors.Join(q.remove(env.Tx, old), q.enter(env, j, 0))
		return command.Result{Code: command.Accepted, Job: j.ID}, err
	}

	trail, err := q.trails(env.Tx).extend(old.Job, how.earlier, env.Features)
	if err != nil {
		return command.Result{}, err
	}
	j.trailWeight = trail.weight()
	err = errors.Join(q.remove(env.Tx, old), q.enterAs(env, j, old.Job))
	trail.Newest = j.ID
	return command.Result{Code: command.Accepted, Job: j.ID}, errors.Join(err, q.trails(env.Tx).store(trail))
}

// enterAs is enter for a job that replaces old, also as a child.
func (q *queueState) enterAs(env *Env, j, old *Job) error {
	fs := q.families.In(env.Tx)
	f, c, err := fs.ChildOf(old.asRelative())
	if err != nil || f == nil {
		return errors.Join(err, q.enter(env, j, 0))
	}

	j.child = old.child
	if err := q.enter(env, j, 0); err != nil {
		return err
	}
	return fs.ReplaceChild(f, c, j.ID)
}
