package workers

import (
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/raftfsm/leader"
)

// endlessBench has a leader that reserves a job for every credit at once.
func endlessBench(tb testing.TB, worker Worker) *bench {
	b := &bench{t: tb, state: newFakeState()}
	b.start([]Worker{worker})
	s := b.state

	var last uint64
	reserve := func(c leader.Credits) {
		if c.Applied < last {
			return
		}
		for _, w := range c.Workers {
			for range w.Free + w.Ahead {
				s.reserveLocked(job(w.Name, "q", "x"))
				s.applyLocked()
				last = s.applied
			}
		}
	}
	s.change(func() { s.onCredits = reserve })
	return b
}

// BenchmarkCycle measures one job from its reservation to its ack, over a real link. The state is a fake.
func BenchmarkCycle(b *testing.B) {
	b.Run("call=next", func(b *testing.B) {
		node := endlessBench(b, Worker{Name: "mail", Queues: []string{"q"}})
		k := node.runner("mail")
		for b.Loop() {
			lease := k.call().lease
			node.beginSettling(lease)
			node.state.settle(lease)
		}
	})

	b.Run("call=ahead", func(b *testing.B) {
		node := endlessBench(b, Worker{Name: "mail", Queues: []string{"q"}, WorkAhead: true})
		k := node.runner("mail")
		for b.Loop() {
			k.ackAsync(k.call().lease).commit()
		}
	})

	b.Run("call=reserve", func(b *testing.B) {
		node := endlessBench(b, Worker{Name: "mail", Queues: []string{"q"}})
		k := node.runner("")
		for b.Loop() {
			call := link.Request(nil, link.Reserve).String("q").Int(time.Hour.Milliseconds())
			if _, _, err := k.c.Call(call); err != nil {
				b.Fatal(err)
			}

			var lease uint64
			node.state.change(func() { lease = node.state.held[0].Lease })
			node.beginSettling(lease)
			node.state.settle(lease)
		}
	})
}
