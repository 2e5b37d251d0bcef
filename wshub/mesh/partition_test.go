package mesh

import (
	"fmt"
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// isolate cuts node 2 off, and waits until both sides serve.
func (l *lan) isolate() {
	l.cut(2, 0, 1)
	l.settle(0, 1)
	l.settle(2)
}

// getsBetweenGaps expects these events next, with any number of pusher:missed.
func getsBetweenGaps(c *pusher.Client, channel string, data ...string) {
	c.T.Helper()
	for _, d := range data {
		c.Expect("the next event", nextBut(c), pusher.EventOf("e", channel, d))
	}
}

// follows reads up to an event, and returns the position that a client has then.
func follows(c *pusher.Client, at pusher.Position, data string) pusher.Position {
	c.T.Helper()
	for {
		e := c.NextNumbered()
		if e.Epoch != "" {
			at.Epoch = e.Epoch
		}
		if e.Data == data {
			at.Serial = e.Serial
			return at
		}
	}
}

// When a partition heals, each side gets what the other has published since its own last event.
func TestTheOtherSideIsReplayed(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		type side struct {
			node int
			*pusher.Client
		}
		sides := map[string][2]side{} // by channel; the second publishes last
		for home := range 3 {
			for _, nodes := range [][2]int{{0, 2}, {2, 0}} {
				name := l.at(home, fmt.Sprint(nodes[0], "-"))
				sides[name] = [2]side{{nodes[0], l.client(nodes[0], name)}, {nodes[1], l.client(nodes[1], name)}}
			}
		}

		l.isolate()
		for name, s := range sides {
			for n, from := range []side{s[0], s[1], s[1]} {
				l.hub[from.node].Serials().Advance(l.hub[2-from.node].Serials().Now() + 1e6) // clocks differ a bit
				l.hub[1].Serials().Advance(l.hub[0].Serials().Now())
				must(t, publish(l.hub[from.node], name, fmt.Sprint(n)))
				getsBetweenGaps(from.Client, name, fmt.Sprint(n))
			}
		}

		l.heal()
		for name, s := range sides {
			getsBetweenGaps(s[0].Client, name, "1", "2")
			must(t, publish(l.hub[1], name, "3"))
			getsBetweenGaps(s[0].Client, name, "3")
			getsBetweenGaps(s[1].Client, name, "3") // 0 would be out of order
		}
	})
}

// A client that was away while the home was lost gets the events of both homes.
func TestHistoryOutlivesItsHome(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.atOr(2, 0, "a")
		stays, at := l.client(0, name), l.client(2).Recover(name, pusher.Position{})
		must(t, publish(l.hub[0], name, "1"))
		stays.Gets(name, "1")

		l.cut(2, 0, 1)
		l.settle(0, 1)
		must(t, publish(l.hub[0], name, "2"))

		back := l.client(1)
		back.Recover(name, at.Position)
		back.Gets(name, "missed")
		getsBetweenGaps(back, name, "1", "2")
	})
}

// A client that changes sides gets nothing twice when they meet, and its new neighbor gets all.
func TestClientThatChangesSides(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		neighbor, first := l.client(2, name), l.client(0)
		at := first.Recover(name, pusher.Position{}).Position

		l.isolate()
		must(t, publish(l.hub[0], name, "1"))
		second := l.client(2)
		at = follows(first, at, "1")
		l.hub[2].Serials().Advance(at.Serial) // no real client is quicker than the clocks differ
		second.Recover(name, at)
		must(t, publish(l.hub[0], name, "2"))

		l.heal()
		getsBetweenGaps(neighbor, name, "1", "2")
		getsBetweenGaps(second, name, "2")
	})
}

func TestSerialsFollowTheClockThatIsAhead(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		ahead := l.hub[1].Serials().Now() + uint64(time.Hour.Microseconds())
		l.hub[1].Serials().Advance(ahead)
		eventually(t, "all follow", func() bool {
			return min(l.hub[0].Serials().Now(), l.hub[2].Serials().Now()) > ahead
		})
	})
}

// A home that wakes up gives no serial to what has waited for it: its publisher has gone on elsewhere.
func TestPausedHomeDropsWhatWaited(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, m := l.at(1, "a"), l.mesh[1]
		c := l.client(1, name)

		m.change(func() {
			m.pingedAt.Store(new(time.Now().Add(-2 * m.maxPause)))
			must(t, publish(l.hub[0], name, `"old"`))
		})
		c.Gets(name, "missed")
	})
}

// A home that was cut off numbers no event of a publisher while earlier ones are on their way to its stand-in.
func TestReturningHomeWaitsForItsStandIn(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 1, "a")
	c := l.client(2, name)
	l.isolate()
	l.publishWhileTheHomeReturns(name)
	getsBetweenGaps(c, name, "1", "2")
}

// The same for a node that is stopping, whose jobs still publish.
func TestReturningHomeWaitsForALeavingPublisher(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 1, "a")
	c := l.client(2, name)
	l.hub[0].Drain(t.Context())
	l.settle(1, 2)

	l.cut(2, 0, 1)
	l.settle(2)
	eventually(t, "the publisher has gone on", func() bool {
		v := l.mesh[0].view.Load()
		return v.settled && len(v.homes) == 1
	})
	l.publishWhileTheHomeReturns(name)
	getsBetweenGaps(c, name, "1", "2")
}

// publishWhileTheHomeReturns has node 0 send "1" to the stand-in, node 1, and "2" to node 2, which gets it first.
func (l *lan) publishWhileTheHomeReturns(name string) {
	t := l.t
	l.client(1, name)

	l.inspect(1, name, func(*channel) bool { // meanwhile the stand-in takes no event
		must(t, publish(l.hub[0], name, "1"))
		l.mend(0, 2)
		l.mend(1, 2)
		eventually(t, "the home is back", func() bool { return len(l.mesh[0].view.Load().homes) == 2 })
		must(t, publish(l.hub[0], name, "2"))
		l.await(2, name, func(c *channel) bool { return len(c.held)+len(c.After(0)) > 0 })
		return true
	})
}

// The pause begins when the event has been read already.
func TestPausedHomeDropsWhatItHolds(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, m := l.at(1, "a"), l.mesh[1]
		c := l.client(1, name)

		m.change(func() {
			m.pingedAt.Store(new(time.Now().Add(-2 * m.maxPause)))
			old := packet{verb: sayPublish, channel: name, body: frameOf(name, `"old"`)}
			l.mesh[1].apps["shop"].receive(m.peers["0"], &old)
		})
		l.await(1, name, func(c *channel) bool { return len(c.After(0)) == 0 })
		getsNoMore(c)
	})
}

// A home that wakes up may go on with its channels before it has dropped its peers.
func TestPausedHomeNumbersNothingThatItHasHeld(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, m := l.at(1, "a"), l.mesh[1]
		c := l.client(1, name)

		m.change(func() {
			l.inspect(1, name, func(ch *channel) bool {
				ch.heldFrom = append(ch.heldFrom, &m.peers["0"].turns)
				ch.fromFollower(m.peers["0"], &packet{verb: sayPublish, body: frameOf(name, `"old"`)})
				return true
			})
			m.pingedAt.Store(new(time.Now().Add(-2 * m.maxPause)))
			var held *channel
			l.inspect(1, name, func(ch *channel) bool { held = ch; return true })
			held.move(m.view.Load())
		})
		c.Gets(name, "missed")
	})
}

// A node that starts during a partition has only its own clock. It sends a client away that is ahead of it.
func TestClientFromASideWhoseClockIsAhead(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		l.isolate()
		l.hub[0].Serials().Advance(l.hub[0].Serials().Now() + uint64(time.Hour.Microseconds()))
		first := l.client(0)
		at := first.Recover(name, pusher.Position{}).Position
		must(t, publish(l.hub[0], name, "1"))
		at = follows(first, at, "1")

		early := l.client(2)
		early.Send(pusher.Recovering(name, at))
		if code := early.Closed(); code != closeOverfull {
			t.Error(code)
		}

		must(t, publish(l.hub[0], name, "2"))
		l.heal()
		back := l.client(2)
		back.Recover(name, at)
		getsBetweenGaps(back, name, "2")
	})
}
