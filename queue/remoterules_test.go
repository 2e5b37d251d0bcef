package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// remoteQueue is the queue "q", with the calls of remote workers.
type remoteQueue struct {
	*queuetest.Machine
	session uint64
}

// fromLevel5 requires that something holds at level 5, and that level 4 keeps its former rule.
func fromLevel5(t *testing.T, what string, limits queue.Limits, holds func(remoteQueue) bool) {
	t.Helper()
	for _, level := range []uint64{4, 5} {
		q := newRemoteQueue(t, limits)
		q.Level = level
		if got := holds(q); got != (level == 5) {
			t.Errorf("level %d: %s: %v", level, what, got)
		}
		q.Check()
	}
}

func newRemoteQueue(t *testing.T, limits queue.Limits) remoteQueue {
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute, Limits: limits})
	return remoteQueue{m, m.OpenSession()}
}

func (q remoteQueue) do(c command.Command) command.Result {
	c.Queue = "q"
	return q.Apply(&c)
}

func (q remoteQueue) push(o command.Options) command.Result {
	return q.do(command.Command{Op: command.Push, Options: o.Encode()})
}

// offer returns nil if no job may go.
func (q remoteQueue) offer() *queue.Delivery {
	before := q.Counter
	if q.do(command.Command{Op: command.Reserve, Session: q.session, Worker: "offer/q", Count: 1}).Count == 0 {
		return nil
	}
	return &q.Newer(q.session, before)[0]
}

func (q remoteQueue) call(op command.Op, d *queue.Delivery) (accepted bool) {
	return q.Apply(queuetest.Settle(op, d)).Code == command.Accepted
}

func (q remoteQueue) take() *queue.Delivery {
	d := q.offer()
	d.Lease = q.Apply(queuetest.Settle(command.Accept, d)).NewLease()
	return d
}

// lapse returns a delivery whose lease has run out. Its job expires within an hour.
func (q remoteQueue) lapse() *queue.Delivery {
	q.push(command.Options{Expires: time.Hour})
	d := q.take()
	q.pass(2 * time.Minute)
	return d
}

func (q remoteQueue) pass(d time.Duration) { q.Tick(q.Now + d.Milliseconds()) }

func TestAnOfferThatGoesBackCostsNoTurn(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"a", ""} {
		fromLevel5(t, "the same job is next", queue.Limits{}, func(q remoteQueue) bool {
			q.push(command.Options{Group: first})
			q.push(command.Options{Group: "b"})
			d := q.offer()
			q.Restart()
			q.call(command.Release, d)
			return q.offer().Job == d.Job
		})
	}
}

func (q remoteQueue) ackForNext(d *queue.Delivery) command.Result {
	return q.do(command.Command{Op: command.Ack, Job: d.Job, Lease: d.Lease, Key: "q"})
}

func TestAJobThatItsWorkerGivesBackCostsNoTurn(t *testing.T) {
	t.Parallel()
	q := newRemoteQueue(t, queue.Limits{})
	for _, group := range []string{"a", "b", "c"} {
		q.push(command.Options{Group: group})
	}

	next := q.ackForNext(q.take())
	q.Restart()
	q.do(command.Command{Op: command.Release, Job: next.Job, Lease: next.NewLease(), Cause: command.Unstarted})
	if d := q.offer(); d.Job != next.Job || d.Attempts != 1 {
		t.Errorf("job %s was given back, and the next is %+v", next.Job, d)
	}
	q.Check()
}

func TestAnAckAcceptsNoJobThatRunsAtMostOnce(t *testing.T) {
	t.Parallel()
	for _, group := range []string{"a", ""} {
		q := newRemoteQueue(t, queue.Limits{})
		q.push(command.Options{Group: group})
		q.push(command.Options{Group: group, AtMostOnce: true})
		q.push(command.Options{Group: group})

		if r := q.ackForNext(q.take()); r != (command.Result{Code: command.Accepted}) {
			t.Errorf("group %q: the ack answers %+v", group, r)
		}
		q.Check()
	}
}

func TestRatesCountStartsAndNotOffers(t *testing.T) {
	t.Parallel()
	rate := queue.Rate{Count: 2, Per: time.Second, Burst: 2}
	for _, limits := range []queue.Limits{{Rate: rate}, {GroupRate: rate}} {
		fromLevel5(t, "only the burst starts after a stall", limits, func(q remoteQueue) bool {
			var offers []*queue.Delivery
			for range 4 {
				q.push(command.Options{Group: "a"})
				offers = append(offers, q.offer())
				q.pass(time.Second)
			}
			for _, d := range offers {
				q.Restart()
				q.call(command.Accept, d)
			}
			return q.State.Remote().Len() == 2 && len(q.Reserve("q", q.session, 1)) == 0
		})

		fromLevel5(t, "a declined offer uses none of the burst", limits, func(q remoteQueue) bool {
			q.push(command.Options{Group: "a"})
			q.push(command.Options{Group: "a"})
			q.take()
			q.call(command.Release, q.offer())
			return q.offer() != nil
		})
	}
}

func TestAcceptChecksWhatHasChangedSinceTheOffer(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(remoteQueue){
		"pause":      func(q remoteQueue) { q.do(command.Command{Op: command.Pause}) },
		"group hold": func(q remoteQueue) { q.do(command.Command{Op: command.Pause, Key: "a", Delay: 1}) },
		"expiry":     func(q remoteQueue) { q.pass(time.Second) },
		"hold": func(q remoteQueue) {
			q.push(command.Options{})
			d := q.take()
			q.do(command.Command{Op: command.Postpone, Job: d.Job, Lease: d.Lease, Holds: command.HoldsQueue, Delay: 1})
		},
	} {
		fromLevel5(t, "the offer goes back after its "+name, queue.Limits{}, func(q remoteQueue) bool {
			q.push(command.Options{Group: "a", Expires: time.Second})
			d := q.offer()
			change(q)
			return !q.call(command.Accept, d) && q.Stats("q").Gauges.Reserved == 0
		})
	}
}

func TestALateAckCountsOnce(t *testing.T) {
	t.Parallel()
	for name, meanwhile := range map[string]func(remoteQueue){
		"waits":      func(remoteQueue) {},
		"is offered": func(q remoteQueue) { q.offer() },
		"has come back from a node": func(q remoteQueue) {
			q.Apply(q.Reserve("q", q.session, 1)[0].Release(command.Unstarted, ""))
		},
	} {
		fromLevel5(t, "it completes a job that "+name, queue.Limits{}, func(q remoteQueue) bool {
			d := q.lapse()
			meanwhile(q)
			q.Restart()
			counts := !q.call(command.Fail, d) && q.call(command.Ack, d) && !q.call(command.Ack, d)
			return counts && q.Stats("q").Gauges == queue.Gauges{}
		})
	}
}

func TestALateAckIsRefused(t *testing.T) {
	t.Parallel()
	for name, meanwhile := range map[string]func(remoteQueue){
		"another accept":       func(q remoteQueue) { q.take() },
		"a start on a node":    func(q remoteQueue) { q.Reserve("q", q.session, 1) },
		"a whole next attempt": func(q remoteQueue) { q.call(command.Postpone, q.take()) },
		"a failure":            func(q remoteQueue) { q.pass(time.Hour) },
		"a deletion":           func(q remoteQueue) { q.do(command.Command{Op: command.Delete, Job: q.offer().Job}) },
		"a restore":            func(q remoteQueue) { q.OK(q.State.EndSessions(q.Env())) },
	} {
		q := newRemoteQueue(t, queue.Limits{})
		d := q.lapse()
		meanwhile(q)
		q.Restart()
		if q.call(command.Ack, d) {
			t.Errorf("it has counted after %s", name)
		}
	}
}

func TestACancelledJobSwallowsNoPush(t *testing.T) {
	t.Parallel()
	fromLevel5(t, "the new job gets the key, and keeps it", queue.Limits{}, func(q remoteQueue) bool {
		unique := command.Options{UniqueKey: "k"}
		q.push(unique)
		old := q.take()
		q.do(command.Command{Op: command.Delete, Job: old.Job})

		next := q.push(unique)
		q.call(command.Ack, old)
		return !next.Duplicate && q.push(unique).Job == next.Job
	})
}

func TestASignalIsNewerThanTheAttemptAfterAnExpiredWait(t *testing.T) {
	t.Parallel()
	fromLevel5(t, "it is newer", queue.Limits{}, func(q remoteQueue) bool {
		q.push(command.Options{Expires: time.Second})
		d := q.take()
		q.do(command.Command{Op: command.WaitFor, Job: d.Job, Lease: d.Lease, Step: "paid", Delay: 60_000})
		q.pass(time.Second)
		q.do(command.Command{Op: command.RetryFailed, Job: d.Job})

		d = q.take()
		q.do(command.Command{Op: command.Signal, Job: d.Job, Step: "paid", Payload: []byte("1")})
		steps, err := q.State.StepsOf(q.Tx(), queuetest.Settle(command.WaitFor, d))
		q.OK(err)
		return steps[0].IsNewerThan(d.Lease)
	})
}
