package mesh

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

func TestFullConnectionRefuses(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxPendingBytes: 1 << 20})
		name, data := l.at(1, "a"), `"`+strings.Repeat("x", 10_000)+`"`
		c := l.client(1, name)

		l.jam[0].Store(true)
		taken := 0
		for ; !errors.Is(publish(l.hub[0], name, data), wshub.ErrHubFull); taken++ {
			if taken > 100 {
				t.Fatal("there is no bound")
			}
		}
		l.jam[0].Store(false)
		c.Gets(name, slices.Repeat([]string{data}, taken)...)
	})
}

func TestLargeEventWaitsForAFullConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxPendingBytes: 2 << 20})
		name, data := l.at(1, "nobody"), strings.Repeat("1", largeLoad)

		l.jam[0].Store(true)
		began := time.Now()
		time.AfterFunc(time.Second, func() { l.jam[0].Store(false) })
		for range 4 {
			must(t, publish(l.hub[0], name, data))
		}
		if waited := time.Since(began); waited < time.Second {
			t.Errorf("the connection took all within %v", waited)
		}
	})
}

// Most of its frames are made only when they are sent.
func TestLongBatchArrivesWhole(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		here, there := l.at(0, "a"), l.at(1, "b")
		first, second := l.client(2, here), l.client(2, there)

		var events, data []string
		for i := range 200 {
			data = append(data, fmt.Sprint(i, strings.Repeat("x", 15*i)))
			events = append(events, fmt.Sprintf(`{"name":"e","channels":[%q,%q],"data":%q}`, here, there, data[i]))
		}
		l.api(0).expect(200, "{}", "POST", "/apps/shop/batch_events", `{"batch":[`+strings.Join(events, ",")+`]}`)
		first.Gets(here, data...)
		second.Gets(there, data...)
	})
}

func TestHugeBroadcastEndsNoConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxPendingBytes: 1 << 20, MaxOutgoingBytes: 1 << 20})
		long := pusher.Quote(strings.Repeat("x", 100_000))
		m := wshub.Message{App: []byte("shop"), Event: []byte("e"), Data: []byte(long)}
		for i := range 40_000 {
			m.Channels = append(m.Channels, []byte(l.at(1, fmt.Sprint(i, "-"))))
		}

		l.jam[0].Store(true)
		defer l.jam[0].Store(false)
		l.mu.Lock()
		closed := l.conns[[2]int{0, 1}].closed
		l.mu.Unlock()
		if err := l.hub[0].Publish(m); !errors.Is(err, wshub.ErrHubFull) || !errors.Is(err, wshub.ErrTooWide) ||
			closed.Load() {
			t.Errorf("%v; the connection is closed: %v", err, closed.Load())
		}
	})
}

// The second broadcast comes when the first has its place, and has sent nothing yet.
func TestBroadcastsAtOnceEndNoConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		const outgoing = 1 << 20
		l := newLAN(t, wshub.Config{MaxOutgoingBytes: outgoing})
		m, name := l.mesh[0], l.at(1, "a")
		frame := frameOf(name, strings.Repeat("x", 100_000))
		one := wshub.Target{Name: []byte(name), Event: wshub.Event{Frame: frame}}
		one.Home = m.view.Load().peers[0]
		wide := slices.Repeat([]wshub.Target{one}, outgoing/len(frame))

		load := m.apps["shop"].heaviestLoad(wide)
		must(t, m.reserve(wide, load))
		if err := m.reserve(wide, load); !errors.Is(err, wshub.ErrHubFull) {
			t.Errorf("the second: %v", err)
		}

		m.outgoing.Add(-load)
		for range 2 * len(wide) { // each gives its place back
			must(t, publish(l.hub[0], name, pusher.Quote(strings.Repeat("x", 100_000))))
		}
	})
}

func TestPeerThatDoesNotReadIsClosedAtItsOverdraft(t *testing.T) {
	t.Parallel()
	m := New(Cluster{Features: allFeatures})
	newHub(t, wshub.Config{MaxPendingBytes: 8 << 20, MaxOutgoingBytes: 1 << 20}, m)
	conn, _ := net.Pipe()
	p := newPeer(m, "other", conn)

	for mib := 1; mib <= 4; mib++ {
		p.send(&packet{verb: sayPublish, body: make([]byte, 1<<20)})
		if p.closed != (mib == 4) {
			t.Errorf("at %d MiB, closed: %v", mib, p.closed)
		}
	}
}

func TestChurnOnAFullConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxPendingBytes: 256 << 10})
		name, c := l.at(1, "a"), l.client(0)
		l.jam[0].Store(true)
		defer l.jam[0].Store(false)
		for range subscriptionBurst {
			c.Send(pusher.Subscribe(name, ""))
			c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + name + `"}}`)
		}
		if code := c.Closed(); code != closeOverfull {
			t.Error(code)
		}

		p := l.mesh[0].view.Load().peers[0]
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.owed.Len() > 512 {
			t.Errorf("%d dead channels are kept", p.owed.Len())
		}
	})
}

// The follower's direction of the connection is free, so the follower sends no client away.
func TestChurnWhileTheHomeCannotWrite(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, last, c := l.at(1, "a"), l.at(1, "b"), l.client(0)
		l.jam[1].Store(true)
		defer l.jam[1].Store(false)
		for range 2000 {
			c.Send(pusher.Subscribe(name, ""))
			c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + name + `"}}`)
		}
		c.Send(pusher.Subscribe(last, ""))
		l.await(1, last, func(c *channel) bool { return len(c.followers) > 0 })

		p := l.mesh[1].view.Load().peers[0]
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.owed.Len() > 1 {
			t.Errorf("%d channels wait for the writer, and one has a follower", p.owed.Len())
		}
	})
}

// Anybody can ask for a snapshot, again and again. One that is larger than the limit refuses nobody's events.
func TestSnapshotFillsNoConnection(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{MaxPendingBytes: 256 << 10})
	large, next, other := l.at(1, "a"), l.at(1, "b"), l.at(0, "c")
	l.client(1, large)
	must(t, publish(l.hub[1], large, pusher.Quote(strings.Repeat("x", 40_000))))

	l.stopWriter(1, 0)
	c := l.client(0)
	c.Send(pusher.Subscribe(large, ""))
	c.Send(pusher.Subscribe(next, ""))
	l.await(1, next, func(c *channel) bool { return len(c.followers) > 0 })

	l.inspect(1, next, func(*channel) bool { // the writer stops here, with the first snapshot
		l.stalls[1][0].end()
		l.await(1, large, func(c *channel) bool { return !c.followers[0].behind })
		must(t, publish(l.hub[1], other, "1"))
		return true
	})
}

// Whatever a peer says, the hub goes on.
func FuzzPeer(f *testing.F) {
	frame := frameOf("presence-cache-a", "1")
	var all []byte
	for verb := sayPublish; verb <= sayMiss; verb++ {
		all = (&packet{
			verb: verb, Position: wshub.Position{Epoch: 1, Serial: uint64(verb)}, user: "u", present: true, body: frame,
			events: []packet{{body: frame}}, members: []packet{{user: "v"}},
		}).appendTo(all, allFeatures())
	}
	f.Add(all)
	shared := (&packet{verb: sayPayload, body: frameOf("", "1")}).appendTo(nil, allFeatures())
	f.Add((&packet{verb: sayPublish}).appendTo(shared, allFeatures()))
	m := New(Cluster{Features: allFeatures})
	newHub(f, wshub.Config{}, m)
	conn, _ := net.Pipe()
	p := newPeer(m, "other", conn)
	p.close()

	f.Fuzz(func(_ *testing.T, b []byte) {
		c := m.apps["shop"].lock("presence-cache-a")
		defer c.Release()
		var k packet
		for r := bufio.NewReader(bytes.NewReader(b)); readPacket(r, &k) == nil && p.resolve(&k) == nil; {
			c.source = p
			c.fromFollower(p, &k)
			c.fromHome(&k)
		}
	})
}
