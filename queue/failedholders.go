package queue

import (
	"bytes"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// failedHolders leads from a unique key to the job that has failed while it had that key. A failed job gives up its
// key, but the sender of a signal may know nothing else.
//
// The next job that takes the key ends that for good. Otherwise a signal for that job, repeated after its end, would
// reach the failed one too.
//
// Feature level 3 lists all failed jobs in failedKeys instead, and does not note that a later job has had the key. Its
// newest job with a key counts as the last holder, until level 4 sees another.
type failedHolders struct {
	queue *queueState
	tx    *storage.Tx
}

func (q *queueState) failedHolders(tx *storage.Tx) failedHolders { return failedHolders{q, tx} }

// find returns the failed job that a key leads to.
func (h failedHolders) find(key string) (claim, error) {
	if h.queue.gauges.Failed == 0 {
		return claim{}, nil
	}
	if last, err := h.queue.readClaim(h.tx, lastHolders, key); err != nil || last.exists() {
		return last, err
	}

	listed, err := h.firstListed(key)
	if err != nil {
		return claim{}, err
	}
	return h.queue.readClaim(h.tx, failedKeys, string(listed))
}

// firstListed returns the entry in failedKeys of the job that has failed last with a key, or nil.
func (h failedHolders) firstListed(key string) ([]byte, error) {
	prefix := tagged.Item(nil, key)
	return h.queue.buckets.First(h.tx, failedKeys, prefix, prefix)
}

// closeList makes a key lead to none of the jobs in failedKeys. Only the first entry is read, so it empties that one.
func (h failedHolders) closeList(key string, f *command.Features) error {
	if !h.mayBeSuperseded(f) {
		return nil
	}
	listed, err := h.firstListed(key)
	if listed == nil {
		return err
	}
	return h.queue.buckets.Put(h.tx, failedKeys, bytes.Clone(listed), nil)
}

// discarded is for a job that was deleted from failedKeys. If it was the first, the next has had the key before it.
func (h failedHolders) discarded(r Record, f *command.Features) error {
	key := r.Options().UniqueKey
	next, err := h.firstListed(key)
	if err != nil || bytes.Compare(next, r.failedKey(r.key)) < 0 {
		return err
	}
	return h.closeList(key, f)
}

// add is for a job that fails, and has not given up its key yet.
func (h failedHolders) add(j *Job, f *command.Features) error {
	key := j.Options().UniqueKey
	if !f.Follows(command.KeyLeadsToLastJob) {
		j.keyListed = key != "" && f.Follows(command.FailedKeysListed)
		return nil
	}

	holder, err := h.queue.readClaim(h.tx, uniqueKeys, key)
	if err != nil || holder.job != j.ID { // a later job has taken it after unique_for, or as its successor
		return err
	}
	j.failedWithKey = true
	return h.queue.buckets.Put(h.tx, lastHolders, []byte(key), claim{job: j.ID}.encode())
}

// remove is for a job that is no longer among the failed ones.
func (h failedHolders) remove(j *Job) error {
	key := j.Options().UniqueKey
	last, err := h.queue.readClaim(h.tx, lastHolders, key)
	if err != nil || last.job != j.ID {
		return err
	}
	return h.queue.buckets.Delete(h.tx, lastHolders, []byte(key))
}

// supersede is for a new job, which takes its unique key.
func (h failedHolders) supersede(j *Job, f *command.Features) error {
	key := j.Options().UniqueKey
	if key == "" || !h.mayBeSuperseded(f) {
		return nil
	}
	return h.queue.buckets.Delete(h.tx, lastHolders, []byte(key))
}

// mayBeSuperseded reports whether the queue has failed jobs, and the rule holds that takes their keys away.
func (h failedHolders) mayBeSuperseded(f *command.Features) bool {
	return h.queue.gauges.Failed > 0 && f.Follows(command.KeyLeadsToLastJob)
}
