package mesh

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

func TestOneOrderOnAllNodes(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		clients := []*pusher.Client{l.client(0, "a"), l.client(1, "a"), l.client(2, "a")}

		const each = 1000
		var publishers sync.WaitGroup
		defer publishers.Wait()
		for i, h := range l.hub {
			publishers.Go(func() {
				for n := range each {
					if err := publish(h, "a", fmt.Sprintf("[%d,%d]", i, n)); err != nil {
						t.Error(err)
					}
				}
			})
		}

		var next [3]int
		for range 3 * each {
			e := clients[0].Next()
			i := e.Data[1] - '0'
			if want := fmt.Sprintf("[%d,%d]", i, next[i]); e.Data != want {
				t.Fatalf("%+v, want %s", e, want)
			}
			next[i]++
			clients[1].Gets("a", e.Data)
			clients[2].Gets("a", e.Data)
		}

		for _, c := range clients {
			c.Close()
		}
		for _, h := range l.hub {
			eventually(t, "nothing is left", func() bool {
				return len(h.AllChannels()) == 0 && h.Status().History == 0
			})
		}
	})
}

// Channels go from home to home while events come: nobody misses one, or sees a member flicker.
func TestRestartsLoseNothing(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{MaxHistoryEvents: 100_000})
		names := []string{l.at(0, "presence-"), l.at(1, "presence-"), l.at(2, "presence-")}
		var clients []*pusher.Client
		for i, name := range names {
			clients = append(clients, l.client(0))
			clients[i].Enter(name, `{"user_id":"ada"}`)
		}
		kept, h := l.at(1, "cache-"), l.hub[0]
		must(t, publish(h, kept, "7"))

		stop, sent := make(chan struct{}), make(chan int)
		go func() { // ended by stop
			n := 0
			for ; clock.Sleep(clock.System(), 100*time.Microsecond, stop); n++ {
				if err := publish(h, names[n%3], fmt.Sprint(n)); err != nil {
					t.Error(err)
				}
			}
			sent <- n
		}()
		for _, node := range []int{1, 2, 1} {
			l.restart(node)
		}
		close(stop)

		for n := range <-sent {
			clients[n%3].Gets(names[n%3], fmt.Sprint(n))
		}
		l.client(2, kept).Gets(kept, "7")
	})
}

func TestLostHomeIsTold(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		lost, other := l.at(2, "a"), l.at(1, "b")
		clients, calm := []*pusher.Client{l.client(0, lost), l.client(1, lost)}, l.client(0, other)

		l.cut(2, 0, 1)
		for _, c := range clients {
			c.Gets(lost, "missed")
		}
		must(t, publish(l.hub[0], lost, "1"))
		must(t, publish(l.hub[0], other, "2"))
		for _, c := range clients {
			c.Gets(lost, "1")
		}
		calm.Gets(other, "2")
		l.api(0).expect(200, `{"connections":3,"unanswered":["cat"]}`, "GET", "/apps/shop/connections", "")

		// What is published behind the partition has no serial here. That is told when it heals.
		l.settle(2)
		must(t, publish(l.hub[2], other, "3"))
		l.heal()
		calm.Gets(other, "missed")
	})
}

// Where two nodes cannot talk the third is the home, and what was lost between the two is told.
func TestBridge(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(2, "a")
		c := l.client(2, name)

		l.jam[0].Store(true)
		must(t, publish(l.hub[0], name, `"lost"`))
		l.cut(0, 2)
		l.jam[0].Store(false)
		c.Gets(name, "missed")

		l.settle(1)
		must(t, publish(l.hub[0], name, "1"))
		c.Expect("by way of the third", nextBut(c), pusher.EventOf("e", name, "1"))
	})
}

func TestDroppedEventsAreFetchedOrTold(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		const history = 100
		l := newLAN(t, wshub.Config{MaxPendingBytes: 320 << 10, MaxHistoryEvents: history})
		name, home := l.at(1, "a"), l.hub[1]
		c := l.client(0, name)
		data := func(n int) string { return fmt.Sprintf(`"%01000d"`, n) }
		overflow := func(more int) (n int) {
			l.jam[1].Store(true)
			defer l.jam[1].Store(false)
			for ; more > 0; n++ {
				must(t, publish(home, name, data(n)))
				if l.inspect(1, name, func(c *channel) bool { return c.followers[0].behind }) {
					more--
				}
				time.Sleep(time.Millisecond) // the writer takes its one share early
			}
			return n
		}

		for n := range overflow(history) {
			c.Gets(name, data(n))
		}

		sent := overflow(3 * history)
		for c.Next().Event != "pusher:missed" {
			continue
		}
		for c.Next().Data != data(sent-history) {
			continue
		}
		for n := sent - history + 1; n < sent; n++ {
			c.Gets(name, data(n))
		}
		if home.Status().Drops < 2 || l.hub[0].Status().Gaps == 0 {
			t.Errorf("%+v %+v", home.Status(), l.hub[0].Status())
		}
	})
}

func added(channel, id string) pusher.Event {
	return pusher.EventOf("pusher_internal:member_added", channel, `{"user_id":"`+id+`"}`)
}

func removed(channel, id string) pusher.Event {
	return pusher.EventOf("pusher_internal:member_removed", channel, `{"user_id":"`+id+`"}`)
}

// The members of a lost node leave within 15 s, but not he who has a tab elsewhere.
func TestMembersOfALostNode(t *testing.T) {
	t.Parallel()
	for home := range 3 {
		t.Run(fmt.Sprint("home=", home), func(t *testing.T) {
			t.Parallel()
			bubble(t, func(t *testing.T) {
				l := newLAN(t, wshub.Config{})
				room, ada := l.at(home, "presence-"), l.client(0)
				ada.Enter(room, `{"user_id":"ada"}`)
				l.client(1).Enter(room, `{"user_id":"bob"}`)
				ada.Expect("the first tab", ada.Next(), added(room, "bob"))
				l.client(2).Enter(room, `{"user_id":"bob"}`)
				if ids := l.client(2).Enter(room, `{"user_id":"carl"}`); len(ids) != 3 {
					t.Error(ids)
				}
				ada.Expect("not the second", ada.Next(), added(room, "carl"))
				l.api(1).expect(200, `"subscription_count":4,"user_count":3`, "GET", "/apps/shop/channels/"+room, "",
					"info=user_count,subscription_count")

				l.cut(2, 0, 1)
				l.settle(0, 1)
				l.pass(15*time.Second - silenceLimit)
				ada.Expect("who has no other tab", nextBut(ada), removed(room, "carl"))
				l.heal()
				ada.Expect("he is back", nextBut(ada), added(room, "carl"))
			})
		})
	}
}

// Ada's second tab is the first subscriber on its node, and says something else of her.
func TestAllNodesSayTheSameOfAMember(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		room, second := l.at(0, "presence-"), l.client(1)
		l.client(0).Enter(room, `{"user_id":"ada","user_info":"first"}`)
		second.Enter(room, `{"user_id":"ada","user_info":"the second"}`)

		for node := range l.hub {
			c := l.client(node)
			e := c.Ask(pusher.SignedSubscribe(c.ID, room, `{"user_id":"bob"}`))
			if !strings.Contains(e.Data, `"ada":"first"`) {
				t.Errorf("on node %d: %s", node, e.Data)
			}
			c.Close()
		}

		second.Close()
		eventually(t, "nothing counts any more", func() bool { return l.hub[1].Status().Pending == 0 })
	})
}

func TestDigestsRepair(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		room, ada := l.at(1, "presence-"), l.client(0)
		ada.Enter(room, `{"user_id":"ada"}`)

		for node, haunt := range []func(c *channel){
			func(c *channel) { c.ChangeMember("ghost", nil, func(m *wshub.Member) { m.Listed = true }) },
			func(c *channel) { c.setMemberOf(c.followers[0], "ghost", nil, true) },
		} {
			l.inspect(node, room, func(c *channel) bool { haunt(c); return true })
			ada.Expect("the drift", ada.Next(), added(room, "ghost"))
			l.pass(sweepEvery)
			ada.Expect("the repair", ada.Next(), removed(room, "ghost"))
		}
	})
}

// A client that comes from a quicker node gets nothing twice.
func TestRecoveryOnANodeThatLags(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(1, "a")
		l.client(0, name)
		first := l.client(1)
		at := first.Recover(name, pusher.Position{})

		l.jam[1].Store(true)
		must(t, publish(l.hub[1], name, "1"))
		must(t, publish(l.hub[1], name, "2"))
		at.Serial = first.NextNumbered().Serial
		second := l.client(0)
		second.Send(pusher.Recovering(name, at.Position))
		l.await(0, name, func(c *channel) bool { return c.Subscribers() == 2 })
		l.jam[1].Store(false)

		if answer := second.NextNumbered(); !answer.Recovered {
			t.Fatalf("%+v", answer)
		}
		second.Gets(name, "2")
	})
}

// The channels move to the third node before the two others can tell each other what they have published.
func TestPartitionThatHealsByHalvesIsTold(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		here, there := l.at(0, "a"), l.at(2, "b")
		near, far := l.client(0, here), l.client(2, there)
		l.cut(2, 0, 1)
		l.settle(0, 1)
		l.settle(2)
		must(t, publish(l.hub[2], here, `"lost"`))
		must(t, publish(l.hub[0], there, `"lost"`))

		l.mend(1, 2)
		l.settle(1)
		l.heal()
		near.Gets(here, "missed")
		far.Gets(there, "missed")
	})
}

func TestEventBeforeAPeersFirstStatusIsTold(t *testing.T) {
	t.Parallel()
	l := newLAN(t, wshub.Config{})
	name := l.atOr(2, 0, "a")
	c := l.client(2, name)
	l.cut(2, 0, 1)
	l.settle(0, 1)

	l.mesh[2].change(func() { // meanwhile it says hello, and no more
		l.mend(0, 2)
		eventually(t, "it is a peer", func() bool { return l.hub[0].Status().Peers == 2 })
		must(t, publish(l.hub[0], name, `"lost"`))
	})
	l.await(0, name, func(c *channel) bool { return len(c.held) == 0 })
	l.heal()
	c.Gets(name, "missed")
}

// A home that was cut off meets one node before the other. Ada and Bob were never parted.
func TestReturningHomeRemovesNobody(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		room, ada := l.atOr(2, 1, "presence-"), l.client(0)
		other := l.at(2, "a")
		l.client(2, other).Enter(room, `{"user_id":"carl"}`)
		l.client(1).Enter(room, `{"user_id":"bob"}`)
		ada.Enter(room, `{"user_id":"ada"}`)
		l.cut(2, 0, 1)
		ada.Expect("who is cut off", nextBut(ada), removed(room, "carl"))
		l.settle(2)
		l.pass(followerGrace + sweepEvery)

		l.mend(0, 2)
		l.await(2, room, func(c *channel) bool { return c.Members()["ada"] != nil })
		l.client(0, other) // whose snapshot is behind that of the room
		l.heal()
		ada.Expect("he is back", nextBut(ada), added(room, "carl"))
		must(t, publish(l.hub[0], room, "1"))
		ada.Expect("and nobody has left", nextBut(ada), pusher.EventOf("e", room, "1"))
	})
}

// A reader can wait for the shards, with a packet in its hands, for longer than its node takes to connect again.
func TestLatePacketOfAFormerConnection(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, home := l.at(1, "a"), l.hub[1]
		former := l.mesh[1].view.Load().peers[0]
		l.cut(0, 1)
		eventually(t, "both have noticed", func() bool { return home.Status().Peers+l.hub[0].Status().Peers == 2 })
		l.heal()
		c := l.client(0, name)

		l.mesh[1].apps["shop"].receive(former, &packet{verb: sayUnfollow, channel: name})
		must(t, publish(home, name, "1"))
		c.Expect("it still follows", nextBut(c), pusher.EventOf("e", name, "1"))
	})
}

// Node 1 tells node 2 what it has published, but node 2 has given the channel to node 0 by then.
func TestLossIsToldAfterAMove(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		l.cut(2, 0, 1)
		l.settle(0, 1)
		c := l.client(2, name)
		must(t, publish(l.hub[1], name, `"lost"`))
		time.Sleep(2 * time.Second) // pongs
		l.cut(0, 1)
		l.mend(0, 2)
		l.settle(0, 2)
		l.mend(1, 2)
		time.Sleep(time.Second)
		l.heal()
		c.Gets(name, "missed")
	})
}

// The node in the middle publishes while the partition is half healed.
func TestLossIsToldWhileHalfHealed(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.atOr(2, 1, "a")
		l.cut(2, 0, 1)
		l.settle(0, 1)
		l.settle(2)
		c := l.client(1, name)
		l.mend(1, 2)
		eventually(t, "met", func() bool { return len(l.mesh[1].view.Load().homes) == 2 })
		must(t, publish(l.hub[1], name, "1"))
		l.settle(1)
		l.heal()
		c.Next() // the event, or pusher:missed
	})
}

// Those on the healthy side of a partition, whose channel stayed where it was, are not bothered.
func TestHealthySideIsSpared(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		l.pass(2 * time.Minute)
		name, m := l.at(1, "a"), l.mesh[0]
		c := l.client(0, name)
		holds := func(f func() bool) func() bool {
			return func() (ok bool) { m.change(func() { ok = f() }); return ok }
		}
		eventually(t, "all have been together for a while",
			holds(func() bool { return m.lastPong["2"] > m.ineligibleAt+8 }))

		l.cut(2, 0, 1)
		l.settle(0, 1)
		must(t, publish(l.hub[0], name, "1"))
		l.heal()
		eventually(t, "the doubt is spread", holds(func() bool { return m.apartFrom == 0 }))
		must(t, publish(l.hub[0], name, "2"))
		c.Gets(name, "1", "2")
	})
}

// Who comes from a lost home gets what the new one has.
func TestRecoveryInANewEpoch(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(2, "a")
		stays, at := l.client(0, name), l.client(2).Recover(name, pusher.Position{})
		l.pass(time.Second)
		l.cut(2, 0, 1)
		stays.Gets(name, "missed")
		must(t, publish(l.hub[0], name, "1"))
		stays.Gets(name, "1")

		moved := l.client(1)
		moved.Recover(name, at.Position)
		moved.Gets(name, "missed", "1")
	})
}

// An event that waited for a move is not delivered when its publisher has gone on with another home.
func TestOvertakenEventIsDropped(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.atOr(2, 1, "a")
		c := l.client(1, name)

		l.cut(0, 2)
		eventually(t, "it is lost", func() bool { return l.hub[0].Status().Peers == 1 })
		must(t, publish(l.hub[0], name, `"old"`))
		l.await(1, name, func(c *channel) bool { return len(c.held) == 1 })
		l.cut(1, 0, 2)
		l.await(1, name, func(c *channel) bool { return c.home })

		must(t, publish(l.hub[1], name, `"new"`))
		c.Expect("the first event", nextBut(c), pusher.EventOf("e", name, `"new"`))
	})
}
