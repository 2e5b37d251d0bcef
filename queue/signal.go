package queue

import "pogod/internal/command"

// signal keeps a signal with its job, and wakes the job if it waits for that one. Job in the result is that job, and
// Count is 1 if it was woken.
//
// The first signal of a name counts, and a later one answers Duplicate. It answers Unmet after the wait has timed out,
// Failure if the job will not run again, and TooLarge for the limits of steps. A failed job may be retried, so it
// takes signals.
func (s *State) signal(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	key := StepKeyOf(c)
	r, err := s.receiver(env.Tx, q, c)
	if err != nil || r.Job == nil || !key.valid() || len(c.Payload) == 0 {
		return command.Result{Code: command.Failure}, err
	}

	steps := q.steps(env.Tx, r.Job)
	old, err := steps.find(key)
	switch {
	case err != nil:
		return command.Result{}, err
	case old != nil && old.TimedOut():
		return failure(command.Unmet)
	case old != nil && old.Ended():
		return command.Result{Code: command.Accepted, Duplicate: true, Job: r.ID}, nil
	case r.State == IsCompleted || r.Stopping && !r.recalled:
		return failure(command.Failure)
	case r.HasChanged(c.Version):
		return changed, nil
	}

	step := Step{StepKey: key}
	if old != nil {
		step = *old
	}
	step.EndedAt = env.Now
	step.Result = string(c.Payload)
	step.SentBy = c.Origin
	if !steps.haveRoomFor(old, &step) {
		return failure(command.TooLarge)
	}

	// A job that has expired in its wait still has that step after a retry. Step.IsNewerThan must not go by the wait.
	if old == nil || (r.IsRemote() && env.Features.Follows(command.SignalsReordered)) {
		step.order = env.next()
	}
	if err := steps.put(old, &step); err != nil {
		return command.Result{}, err
	}
	return s.storeSignalled(env, q, r, key)
}

// storeSignalled stores a job that has got a signal.
func (s *State) storeSignalled(env *Env, q *queueState, r Record, signal StepKey) (command.Result, error) {
	answer := command.Result{Code: command.Accepted, Job: r.ID}
	switch {
	case r.State == IsReserved:
		s.leases.rewrite(r.Job)
		return answer, nil
	case r.Awaits != signal:
		return answer, q.records.update(env.Tx, r)
	}

	answer.Count = 1
	env.Tx.Scattered(1)
	return answer, q.endDelayNow(env, r)
}
