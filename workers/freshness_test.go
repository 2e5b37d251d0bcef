package workers

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm/proposer"
)

// A session that is not freshly confirmed may have ended: its jobs may be another node's.
func TestNothingStartsUnlessTheSessionIsFreshlyConfirmed(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	c := b.runner("mail").next()
	s.await(t, "the credit", func() bool { return s.free("mail") == 1 })
	s.change(func() { s.freshness = proposer.Stale })
	s.opened <- struct{}{}
	s.await(t, "no runner is counted", func() bool { return s.free("mail") == 0 })
	d := s.reserve(job("mail", "q", "x"))
	b.reconciled()
	if now := s.seen(); now.running != 0 {
		t.Fatal("it was started")
	}
	s.change(func() { s.freshness = proposer.Fresh })
	s.opened <- struct{}{}
	if a := get(t, c); a.lease != d.Lease {
		t.Error(a)
	}
}

func TestAJobThatCannotBeStartedIsGivenBack(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	b.runner("mail").next()
	s.change(func() { s.freshness = proposer.Stale })
	d := s.reserve(job("mail", "q", "x"))
	b.clock.await(t, time.Second)
	b.clock.Advance(time.Second)
	s.await(t, "it is given back", func() bool { return len(s.gaveBack) == 1 })
	if now := s.seen(); now.gaveBack[0].Lease != d.Lease || now.running != 0 {
		t.Errorf("%+v", now)
	}
}

// What is seen is older than the confirmation: jobs in it may be long another's.
func TestANodeThatLagsInApplyStartsNothing(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	c := b.runner("mail").next()
	s.await(t, "the credit", func() bool { return s.free("mail") == 1 })
	s.change(func() { s.needs = s.applied + 10 })
	d := s.reserve(job("mail", "q", "x"))
	b.reconciled()
	if now := s.seen(); now.running != 0 {
		t.Fatal("it was started")
	}
	s.apply(func() { s.applied += 10 })
	if a := get(t, c); a.lease != d.Lease {
		t.Error(a)
	}
}

func TestAnOverdueSessionsAttemptsAreInterrupted(t *testing.T) {
	t.Parallel()
	for name, over := range map[string]func(s *fakeState){
		"overdue": func(s *fakeState) { s.freshness = proposer.Overdue },
		"ended":   func(s *fakeState) { s.session = 0 },
	} {
		b := newBench(t)
		s := b.state
		k := b.runner("mail")
		d := b.deliver(k, job("mail", "q", "x"))
		s.change(func() { s.freshness = proposer.Stale })
		s.opened <- struct{}{}
		b.reconciled()
		if now := s.seen(); len(now.interrupts) != 0 {
			t.Error(name, "interrupted while it may still be confirmed")
		}
		s.change(func() { over(s) })
		s.opened <- struct{}{}
		s.await(t, name+": the interrupt", func() bool { return len(s.interrupts) == 1 })
		k.ended(d.Lease, "interrupted")
		b.onlyEnd(d.Lease, command.Interrupted, "its lease was lost")
	}
}

// The next session opens while the state is read, which takes long on a node that catches up.
func TestANewSessionStartsNoJobOfTheOldOne(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	b.runner("mail").next()
	s.await(t, "the credit", func() bool { return s.free("mail") == 1 })
	s.change(func() { s.reopens = true })
	s.reserve(job("mail", "q", "x"))
	s.await(t, "the next session", func() bool { return s.session == 8 })
	b.reconciled()
	if now := s.seen(); now.running != 0 {
		t.Fatal("it was started")
	}
}

// Its lease would end while it runs, and it would be charged as timed out.
func TestAJobThatWaitedWhileTheNodeStoodStillIsGivenBack(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	b.runner("mail").next()
	s.await(t, "the credit", func() bool { return s.free("mail") == 1 })
	s.change(func() { s.freshness = proposer.Stale })
	s.reserve(job("mail", "q", "x"))
	b.reconciled()

	b.clock.Step(9 * time.Second) // no timer has fired yet, and no entry is applied
	s.change(func() { s.freshness = proposer.Fresh })
	b.reconciled()
	s.await(t, "its fate", func() bool { return len(s.gaveBack)+len(s.running) > 0 })
	if s.seen().running != 0 {
		t.Error("it was started")
	}
}

func TestASingleNodeGivesBackWhatItReservedBeforeItStoodStill(t *testing.T) {
	t.Parallel()
	// Its time-out is 90 s, and its lease 95 s.
	for written, started := range map[time.Duration]int{6 * time.Second: 1, 49 * time.Second: 1, 50 * time.Second: 0} {
		b := &bench{t: t, state: newFakeState(), clock: newSpyClock(), alone: true}
		b.start(nil)
		s := b.state
		b.runner("mail").next()
		s.await(t, "the credit", func() bool { return s.free("mail") == 1 })

		d := job("mail", "q", "x")
		d.ReservedAt = b.clock.Now().Add(-written).UnixMilli()
		s.reserve(d)
		s.await(t, "its fate", func() bool { return len(s.gaveBack)+len(s.running) > 0 })
		if got := s.seen().running; got != started {
			t.Errorf("its entry took %s, and %d jobs have started", written, got)
		}
	}
}
