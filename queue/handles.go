package queue

import (
	"slices"

	"pogod/queue/internal/handles"
	"pogod/storage"
)

// HandlePrefix begins the tag of a handle.
const HandlePrefix = handles.Prefix

// QueuesWithHandle returns the queues that have a job with the tag of a handle. isKnown is false until the index has
// all jobs.
func (rd *Reader) QueuesWithHandle(tx *storage.Tx, tag string) (found []string, isKnown bool, err error) {
	if !rd.handles.IsComplete() {
		return nil, false, nil
	}

	for j := range rd.leases.all() { // they have no index
		if slices.Contains(j.Options().Tags, tag) {
			found = append(found, j.queue.name)
		}
	}

	numbers, err := rd.handles.QueuesWith(tx, tag)
	for _, number := range numbers {
		if q := rd.queues.number(uint64(number)); q != nil {
			found = append(found, q.name)
		}
	}
	slices.Sort(found)
	return slices.Compact(found), true, err
}

// NumberFrom implements handles.Queues.
func (r *queueSet) NumberFrom(least uint64) (number uint32, ok bool) {
	if q := r.from(least); q != nil {
		return q.id, true
	}
	return 0, false
}

// FirstTag implements handles.Queues.
func (r *queueSet) FirstTag(tx *storage.Tx, queue uint32, from []byte) ([]byte, error) {
	return r.number(uint64(queue)).records.firstTag(tx, from)
}
