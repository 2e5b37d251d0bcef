package doctor

import (
	"strings"
	"testing"
	"time"

	"pogod/server/admin"
)

// A queue whose jobs fail or wait is named, with the next command.
func TestQueuesThatAreNotWell(t *testing.T) {
	t.Parallel()
	now := time.Now()
	long, short := now.Add(-2*time.Hour), now.Add(-time.Minute)
	p := answering(nil)
	p.queues(t.Context(), []admin.Queue{
		{Queue: "well", Pending: 9, OldestPendingAt: &short},
		{Queue: "mail", Failed: 3},
		{Queue: "slow", Pending: 7, OldestPendingAt: &long},
		{Queue: "held", Pending: 1, OldestPendingAt: &long, Paused: true},
	}, now)
	var got []string
	for _, f := range p.all {
		got = append(got, f.Check+": "+f.Text+" -> "+f.Advice)
	}
	for i, want := range []string{
		"queue mail: 3 of its jobs have failed -> \"pogod queue reasons mail\"",
		"queue slow: the next of 7 jobs has waited for 2h0m0s -> check that a [[worker]]",
		"queue held: it is paused, and 1 of its jobs wait -> \"pogod queue resume held\"",
	} {
		if len(got) != 3 || !strings.HasPrefix(got[i], want) {
			t.Fatalf("%q", got)
		}
	}
	p = answering(nil)
	p.queues(t.Context(), make([]admin.Queue, 50), now)
	many := make([]admin.Queue, 50)
	for i := range many {
		many[i].Failed = 1
	}
	if p.queues(t.Context(), many, now); len(p.all) != mostNamed+1 {
		t.Error(len(p.all), "findings")
	}
}
