package queue_test

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// outlive returns the delivery of a script whose session has ended.
func (q remoteQueue) outlive(o command.Options) *queue.Delivery {
	session := q.OpenSession()
	q.push(o)
	q.do(command.Command{Op: command.Reserve, Session: session, Worker: "reserve/q", Count: 1})
	d := &q.Newer(session, 0)[0]
	q.EndSession(session)
	return d
}

func TestAJobOutlivesItsSessionFromLevel7(t *testing.T) {
	t.Parallel()
	for _, level := range []uint64{6, 7} {
		q := newRemoteQueue(t, queue.Limits{})
		q.Level = level
		d := q.outlive(command.Options{})
		q.Restart()
		if isAcked := q.call(command.Ack, d); isAcked != (level == 7) {
			t.Errorf("level %d: the ack is accepted: %v", level, isAcked)
		}
		q.Check()
	}
}

func TestAnOutlivedJobWithoutATimeOutReturnsAfterAnHour(t *testing.T) {
	t.Parallel()
	const year = 365 * 24 * time.Hour
	for _, isTouched := range []bool{false, true} {
		q := newRemoteQueue(t, queue.Limits{})
		if isTouched {
			touch := queuetest.Settle(command.Touch, q.outlive(command.Options{}))
			touch.Delay = uint64(year.Milliseconds())
			q.Apply(touch)
		} else {
			q.outlive(command.Options{Timeout: year})
		}

		q.pass(59 * time.Minute)
		before := q.Stats("q").Gauges.Ready
		q.pass(time.Minute)
		if after := q.Stats("q").Gauges.Ready; before != 0 || after != 1 {
			t.Errorf("touched: %v: %d are ready before the hour, and %d after it", isTouched, before, after)
		}
	}
}

func TestAnOutlivedLeaseTakesItsPlaceAmongTheRemoteOnes(t *testing.T) {
	t.Parallel()
	q := newRemoteQueue(t, queue.Limits{})
	session := q.OpenSession()
	for range 3 {
		q.push(command.Options{})
		q.do(command.Command{Op: command.Reserve, Session: session, Worker: "reserve/q", Count: 1})
		q.push(command.Options{})
		q.take()
	}
	q.EndSession(session)

	var leases []uint64
	for _, d := range q.State.Remote().All() {
		leases = append(leases, d.Lease)
	}
	if len(leases) != 6 || !slices.IsSorted(leases) {
		t.Errorf("the leases are %v", leases)
	}
}
