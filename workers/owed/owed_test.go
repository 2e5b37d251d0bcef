package owed

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/proposer"
)

// fakeQueue counts the tries to end an attempt, and those that were committed.
type fakeQueue struct {
	outage, hangs    atomic.Bool
	tries, committed atomic.Int64
	fault            error // is returned in place of an OwedError
}

func (q *fakeQueue) try(ctx context.Context) (released bool, err error) {
	q.tries.Add(1)
	if q.hangs.Load() {
		<-ctx.Done()
	}

	switch {
	case q.fault != nil:
		return false, q.fault
	case q.outage.Load():
		return false, &client.OwedError{Err: command.ErrNotTaken, Again: q.try}
	}
	q.committed.Add(1)
	return true, nil
}

func (q *fakeQueue) End(ctx context.Context, _ *queue.Delivery, _ command.Cause, _ string) (bool, error) {
	return q.try(ctx)
}

func (q *fakeQueue) GiveBack(ctx context.Context, _ *queue.Delivery) error {
	_, err := q.try(ctx)
	return err
}

// withLedger runs a test in a bubble, with a ledger that has observed so many jobs.
func withLedger(t *testing.T, jobs int, test func(*testing.T, *Ledger, *fakeQueue, []queue.Delivery)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		q := &fakeQueue{}
		l := New(Config{Queue: q, Timeout: time.Hour, Clock: clock.System(), Log: slog.New(slog.DiscardHandler)})
		defer l.Close()

		reserved := make([]queue.Delivery, jobs)
		for i := range reserved {
			reserved[i].Lease = uint64(i + 1)
		}
		l.Observe(reserved, proposer.Fresh)
		test(t, l, q, reserved)
	})
}

// passRounds lets the bubble's time pass for so many rounds of tries.
func passRounds(n time.Duration) {
	time.Sleep(n * RepayEvery)
	synctest.Wait()
}

func TestACommittedEndIsNotOwed(t *testing.T) {
	withLedger(t, 2, func(t *testing.T, l *Ledger, q *fakeQueue, reserved []queue.Delivery) {
		released := l.End(t.Context(), &reserved[0], command.Broke, "it threw")
		l.GiveBack(&reserved[1])
		passRounds(3)
		if !released || l.Debts() != 0 || q.tries.Load() != 2 {
			t.Errorf("released: %v, %d debts, %d tries", released, l.Debts(), q.tries.Load())
		}
	})
}

func TestAnOutageCostsOneTryARoundAndThenAllIsPaid(t *testing.T) {
	const jobs = 2*RepaidAtOnce + 10
	withLedger(t, jobs, func(t *testing.T, l *Ledger, q *fakeQueue, reserved []queue.Delivery) {
		q.outage.Store(true)
		l.End(t.Context(), &reserved[0], command.Broke, "it threw")
		for i := 1; i < jobs; i++ {
			l.GiveBack(&reserved[i])
		}
		passRounds(5)
		if l.Debts() != jobs || q.tries.Load() != jobs+5 {
			t.Errorf("%d debts after %d tries", l.Debts(), q.tries.Load())
		}

		q.outage.Store(false)
		passRounds(1)
		if l.Debts() != 0 || q.committed.Load() != jobs {
			t.Errorf("%d debts are left, and %d were paid", l.Debts(), q.committed.Load())
		}
	})
}

func TestNothingIsOwedForALeaseThatIsGone(t *testing.T) {
	withLedger(t, 3, func(t *testing.T, l *Ledger, q *fakeQueue, reserved []queue.Delivery) {
		q.outage.Store(true)
		l.GiveBack(&reserved[0]) // its lease goes afterwards
		l.Observe(reserved[2:], proposer.Fresh)
		l.GiveBack(&reserved[1]) // its lease has gone before
		l.GiveBack(&reserved[2])
		if n := l.Debts(); n != 1 {
			t.Errorf("%d debts", n)
		}
	})
}

func TestAnErrorThatCannotBeRepeatedIsNotOwed(t *testing.T) {
	withLedger(t, 1, func(t *testing.T, l *Ledger, q *fakeQueue, reserved []queue.Delivery) {
		q.fault = errors.New("broken")
		l.GiveBack(&reserved[0])
		if n := l.Debts(); n != 0 {
			t.Errorf("%d debts", n)
		}
	})
}

func TestCloseEndsATryThatHangs(t *testing.T) {
	withLedger(t, 1, func(t *testing.T, l *Ledger, q *fakeQueue, reserved []queue.Delivery) {
		q.outage.Store(true)
		l.GiveBack(&reserved[0])
		q.hangs.Store(true)
		passRounds(1)

		began := time.Now()
		l.Close()
		if took := time.Since(began); took > 0 || q.tries.Load() != 2 {
			t.Errorf("Close took %s, after %d tries", took, q.tries.Load())
		}
	})
}

func TestAcksAreBounded(t *testing.T) {
	withLedger(t, 1, func(t *testing.T, l *Ledger, _ *fakeQueue, reserved []queue.Delivery) {
		acks := 0
		for ; acks <= MaxAcks && l.HasRoomForAck(); acks++ {
			l.BeginAck()
		}
		l.EndAck(&reserved[0], command.ErrNotTaken)
		if acks != MaxAcks || !l.HasRoomForAck() {
			t.Errorf("%d acks were owed, and one that has failed leaves room: %v", acks, l.HasRoomForAck())
		}
	})
}

func TestTheWaitForAcksEndsWithTheLastOrWithTheSession(t *testing.T) {
	withLedger(t, 1, func(t *testing.T, l *Ledger, _ *fakeQueue, reserved []queue.Delivery) {
		over, cancel := context.WithCancel(t.Context())
		cancel()
		if !l.WaitForAcks(over) {
			t.Error("it waits without an ack")
		}

		for _, end := range []func(){
			func() { l.EndAck(&reserved[0], nil) },
			func() { l.Observe(reserved, proposer.Overdue) },
		} {
			l.BeginAck()
			l.Observe(reserved, proposer.Stale)
			if l.WaitForAcks(over) {
				t.Error("it does not wait for an ack")
			}
			time.AfterFunc(time.Second, end)
			if !l.WaitForAcks(t.Context()) {
				t.Error("it has given up")
			}
		}
	})
}
