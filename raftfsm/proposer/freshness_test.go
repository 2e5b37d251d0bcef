package proposer_test

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

const ttl = 6 * time.Second

// withSession returns a proposer whose session is to be confirmed, just opened. Its first batch has landed, as an entry
// that every state has.
func withSession(t *testing.T) *proposerBench {
	t.Helper()
	b := prepareWith(t, 0, proposer.Config{SessionTTL: ttl})
	<-b.Confirmed()
	b.batch().appliedAs(0)
	<-b.Confirmed()
	b.AwaitLanding()
	return b
}

// A new session says nothing about the state, until its first batch is applied there.
func TestAStateIsCurrentOnceItHasTheSessionsFirstEntry(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{SessionTTL: ttl})
	<-b.Confirmed()
	if b.IsCurrent(math.MaxUint64) {
		t.Error("current before the cluster has said how far it is")
	}

	b.batch().appliedAs(20) // without a tick of the clock
	<-b.Confirmed()
	if b.IsCurrent(19) || !b.IsCurrent(20) {
		t.Error("current at entries 19 and 20:", b.IsCurrent(19), b.IsCurrent(20))
	}
	b.tick(ttl / 2)
	if b.IsCurrent(20) {
		t.Error("current though nothing confirms the session")
	}
}

// tick moves the clock in steps that no stall is seen in.
func (b *proposerBench) tick(d time.Duration) {
	for ; d > 0; d -= 500 * time.Millisecond {
		b.clock.Advance(min(d, 500*time.Millisecond))
		b.Freshness(b.Session(), 0)
	}
}

func (b *proposerBench) wantFreshness(applied uint64, want proposer.Freshness) {
	b.t.Helper()
	if got := b.Freshness(b.Session(), applied); got != want {
		b.t.Errorf("freshness %d at entry %d, want %d", got, applied, want)
	}
}

func TestASilentSessionIsKeptAlive(t *testing.T) {
	t.Parallel()
	synctest.Test(t, silentSessionIsKeptAlive)
}

func silentSessionIsKeptAlive(t *testing.T) {
	b := withSession(t)
	silence := func() {
		for range 2 {
			synctest.Wait() // the last batch has landed, and the last tick is dealt with
			b.clock.Advance(ttl / 12)
		}
	}

	for i := range 5 {
		silence()
		x := b.batch()
		if len(x.commands) != 0 || x.Number != uint64(i+2) {
			t.Errorf("%+v", x)
		}
		x.appliedAs(uint64(10 + i))
		<-b.Confirmed()
	}
	// Without a leader it goes on asking, and is confirmed as soon as there is one.
	silence()
	b.batch().answer(nil, proposer.ErrNotSent)
	b.paused(1)
	b.batch().appliedAs(20)
	<-b.Confirmed()
	b.wantFreshness(20, proposer.Fresh)
	synctest.Wait()
	b.Nudge()
	b.batch().applied()
}

func TestAConfirmationCountsFromWhenItWasSent(t *testing.T) {
	t.Parallel()
	b := withSession(t)
	a := b.propose("a", 0)
	x := b.batch()
	b.tick(ttl/2 - time.Millisecond)
	b.wantFreshness(0, proposer.Fresh) // of the opening
	x.appliedAs(7)
	b.want(a, nil)
	b.tick(time.Millisecond)
	b.wantFreshness(7, proposer.Stale)
}

func TestANodeThatLagsInApplyStartsNothing(t *testing.T) {
	t.Parallel()
	b := withSession(t)
	b.tick(ttl / 4)
	for range len(b.submitter.batches) { // keep-alives
		b.batch().appliedAs(5)
	}
	for b.Freshness(b.Session(), 5) != proposer.Fresh { // it was answered
		<-b.Confirmed()
	}
	b.tick(ttl/2 - 500*time.Millisecond)
	b.wantFreshness(4, proposer.Stale) // the opening is too old, and 5 is not applied
}

func TestASessionThatIsNotConfirmedIsOverdue(t *testing.T) {
	t.Parallel()
	b := withSession(t)
	b.tick(ttl - time.Millisecond)
	b.wantFreshness(math.MaxUint64, proposer.Stale)
	b.tick(time.Millisecond)
	b.wantFreshness(math.MaxUint64, proposer.Overdue)
	b.tick(ttl / 12) // to the next look: the last may have been a little before
	select {
	case <-b.Confirmed(): // told
	case <-time.After(patience):
		t.Error("nobody was told")
	}
}

// After a pause of everything the session is tried once more before work is given up.
func TestAfterAStallTheSessionIsConfirmedOnceMore(t *testing.T) {
	t.Parallel()
	b := withSession(t)
	b.clock.Stall(time.Minute)
	b.wantFreshness(math.MaxUint64, proposer.Stale)
	b.batch().appliedAs(9)
	for b.Freshness(b.Session(), 9) != proposer.Fresh {
		<-b.Confirmed()
	}
	b.clock.Stall(time.Minute)
	b.wantFreshness(math.MaxUint64, proposer.Stale)
	b.tick(ttl / 2)
	b.wantFreshness(math.MaxUint64, proposer.Overdue)
}

func TestAnEndedSessionIsOverdueUntilTheNextIsOpened(t *testing.T) {
	t.Parallel()
	b := withSession(t)
	ended := b.Session()
	b.submitter.mu.Lock()
	b.submitter.refuse = []error{errFake}
	b.submitter.mu.Unlock()
	b.clock.Advance(ttl / 6)
	b.batch().status(raftfsm.Ended)
	b.clock.await(t, pause, 1)
	b.wantFreshness(math.MaxUint64, proposer.Overdue)
	b.clock.Advance(pause)
	for b.Session() == 0 {
		<-b.Confirmed()
	}
	b.wantFreshness(math.MaxUint64, proposer.Fresh)
	if got := b.Freshness(ended, math.MaxUint64); got != proposer.Overdue {
		t.Errorf("the ended session has freshness %d", got)
	}
}

func TestTheOnlyVoterNeedsNoConfirmation(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	b.clock.Advance(time.Hour)
	b.wantFreshness(0, proposer.Fresh)
	if n := len(b.submitter.batches); n != 0 {
		t.Error(n, "batches")
	}
}

func TestLastIndexIsWhatCallersWereTold(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	a := b.propose("a", 0)
	b.batch().appliedAs(31)
	b.want(a, nil)
	if got := b.LastIndex(); got != 31 {
		t.Error(got)
	}
}
