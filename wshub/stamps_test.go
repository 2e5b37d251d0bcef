package wshub

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

// Only node 1 hears that Ada has come to node 0, which then is lost for good. The heir of her channel is node 2.
func TestHeirLearnsWhatOnlyTheThirdNodeHeard(t *testing.T) {
	t.Parallel()
	l := newHooked(t)
	room := l.atOr(0, 2, "presence-")
	l.stopWriter(0, 2)
	l.client(0).enter(room, `{"user_id":"ada"}`)
	l.reports(0, "channel_occupied", "member_added ada")
	l.remembers(1, 2)

	l.cut(0, 1, 2)
	l.settle(1, 2)
	l.remembers(2, 2)
	l.reports(10*time.Second, "member_removed ada", "channel_vacated")
}

// remembers waits until a node knows of so many facts that hold.
func (l *lan) remembers(node, facts int) {
	l.t.Helper()
	eventually(l.t, "the node has heard the reports", func() bool { return len(l.hub[node].hooks.facts()) == facts })
}

// The others report that Ada has left, and forget that over later ends. Her node must still report her when it is back.
func TestPartitionWithMoreEndsThanAreRemembered(t *testing.T) {
	t.Parallel()
	const limit = 16
	l := newReceiver(t, Config{MaxPendingBytes: limit * endingCost})
	ada, room := l.openTab(2, "ada"), l.at(2, "presence-")
	ada.visit(room)
	l.awaitTruth([]*tab{ada})

	l.isolate()
	gone := func() bool { l.hurry(); return len(l.hub[0].hooks.facts())+len(l.hub[1].hooks.facts()) == 0 }
	eventually(t, "Ada has left", gone)
	bob := l.openTab(0, "bob")
	for i := range limit {
		bob.visit(fmt.Sprint("presence-other-", i))
	}
	l.remembers(0, 2*limit)
	for other := range bob.rooms {
		bob.leave(other)
	}
	eventually(t, "Bob has left", gone)

	l.heal()
	l.awaitTruth([]*tab{ada})
	for _, h := range l.hub {
		h.hooks.mu.Lock()
		if n := len(h.hooks.latest); n > limit+2 {
			t.Errorf("a node keeps %d stamps", n)
		}
		h.hooks.mu.Unlock()
	}
}

// Another node, whose clock is ahead, has reported that the channel is vacant.
func TestReportSortsAfterOneFromAClockThatIsAhead(t *testing.T) {
	t.Parallel()
	l := newReceiver(t, Config{})
	name, ahead := l.at(0, "a"), l.clock.Now().Add(time.Hour).UnixMilli()
	l.hub[0].hooks.learn(fact{app: l.hub[0].apps["shop"], channel: name}, false, stampAt(ahead, 0))

	l.client(0, name)
	eventually(t, "it is reported", func() bool { return len(l.reports()) > 0 })
	if at := l.hooks[0].Time; at <= ahead {
		t.Errorf("time_ms is %d, and that of the report before it %d", at, ahead)
	}
}

// A node that is cut off cannot push. What it reported before must not get the time of what it reports afterwards.
func TestWebhookThatWaitsKeepsItsTime(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{Apps: []App{hookedApp()}}) // nothing pushes
	w, begin := l.hub[0].hooks, l.clock.Now().UnixMilli()
	for range 2 {
		w.report(l.hub[0].apps["shop"], hookEvent{Name: hookOccupied, Channel: "a"})
		l.pass(10 * time.Second)
	}

	var times []int64
	for _, hook := range w.unpushed {
		times = append(times, hook.Time-begin)
	}
	if !slices.Equal(times, []int64{0, 10_000}) {
		t.Error(times)
	}
}
