package wshub

import (
	"net"
	"testing"
	"time"
)

// kill ends node 2 with an event for each of these channels that it has accepted, and not passed on.
func (l *lan) kill(channels ...string) {
	l.jam[2].Store(true)
	defer l.jam[2].Store(false)
	for _, name := range channels {
		must(l.t, publish(l.hub[2], name, `"lost"`))
	}

	l.cut(2, 0, 1)
	l.hub[2].Close()
}

func TestEventThatDiesWithItsNodeIsTold(t *testing.T) {
	t.Parallel()
	for name, then := range map[string]func(*lan){
		"it stays away": func(l *lan) { l.pass(absentFor + time.Second) },
		"it starts again": func(l *lan) {
			l.start(2).Join()
			l.heal()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newLAN(t, Config{})
			a, b := l.at(0, "a"), l.at(1, "b")
			atHome, elsewhere := l.client(0, a), l.client(0, b)

			l.kill(a, b)
			l.settle(0, 1)
			then(l)
			atHome.gets(a, "missed")
			elsewhere.gets(b, "missed")
		})
	}
}

// Node 2 dies during a rolling restart, and the only node that has seen it is the next to stop.
func TestLeavingWitnessTellsADeath(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name := l.at(0, "a")
	l.hub[1].Drain(t.Context())
	l.settle(0, 2)
	l.hub[1].Close()
	l.kill(name)
	l.start(1).Join()
	l.settle(0, 1)

	c := l.client(1, name)
	l.hub[0].Drain(t.Context())
	l.settle(1)
	l.hub[0].Close()
	c.gets(name, "missed")
}

// A node's port is open for longer than its hub. A peer that was greeted there would take the end for a death.
func TestClosedHubGreetsNobody(t *testing.T) {
	t.Parallel()
	h := newLAN(t, Config{}).hub[2]
	h.Close()

	near, far := net.Pipe()
	defer near.Close()
	go h.ServePeer("0", far) // ended by either end
	if _, err := near.Read(make([]byte, 1)); err == nil {
		t.Error("it says hello")
	}
}

// Node 2 stops, and its heir too before the view is settled.
func TestHistoryMovesOnWithASecondStop(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name, away := l.atOr(2, 1, "a"), l.client(2)
	at := away.recover(name, recoverData{}).recoverData
	away.Close()
	eventually(t, "it is away", func() bool { return l.hub[2].Status().Connections == 0 })
	must(t, publish(l.hub[2], name, "1"))

	l.inspect(0, "slow", func(*channel) bool { // meanwhile node 0 does not get through its channels
		l.hub[2].mesh.retire()
		l.await(1, name, func(c *channel) bool { return c.inherited })
		l.hub[1].mesh.retire()
		return true
	})
	l.settle(0)

	back := l.client(0)
	back.recover(name, at)
	back.gets(name, "1")
}

// Node 1 stops while an event waits for a channel that moves between the two others.
func TestHeldEventOutlastsAnotherNodesStop(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name := l.atOr(2, 0, "a")
	c := l.client(0, name)
	homes := func(n int) func() bool { return func() bool { return len(l.hub[0].mesh.view.Load().nodes) == n } }

	l.inspect(2, name, func(*channel) bool { // meanwhile it is not handed over
		l.hub[2].mesh.retire()
		eventually(t, "node 2 leaves", homes(2))
		must(t, publish(l.hub[0], name, "1"))
		l.hub[1].mesh.retire()
		eventually(t, "node 1 leaves", homes(1))
		return true
	})
	c.gets(name, "1")
}
