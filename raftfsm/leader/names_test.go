package leader

import (
	"strconv"
	"testing"
)

func TestNamesThatWereWaitedForAreForgotten(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.credit(8, 1, "steady")
	b.state.set(func() { b.state.ready["claimed"] = 1 })
	b.credits(1, "claimed")
	want(t, b.entry(), map[string]uint64{"p/claimed": 1}) // and stays on its way

	for i := range 3 * spareSupplies {
		b.credit(7, 1, "reply-"+strconv.Itoa(i), "other-"+strconv.Itoa(i))
	}
	b.mu.Lock()
	queues, turns := len(b.soft.queues.byName), len(b.soft.turns)
	b.mu.Unlock()
	if queues > spareSupplies+10 || turns > 0 {
		t.Errorf("it remembers %d queues and %d workers", queues, turns)
	}

	// What is in use is still known: the job is not reserved twice, and a push finds its worker.
	b.credit(9, 1, "claimed")
	want(t, b.push("steady", 1), map[string]uint64{"p/steady": 1})
}

func TestTurnsOfOnlySoManyWorkersAreCounted(t *testing.T) {
	t.Parallel()
	all := turns{}
	w := &worker{queues: make([]*supply, 2)}
	for i := range maxTurns + 1 {
		w.name = strconv.Itoa(i)
		all.note(w, all.next(w))
	}
	if len(all) > maxTurns || all.next(w) != 2 {
		t.Errorf("%d are counted, and the last has turn %d", len(all), all.next(w))
	}
}
