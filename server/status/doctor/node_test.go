package doctor

import (
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

// A queue whose jobs fail or wait is named, with the next command.
func TestQueuesThatAreNotWell(t *testing.T) {
	t.Parallel()
	now := time.Now()
	long, short := now.Add(-2*time.Hour), now.Add(-time.Minute)
	p := answering(nil)
	p.queues(t.Context(), []api.Queue{
		{Queue: "well", Pending: 9, WaitingSince: &short},
		{Queue: "mail", Failed: 3},
		{Queue: "slow", Pending: 7, WaitingSince: &long},
		{Queue: "held", Pending: 1, WaitingSince: &long, Paused: true},
		{Queue: "api", Pending: 4, WaitingSince: &long, WaitsFor: "rate"},
		{Queue: "paced", Pending: 4, WaitingSince: &short, WaitsFor: "rate"},
		{Queue: "night", Pending: 2, WaitingSince: &long, Paused: true, PausedUntil: new(time.Unix(0, 0).UTC())},
	}, now)
	var got []string
	for _, f := range p.all {
		got = append(got, f.Check+": "+f.Text+" -> "+f.Advice)
	}
	for i, want := range []string{
		"queue mail: 3 of its jobs have failed -> \"pogod queue reasons mail\"",
		"queue slow: the next of 7 jobs has waited for 2h0m0s -> check that enough processes",
		"queue held: it is paused, and 1 of its jobs wait -> \"pogod queue resume held\"",
		"queue api: the next of 4 jobs has waited for 2h0m0s, because of its rate -> more processes do not help",
		"queue night: it is paused until 1970-01-01T00:00:00Z, and 2 of its jobs wait",
	} {
		if len(got) != 5 || !strings.HasPrefix(got[i], want) {
			t.Fatalf("%q", got)
		}
	}
	p = answering(nil)
	p.queues(t.Context(), make([]api.Queue, 50), now)
	many := make([]api.Queue, 50)
	for i := range many {
		many[i].Failed = 1
	}
	if p.queues(t.Context(), many, now); len(p.all) != mostNamed+1 {
		t.Error(len(p.all), "findings")
	}
}
