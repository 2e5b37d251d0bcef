package queue

import (
	"sync/atomic"

	"pogod/internal/command"
)

// A job may be reserved a moment before its process asks for it. A more urgent job may become ready in that moment, and
// the node must see that without the state machine's lock.

// newestReady has, by rank, the place of the job that became ready last, for as long as that job is ready. Otherwise
// it has 0. No result of a command depends on it, so it is not stored.
type newestReady [ranks]atomic.Uint64

func (n *newestReady) add(rank byte, place uint64) {
	if place > n[rank].Load() {
		n[rank].Store(place)
	}
}

func (n *newestReady) remove(rank byte, place uint64) { n[rank].CompareAndSwap(place, 0) }

// IsOvertaken reports whether a job of a higher priority has become ready since d was reserved, and still waits.
func (t *Table) IsOvertaken(d *Delivery) bool {
	q := t.find(d.Queue)
	if q == nil {
		return false
	}

	for rank := range command.MaxPriority - d.Priority {
		if q.newest[rank].Load() > d.Lease { // both are values of the state's counter
			return true
		}
	}
	return false
}
