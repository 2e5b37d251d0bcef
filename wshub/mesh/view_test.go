package mesh

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

func TestTurnsFrom(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		before, after string
		want          bool
	}{
		{"a b c", "a b c", false},
		{"a b c", "a b", false},
		{"b c", "b", false},
		{"a b c", "b c", true},
		{"a b", "a b c", true},
		{"a b", "a c", true},
	} {
		if got := mayLoseChannels("a", strings.Fields(c.before), strings.Fields(c.after)); got != c.want {
			t.Errorf("from %q to %q: %v", c.before, c.after, got)
		}
	}
}

func (l *lan) awaitView(node int, f func(*view) bool) {
	l.t.Helper()
	eventually(l.t, fmt.Sprint("a view of node ", node), func() bool { return f(l.mesh[node].view.Load()) })
}

// Cache channels get their first event between a node's first connection and its taking channels.
func TestStartKeepsFirstEvents(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	names := []string{l.at(0, "cache-stays"), l.atOr(2, 0, "cache-moves")}
	l.stop(2)
	l.awaitView(0, func(v *view) bool { return v.settled && len(v.peers) == 1 })

	l.inspect(1, "slow", func(*channel) bool { // meanwhile node 1 does not get through its channels
		m := l.start(2)
		l.awaitView(0, func(v *view) bool { return v.agreed && len(v.peers) == 2 })
		for _, name := range names {
			must(t, publish(l.hub[0], name, "1"))
		}
		m.Join()
		l.awaitView(0, func(v *view) bool { return len(v.nodes) == 3 })
		return true
	})

	l.settle(0, 1, 2)
	for _, name := range names {
		l.client(0, name).Gets(name, "1")
	}
}

// missOne has a client miss the event "1" of a channel that is at home on node 2, and without it on node 1.
func (l *lan) missOne() (string, pusher.Position) {
	name, away := l.atOr(2, 1, "a"), l.client(2)
	at := away.Recover(name, pusher.Position{}).Position
	away.Close()
	eventually(l.t, "it is away", func() bool { return l.hub[2].Status().Connections == 0 })
	must(l.t, publish(l.hub[2], name, "1"))
	return name, at
}

// Node 2 stops, and its heir too before the view is settled.
func TestHistoryMovesOnWithASecondStop(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name, at := l.missOne()

	l.inspect(0, "slow", func(*channel) bool { // meanwhile node 0 does not get through its channels
		l.mesh[2].Retire()
		l.await(1, name, func(c *channel) bool { return c.inherited })
		l.mesh[1].Retire()
		return true
	})
	l.settle(0)

	back := l.client(0)
	back.Recover(name, at)
	back.Gets(name, "1")
}

// Node 1 stops while an event waits for a channel that moves between the two others.
func TestHeldEventOutlastsAnotherNodesStop(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 0, "a")
	c := l.client(0, name)
	homes := func(n int) func() bool { return func() bool { return len(l.mesh[0].view.Load().nodes) == n } }

	l.inspect(2, name, func(*channel) bool { // meanwhile it is not handed over
		l.mesh[2].Retire()
		eventually(t, "node 2 leaves", homes(2))
		must(t, publish(l.hub[0], name, "1"))
		l.mesh[1].Retire()
		eventually(t, "node 1 leaves", homes(1))
		return true
	})
	c.Gets(name, "1")
}

// The hand-over is still on its way when the heir begins to leave.
func TestHandOverMeetsALeavingHeir(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name, at := l.missOne()

	l.inspect(0, "slow", func(*channel) bool { // meanwhile no view is settled
		l.inspect(1, name, func(*channel) bool {
			l.mesh[2].Retire()
			l.await(2, name, func(c *channel) bool { return !c.home })
			l.mesh[1].Retire()
			return true
		})
		l.await(0, name, func(c *channel) bool { return c.inherited })
		return true
	})

	back := l.client(0)
	back.Recover(name, at)
	back.Gets(name, "1")
}

// An heir that leaves tells at once what it has held: it may say bye before it sees the channel again.
func TestLeavingHeirTellsWhatItHeld(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 1, "a")
	c := l.client(0, name)

	l.inspect(0, "slow", func(*channel) bool { // meanwhile no view is settled
		l.mesh[2].Retire()
		l.await(1, name, func(c *channel) bool { return c.inherited })
		must(t, publish(l.hub[1], name, `"lost"`))
		l.mesh[1].Retire()
		l.await(1, name, func(c *channel) bool { return !c.inherited })
		if l.inspect(1, name, func(c *channel) bool { return len(c.held) > 0 }) {
			t.Error("it has handed the channel on, and keeps the event")
		}
		return true
	})
	c.Gets(name, "missed")
}

// agreedOn reports whether a node has heard from all that so many take channels.
func (l *lan) agreedOn(node, homes int) bool {
	v := l.mesh[node].view.Load()
	return v.agreed && len(v.nodes) == homes
}

// doubtAll has a node put all channels in doubt, as when it learns that another has died.
func (l *lan) doubtAll(node int) {
	m := l.mesh[node]
	m.change(func() {
		m.died = true
		m.tellAbsences(absentFor)
	})
}

// Node 0 has heard that node 2 has handed over. Its doubt reaches the heir before the channel does.
func TestDoubtThatOvertakesAHandOver(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 1, "a")
	c := l.client(0, name)

	l.inspect(2, name, func(*channel) bool { // meanwhile it is not handed over
		l.mesh[2].Retire()
		eventually(t, "the heir agrees", func() bool { return l.agreedOn(1, 2) })
		l.stalls[2][1].begin()
		return true
	})
	eventually(t, "node 0 is settled", func() bool { return l.agreedOn(0, 2) && l.mesh[0].view.Load().settled })
	l.doubtAll(0)
	must(t, publish(l.hub[0], name, "1"))
	l.await(1, name, func(c *channel) bool { return len(c.held) > 0 })

	l.stalls[2][1].end()
	l.settle(0, 1)
	must(t, publish(l.hub[0], name, "2"))
	if a, b := c.Next(), c.Next(); a.Event != "pusher:missed" && b.Event != "pusher:missed" {
		t.Errorf("%v and %v, and no pusher:missed", a, b)
	}
}

// Node 2 doubts and begins to leave, all while it goes through its channels for an earlier view.
func TestOwnDoubtComesBeforeAHandOver(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name, m := l.atOr(2, 1, "a"), l.mesh[2]
	c := l.client(0, name)

	l.inspect(2, name, func(*channel) bool { // moveChannels stops here
		m.change(func() { m.spreadDoubt(packet{body: make(channelSet, buckets/8)}) })
		eventually(t, "it has begun", func() (taken bool) {
			m.change(func() { taken = len(m.doubts) == 0 })
			return taken
		})

		l.doubtAll(2)
		m.Retire()
		eventually(t, "all agree", func() bool { return l.agreedOn(2, 2) })
		return true
	})

	l.settle(0, 1)
	must(t, publish(l.hub[0], name, "1"))
	c.Gets(name, "missed")
}

// fill stalls one direction of a connection, and publishes until it is full.
func (l *lan) fill(from, to int) {
	l.stopWriter(from, to)
	name, data := l.at(to, "filler"), pusher.Quote(strings.Repeat("x", 100_000))
	eventually(l.t, "it is full", func() bool { return errors.Is(publish(l.hub[from], name, data), wshub.ErrHubFull) })
}

// The connection from Ada's node to the heir is full when her channels move. Bob does not see her leave.
func TestMoveOverAFullConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxPendingBytes: 8 << 20})
		ada, bob := l.client(0), l.client(1)
		var rooms []string
		for i := range 30 { // more than is said in one write
			rooms = append(rooms, l.atOr(2, 1, fmt.Sprint("presence-", i, "-")))
			ada.Enter(rooms[i], `{"user_id":"ada","user_info":"`+strings.Repeat("x", 8000)+`"}`)
		}
		for _, room := range rooms {
			bob.Enter(room, `{"user_id":"bob"}`)
		}

		m, line := l.mesh[0], &l.stalls[0][1]
		l.fill(0, 1)
		l.mesh[2].Retire()
		eventually(t, "the homes change", func() bool { return len(m.view.Load().nodes) == 2 })
		l.pass(sweepEvery) // which has all channels follow the heir

		// The line is slow: it stops behind each status.
		line.while(func() bool { return l.agreedOn(1, 2) })
		eventually(t, "node 0 is done", func() bool { return m.view.Load().settled })
		line.while(func() bool { return l.mesh[1].view.Load().settled })
		for _, room := range rooms {
			l.await(1, room, func(c *channel) bool { return c.home })
		}
		line.end()

		for _, room := range rooms {
			must(t, publish(l.hub[1], room, "1"))
			bob.Gets(room, "1")
		}
	})
}
