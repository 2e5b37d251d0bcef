package mesh

import (
	"net"
	"testing"
	"time"

	"pogod/wshub"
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
			bubble(t, func(t *testing.T) {
				l := newLAN(t, wshub.Config{})
				a, b := l.at(0, "a"), l.at(1, "b")
				atHome, elsewhere := l.client(0, a), l.client(0, b)

				l.kill(a, b)
				l.settle(0, 1)
				then(l)
				atHome.Gets(a, "missed")
				elsewhere.Gets(b, "missed")
			})
		})
	}
}

// Node 2 dies during a rolling restart, and the only node that has seen it is the next to stop.
func TestLeavingWitnessTellsADeath(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		l.stop(1)
		l.kill(name)
		l.start(1).Join()
		l.settle(0, 1)

		c := l.client(1, name)
		l.hub[0].Drain(t.Context())
		l.settle(1)
		l.hub[0].Close()
		c.Gets(name, "missed")
	})
}

// A node's port is open for longer than its hub. A peer that was greeted there would take the end for a death.
func TestClosedHubGreetsNobody(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		m := newLAN(t, wshub.Config{}).mesh[2]
		m.hub.Close()

		near, far := net.Pipe()
		defer near.Close()
		go m.ServePeer("0", far) // ended by either end
		if _, err := near.Read(make([]byte, 1)); err == nil {
			t.Error("it says hello")
		}
	})
}

// Node 2 starts during a partition, so it does not see node 1 publish and end.
func TestNodeThatStartedApartIsTold(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		l.stop(2)
		l.cut(2, 0, 1)
		l.start(2).Join()
		c := l.client(2, name)

		must(t, publish(l.hub[1], name, `"lost"`))
		l.hub[1].Close()
		l.start(1).Join()
		l.heal()
		c.Gets(name, "missed")
	})
}
