package queue

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
)

// waitingQueues are those with ready jobs, the least recently served first. So a pattern costs nothing for an empty
// queue. No result of a command depends on the order, so it is not stored.
//
// Readers take no lock, so no element of a list that was stored ever changes.
type waitingQueues struct {
	all atomic.Pointer[[]*waitingQueue]
}

// waitingQueue is a queue's place among them. Readers use only its name.
type waitingQueue struct {
	name     string
	id       uint32
	served   uint64 // its newest lease
	isListed bool
}

func (w *waitingQueues) list() []*waitingQueue {
	if all := w.all.Load(); all != nil {
		return *all
	}
	return nil
}

func byService(a, b *waitingQueue) int {
	return cmp.Or(cmp.Compare(a.served, b.served), cmp.Compare(a.id, b.id))
}

// update lists, moves or removes a queue.
func (w *waitingQueues) update(q *queueState, waits bool) {
	place := &q.published.place
	if place.isListed == waits && (!waits || place.served == q.published.served) {
		return
	}

	if place.name == "" {
		place.name, place.id = q.name, q.id
	}
	all := w.list()
	if waits && place.isListed && all[len(all)-1] == place { // leases only rise, so it stays the last
		place.served = q.published.served
		return
	}

	// Queues that take turns go from the front to the end, which needs no copy.
	if i, _ := slices.BinarySearchFunc(all, place, byService); place.isListed && i == 0 {
		all = all[1:]
	} else if place.isListed {
		all = slices.Concat(all[:i], all[i+1:])
	}
	place.served, place.isListed = q.published.served, waits
	if i, _ := slices.BinarySearchFunc(all, place, byService); waits && i == len(all) {
		all = append(all, place)
	} else if waits {
		all = slices.Concat(all[:i], []*waitingQueue{place}, all[i:])
	}
	w.all.Store(new(all))
}

// Waiting lists the queues with that prefix from which a job could be reserved, if their Gates let it. The least
// recently served comes first, and the queues of runs are left out.
func (t *Table) Waiting(prefix string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, q := range t.waiting.list() {
			if strings.HasPrefix(q.name, prefix) && !HoldsRuns(q.name) && !yield(q.name) {
				return
			}
		}
	}
}
