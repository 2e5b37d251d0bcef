package queue

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"sync"
)

// waitingQueues are those with ready jobs, the least recently served first. So a pattern costs nothing for an empty
// queue. No result of a command depends on the order, so it is not stored.
type waitingQueues struct {
	mu  sync.RWMutex
	all []*waitingQueue
}

// waitingQueue is a queue's place among them. Only the state machine changes it, and only while it is not listed.
type waitingQueue struct {
	name     string
	id       uint32
	served   uint64 // its newest lease
	isListed bool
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

	w.mu.Lock()
	defer w.mu.Unlock()
	if place.isListed {
		i, _ := slices.BinarySearchFunc(w.all, place, byService)
		w.all = slices.Delete(w.all, i, i+1)
	}
	*place = waitingQueue{q.name, q.id, q.published.served, waits}
	if waits {
		i, _ := slices.BinarySearchFunc(w.all, place, byService)
		w.all = slices.Insert(w.all, i, place)
	}
}

// Waiting lists the queues with that prefix from which a job could be reserved, if their Gates let it. The least
// recently served comes first, and the queues of runs are left out. No entry is applied during the loop, so its body
// must be quick, and must not wait for the state machine or call Waiting.
func (t *Table) Waiting(prefix string) iter.Seq[string] {
	return func(yield func(string) bool) {
		t.waiting.mu.RLock()
		defer t.waiting.mu.RUnlock()
		for _, q := range t.waiting.all {
			if strings.HasPrefix(q.name, prefix) && !HoldsRuns(q.name) && !yield(q.name) {
				return
			}
		}
	}
}
