package leader

import (
	"maps"
	"testing"
)

func (b *bench) offerAhead(session uint64, free, ahead int) {
	b.Offer(Credits{Session: session, Applied: b.index, Workers: []Worker{{"p", []string{"q"}, free, ahead}}})
}

func TestFreeProcessesComeBeforeJobsAhead(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.offerAhead(7, 0, 10)
	b.offerAhead(8, 2, 0)
	b.Submit(nil, pushes("q", 3))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{7: 1, 8: 2}) {
		t.Error(got)
	}

	b.Submit(nil, pushes("q", 50))
	if got := b.entry().share(); !maps.Equal(got, map[uint64]int{7: 9}) {
		t.Error(got)
	}
}

func TestJobsAheadGetNoEntryOfTheirOwn(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.state.set(func() { b.state.ready["q"] = 100 })
	b.offerAhead(7, 0, 10)
	b.quiet("no process is free")
	b.offerAhead(7, 1, 10)
	want(t, b.entry(), map[string]uint64{"p/q": 11})
}
