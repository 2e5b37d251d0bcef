package mesh

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// smallBudgets are those of a node with less than 256 MiB.
var smallBudgets = wshub.Config{MaxPendingBytes: 8 << 20, MaxOutgoingBytes: 8 << 20}

func TestWideBroadcastWhileANodeLeaves(t *testing.T) {
	t.Parallel()
	l := newLAN(t, smallBudgets)
	names := channelNames("user", 20_000)
	online := []string{l.at(0, "online"), l.at(1, "online"), l.atOr(2, 0, "online"), l.atOr(2, 1, "online")}
	kept := l.atOr(2, 1, "cache-")
	c := l.client(1, online...)
	data := pusher.Quote(strings.Repeat("x", 100_000))

	l.inspect(2, "slow", func(*channel) bool { // meanwhile no view is settled
		l.mesh[2].Retire()
		eventually(t, "both agree", func() bool { return l.agreedOn(0, 2) && l.agreedOn(1, 2) })
		must(t, broadcast(l.hub[0], append(append(names, online...), kept), data))
		l.await(1, kept, func(c *channel) bool { return len(c.held) > 0 })
		return true
	})

	getsOnEach(c, online, data)
	l.settle(0, 1)
	l.await(1, kept, func(c *channel) bool { frame, _ := c.Cached(); return frame != nil })
	l.client(0, kept).Gets(kept, data)
	l.awaitNothingHeld()
}

func TestWideBroadcastWhileANodeJoins(t *testing.T) {
	t.Parallel()
	l := newLAN(t, smallBudgets)
	names := channelNames("user", 20_000)
	online := []string{l.at(0, "online"), l.at(1, "online"), l.at(2, "online")}
	c := l.client(1, online...)
	data := pusher.Quote(strings.Repeat("x", 100_000))
	l.stop(2)

	joined := make(chan struct{})
	l.inspect(0, "slow", func(*channel) bool { // meanwhile no view is settled
		m := l.start(2)
		go func() { m.Join(); close(joined) }() // ends when the view is settled
		eventually(t, "all agree", func() bool {
			return l.agreedOn(0, 3) && l.agreedOn(1, 3) && l.agreedOn(2, 3)
		})
		must(t, broadcast(l.hub[1], append(names, online...), data))
		l.await(2, online[2], func(c *channel) bool { return len(c.held) > 0 })
		return true
	})

	<-joined
	getsOnEach(c, online, data)
	l.awaitNothingHeld()
}

// Held events are small, and their frames are not. The sockets here read nothing.
func TestHeldEventsAreDeliveredWithinTheBudget(t *testing.T) {
	t.Parallel()
	for name, release := range map[string]func(l *lan, names []string){
		"by the move":    nil,
		"by a publisher": func(l *lan, names []string) { must(l.t, broadcast(l.hub[1], names, "1")) },
		"by the sweep":   func(l *lan, _ []string) { go l.pass(sweepEvery) }, // stopMoves holds it up too
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newLAN(t, smallBudgets)
			var names []string
			for i := range 100 {
				names = append(names, l.atOr(2, 1, fmt.Sprint("a", i, "-")))
				l.client(1, names[i])
			}
			data := pusher.Quote(strings.Repeat("x", 100_000))

			resume := func() {}
			l.inspect(2, "slow", func(*channel) bool { // meanwhile no view is settled
				l.mesh[2].Retire()
				eventually(t, "both agree", func() bool { return l.agreedOn(0, 2) && l.agreedOn(1, 2) })
				for range 10 {
					eventually(t, "it is taken", func() bool { return broadcast(l.hub[0], names, data) == nil })
				}
				l.await(1, names[len(names)-1], func(c *channel) bool { return len(c.held) == 10 || c.dropped })
				if release != nil {
					resume = l.stopMoves(1)
				}
				return true
			})

			if release != nil {
				l.awaitView(1, func(v *view) bool { return v.settled })
				before := l.mesh[1].held.Load()
				release(l, names)
				wshub.Await(time.Second, func() bool { return l.mesh[1].held.Load() < before/2 })
			}
			peak := l.hub[1].Status().Pending
			resume()

			l.awaitNothingHeld()
			if peak = max(peak, l.hub[1].Status().Pending); peak > 4*smallBudgets.MaxPendingBytes {
				t.Errorf("%d MiB wait for the sockets", peak>>20)
			}
		})
	}
}

// stopMoves waits until a node is done with its view. The node then applies no further view until resume is called.
func (l *lan) stopMoves(node int) (resume func()) {
	m := l.mesh[node]
	eventually(l.t, "it is done", func() (done bool) {
		m.change(func() { done = m.done })
		return done
	})

	// moveChannels waits for this lock when it tells a doubt.
	c := m.apps["shop"].lock("stop")
	set := make(channelSet, buckets/8)
	set[c.hash%buckets/8] = 1 << (c.hash % 8)
	m.change(func() { m.doubts = append(m.doubts, packet{body: set}) })
	resume = sync.OnceFunc(c.Release)
	l.t.Cleanup(resume)
	return resume
}

func (l *lan) awaitNothingHeld() {
	l.t.Helper()
	for _, m := range l.mesh {
		eventually(l.t, "nothing is held", func() bool {
			m.held.mu.Lock()
			defer m.held.mu.Unlock()
			return m.held.Load() == 0 && len(m.held.payloads) == 0
		})
	}
}

func TestHeldPayloadCountsOnce(t *testing.T) {
	t.Parallel()
	var held heldBytes
	e := &publication{Event: wshub.Event{Payload: wshub.NewPayload([]byte("\x81\x16" + `{"event":"e","data":1}`))}}
	size := int64(len(e.Payload.Bytes()))

	for _, step := range []struct {
		place, sign int
		want        int64
	}{
		{0, 1, size + wshub.ChannelCost},
		{1, 1, size + wshub.ChannelCost + publicationCost},
		{0, -1, size + publicationCost},
		{1, -1, 0},
	} {
		if held.count(e, step.place, step.sign); held.Load() != step.want {
			t.Errorf("%+v: %d bytes", step, held.Load())
		}
	}
}
