package queue

import (
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// failedHolders leads from a unique key to the job that has failed while it had that key. A failed job gives up its
// key, but the sender of a signal may know nothing else.
//
// The next job that takes the key ends that for good. Otherwise a signal for that job, repeated after its end, would
// reach the failed one too.
type failedHolders struct {
	queue *queueState
	tx    *storage.Tx
}

func (q *queueState) failedHolders(tx *storage.Tx) failedHolders { return failedHolders{q, tx} }

// find returns the failed job that a key leads to.
func (h failedHolders) find(key string, f *command.Features) (claim, error) {
	if h.queue.gauges.Failed == 0 {
		return claim{}, nil
	}
	if f.Follows(command.KeyLeadsToLastJob) { // the bucket failedKeys does not say whether a later job has had the key
		return h.queue.readClaim(h.tx, lastHolders, key)
	}

	prefix := tagged.Item(nil, key)
	listed, err := h.queue.first(h.tx, failedKeys, prefix, prefix)
	if err != nil {
		return claim{}, err
	}
	return h.queue.readClaim(h.tx, failedKeys, string(listed))
}

// add is for a job that fails, and has not given up its key yet.
func (h failedHolders) add(j *Job, f *command.Features) error {
	key := j.Options().UniqueKey
	if !f.Follows(command.KeyLeadsToLastJob) {
		j.keyListed = key != "" && f.Follows(command.FailedKeysListed)
		return nil
	}

	holder, err := h.queue.readClaim(h.tx, uniqueKeys, key)
	if err != nil || holder.job != j.ID { // a later job has taken it after unique_for, or as the child of a step
		return err
	}
	j.failedWithKey = true
	return h.queue.put(h.tx, lastHolders, []byte(key), claim{job: j.ID}.encode())
}

// remove is for a job that is no longer among the failed ones.
func (h failedHolders) remove(j *Job) error {
	key := j.Options().UniqueKey
	last, err := h.queue.readClaim(h.tx, lastHolders, key)
	if err != nil || last.job != j.ID {
		return err
	}
	return h.queue.delete(h.tx, lastHolders, []byte(key))
}

// supersede is for a new job, which takes its unique key.
func (h failedHolders) supersede(j *Job, f *command.Features) error {
	key := j.Options().UniqueKey
	if key == "" || h.queue.gauges.Failed == 0 || !f.Follows(command.KeyLeadsToLastJob) {
		return nil
	}
	return h.queue.delete(h.tx, lastHolders, []byte(key))
}
