package queue

import (
	"pogod/internal/command"
	"pogod/storage"
)

// What a node reads of the steps of a running job. Each read takes a command for its queue, job and lease.

// Awaitable says what would come of a sleep or a wait. It returns the step if that has ended, so that the handler
// may go on, and nil if the job would wait. It fails with ErrUnknownQueue, ErrNotHeld, ErrStepLimit or ErrNoChildren.
func (rd *Reader) Awaitable(tx *storage.Tx, c *command.Command) (*Step, error) {
	steps, err := rd.stepsOfLease(tx, c)
	if err != nil {
		return nil, err
	}
	if c.Op == command.AwaitChildren {
		return nil, steps.checkPushed(c.Step) // it always ends the attempt, and the next one reads the outcomes
	}

	old, err := steps.find(StepKeyOf(c))
	switch {
	case err != nil:
		return nil, err
	case old != nil && old.Ended():
		return old, nil
	case !steps.haveRoomFor(old, &Step{StepKey: StepKeyOf(c)}):
		return nil, ErrStepLimit
	}
	return nil, nil
}

// KeptStep returns the step that a KeepStep names, or nil. It fails with ErrUnknownQueue or ErrNotHeld.
func (rd *Reader) KeptStep(tx *storage.Tx, c *command.Command) (*Step, error) {
	steps, err := rd.stepsOfLease(tx, c)
	if err != nil {
		return nil, err
	}
	return steps.find(StepKeyOf(c))
}

// StepsOf returns all steps of the job whose lease a command names. It fails as KeptStep does.
func (rd *Reader) StepsOf(tx *storage.Tx, c *command.Command) ([]Step, error) {
	steps, err := rd.stepsOfLease(tx, c)
	if err != nil {
		return nil, err
	}
	return steps.all()
}

func (rd *Reader) stepsOfLease(tx *storage.Tx, c *command.Command) (steps, error) {
	q := rd.queues.byName[c.Queue]
	if q == nil {
		return steps{}, rd.Table().Unknown(c.Queue)
	}
	j := rd.running(q, c.Job)
	if j == nil || j.Lease != c.Lease {
		return steps{}, ErrNotHeld
	}
	return q.steps(tx, j), nil
}
