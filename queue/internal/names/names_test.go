package names

import (
	"bytes"
	"errors"
	"testing"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
)

func TestTheLargestNameGivesItsOldestJob(t *testing.T) {
	t.Parallel()
	tx := bucketstest.Tx(t)
	var all Tallies
	all.Attach(new(buckets.Of(1, "q")))
	var jobs []Job
	for place, name := range []string{"large", "flood", "flood", "rare", "flood"} {
		j := Job{Name: name, Key: buckets.Number(uint64(place)), Place: uint64(place), Bytes: 10, EndedAt: 7}
		if name == "large" {
			j.Bytes = 25
		}
		jobs = append(jobs, j)
		bucketstest.OK(t, all.Add(tx, j))
	}

	expect := func(by Measure, most, place uint64) {
		t.Helper()
		if got, key, err := all.Largest(tx, by); err != nil || got != most || !bytes.Equal(key, buckets.Number(place)) {
			t.Errorf("by %d: %d, %x, %v", by, got, key, err)
		}
	}
	expect(ByJobs, 3, 1)
	expect(ByBytes, 30, 1)
	bucketstest.OK(t, all.Remove(tx, jobs[1]))
	expect(ByJobs, 2, 2)
	expect(ByBytes, 25, 0)
	bucketstest.OK(t, all.Remove(tx, jobs[4]))
	expect(ByJobs, 1, 0)

	census := func(places ...int) (c Census) {
		for _, place := range places {
			c.Count(jobs[place])
		}
		return c
	}
	bucketstest.OK(t, all.Check(tx, new(census(0, 2, 3))))
	for _, wrong := range [][]int{{0, 2}, {0, 3, 4}} {
		if err := all.Check(tx, new(census(wrong...))); !errors.Is(err, buckets.ErrInconsistent) {
			t.Errorf("%v: %v", wrong, err)
		}
	}
}
