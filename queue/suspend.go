package queue

import (
	"errors"
	"time"

	"pogod/internal/command"
)

// A job that sleeps, or waits for a signal, is a delayed job that knows what it awaits. So it costs nothing until its
// time comes, and all that holds for a delay holds for it.

// suspend applies a Sleep or a WaitFor. It always ends the attempt, as every other settling command does, and spends
// none.
//
// The node has asked Awaitable first. If that answer has changed since, because a signal has come, the job is ready at
// once. Its next delivery then gets the new answer.
func (s *State) suspend(env *Env, q *queueState, j *Job, c *command.Command) error {
	steps := q.steps(env.Tx, j)
	old, err := steps.find(StepKeyOf(c))
	if err != nil {
		return err
	}

	delay := max(c.Lasts(), 1)
	step := &Step{StepKey: StepKeyOf(c), Attempt: j.Attempts, StartedAt: env.Now}
	step.Lasts = time.Duration(delay) * time.Millisecond
	s.undoAttempt(env, q, j)
	if (old != nil && old.Ended()) || !step.valid() || !steps.haveRoomFor(old, step) {
		return q.putBack(env, j, 0)
	}

	step.order = env.next()
	if err := steps.put(old, step); err != nil {
		return err
	}
	j.Awaits = step.StepKey
	return q.requeue(env, j, uint64(delay))
}

// awaitChildren is suspend for an AwaitChildren. The last child may have ended by now, and then the job is ready at once.
func (s *State) awaitChildren(env *Env, q *queueState, j *Job, c *command.Command) error {
	s.undoAttempt(env, q, j)
	ss := q.steps(env.Tx, j)
	old, err := ss.find(StepKeyOf(c))
	if err != nil {
		return err
	}
	f, err := ss.familyNamed(c.Step)
	if err != nil || f == nil || ss.stageOf(f) != StageOpen {
		return errors.Join(err, q.putBack(env, j, 0))
	}

	delay := max(c.Lasts(), 1)
	step := *old
	step.StartedAt = env.Now
	step.Lasts = time.Duration(delay) * time.Millisecond
	if err := ss.put(old, &step); err != nil {
		return err
	}

	j.Awaits = step.StepKey
	switch {
	case f.Open() == 0:
		return errors.Join(ss.endAwaited(env.Now), q.putBack(env, j, 0))
	case f.Group() == "": // its group may have become ordered, with a child behind it
		return q.delay(env, j, uint64(delay))
	}
	return q.requeue(env, j, uint64(delay))
}
