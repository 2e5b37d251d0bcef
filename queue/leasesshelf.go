package queue

import (
	"bytes"
	"cmp"
	"errors"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Reserved jobs are in the memory of every node, but their large payloads are not. Until the next Flush, such a payload
// points into the transaction. From then on it is shelved: only the job's record in the data file has it. No result
// depends on where a payload is.

// LargePayload is the size in bytes above which a payload is shelved.
const LargePayload = 64 << 10

// errNotShelved does not say that the file is damaged: after a failed commit, it lacks what that was to store.
var errNotShelved = errors.New("the data file lacks the payload of a reserved job")

// PayloadSize is the length of the job's payload, also of a shelved one.
func (j *Job) PayloadSize() int { return len(j.Payload) + j.shelved }

// IsShelved reports whether a copy of a reserved job lacks its payload. Reader.WithPayload adds it.
func (j *Job) IsShelved() bool { return j.shelved > 0 }

// keepSmallPayload lets a small payload outlive the transaction.
func (j *Job) keepSmallPayload() {
	if len(j.Payload) <= LargePayload {
		j.Payload = bytes.Clone(j.Payload)
	}
}

// shelve drops a large payload.
func (j *Job) shelve() {
	if len(j.Payload) > LargePayload {
		j.shelved = len(j.Payload)
		j.Payload = nil
	}
}

// unshelve is for a job that is stored again, or ends, in this transaction.
func (j *Job) unshelve(tx *storage.Tx) (err error) {
	j.Payload, err = j.readPayload(tx)
	j.shelved = 0
	return err
}

// readPayload returns the payload, wherever it is. It is valid until the transaction ends.
func (j *Job) readPayload(tx *storage.Tx) ([]byte, error) {
	if !j.IsShelved() {
		return j.Payload, nil
	}

	record, err := reservedBucket.Get(tx, buckets.Number(j.ID.Seq))
	if record == nil {
		return nil, cmp.Or(err, errNotShelved)
	}
	stored, _, err := decodeJob(record)
	if err != nil {
		return nil, err
	}
	return stored.Payload, nil
}

// copyWhole is Detached with the payload, wherever that is.
func (j *Job) copyWhole(tx *storage.Tx) (*Job, error) {
	own := *j
	err := own.unshelve(tx)
	return own.Detached(), err
}

// copyReserved returns a copy of a reserved job, without a large payload. A small one is never changed.
func (j *Job) copyReserved() *Job {
	own := *j
	own.shelve()
	return &own
}
