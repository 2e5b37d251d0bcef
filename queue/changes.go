package queue

import "pogod/storage"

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
	if err := r.fileGroups(env); err != nil {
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
	err := q.loadFailedAt(tx)
	r.updateDue(q)
	q.publish(r.table)
	return err
}
