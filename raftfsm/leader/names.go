package leader

import "hash/maphash"

// Scripts choose the names in credits, and may use each only once, as for replies. So what the leader keeps by name
// has a limit.

// supplies has the supply of each queue that is in use: credits name it, or a Reserve has claimed some of its jobs.
// It has at most twice as many as were in use at the last sweep, and spareSupplies more.
type supplies struct {
	byName map[string]*supply
	inUse  int // at the last sweep
}

// spareSupplies lets a script that waits again and again find the supplies of its last call.
const spareSupplies = 1024

// of returns the supply of a queue, and creates it if needed.
func (all *supplies) of(queue string) *supply {
	if all.byName[queue] == nil {
		all.byName[queue] = &supply{queue: queue}
	}
	return all.byName[queue]
}

// sweep forgets the supplies that are not in use, if there are too many.
func (all *supplies) sweep(sessions []*session) {
	if len(all.byName) <= 2*all.inUse+spareSupplies {
		return
	}

	used := map[string]*supply{}
	for name, q := range all.byName {
		if q.claimed > 0 {
			used[name] = q
		}
	}
	for _, s := range sessions {
		for _, w := range s.workers {
			for _, q := range w.queues {
				used[q.queue] = q
			}
		}
	}
	all.byName, all.inUse = used, len(used)
}

// turns counts the entries with Reserves for each worker that has later queues, by turnKey: see laterShare. A count
// outlasts the credits, because those name a call of pogo_queue_reserve only while it waits.
type turns map[uint64]int

// maxTurns is how many workers are counted. With one more, all begin again.
const maxTurns = 1 << 14

var turnSeed = maphash.MakeSeed()

// turnKey stands for a worker's name, which may hold those of many queues.
func turnKey(worker string) uint64 { return maphash.String(turnSeed, worker) }

// next returns the worker's turn in the entry that is being made.
func (t turns) next(w *worker) int {
	if len(w.queues) < 2 {
		return 0
	}
	return t[turnKey(w.name)] + 1
}

// note notes that the worker has got jobs in that turn.
func (t turns) note(w *worker, turn int) {
	if len(w.queues) < 2 {
		return
	}

	key := turnKey(w.name)
	if _, known := t[key]; !known && len(t) >= maxTurns {
		clear(t)
	}
	t[key] = turn
}
