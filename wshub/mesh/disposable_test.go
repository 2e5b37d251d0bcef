package mesh

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// longRounds is more than any wait that is counted in rounds.
const longRounds = 2 * settleRounds * roundEvery

// withDisposable runs a test in which node 2 is disposable. The homes of a and b are nodes 0 and 1.
func withDisposable(t *testing.T, test func(l *lan, a, b string)) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		l.stop(2)
		l.startDisposable(2)
		test(l, l.at(0, "a"), l.at(1, "b"))
	})
}

func (l *lan) startDisposable(node int) {
	l.disposable[node].Store(true)
	l.start(node).Join()
	time.Sleep(2 * roundEvery)
}

// staysSettled lets all waits run out. Nodes 0 and 1 must be the homes all that time.
func (l *lan) staysSettled() {
	l.t.Helper()
	for range longRounds / roundEvery {
		time.Sleep(roundEvery)
		l.clock.Advance(roundEvery)
		for _, m := range l.mesh[:2] {
			if v := m.view.Load(); !v.settled || !slices.Equal(v.nodes, []string{"0", "1"}) {
				l.t.Fatalf("node %s has the view %+v", m.Node, v)
			}
		}
	}
}

// delivers publishes to each channel on a node. That must be the next thing that the client gets.
func (l *lan) delivers(node int, c *pusher.Client, channels ...string) {
	l.t.Helper()
	for _, name := range channels {
		must(l.t, publish(l.hub[node], name, "1"))
		c.Gets(name, "1")
	}
}

func TestDisposableNodeComesAndGoesUnnoticed(t *testing.T) {
	withDisposable(t, func(l *lan, a, b string) {
		c := l.client(0, a, b)
		l.stop(2)
		l.staysSettled()
		l.startDisposable(2)
		l.delivers(2, c, a, b)
		l.staysSettled()
		l.delivers(1, c, a, b)

		own := l.client(2)
		for i := range 20 {
			name := fmt.Sprint("c", i)
			own.Join(name)
			l.delivers(i%3, own, name)
			if l.inspect(2, name, (*channel).Home) {
				l.t.Error("it is the home of", name)
			}
		}
		l.api(0).expect(200, `{"connections":2}`, "GET", "/apps/shop/connections", "")
	})
}

func TestDisposableNodeIsNotTakenAtItsWord(t *testing.T) {
	withDisposable(t, func(l *lan, a, b string) {
		c := l.client(0, a, b)
		claim := `{"Eligible":true,"Peers":["7"],"Homes":["2"]}`
		l.mesh[2].view.Load().broadcast(&packet{verb: sayStatus, body: []byte(claim)})
		l.staysSettled()
		l.delivers(1, c, a, b)
	})
}

func TestDisposableNodeRefusesWhatItCannotDeliver(t *testing.T) {
	for _, from := range [][]int{{1}, {0, 1}} {
		t.Run(fmt.Sprint("cut=", from), func(t *testing.T) {
			withDisposable(t, func(l *lan, a, b string) {
				c, own := l.client(0, b), l.client(2, b)
				l.cut(2, from...)
				l.staysSettled()
				err := publish(l.hub[2], b, "0")
				if !errors.Is(err, wshub.ErrNoHome) || l.inspect(2, b, (*channel).Home) {
					l.t.Fatal("it acts as the home:", err)
				}
				if len(from) == 1 {
					l.delivers(2, l.client(1, a), a)
				} else { // it might have died
					c.Gets(b, "missed")
				}

				l.mend(2, 0)
				l.mend(2, 1)
				l.staysSettled()
				must(l.t, publish(l.hub[2], b, "2"))
				own.Expect("its own subscriber", nextBut(own), pusher.EventOf("e", b, "2"))
				if len(from) == 1 {
					c.Gets(b, "2")
				}
			})
		})
	}
}

func TestDeathOfADisposableNodeIsToldAndForgotten(t *testing.T) {
	withDisposable(t, func(l *lan, a, _ string) {
		c := l.client(0, a)
		l.kill(a)
		l.staysSettled()
		c.Gets(a, "missed")

		later := l.client(0, a)
		l.removed[2].Store(true)
		l.staysSettled()
		l.delivers(1, later, a)
		l.hasForgotten("2")
	})
}

func TestNodeThatIsRemovedWhileConnectedIsForgotten(t *testing.T) {
	withDisposable(t, func(l *lan, _, _ string) {
		l.removed[2].Store(true)
		l.staysSettled()
		l.hasForgotten("2")
	})
}

func (l *lan) hasForgotten(node string) {
	l.t.Helper()
	for _, m := range l.mesh[:2] {
		m.change(func() {
			if m.peers[node] != nil || m.absent[node] != nil || m.dialing[node] || m.lastPong[node] != 0 {
				l.t.Errorf("node %s keeps %v %v %v %v", m.Node, m.peers, m.absent, m.dialing, m.lastPong)
			}
		})
	}
}

func TestMoveWaitsForTheEventsOfADisposableNode(t *testing.T) {
	withDisposable(t, func(l *lan, _, b string) {
		c := l.client(0, b)
		l.stopWriter(2, 1)
		must(l.t, publish(l.hub[2], b, "1"))
		l.mesh[1].Retire()
		time.Sleep(roundEvery)
		must(l.t, publish(l.hub[2], b, "2"))

		l.stalls[2][1].end()
		c.Gets(b, "1", "2")
	})
}

func TestMoveGoesOnWithoutASilentDisposableNode(t *testing.T) {
	withDisposable(t, func(l *lan, _, b string) {
		c := l.client(0, b)
		l.jam[2].Store(true)
		l.mesh[1].Retire()
		time.Sleep((stepRounds + 1) * roundEvery)
		if !l.inspect(0, b, (*channel).Home) {
			l.t.Error("the channel has not moved")
		}
		l.jam[2].Store(false)
		l.delivers(1, c, b)
	})
}

// The disposable node reaches both sides of a partition, and has left when that heals.
func TestEventOfADisposableNodeIsToldAfterAPartition(t *testing.T) {
	withDisposable(t, func(l *lan, a, _ string) {
		l.cut(0, 1)
		l.settle(0)
		l.settle(1)
		c := l.client(1, a)
		must(l.t, publish(l.hub[2], a, "1"))
		l.hub[2].Close()

		l.mend(0, 1)
		c.Gets(a, "missed")
	})
}

func TestDisposableNodesAreNoMajority(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		for node := 1; node <= 2; node++ {
			l.hub[node].Drain(t.Context())
			l.hub[node].Close()
			l.startDisposable(node)
		}
		l.client(2).Enter("presence-a", `{"user_id":"ada"}`)
		l.reports(0, "channel_occupied", "member_added ada")

		l.cut(0, 1, 2)
		time.Sleep(longRounds)
		l.reports(20*time.Second, "member_removed ada", "channel_vacated")
	})
}
