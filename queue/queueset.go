package queue

import (
	"cmp"
	"math"
	"slices"

	"pogod/queue/internal/groups"
)

// queueSet holds all queues in the order of their numbers, and when each next needs a Tick. There
// may be many thousands of queues, so no code may visit all of them for every entry.
type queueSet struct {
	byName map[string]*queueState
	all    []*queueState
	due    []int64 // by queueState.slot: a lower bound, unix milliseconds. One array, so a Tick reads little
	last   uint32  // the highest number assigned; numbers are never reused
	first  int64   // no queue is due before; a lower bound while stale
	stale  bool

	outdated []*queueState // whose due times updateDue must compute

	changed []*queueState // by the current command
	table   *Table        // during Load, readers keep the old one until this one is complete

	relimited []*groups.Set // whose limits the current command has changed
}

func newQueueSet() queueSet {
	return queueSet{byName: map[string]*queueState{}, first: math.MaxInt64, table: newTable()}
}

// add adds a queue. Its number must be higher than all others. Numbers are never reused, so a
// reader with the number of a removed queue finds nothing.
func (r *queueSet) add(q *queueState) {
	q.set, q.slot = r, len(r.all)
	r.last = max(r.last, q.id)
	r.byName[q.name] = q
	r.all = append(r.all, q)
	r.due = append(r.due, math.MaxInt64)
	r.outdate(q)
}

// number returns the queue with that number, nil when there is none.
func (r *queueSet) number(id uint64) *queueState {
	if q := r.from(id); q != nil && uint64(q.id) == id {
		return q
	}
	return nil
}

// from returns the first queue with that number or a higher one, nil when there is none.
func (r *queueSet) from(id uint64) *queueState {
	i, _ := slices.BinarySearchFunc(r.all, id, func(q *queueState, id uint64) int {
		return cmp.Compare(uint64(q.id), id)
	})
	if i == len(r.all) {
		return nil
	}
	return r.all[i]
}

// outdate has a queue's due time computed anew, once somebody asks. That is once for an entry, not for each command.
func (r *queueSet) outdate(q *queueState) {
	if !q.isDueOutdated {
		q.isDueOutdated = true
		r.outdated = append(r.outdated, q)
	}
}

// updateDue computes the due times that are outdated.
func (r *queueSet) updateDue() {
	for _, q := range r.outdated {
		q.isDueOutdated = false
		old, due := r.due[q.slot], q.due()
		r.due[q.slot] = due
		if due <= r.first {
			r.first = due
		} else if old == r.first {
			r.stale = true
		}
	}
	r.outdated = r.outdated[:0]
}

// next returns when the first queue is due.
func (r *queueSet) next() int64 {
	r.updateDue()
	if r.stale {
		r.first, r.stale = math.MaxInt64, false
		for _, due := range r.due {
			r.first = min(r.first, due)
		}
	}
	return r.first
}

// remove takes queues out.
func (r *queueSet) remove(queues []*queueState) {
	for _, q := range queues {
		delete(r.byName, q.name)
		r.table.queues.Delete(q.name)
		r.table.waiting.update(q, false)
		r.all[q.slot] = nil
	}
	isRemoved := func(q *queueState) bool { return r.all[q.slot] == nil }
	r.changed, r.outdated = slices.DeleteFunc(r.changed, isRemoved), slices.DeleteFunc(r.outdated, isRemoved)
	r.all = slices.DeleteFunc(r.all, func(q *queueState) bool { return q == nil })
	r.due = r.due[:len(r.all)]
	for slot, q := range r.all {
		q.slot = slot
		r.due[slot] = q.due()
	}
	r.stale = true
}

// of returns the queue of a reserved job.
func (r *queueSet) of(j *Job) *queueState { return r.number(uint64(j.queue.id)) }

// has reports whether a reserved job is of this queue, which may be nil.
func (q *queueState) has(j *Job) bool { return q != nil && j.queue == &q.queueHeader }
