package queue

import (
	"pogod/internal/command"
	"pogod/storage"
)

// A command for one job is never cut short, and an entry has hundreds of commands. So the node that proposes one first
// finds out what it may move, and fills its batches by that.

// Moves returns the most bytes that a command for one job would rewrite or delete now, in the measure of EntryBudget.
// ok is false if the command would reach no job.
func (rd *Reader) Moves(tx *storage.Tx, c *command.Command) (size int, ok bool, err error) {
	q := rd.queues.byName[c.Queue]
	if q == nil {
		return 0, false, nil
	}

	var r Record
	if c.Op == command.Signal {
		r, err = rd.receiver(tx, q, c)
	} else {
		r, err = rd.lookUp(tx, q, c.Job)
	}
	if r.Job == nil {
		return 0, false, err
	}

	switch c.Op {
	case command.PushChildren:
		family, err := q.steps(tx, r.Job).costOfTakingOver(c.Step)
		return r.Size() + int(r.Kept.Bytes) + family, true, err
	case command.KeepStep, command.Sleep, command.WaitFor, command.Signal, command.AwaitChildren:
		// A step may share a page with all others.
		return r.Size() + int(r.Kept.Bytes), true, nil
	}
	return r.Size() + r.attached(), true, nil
}
