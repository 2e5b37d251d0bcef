package workers

import (
	"context"
	"testing"
	"time"

	"pogod/internal/link"
)

// untied is one call of Config.Untie.
type untied struct {
	handling  any
	cancelled bool // before the call
	bounded   bool // the call has a time limit
	releases  int  // of jobs, before the call
}

func (s *fakeState) Untie(ctx context.Context, handling any) {
	_, bounded := ctx.Deadline()
	cancelled := handling.(context.Context).Err() != nil
	s.change(func() { s.untied = append(s.untied, untied{handling, cancelled, bounded, len(s.ends)}) })
}

// handling is Runners.Handling for the only connection.
func (b *bench) handling() context.Context {
	var conn *link.Conn
	b.runners.mu.Lock()
	for conn = range b.runners.loops {
	}
	for conn = range b.runners.reservers {
	}
	b.runners.mu.Unlock()
	return b.runners.Handling(conn)
}

// stillTied checks that the handler runs on, and that nothing was untied.
func (b *bench) stillTied(handling context.Context) {
	b.t.Helper()
	b.reconciled()
	b.state.change(func() {
		if len(b.state.untied) != 0 {
			b.t.Errorf("untied: %+v", b.state.untied)
		}
	})
	if handling == nil || handling.Err() != nil || b.handling() != handling {
		b.t.Fatalf("the handler was %v, and is %v", handling, b.handling())
	}
}

// untiedOnce waits for the end of the handler, which must come after so many releases.
func (b *bench) untiedOnce(handling context.Context, releases int) {
	b.t.Helper()
	s := b.state
	s.await(b.t, "Untie", func() bool { return len(s.untied) > 0 })
	s.change(func() {
		if want := (untied{handling, true, true, releases}); len(s.untied) != 1 || s.untied[0] != want {
			b.t.Errorf("untied: %+v, want %+v", s.untied, want)
		}
	})
	if now := b.handling(); now != nil {
		b.t.Errorf("after its end, the handler is %v", now)
	}
}

func TestLocksAreUntiedBeforeTheJobIsReleased(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(k *caller, lease uint64){
		"next":   func(k *caller, _ uint64) { k.next() },
		"wait":   func(k *caller, _ uint64) { k.wait(time.Minute, 1) },
		"ended":  func(k *caller, lease uint64) { k.ended(lease, "an error") },
		"closed": func(k *caller, _ uint64) { k.c.Close() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newBench(t)
			k := b.runner("mail")
			d := b.deliver(k, job("mail", "q", "x"))
			handling := b.handling()
			b.stillTied(handling)

			end(k, d.Lease)
			b.state.await(t, "the release", func() bool { return len(b.state.ends) == 1 })
			b.untiedOnce(handling, 0)
		})
	}
}

func TestAStopLeavesLocksToTheEndOfTheSession(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.deliver(b.runner("mail"), job("mail", "q", "x"))
	handling := b.handling()

	b.runners.InterruptAll()()
	b.state.change(func() {
		if len(b.state.ends) != 1 || len(b.state.untied) != 0 || handling.Err() == nil {
			t.Errorf("%d releases, untied: %+v, the handler: %v", len(b.state.ends), b.state.untied, handling.Err())
		}
	})
}

func TestAckUntiesNothing(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	d := b.deliver(k, job("mail", "q", "x"))
	handling := b.handling()
	b.state.settle(d.Lease)
	b.stillTied(handling)

	k.next()
	b.untiedOnce(handling, 0)
}

func TestJobWithoutLocksUntiesNothing(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	b.deliver(k, job("mail", "q", "x"))
	b.deliver(k, job("mail", "q", "y"))
	b.stillTied(b.handling())
}

func TestATentativeDeliveryHasNoHandlerYet(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	tentative := b.runner("mail").wait(time.Minute, 1)
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
	b.state.reserve(job("mail", "q", "x"))
	get(t, tentative)
	if handling := b.handling(); handling != nil {
		t.Errorf("the handler is %v", handling)
	}
}

func TestReserverIsUntiedWhenItAsksWithoutAJob(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("")
	first := b.holds(k)
	handling := b.handling()
	second := b.holds(k)
	b.state.settle(first.Lease)
	b.stillTied(handling)

	b.state.apply(func() { b.state.dropLocked(second.Lease) })
	b.state.await(t, "the end of the lost lease", func() bool { return len(b.state.ends) == 1 })
	b.stillTied(handling)

	get(t, k.reserve("q", 0))
	b.untiedOnce(handling, 1)
}

func TestReserverIsUntiedBeforeItsJobsAreReleased(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("")
	b.holds(k)
	handling := b.handling()

	k.c.Close()
	b.state.await(t, "the release", func() bool { return len(b.state.ends) == 1 })
	b.untiedOnce(handling, 0)
}
