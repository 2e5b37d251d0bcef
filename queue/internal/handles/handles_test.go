package handles

import (
	"errors"
	"maps"
	"slices"
	"testing"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
	"pogod/storage"
)

// tagsOf has the sorted entries of each queue.
type tagsOf map[uint32][]string

func (all tagsOf) NumberFrom(least uint64) (uint32, bool) {
	for _, number := range slices.Sorted(maps.Keys(all)) {
		if uint64(number) >= least {
			return number, true
		}
	}
	return 0, false
}

func (all tagsOf) FirstTag(_ *storage.Tx, queue uint32, from []byte) ([]byte, error) {
	if i, _ := slices.BinarySearch(all[queue], string(from)); i < len(all[queue]) {
		return []byte(all[queue][i]), nil
	}
	return nil, nil
}

func entries(tags ...string) (all []string) {
	for _, tag := range tags {
		all = append(all, string(tagged.Item(nil, tag))+"job")
	}
	slices.Sort(all)
	return all
}

func TestTheIndexCatchesUpWithOlderJobsAndRemovedQueues(t *testing.T) {
	t.Parallel()
	tx := bucketstest.Tx(t)
	queues := tagsOf{1: entries("a", "customer", "handle:a", "order:12", "handle:long"), 2: nil, 5: entries("handle:a")}
	var x Index
	compare := func() error {
		c := x.NewCensus()
		for queue, all := range queues {
			for _, e := range all {
				c.Count(queue, []byte(e))
			}
		}
		return c.Compare(tx, queues)
	}
	expect := func(tag string, want ...uint32) {
		t.Helper()
		bucketstest.OK(t, compare(), x.CatchUp(tx, queues), compare())
		if got, err := x.QueuesWith(tx, tag); err != nil || !slices.Equal(got, want) || x.WantsTick() {
			t.Errorf("%s is in %v, want %v: %v", tag, got, want, err)
		}
	}

	if x.Begin(queues); x.IsComplete() {
		t.Error("it is complete before a Tick")
	}
	expect("handle:a", 1, 5)
	expect("handle:long", 1)
	expect("customer")

	bucketstest.OK(t, x.DropQueue(tx, queues, 1))
	delete(queues, 1)
	expect("handle:a", 5)

	bucketstest.OK(t, x.Remove(tx, 5, []byte(queues[5][0])))
	if err := compare(); !errors.Is(err, buckets.ErrInconsistent) {
		t.Error("a missing entry:", err)
	}
}
