package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/storage"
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

// finishChanges ends a command. It stores the changed groups, and lets the next Flush store the changed queues.
func (r *queueSet) finishChanges(env *Env) error {
	if err := r.storeGroups(env); err != nil {
		return err
	}

	for _, q := range r.changed {
		q.isChanged, q.isUnstored = false, true
		if err := r.refresh(env.Tx, q); err != nil {
			return err
		}
	}
	r.changed = r.changed[:0]
	return nil
}

// refresh computes when a queue is due, and publishes it in the Table.
func (r *queueSet) refresh(tx *storage.Tx, q *queueState) error {
	err := q.retention.refresh(tx)
	r.updateDue(q)
	q.publish(r.table)
	return err
}

// storeGroups stores the groups that a command has changed. If it has changed their limits, it also sweeps the first of
// the others, and Ticks do the rest.
func (r *queueSet) storeGroups(env *Env) (err error) {
	for _, q := range r.changed {
		if q.groups.HasChanged() {
			err = errors.Join(err, q.groups.StoreChanged(env.ofPart()))
		}
	}
	if len(r.relimited) == 0 {
		return err
	}

	a := env.allow(command.MaxRecords)
	for _, all := range r.relimited {
		err = errors.Join(err, all.Sweep(env.ofPart(), &a.Quota))
	}
	r.relimited = nil
	return err
}
