package mesh

import (
	"fmt"
	"testing"
	"time"

	"pogod/wshub"
)

// Only node 1 hears that Ada has come to node 0, which then is lost for good. The heir of her channel is node 2.
func TestHeirLearnsWhatOnlyTheThirdNodeHeard(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newHooked(t)
		room := l.atOr(0, 2, "presence-")
		l.stopWriter(0, 2)
		l.client(0).Enter(room, `{"user_id":"ada"}`)
		l.reports(0, "channel_occupied", "member_added ada")
		l.remembers(1, 2)

		l.cut(0, 1, 2)
		l.settle(1, 2)
		l.remembers(2, 2)
		l.reports(10*time.Second, "member_removed ada", "channel_vacated")
	})
}

// remembers waits until a node knows of so many facts that hold.
func (l *lan) remembers(node, facts int) {
	l.t.Helper()
	eventually(l.t, "the node has heard the reports", func() bool {
		return len(l.mesh[node].ledger.reported()) == facts
	})
}

// The others report that Ada has left, and forget that over later ends. Her node must still report her when it is back.
func TestPartitionWithMoreEndsThanAreRemembered(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		const limit = 16
		l := newReceiver(t, wshub.Config{MaxPendingBytes: limit * wshub.EndingCost})
		ada, room := l.openTab(2, "ada"), l.at(2, "presence-")
		ada.visit(room)
		l.awaitTruth([]*tab{ada})

		l.isolate()
		gone := func() bool { l.hurry(); return len(l.mesh[0].ledger.reported())+len(l.mesh[1].ledger.reported()) == 0 }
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
		for _, m := range l.mesh {
			m.ledger.mu.Lock()
			if n := len(m.ledger.latest); n > limit+2 {
				t.Errorf("a node keeps %d stamps", n)
			}
			m.ledger.mu.Unlock()
		}
	})
}

// Another node, whose clock is ahead, has reported that the channel is vacant.
func TestReportSortsAfterOneFromAClockThatIsAhead(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newReceiver(t, wshub.Config{})
		name, ahead := l.at(0, "a"), l.clock.Now().Add(time.Hour).UnixMilli()
		l.mesh[0].ledger.learn(fact{app: l.mesh[0].apps["shop"], channel: name}, false, wshub.Stamp(ahead<<16))

		l.client(0, name)
		eventually(t, "it is reported", func() bool { return len(l.reports()) > 0 })
		if at := l.hooks[0].Time; at <= ahead {
			t.Errorf("time_ms is %d, and that of the report before it %d", at, ahead)
		}
	})
}
