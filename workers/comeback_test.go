package workers

import (
	"testing"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
)

// newSingleBench is a node in no cluster.
func newSingleBench(t *testing.T) *bench {
	t.Helper()
	b := &bench{t: t, state: newFakeState(), clock: newSpyClock(), alone: true}
	b.start(nil)
	return b
}

// creditsWith returns what the node asks of queue "q" when the script begins to settle a job.
func (b *bench) creditsWith(settled queue.Delivery) (asked leader.Worker) {
	b.reconciled()
	b.beginSettling(settled.Lease)
	for _, w := range b.state.seen().credits.Workers {
		if w.Name == "reserve/q" {
			asked = w
		}
	}
	b.state.settle(settled.Lease)
	return asked
}

// withNextJob has a script that has just settled its second job. That entry has reserved the third.
func withNextJob(t *testing.T) (b *bench, k *caller, next queue.Delivery) {
	t.Helper()
	b = newSingleBench(t)
	k = b.runner("")
	if asked := b.creditsWith(b.holds(k)); asked.Ahead != 0 {
		t.Fatalf("before the script was ever quick, the node asks for %+v", asked)
	}
	if asked := b.creditsWith(b.holds(k)); asked.Ahead != 1 || asked.Free != 0 {
		t.Fatalf("the node asks for %+v", asked)
	}

	next = b.state.reserve(job("reserve/q", "q", "next"))
	b.reconciled()
	return b, k, next
}

func (b *bench) takesUrgent(k *caller) {
	c := k.reserve("urgent", time.Minute)
	b.state.await(b.t, "a credit", func() bool { return b.state.free("reserve/urgent") == 1 })
	b.state.reserve(job("reserve/urgent", "urgent", "x"))
	get(b.t, c)
}

func TestASettleAsksForTheNextJobOfAQuickScript(t *testing.T) {
	t.Parallel()
	b, k, next := withNextJob(t)
	if a := get(t, k.reserve("urgent", 0)); a.msg != "null" {
		t.Errorf("%+v", a)
	}

	// Its queue has no ready job any more.
	if a := get(t, k.reserve("q", 0)); a.msg != messageOf(next) {
		t.Errorf("%+v", a)
	}
	if asked := b.creditsWith(next); asked.Ahead != 1 || len(b.state.seen().gaveBack) != 0 {
		t.Errorf("the node asks for %+v, and has given back %+v", asked, b.state.seen().gaveBack)
	}
}

func TestAnotherScriptMayTakeTheNextJob(t *testing.T) {
	t.Parallel()
	b, _, next := withNextJob(t)
	if a := get(t, b.runner("").reserve("q", 0)); a.msg != messageOf(next) {
		t.Errorf("%+v", a)
	}
}

func TestTheNextJobGoesBackWithoutAnAttempt(t *testing.T) {
	t.Parallel()
	for name, happens := range map[string]func(*bench, *caller){
		"the script ends":   func(_ *bench, k *caller) { k.c.Close() },
		"the script sleeps": func(b *bench, _ *caller) { b.clock.Advance(ahead.MaxWaitAhead) },
		"the script gets a job of another queue": func(b *bench, k *caller) {
			b.takesUrgent(k)
			b.reconciled()
		},
		"a more urgent job comes": func(b *bench, k *caller) {
			b.state.overtaken.Store(true)
			k.reserve("q", time.Minute)
		},
		"the job is deleted, and reconcile has not heard of it": func(b *bench, k *caller) {
			b.state.change(func() {
				b.state.held[0].Stopping = true
				b.state.applied++
			})
			k.reserve("q", 0)
		},
		"the queue is paused": func(b *bench, k *caller) {
			b.state.paused.Store(true)
			k.reserve("q", 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b, k, next := withNextJob(t)
			happens(b, k)
			b.state.await(t, "it goes back", func() bool { return len(b.state.gaveBack) == 1 })
			if now := b.state.seen(); now.gaveBack[0].Lease != next.Lease || len(now.ends) != 0 {
				t.Errorf("%+v", now)
			}
		})
	}
}

func TestWhenNoJobIsAskedAhead(t *testing.T) {
	t.Parallel()
	grouped := newSingleBench(t)
	grouped.state.grouped.Store(true)
	for name, c := range map[string]struct {
		*bench
		pause time.Duration
	}{"a slow script": {newSingleBench(t), ahead.QuickReturn}, "groups": {grouped, 0}, "a cluster": {newBench(t), 0}} {
		k := c.runner("")
		for range 3 {
			if asked := c.creditsWith(c.holds(k)); asked.Ahead != 0 {
				t.Errorf("%s: the node asks for %+v", name, asked)
			}
			c.clock.Advance(c.pause)
		}
	}
}

// Otherwise the queue would look empty, and a later job could pass the one that goes back.
func TestACallWaitsForTheJobThatGoesBack(t *testing.T) {
	t.Parallel()
	b, k, next := withNextJob(t)
	s := b.state
	s.change(func() { s.slow = true })
	b.takesUrgent(k)
	b.reconciled()
	s.await(t, "it goes back", func() bool { return len(s.gaveBack) == 1 })

	c := k.reserve("q", 0)
	s.await(t, "the call waits, and asks for nothing", func() bool { return s.free("reserve/q") == 0 })
	b.reconciled()
	s.apply(func() {
		s.dropLocked(next.Lease)
		s.ready["q"] = 1
	})
	s.await(t, "it asks", func() bool { return s.free("reserve/q") == 1 })
	again := s.reserve(job("reserve/q", "q", "next"))
	if a := get(t, c); a.msg != messageOf(again) {
		t.Errorf("%+v", a)
	}
}

func TestAnotherKindOfCallWaitsUntilTheNextJobIsBack(t *testing.T) {
	t.Parallel()
	b, k, next := withNextJob(t)
	s := b.state
	s.change(func() { s.slow = true })
	c := k.reserve("q\nlow", 0)
	s.await(t, "it goes back", func() bool { return len(s.gaveBack) == 1 })
	b.reconciled()
	if _, free := s.creditsOf("reserve/q/low"); free > 0 {
		t.Error("it asks for a later job")
	}

	s.apply(func() {
		s.dropLocked(next.Lease)
		s.ready["q"] = 1
	})
	s.await(t, "it asks", func() bool { return s.free("reserve/q/low") == 1 })
	again := s.reserve(job("reserve/q/low", "q", "next"))
	if a := get(t, c); a.msg != messageOf(again) {
		t.Errorf("%+v", a)
	}

	b.reconciled()
	b.runners.mu.Lock()
	defer b.runners.mu.Unlock()
	if b.runners.pending.Expects("reserve/q") {
		t.Error("a call is still expected")
	}
}

func TestAJobForACallThatWaitsIsNotOvertaken(t *testing.T) {
	t.Parallel()
	b, _, _ := withNextJob(t)
	b.clock.Advance(ahead.MaxWaitAhead)
	b.state.await(t, "it goes back", func() bool { return len(b.state.gaveBack) == 1 })
	b.reconciled()

	b.state.overtaken.Store(true)
	b.holds(b.runner(""))
}

func TestACallEndsWhenTheJobThatWentBackIsGone(t *testing.T) {
	t.Parallel()
	b, k, next := withNextJob(t)
	s := b.state
	s.change(func() { s.slow = true })
	b.clock.Advance(ahead.MaxWaitAhead)
	s.await(t, "it goes back", func() bool { return len(s.gaveBack) == 1 })

	c := k.reserve("q", 0)
	s.await(t, "the call waits", func() bool { return s.free("reserve/q") == 0 })
	b.reconciled()
	s.apply(func() { s.dropLocked(next.Lease) })
	if a := get(t, c); a.msg != "null" {
		t.Errorf("%+v", a)
	}
}

func TestAClearFindsTheNextJobInItsQueue(t *testing.T) {
	t.Parallel()
	for _, hasMovedOn := range []bool{false, true} {
		b, k, _ := withNextJob(t)
		if hasMovedOn {
			b.takesUrgent(k)
		}
		b.runners.ReturnAhead(t.Context(), "q")
		if back := b.state.seen().gaveBack; len(back) != 1 {
			t.Errorf("the script has moved on: %t; given back: %+v", hasMovedOn, back)
		}
	}
}

// On a slow disk the script is no longer expected when its ack commits. That entry still reserves the next job.
func TestAClearWaitsForTheJobThatASlowAckHasReserved(t *testing.T) {
	t.Parallel()
	b, k, last := withNextJob(t)
	s := b.state
	get(t, k.reserve("q", 0))
	b.beginSettling(last.Lease)
	b.clock.Advance(ahead.QuickReturn)
	b.reconciled()

	var next queue.Delivery
	s.apply(func() {
		s.slow = true
		s.dropLocked(last.Lease)
		next = s.reserveLocked(job("reserve/q", "q", "next"))
	})
	s.await(t, "it goes back", func() bool { return len(s.gaveBack) == 1 })

	returned := b.runners.recall("reserve/q")
	b.reconciled()
	if returned == nil || wake.Closed(returned) {
		t.Fatal("a clear does not wait")
	}

	s.apply(func() { s.dropLocked(next.Lease) })
	b.reconciled()
	if !wake.Closed(returned) {
		t.Error("a clear still waits")
	}
}
