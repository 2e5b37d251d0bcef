package workers

import (
	"slices"
	"testing"
	"time"
)

// unwantedAfter lets time pass, and requires which of the queues a, b and q are unwanted then.
func (b *bench) unwantedAfter(d *Demand, passed time.Duration, want ...string) {
	b.t.Helper()
	b.clock.Advance(passed)
	d.Refresh()
	if got := d.Unwanted([]string{"a", "b", "q"}); !slices.Equal(got, want) {
		b.t.Fatalf("unwanted: %q, want %q", got, want)
	}
}

func TestOwnWorkersWantTheirQueuesWithoutAProcess(t *testing.T) {
	t.Parallel()
	own := []Worker{
		{Name: "script", Queues: []string{"a"}, Script: "worker.php"},
		{Name: "program", Queues: []string{"b"}, Program: &Program{}},
	}
	b := newBench(t, own...)
	d := NewDemand(b.runners)
	b.unwantedAfter(d, rememberFor, "q")

	b.runners.Configure(own[:1], killGrace)
	b.unwantedAfter(d, 0, "b", "q")
}

func TestAWorkerOutsideWantsItsQueuesWhileItIsThere(t *testing.T) {
	t.Parallel()
	b := newBench(t, Worker{Name: "mail", Queues: []string{"q"}})
	d := NewDemand(b.runners)
	b.unwantedAfter(d, 0, "a", "b")
	if len(d.Unasked([]string{"q"})) == 0 {
		t.Error("a worker that is only expected has asked")
	}
	b.unwantedAfter(d, rememberFor-1, "a", "b")
	b.unwantedAfter(d, 1, "a", "b", "q")

	b.runner("mail").next()
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
	b.unwantedAfter(d, rememberFor, "a", "b")
}

func TestAScriptThatPollsIsRemembered(t *testing.T) {
	t.Parallel()
	b := newBench(t, Worker{Name: "other", Script: "worker.php"})
	d, k := NewDemand(b.runners), b.runner("")
	get(t, k.reserve("a", 0))

	// The bench passes calls to Runners, so this one is made beside it, with the same connection.
	active, _ := b.runners.connections()
	for c := range active {
		d.record(c, []string{"a"})
	}
	b.unwantedAfter(d, rememberFor-1, "b", "q")
	b.unwantedAfter(d, 1, "a", "b", "q")

	// While it is busy with a job of another queue, it cannot ask.
	b.holds(k)
	b.unwantedAfter(d, 0, "b", "q")
}
