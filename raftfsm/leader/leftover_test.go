package leader

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
)

func TestLeftoversAreSettledBeforeItLeadsAndNeverAgain(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	large := queue.Delivery{Queue: "q", Lease: 1, Payload: make([]byte, leftoverBytes)}
	b.state.set(func() {
		b.state.held = map[uint64][]queue.Delivery{7: {large, {Queue: "q", Lease: 2}}, 8: {large}}
		b.state.due = begin // a Tick would free them
	})
	b.cfg.Leftovers = func(_ uint64, reserved []queue.Delivery) (all []*command.Command) {
		for i := range reserved {
			all = append(all, reserved[i].Release(command.Unstarted, ""))
		}
		return all
	}

	b.raft.lead <- true
	b.barrier().resolve(nil, nil)
	for lease := uint64(1); lease <= 2; lease++ {
		e := b.entry()
		if len(e.commands) != 1 || e.commands[0].Op != command.Release || e.commands[0].Lease != lease {
			t.Fatalf("entry %d has %+v", lease, e.commands)
		}
		if b.Leading() {
			t.Fatal("it leads already")
		}
		b.state.set(func() { b.state.due = begin + 1e9 })
		b.apply(e)
	}
	b.until("it leads", b.Leading)

	b.depose()
	b.lead()
	b.quiet("the session is that of this process now")
}
