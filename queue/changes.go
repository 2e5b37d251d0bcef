package queue

import (
	"errors"

	"pogod/internal/command"
)

// changed is the one mark of a queue. At the end of the command, finishChanges does all that follows from any change.
//
// A command marks the queue that it names, and a Tick those that are due. A job that moves marks its own queue. So only
// code that changes some other queue, and moves no job of it, must call this.
func (q *queueState) changed() {
	if !q.isChanged {
		q.isChanged = true
		q.set.changed = append(q.set.changed, q)
	}
}

// finishChanges ends a command. It stores the changed groups, publishes the changed queues, and lets the next Flush
// store them.
func (r *queueSet) finishChanges(env *Env) error {
	if len(r.relimited) > 0 {
		if err := r.sweepGroups(env); err != nil {
			return err
		}
	}

	for _, q := range r.changed {
		q.isChanged, q.isUnstored = false, true
		if q.groups.HasChanged() {
			if err := q.groups.StoreChanged(env.ofPart()); err != nil {
				return err
			}
		}
		if err := q.retention.refresh(env.Tx); err != nil {
			return err
		}
		q.publish(r.table)
		r.outdate(q)
	}
	r.changed = r.changed[:0]
	return nil
}

// sweepGroups moves the first groups to the lines of their new limits, and Ticks do the rest. The groups that have
// changed are stored first.
func (r *queueSet) sweepGroups(env *Env) (err error) {
	for _, q := range r.changed {
		err = errors.Join(err, q.groups.StoreChanged(env.ofPart()))
	}

	a := env.allow(command.MaxRecords)
	for _, all := range r.relimited {
		err = errors.Join(err, all.Sweep(env.ofPart(), &a.Quota))
	}
	r.relimited = nil
	return err
}
