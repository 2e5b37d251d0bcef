package mesh

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/wshub"
)

// The events of webhooks.
const (
	hookOccupied      = "channel_occupied"
	hookVacated       = "channel_vacated"
	hookMemberAdded   = "member_added"
	hookMemberRemoved = "member_removed"
	hookCacheMiss     = "cache_miss"
)

type hookEvent struct {
	Name    string `json:"name"`
	Channel string `json:"channel"`
	User    string `json:"user_id"`
}

// hooked is hubs whose webhooks the test gets, as "name user".
type hooked struct {
	*lan
	events chan string
}

func hookedApp() wshub.App {
	app := testApp
	app.WebhookURL = "http://127.0.0.1:1"
	app.WebhookEvents = []string{hookOccupied, hookVacated, hookMemberAdded, hookMemberRemoved}
	return app
}

func newHooked(t *testing.T) hooked { return newHookedFor(t, hookedApp()) }

func newHookedFor(t *testing.T, app wshub.App) hooked {
	events := make(chan string, 1000)
	push := func(_ context.Context, _ string, payload []byte) error {
		var job struct{ Body struct{ Events []hookEvent } }
		err := json.Unmarshal(payload, &job)
		for _, e := range job.Body.Events {
			events <- strings.TrimSpace(e.Name + " " + e.User)
		}
		return err
	}
	return hooked{newLAN(t, wshub.Config{Apps: []wshub.App{app}, PushWebhook: push}), events}
}

// reports expects these events and no others, when so much time has passed.
func (l hooked) reports(after time.Duration, want ...string) {
	l.t.Helper()
	idle := func() bool {
		return !slices.ContainsFunc(l.mesh[:], func(m *Mesh) bool {
			m.ledger.mu.Lock()
			defer m.ledger.mu.Unlock()
			return m.hub.Status().Unpushed > 0 || m.ledger.audited != m.view.Load()
		})
	}
	eventually(l.t, "the hubs are idle", idle)
	l.pass(after)
	eventually(l.t, strings.Join(want, ", "), func() bool { return len(l.events) >= len(want) && idle() })

	var got []string
	for len(l.events) > 0 {
		got = append(got, <-l.events)
	}
	if !slices.Equal(got, want) {
		l.t.Fatalf("%q, want %q", got, want)
	}
}

func TestWebhooksWaitForAReturn(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		room := l.at(2, "presence-")
		visit := func(node int) {
			c := l.client(node)
			c.Enter(room, `{"user_id":"ada"}`)
			c.Close()
			l.await(2, room, func(c *channel) bool { return !c.InUse() })
		}

		visit(0)
		l.reports(2*time.Second, "channel_occupied", "member_added ada")
		visit(1)
		l.reports(2 * time.Second)
		l.reports(time.Second, "member_removed ada", "channel_vacated")
	})
}

func TestWebhooksOutliveTheirHome(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		shared, alone := l.at(2, "presence-a"), l.at(2, "b")
		l.client(0).Enter(shared, `{"user_id":"ada"}`)
		l.reports(0, "channel_occupied", "member_added ada")
		l.restart(2)
		l.restart(1)
		l.reports(10 * time.Second)

		// No other node has a subscriber of this one, and the node that is cut off keeps quiet about Ada.
		l.client(2, alone)
		l.reports(0, "channel_occupied")
		l.api(2).expect(200, `{"connections":2}`, "GET", "/apps/shop/connections", "") // all have heard it
		l.cut(2, 0, 1)
		l.settle(0, 1)
		l.settle(2)
		l.reports(20*time.Second, "channel_vacated")
		l.heal()
		l.reports(20*time.Second, "channel_occupied")
	})
}

// visited puts a user on a node's own channel, and waits until all nodes have heard of it.
func (l hooked) visited(node int) {
	l.client(node).Enter(l.at(node, "presence-"), `{"user_id":"ada"}`)
	l.reports(0, "channel_occupied", "member_added ada")
	l.api(node).expect(200, `"connections":1`, "GET", "/apps/shop/connections", "")
}

func TestWebhooksOfAPausedHome(t *testing.T) {
	t.Parallel()
	l := newHooked(t)
	l.visited(2)
	l.mesh[2].change(func() { // which holds it up
		l.cut(2, 0, 1)
		l.settle(0, 1)
		l.reports(10*time.Second, "member_removed ada", "channel_vacated")
	})
	l.heal()
	l.reports(10*time.Second, "channel_occupied", "member_added ada")
}

func TestWebhooksAfterTwoNodesDied(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		l.visited(1)
		l.cut(0, 1, 2)
		l.cut(1, 2)
		for i := range l.hub {
			l.settle(i)
		}
		l.reports(10 * time.Second)

		l.hub[1].Close()
		l.hub[2].Close()
		l.start(1).Join()
		l.start(2).Join()
		l.heal()
		l.reports(10*time.Second, "member_removed ada", "channel_vacated")
	})
}

// A node that is cut off has no peer, but it is not the last one.
func TestCutOffNodeThatStopsEndsNothing(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		l.visited(0)
		l.isolate()

		l.hub[2].Drain(t.Context())
		l.reports(0)
	})
}

// Node 2 has met no hub since its start, so it has lost none. Ada's second tab comes and goes there.
func TestWebhooksOfANodeThatStartedApart(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		room := l.at(0, "presence-")
		l.visited(0)
		l.stop(2)
		l.cut(2, 0, 1)
		l.start(2).Join()
		l.reports(0)

		tab := l.client(2)
		tab.Enter(room, `{"user_id":"ada"}`)
		tab.Close()
		l.await(2, room, func(c *channel) bool { return !c.InUse() })
		l.reports(10 * time.Second)
		l.heal()
		l.reports(10 * time.Second)
	})
}

// The other nodes run and elect a leader, but have no hub.
func TestWebhooksOfTheOnlyHub(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		l.stop(2)
		l.hub[1].Drain(t.Context())
		l.hub[1].Close()
		l.hub[0].Close()
		l.start(0).Join()
		l.client(0, "a")

		l.led.Store(true)
		eventually(t, "it reports", func() bool { return len(l.events) > 0 })
	})
}

// visitUnheard has Ada come to node 2 when its connections are dead already, but not given up yet. She leaves during
// the partition.
func (l hooked) visitUnheard() {
	l.t.Helper()
	room, ada := l.at(2, "presence-"), l.client(2)
	l.jam[2].Store(true)
	ada.Enter(room, `{"user_id":"ada"}`)
	l.isolate()
	l.jam[2].Store(false)
	l.reports(0, "channel_occupied", "member_added ada")

	ada.Close()
	l.await(2, room, func(c *channel) bool { return !c.InUse() })
}

func TestMemberThatNoPeerHasHeardOfIsRemoved(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		l.visitUnheard()
		l.reports(10 * time.Second)
		l.heal()
		l.reports(10*time.Second, "member_removed ada", "channel_vacated")
	})
}

// Node 2 does not hear that Ada has come, for only node 1 reaches both. Later it is her channel's heir.
func TestHeirLearnsWhatALostConnectionCarried(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		room := l.atOr(0, 2, "presence-")
		l.client(1).Enter(room, `{"user_id":"bob"}`)
		l.reports(0, "channel_occupied", "member_added bob")

		ada := l.client(0)
		l.jam[0].Store(true)
		ada.Enter(room, `{"user_id":"ada"}`)
		l.cut(0, 2)
		l.jam[0].Store(false)
		l.settle(1)
		l.reports(0, "member_added ada")
		l.heal()

		l.cut(0, 1, 2)
		l.settle(1, 2)
		l.settle(0) // until it knows that it is cut off, it would report that Bob has left
		l.reports(20*time.Second, "member_removed ada")
	})
}

// Anybody can make up public channels. Only so many of their ends wait; those of signed channels always do.
func TestMadeUpChannelsKeepBoundedFacts(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		const limit = 16
		l := newHooked(t)
		l.cfg.MaxPendingBytes = limit * wshub.EndingCost
		l.restart(2)
		l.reports(0)
		c := l.client(2)
		leave := func(name string) {
			c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + name + `"}}`)
			l.await(2, name, func(c *channel) bool { return !c.InUse() })
		}
		visit := func(i int) {
			name := l.at(2, fmt.Sprint("made-up-", i, "-"))
			c.Join(name)
			leave(name)
		}

		for i := range limit {
			visit(i)
		}
		l.reports(0, slices.Repeat([]string{"channel_occupied"}, limit)...)
		visit(limit)
		l.reports(0, "channel_occupied", "channel_vacated")

		room := l.at(2, "presence-")
		c.Enter(room, `{"user_id":"ada"}`)
		leave(room)
		l.reports(0, "channel_occupied", "member_added ada")
	})
}

// Node 2 does not hear that Ada has left. Later it is her channel's heir, and she comes back.
func TestHeirLearnsAnEndThatALostConnectionCarried(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		room, ada := l.atOr(0, 2, "presence-"), l.client(0)
		l.client(1).Enter(room, `{"user_id":"bob"}`)
		ada.Enter(room, `{"user_id":"ada"}`)
		l.reports(0, "channel_occupied", "member_added bob", "member_added ada")
		l.api(0).expect(200, `"connections":2`, "GET", "/apps/shop/connections", "") // all have heard it

		ada.Close()
		l.await(0, room, func(c *channel) bool { return c.Members()["ada"] == nil })
		l.stalls[0][2].begin()
		l.reports(wshub.EndAfter, "member_removed ada")
		l.cut(0, 2)
		l.stalls[0][2].end()
		l.settle(1)
		l.heal()
		l.reports(0)

		l.cut(0, 1, 2)
		l.settle(1, 2)
		l.client(1).Enter(room, `{"user_id":"ada"}`)
		l.reports(10*time.Second, "member_added ada")
	})
}

// No peer has heard of Ada. When her node is back it reaches only node 1, which is then the home of all channels.
func TestUnheardMemberIsRemovedWhileHalfHealed(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		l.visitUnheard()
		l.mend(1, 2)
		eventually(t, "node 1 has all channels", func() bool {
			v := l.mesh[2].view.Load()
			return v.settled && !v.self
		})
		l.reports(10*time.Second, "member_removed ada", "channel_vacated")
	})
}
