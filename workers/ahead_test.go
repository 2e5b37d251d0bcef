package workers

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/ahead"
	"pogod/workers/owed"
)

// aheadBench has one runner that has done short jobs, and runs another.
func aheadBench(t *testing.T) (b *bench, k *caller, running queue.Delivery) {
	t.Helper()
	b = newBench(t, Worker{Name: "mail", Queues: []string{"q"}, WorkAhead: true})
	k = b.runner("mail")
	for range 50 {
		b.state.settle(b.deliver(k, job("mail", "q", "short")).Lease)
	}
	return b, k, b.deliver(k, job("mail", "q", "running"))
}

func (b *bench) wantAhead(n int) {
	b.t.Helper()
	b.reconciled()
	if got := b.state.seen().credits.Workers[0].Ahead; got != n {
		b.t.Errorf("it asks for %d jobs ahead, want %d", got, n)
	}
}

func (k *caller) ackAsync(lease uint64) (ack posted) {
	k.b.t.Helper()
	if err := k.c.Send(link.Request(nil, link.AckAsync).Int(int64(lease))); err != nil {
		k.b.t.Fatal(err)
	}
	s := k.b.state
	s.await(k.b.t, "the ack", func() bool { return len(s.posted) == 1 })
	s.change(func() { ack, s.posted = s.posted[0], nil })
	return ack
}

func TestJobsAheadAreBounded(t *testing.T) {
	t.Parallel()
	b, _, _ := aheadBench(t)
	b.wantAhead(ahead.MaxJobs)
	b.state.reserve(job("mail", "q", "small"))
	b.wantAhead(ahead.MaxJobs - 1)
	b.state.reserve(job("mail", "q", strings.Repeat("x", ahead.MaxBytes)))
	b.wantAhead(0)
}

func TestJobsBehindALongOneGoBackTogether(t *testing.T) {
	t.Parallel()
	b, k, long := aheadBench(t)
	s := b.state
	for range 2 {
		s.reserve(job("mail", "q", "behind"))
		b.reconciled()
		if n := len(s.seen().gaveBack); n > 0 {
			t.Fatal(n, "went back early")
		}
		b.clock.Advance(ahead.MaxWaitAhead / 2)
	}
	b.wantAhead(0)
	s.await(t, "both go back", func() bool { return len(s.gaveBack) == 2 })

	b.clock.Advance(time.Second)
	s.settle(long.Lease)
	b.deliver(k, job("mail", "q", "next"))
	b.wantAhead(0)
}

// The runner asks before reconcile has heard of the change.
func TestNoJobAheadStartsInAQueueThatWasStopped(t *testing.T) {
	t.Parallel()
	for _, stop := range []func(*fakeState){
		func(s *fakeState) { s.paused.Store(true) }, func(s *fakeState) { s.gate.Store(&queue.Gate{}) },
	} {
		b, k, running := aheadBench(t)
		s := b.state
		s.settle(running.Lease)
		s.reserve(job("mail", "q", "ahead"))
		b.reconciled()
		stop(s)
		k.next()
		s.await(t, "it goes back", func() bool { return len(s.gaveBack) == 1 && len(s.running) == 0 })
	}
}

func TestOwedAcksAreBounded(t *testing.T) {
	t.Parallel()
	b, k, running := aheadBench(t)
	for acks := 1; acks <= owed.MaxAcks; acks++ {
		k.ackAsync(running.Lease)
		b.state.settle(running.Lease) // but the node does not hear of it
		running = b.state.reserve(job("mail", "q", "x"))
		if a := k.call(); strings.HasSuffix(a.msg, `"ahead":true}`) != (acks < owed.MaxAcks) {
			t.Fatalf("with %d acks owed: %+v", acks, a)
		}
	}
}

func TestAStopWaitsForAcksAndGivesBackWhatComesLate(t *testing.T) {
	t.Parallel()
	b, k, running := aheadBench(t)
	s := b.state
	s.reserve(job("mail", "q", "ahead"))
	b.reconciled()
	ack := k.ackAsync(running.Lease)
	if ack.when != command.Soon {
		t.Error("the ack hurries, although the next job is here")
	}
	k.ended(running.Lease, "")

	soon, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if b.runners.Drain(soon) {
		t.Error("idle while an ack is owed")
	}
	ack.commit()
	b.runners.Drain(t.Context())

	s.change(func() { s.onTheirWay = []queue.Delivery{job("mail", "q", "late")} })
	b.stop()
	if n := len(s.seen().gaveBack); n != 2 {
		t.Error(n, "jobs were given back")
	}
}

func TestAListOfDeliveriesFitsItsCallAndItsAnswer(t *testing.T) {
	t.Parallel()
	for payload, want := range map[string]int{"small": 3, strings.Repeat("\x00", 1<<20): 2} {
		b := newBench(t)
		s, k, answered := b.state, b.runner("mail"), make(chan []byte, 1)
		go func() { // ended by the answer
			_, body, _ := k.c.Call(link.Request(nil, link.ReserveMany).String("q").Int(1000).Int(3))
			answered <- body
		}()
		s.await(t, "three credits", func() bool { return s.free("reserve/q") == 3 })
		s.apply(func() {
			for range 4 {
				s.reserveLocked(job("reserve/q", "q", payload))
			}
		})

		var got []message
		if err := json.Unmarshal(<-answered, &got); len(got) != want || err != nil {
			t.Errorf("%d jobs, want %d: %v", len(got), want, err)
		}
		s.await(t, "the rest goes back", func() bool { return len(s.gaveBack) == 4-want })
	}
}

func TestNoJobOvertakesThoseThatGoBack(t *testing.T) {
	t.Parallel()
	b, k, long := aheadBench(t)
	s := b.state
	s.change(func() { s.slow = true })
	first := s.reserve(job("mail", "q", "first"))
	b.reconciled()
	b.clock.Advance(ahead.MaxWaitAhead)
	b.reconciled()

	s.settle(long.Lease)
	k.next()
	var second queue.Delivery
	s.apply(func() { // the node sees both at once
		second = s.reserveLocked(job("mail", "q", "second"))
		s.dropLocked(first.Lease)
	})
	s.await(t, "the second goes back too", func() bool { return len(s.gaveBack) == 2 && s.free("mail") == 0 })
	s.apply(func() { s.dropLocked(second.Lease) })
	s.await(t, "it asks again", func() bool { return s.free("mail") == 1 })
}

func TestAStopGivesUpTheAcksOfALostSession(t *testing.T) {
	t.Parallel()
	b, k, running := aheadBench(t)
	k.ackAsync(running.Lease)
	k.ended(running.Lease, "")
	b.state.apply(func() { b.state.session = 0 })

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if !b.runners.Drain(ctx) {
		t.Error("it still waits")
	}
}
