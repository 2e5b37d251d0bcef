package leader

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// shortLease is that of a job without any time of its own.
const shortLease = 5 * time.Second

// lease gives a session a short lease from now on, whose end is the next thing that is due.
func (b *bench) lease(session uint64) {
	d := queue.Delivery{ReservedAt: b.clock.Now().UnixMilli()}
	b.state.set(func() {
		b.state.held = map[uint64][]queue.Delivery{session: {d}}
		b.state.due = d.LeaseEnd()
	})
	b.settle()
}

func (b *bench) wantTick() {
	b.t.Helper()
	if e := b.entry(); !e.has(command.Tick) {
		b.t.Errorf("no Tick: %+v", e.commands)
	}
}

// wantTickAfter wants no Tick until d has passed.
func (b *bench) wantTickAfter(d time.Duration) {
	b.t.Helper()
	b.pass(d - time.Millisecond)
	b.quiet("its node has not had time to speak")
	b.pass(askAgain)
	b.wantTick()
}

func TestALeaseEndsOnTimeWhileNothingStandsStill(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.lease(7)
	b.clock.Stall(shortLease - speakFor) // it sleeps
	b.clock.await(t, speakFor)
	b.clock.Stall(speakFor)
	b.wantTick()

	b = cluster(t)
	b.lease(8)
	for range 5 {
		b.heard(8)
		b.pass(time.Second)
	}
	b.wantTick() // though 9 is silent
}

func TestALeaseOutlastsALeaderThatStoodStill(t *testing.T) {
	t.Parallel()
	for _, still := range []time.Duration{shortLease - time.Millisecond, time.Hour} {
		b := leading(t)
		b.lease(7)
		b.clock.Stall(still)
		b.wantTickAfter(speakFor)
	}
}

func TestATickThatEndsNoLeaseDoesNotWait(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.lease(7)
	b.state.set(func() { b.state.due = begin + 3000 })
	b.clock.Stall(3 * time.Second)
	b.signal()
	b.wantTick()
}

func TestALeaseOutlastsALogThatStoodStill(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.lease(7)
	stuck := b.push("q", 1)
	b.pass(2 * shortLease)
	b.quiet("what the node gives back waits behind that entry")

	b.apply(stuck)
	_, _ = b.wait()
	b.wantTickAfter(speakFor)
}

func TestNoTickFollowsAReserveThatIsStuckInTheLog(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.credit(7, 1, "q")
	want(t, b.push("q", 1), map[string]uint64{"p/q": 1})
	b.state.set(func() { b.state.due = begin + 2*shortLease.Milliseconds() }) // a delayed job
	b.pass(2 * shortLease)
	b.quiet("the Tick would end the lease that the Reserve makes")
}

func TestALeaseOutlastsANodeThatStoodStill(t *testing.T) {
	t.Parallel()
	b := cluster(t)
	b.lease(8)
	b.pass(shortLease / 2)
	b.heard(9)
	b.pass(shortLease/2 + ttl/lookEvery)
	b.quiet("its node is silent")

	b.heard(8)
	b.wantTickAfter(speakFor)
}

func TestTicksGoOnWhenTheSilentSessionHasEnded(t *testing.T) {
	t.Parallel()
	b := cluster(t)
	b.lease(8)
	b.pass(ttl)
	e, _ := b.ends()
	b.state.set(func() { b.state.sessions = map[uint64]string{7: "own"} })
	b.apply(e)
	b.wantTick()
}

func TestATickComesThoughEachEntryIsSlow(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.lease(7)
	b.state.set(func() { b.state.ready["q"] = 1 }) // so there is always a Reserve to propose
	b.credits(100, "q")

	const slow = stillFrom + 200*time.Millisecond
	for passed := time.Duration(0); passed < shortLease+2*longestWait; passed += slow {
		e := b.entry()
		if e.has(command.Tick) {
			return
		}
		b.clock.Advance(slow)
		b.apply(e)
	}
	t.Error("no Tick")
}

func TestAStallDoesNotUseUpTheWaitOfATick(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.lease(7)
	stuck := b.push("q", 1)
	b.pass(shortLease + longestWait)
	b.apply(stuck)
	_, _ = b.wait()
	b.quiet("its log stood still")

	b.clock.Stall(time.Hour)
	b.wantTickAfter(speakFor)
}

// The disk of a node stands still, but it still sends batches.
func TestALeaseThatItsNodeHasNotAppliedIsNotCharged(t *testing.T) {
	t.Parallel()
	for _, applied := range []bool{false, true} {
		b := cluster(t)
		b.pass(ttl / 2)
		b.heard(9)
		b.credit(8, 1, "q")
		reserve := b.push("q", 1)
		b.apply(reserve)
		_, _ = b.wait()
		b.lease(8)
		if applied {
			b.credit(8, 0, "q")
		}

		for range shortLease / time.Second {
			b.heard(8)
			b.heard(9)
			b.pass(time.Second)
		}
		tick := b.entry().commands[0]
		if charged := tick.Time < reserve.time; tick.Op != command.Tick || charged != applied {
			t.Errorf("applied: %t; reserved at %d: %+v", applied, reserve.time, tick)
		}
	}
}

// Its credits come before the batch that gives the job back. They show the first job, whether or not there is a second.
func TestANodeThatHasJustSeenAnOldJobGetsTimeToSpeak(t *testing.T) {
	t.Parallel()
	for _, jobs := range []int{1, 2} {
		b := cluster(t)
		b.pass(ttl / 2)
		b.heard(9)
		b.credit(8, jobs, "q")
		b.apply(b.push("q", 1))
		_, _ = b.wait()
		first := b.index
		b.lease(8)
		for range jobs - 1 {
			b.apply(b.push("q", 1))
			_, _ = b.wait()
		}

		for left := shortLease - 100*time.Millisecond; left > 0; left -= time.Second {
			b.heard(8)
			b.heard(9)
			b.pass(min(left, time.Second))
		}
		b.heard(8)
		b.heard(9)
		b.SetCredits(Credits{Session: 8, Applied: first})
		b.wantTickAfter(speakFor)
	}
}

func TestANewLeaderChargesNoLeaseOfANodeThatHasNotCaughtUp(t *testing.T) {
	t.Parallel()
	for _, caughtUp := range []bool{false, true} {
		b := cluster(t)
		b.heard(8)
		d := queue.Delivery{ReservedAt: b.clock.Now().UnixMilli(), Timeout: ttl + openedWithin}
		b.state.set(func() { b.state.held, b.state.due = map[uint64][]queue.Delivery{8: {d}}, d.LeaseEnd() })
		b.depose()
		b.lead()
		if caughtUp {
			b.credit(8, 0, "q")
		}

		for range (d.Timeout + shortLease) / time.Second {
			b.heard(8)
			b.heard(9)
			b.pass(time.Second)
		}
		tick := b.entry().commands[0]
		if charged := tick.Time < d.ReservedAt; tick.Op != command.Tick || charged != caughtUp {
			t.Errorf("caught up: %t; reserved at %d: %+v", caughtUp, d.ReservedAt, tick)
		}
	}
}
