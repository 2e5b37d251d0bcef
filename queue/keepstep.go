package queue

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// keepStep keeps the result of a step, and pushes its jobs. It does all of that or nothing. A step that is kept already
// answers Duplicate, so a node may repeat the command.
//
// Like a touch, it fails for a job that was deleted, which must push nothing more. It answers TooLarge for the limits
// of steps, and as Result.RefusedPush reads it if a queue does not take its jobs.
func (s *State) keepStep(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	j, key := s.held(env.Live, q, c), StepKeyOf(c)
	if j == nil || j.Stopping || env.isOffer(j) || !key.valid() {
		return failure(command.Failure)
	}
	steps := q.steps(env.Tx, j)
	if kept, err := steps.find(key); err != nil || kept != nil {
		return command.Result{Code: command.Accepted, Duplicate: true}, err
	}

	pushes, err := command.DecodePushes(c.Pushes)
	if err != nil {
		return command.Result{}, err
	}
	step := &Step{StepKey: key, Attempt: j.Attempts, EndedAt: env.Now, Result: string(c.Payload)}
	step.listPushes(pushes)
	if !steps.haveRoomFor(nil, step) {
		return failure(command.TooLarge)
	}
	if r, err := rehearse(s, env, j.ID, pushes); err != nil || r.Code != command.Accepted {
		return r, err
	}

	// The pushes come first, because the step's own bytes may fill their queue.
	step.order = env.next()
	err = s.pushFor(env, q, j, step, pushes)
	s.leases.rewrite(j)
	return command.Result{Code: command.Accepted}, errors.Join(err, steps.put(nil, step))
}

// listPushes notes the jobs that a step is about to push, as yet without their ids.
func (s *Step) listPushes(pushes []command.Command) {
	for i := range pushes {
		jobs := pushes[i].Jobs()
		s.PushedCount += uint64(jobs)
		for range min(jobs, keptPushed-len(s.Pushed)) {
			s.Pushed = append(s.Pushed, PushedJob{Queue: pushes[i].Queue})
		}
	}
}

// pushFor applies the pushes of a step, which have passed their rehearsal, and gives the step their ids.
func (s *State) pushFor(env *Env, q *queueState, parent *Job, step *Step, pushes []command.Command) error {
	pushedBy, unnamed := parent.asOrigin().Encode(), step.Pushed
	place := 0
	for i := range pushes {
		push := &pushes[i]
		push.Origin = pushedBy
		r, err := s.pushOfStep(env, q, parent, push)
		if err != nil {
			return err
		}
		if r.Code != command.Accepted {
			return fmt.Errorf("%w: queue %s refuses a push that it has agreed to", ErrInconsistent, push.Queue)
		}

		if r.Duplicate && env.Features.Follows(command.DuplicatesMarked) {
			step.markDuplicates(place, push.Jobs())
		}
		place += push.Jobs()

		jobs := min(push.Jobs(), len(unnamed))
		last := max(r.Count, 1) - 1 // the earlier push with an idempotency key may have had fewer jobs
		for n := range uint64(jobs) {
			unnamed[n].ID = command.JobID{Millis: r.Job.Millis, Seq: r.Job.Seq + min(n, last)}
			unnamed[n].Duplicate = r.Duplicate
		}
		unnamed = unnamed[jobs:]
	}
	return nil
}

// pushOfStep applies one push of a step. A job that has its parent's unique key goes on for the parent, and takes the
// key over. Otherwise it would be dropped as a duplicate of a job that is about to end. With on_duplicate, it is the
// parent's successor.
func (s *State) pushOfStep(env *Env, q *queueState, parent *Job, push *command.Command) (command.Result, error) {
	if !keys.AreExclusive(parent.Options()) || push.Queue != q.name {
		return s.apply(env, push)
	}

	o, err := command.DecodeOptions(push.Options)
	if err != nil {
		return command.Result{}, err
	}
	earlier, err := q.keys.EarlierPush(env.Tx, o.IdempotencyKey)
	if err == nil && !earlier.Exists() && o.OnDuplicate == command.KeepFirst {
		err = q.keys.HandOver(env.ofPart(), parent.ID, parent.Options(), o)
	}
	if err != nil {
		return command.Result{}, err
	}
	return s.apply(env, push)
}

// asOrigin returns the origin of the jobs that a reserved job pushes.
func (j *Job) asOrigin() command.Origin {
	return command.Origin{Kind: command.FromJob, Name: j.Name(), Queue: j.queue.name, Job: j.ID}
}
