package workers

import (
	"strings"
	"testing"
	"time"

	"pogod/queue"
)

// holdsLarge lets k reserve a job that counts as one of that many bytes and jobs.
func (b *bench) holdsLarge(k *caller, as holding) queue.Delivery {
	b.t.Helper()
	b.reconciled() // the credit of the last call is gone
	d := b.holds(k)
	b.runners.mu.Lock()
	defer b.runners.mu.Unlock()
	a := b.runners.attempts.Find(d.Lease)
	a.Owner.(*reserver).count(a, as)
	return d
}

// refused checks that k gets no job, and that its warning begins as given.
func (b *bench) refused(k *caller, warning string) {
	b.t.Helper()
	a := get(b.t, k.reserve("q", time.Hour))
	if a.code != 5 || !strings.HasPrefix(a.msg, warning) || warning == "" && a.msg != "" {
		b.t.Fatalf("%+v, want %q", a, warning)
	}
}

func TestConnectionHoldsNoMoreThanItsLimit(t *testing.T) {
	t.Parallel()
	for warning, full := range map[string]holding{
		"this script holds 5000 unsettled jobs with 0 MiB": {maxHeldByConnection.jobs - 1, 0},
		"this script holds 2 unsettled jobs with 32 MiB":   {1, maxHeldByConnection.bytes - 1},
	} {
		b := newBench(t)
		s := b.state
		k := b.runner("")
		b.holdsLarge(k, full)
		last := holding{1, 1}
		d := b.holdsLarge(k, last)
		b.refused(k, warning)
		b.refused(k, "")
		b.clock.Advance(warnEvery)
		b.refused(k, warning)

		b.beginSettling(d.Lease) // and the state does not show it yet
		d = b.holdsLarge(k, last)
		s.apply(func() { s.held[len(s.held)-1].Stopping = true })
		b.reconciled()
		b.refused(k, "") // deleted, but still in memory

		s.apply(func() { s.dropLocked(d.Lease) }) // timed out
		s.await(t, "its end", func() bool { return !s.running[d.Lease] })
		b.holdsLarge(k, last)
		b.refused(k, "")
	}
}

func TestNodeHoldsNoMoreThanItsLimit(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	greedy, modest := b.runner(""), b.runner("")
	large := b.holdsLarge(greedy, holding{1, maxHeldByNode.bytes})
	d := b.holdsLarge(modest, holding{1, 1}) // it held nothing
	b.refused(modest, "the scripts of this node hold 2 unsettled jobs with 256 MiB")

	greedy.c.Close()
	b.state.await(t, "its release", func() bool { return !b.state.running[large.Lease] })
	b.holdsLarge(modest, holding{1, 1})
	b.state.settle(d.Lease)
	modest.c.Close()
	b.until("nothing is held", func() bool {
		b.runners.mu.Lock()
		defer b.runners.mu.Unlock()
		return b.runners.held.holding == holding{}
	})
}
