package workers

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
)

// waitFor lets a new connection wait for up to most jobs of queue "q".
func waitFor(all *reservers, most int) *runner {
	c := connOf(1)
	res := all.beginCall(c)
	res.waiting = &runner{conn: c, worker: "reserve/q", waiting: true, reserver: res}
	res.most = most
	res.timer = clock.NewFake(time.Time{}).AfterFunc(time.Hour, func() {})
	return res.waiting
}

func TestCallsForTheSameQueuesAreOneWorker(t *testing.T) {
	t.Parallel()
	all, pending := newReservers(), ahead.New(ahead.Config{})
	waitFor(&all, 0)
	waitFor(&all, 3)
	d := &queue.Delivery{Worker: "reserve/q"}

	credits := all.appendCredits(nil, pending, time.Time{})
	if len(credits) != 1 || credits[0].Free != 4 || !credits[0].Batches || all.callHasEnded(d, time.Time{}) {
		t.Errorf("%+v", credits)
	}

	ended := all.endCalls()
	if len(ended) != 2 || len(all.appendCredits(nil, pending, time.Time{})) != 0 || !all.callHasEnded(d, time.Time{}) {
		t.Errorf("%d calls have ended, and some still count", len(ended))
	}
}

func TestAHeldJobCountsUntilItsScriptSettlesIt(t *testing.T) {
	t.Parallel()
	all := newReservers()
	r := waitFor(&all, 0)
	large := queue.Delivery{Lease: 1, Payload: make([]byte, maxHeldByConnection.bytes)}
	a := &attempts.Attempt{Delivery: large, Owner: r}
	r.running = a

	all.hold(r)
	refusal := all.refusal(r.reserver, 0)
	if refusal == nil || !strings.HasPrefix(refusal.why, "this script holds 1 unsettled jobs with 32 MiB") {
		t.Errorf("%+v", refusal)
	}

	all.uncount(r)
	all.dropSettled(a)
	if all.refusal(r.reserver, 0) != nil || all.holding != (holding{}) || r.reserver.onlyJob().Lease != 1 {
		t.Errorf("the node holds %+v, and the script %+v", all.holding, r.reserver)
	}
}
