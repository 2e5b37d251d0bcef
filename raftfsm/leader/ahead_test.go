package leader

import (
	"maps"
	"testing"

	"pogod/internal/command"
)

func (b *bench) creditAhead(session uint64, free, ahead int) {
	b.SetCredits(Credits{Session: session, Applied: b.index, Workers: []Worker{{"p", []string{"q"}, free, ahead, false}}})
}

func TestFreeProcessesComeBeforeJobsAhead(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.creditAhead(7, 0, 30)
	b.creditAhead(8, 2, 0)
	b.Submit(nil, pushes("q", 20))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{7: 18, 8: 2}) {
		t.Error(got)
	}

	b.Submit(nil, pushes("q", 50))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{7: 12}) {
		t.Error(got)
	}
}

func TestAFewJobsAreNotReservedAhead(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.creditAhead(7, 1, 30)
	b.Submit(nil, pushes("q", leastBacklog))
	want(t, b.entry(), map[string]uint64{"p/q": 1})
	b.Submit(nil, pushes("q", leastBacklog))
	want(t, b.entry(), map[string]uint64{"p/q": leastBacklog})
}

func TestJobsAheadGetNoEntryOfTheirOwn(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.state.set(func() { b.state.ready["q"] = 100 })
	b.creditAhead(7, 0, 10)
	b.quiet("no process is free")
	b.creditAhead(7, 1, 10)
	want(t, b.entry(), map[string]uint64{"p/q": 11})
}

// The call ends with the first job. Later ones would go back, and have spent their queue's rate.
func TestOneEntrySpendsTheCreditsOfABatch(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.SetCredits(Credits{Session: 7, Applied: b.index, Workers: []Worker{
		{Name: "p", Queues: []string{"q"}, Free: 100, Batches: true},
	}})
	b.Submit(nil, pushes("q", 3))
	want(t, b.entry(), map[string]uint64{"p/q": 3})
	b.Submit(nil, pushes("q", 3))
	want(t, b.entry(), map[string]uint64{})
}

func TestLaterQueuesKeepTheirShareOfManyJobs(t *testing.T) {
	t.Parallel()
	for _, w := range []Worker{{Ahead: 20}, {Free: 1, Ahead: 19}, {Free: 20, Batches: true}} {
		b, later := leading(t), uint64(0)
		w.Name, w.Queues = "p", []string{"q", "later"}
		for range laterShare {
			b.SetCredits(Credits{Session: 7, Applied: b.index, Workers: []Worker{w}})
			wait := b.Submit(nil, append(pushes("q", 50), pushes("later", 50)...))
			e := b.entry()
			later += e.reserves()["p/later"]
			b.apply(e)
			if _, err := wait(); err != nil {
				t.Fatal(err)
			}
		}
		if later != 20 {
			t.Errorf("%+v: %d of 160 jobs", w, later)
		}
	}
}

func TestAnotherNodeGetsJobsAheadOnlyWithItsOwnBatch(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.creditAhead(8, 1, 10)
	b.Submit(nil, pushes("q", 50))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{8: 1}) {
		t.Error("while it is silent:", got)
	}

	b.Submit(command.AppendBatch(nil, command.Batch{Session: 8, Number: 1}), pushes("q", 50))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{8: 10}) {
		t.Error("with its batch:", got)
	}
}
