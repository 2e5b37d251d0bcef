package processes

import (
	"context"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers"
)

// noAttempts does nothing.
type noAttempts struct{ workers.Attempts }

func (noAttempts) Begin(*queue.Delivery, func()) {}
func (noAttempts) End(context.Context, *queue.Delivery, command.Cause, string) (bool, error) {
	return false, nil
}

func TestTimesOfJobs(t *testing.T) {
	t.Parallel()
	now := time.Unix(1000, 0)
	x := NewTimes(noAttempts{})
	x.now = func() time.Time { return now }
	for i, ran := range []time.Duration{time.Millisecond, 2 * time.Second, 3 * time.Hour} {
		d := &queue.Delivery{
			Worker: "mail", Lease: uint64(i), Attempts: uint64(i + 1),
			ReservedAt: 5200, Job: command.JobID{Millis: 5000},
		}
		x.Begin(d, nil)
		now = now.Add(ran)
		for range 2 { // one that ended is counted once
			if _, err := x.End(t.Context(), d, 0, ""); err != nil {
				t.Fatal(err)
			}
		}
	}
	all := x.doc()
	if len(all) != 1 || all[0].Worker != "mail" || len(x.begun) != 0 {
		t.Fatalf("%+v, %d run", all, len(x.begun))
	}
	wait, run := all[0].Wait, all[0].Run
	if wait.Count != 1 || wait.TotalSeconds != 0.2 || wait.Buckets[2].Count != 0 || wait.Buckets[3].Count != 1 {
		t.Errorf("waits: %+v", wait)
	}
	if run.Count != 3 || run.TotalSeconds != 10802.001 ||
		run.Buckets[0].Count != 1 || run.Buckets[5].Count != 2 || run.Buckets[10].Count != 2 {
		t.Errorf("runs: %+v", run)
	}
}
