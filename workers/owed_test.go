package workers

import (
	"os"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
	"pogod/workers/hosts"
	"pogod/workers/owed"
)

// until polls for what gives no signal.
func (b *bench) until(what string, ok func() bool) {
	b.t.Helper()
	for late := time.Now().Add(patience); !ok(); time.Sleep(time.Millisecond) {
		if time.Now().After(late) {
			b.t.Fatalf("timed out: %s", what)
		}
	}
}

// owes waits until the node has n debts.
func (b *bench) owes(n int) {
	b.t.Helper()
	b.until("the number of debts", func() bool { return b.runners.owed.Debts() == n })
}

// beginSettling does what the start of a handler's ack does.
func (b *bench) beginSettling(lease uint64) {
	var before func()
	b.state.change(func() { b.state.settling[lease], before = true, b.state.before[lease] })
	before()
}

func TestEveryEndIsOwedThroughAnOutage(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		cause command.Cause
		end   func(b *bench, k *caller, lease uint64)
	}{
		"interrupted": {command.Interrupted, func(b *bench, k *caller, lease uint64) {
			b.state.change(func() { b.state.freshness = proposer.Overdue })
			b.reconciled()
			k.ended(lease, "interrupted")
		}},
		"unsettled": {command.Unsettled, func(_ *bench, k *caller, _ uint64) { k.next() }},
		"broke":     {command.Broke, func(_ *bench, k *caller, lease uint64) { k.ended(lease, "it threw") }},
		"closed":    {command.Interrupted, func(_ *bench, k *caller, _ uint64) { k.c.Close() }},
		"crashed": {command.Crashed, func(b *bench, k *caller, _ uint64) {
			b.state.change(func() { b.state.how[os.Getpid()] = hosts.Exit{How: "SIGSEGV"} })
			k.c.Close()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newBench(t)
			s := b.state
			k := b.runner("mail")
			d := job("mail", "q", "x")
			d.Timeout = 0
			d = b.deliver(k, d)
			s.change(func() { s.outage = true })
			c.end(b, k, d.Lease)

			for range 20 {
				b.clock.await(t, owed.RepayEvery)
				b.clock.Advance(time.Hour)
			}
			b.clock.await(t, owed.RepayEvery)
			s.change(func() { s.outage = false })
			b.clock.Advance(owed.RepayEvery)
			b.owes(0)
			if ends := s.seen().ends; len(ends) != 1 || ends[0].d.Lease != d.Lease || ends[0].cause != c.cause {
				t.Errorf("%+v", ends)
			}
		})
	}
}

func TestManyDebtsCostOneCallARound(t *testing.T) {
	t.Parallel()
	const jobs, rounds = 2*owed.RepaidAtOnce + 10, 5
	b := newBench(t)
	s := b.state
	s.apply(func() {
		s.outage = true
		for range jobs {
			s.reserveLocked(queue.Delivery{Queue: "q", Worker: "mail", Waited: ahead.MaxAge})
		}
	})
	b.owes(jobs)
	for range rounds {
		b.clock.await(t, owed.RepayEvery)
		b.reconciled()
		b.clock.Advance(owed.RepayEvery)
	}
	b.clock.await(t, owed.RepayEvery)
	s.change(func() {
		if s.outage = false; s.refused != jobs+rounds {
			t.Errorf("%d calls", s.refused)
		}
	})

	b.clock.Advance(owed.RepayEvery)
	b.owes(0)
	if n := len(s.seen().gaveBack); n != jobs {
		t.Errorf("%d were given back", n)
	}
}

func TestDebtEndsWithItsLease(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	k := b.runner("")
	first, second := b.holds(k), b.holds(k)
	s.change(func() { s.outage = true })
	k.c.Close()
	b.owes(2)
	s.apply(func() { s.dropLocked(first.Lease) })
	b.owes(1)

	s.change(func() { s.outage = false })
	b.clock.await(t, owed.RepayEvery)
	b.clock.Advance(owed.RepayEvery)
	b.onlyEnd(second.Lease, command.Interrupted, "the connection that reserved it was closed")
}

// The script goes on after its failed ack. The job must not wait for its time-out.
func TestReservedEndsWhenItsSettlingFails(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	k := b.runner("")
	d, _ := b.holds(k), b.holds(k)
	b.beginSettling(d.Lease)
	b.reconciled()
	if now := s.seen(); now.running != 2 {
		t.Fatalf("it was ended during the call: %+v", now)
	}
	s.apply(func() { s.settling[d.Lease] = false })
	b.onlyEnd(d.Lease, command.Interrupted, "the cluster did not answer its script")
}
