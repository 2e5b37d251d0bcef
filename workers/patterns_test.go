package workers

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"pogod/queue"
	"pogod/raftfsm/proposer"
)

func TestCreditsNameOnlyRealQueues(t *testing.T) {
	t.Parallel()
	n := newStepped(t,
		Worker{Name: "mail", Queues: []string{"first", "p*", "p-last"}}, Worker{Name: "own", Queues: []string{"p-own"}})
	for _, name := range []string{"p-a", "p-last", "p-own", "p-parked", "paused", "other", queue.BenchName(1)} {
		n.state.ready[name] = 2
	}
	n.waitingLoop(forever)
	if _, err := n.addPoll([]string{"p*"}); err != nil {
		t.Fatal(err)
	}
	n.round(proposer.Fresh, "mail")

	credits := n.credits()
	if got := credits[0].Queues; !slices.Equal(got, []string{"first", "p-a", "p-last"}) {
		t.Errorf("the worker asks for %q", got)
	}
	if got := credits[2].Queues; !slices.Equal(got, []string{"p-a", "p-last", "p-own"}) {
		t.Errorf("the poll asks for %q", got)
	}

	for i := range 2 * mostOfPattern {
		n.state.ready[fmt.Sprint("p-", i)] = 1
	}
	if got := len(n.credits()[0].Queues); got != 2+mostOfPattern {
		t.Errorf("the worker asks for %d queues", got)
	}
	if got := n.Load("mail").Backlog; got != 4+2*mostOfPattern {
		t.Errorf("its backlog is %d", got)
	}
}

// The leader is not told of such a queue, so it cannot wake for it.
func TestAQueueBehindALimitGetsAnotherRound(t *testing.T) {
	t.Parallel()
	n := newStepped(t, Worker{Name: "mail", Queues: []string{"p*"}})
	n.state.ready["paused"] = 1
	n.state.gate.Store(&queue.Gate{})
	n.waitingLoop(forever)

	if _, again := n.reconcile(nil); again != opening(n.state, "paused") || again == 0 {
		t.Errorf("the next round is in %s", again)
	}
}

func TestAnyListHasEachOfItsQueuesOnce(t *testing.T) {
	t.Parallel()
	n := newStepped(t)
	names := rapid.StringMatching(`[ab]{1,3}\*?|\*`) // a real queue may end in a star too

	rapid.Check(t, func(t *rapid.T) {
		n.state.ready = rapid.MapOf(names, rapid.Uint64Range(0, 3)).Draw(t, "ready")
		list := rapid.SliceOfDistinct(names, rapid.ID).Draw(t, "list")

		var want uint64
		for name, jobs := range n.state.ready {
			if slices.ContainsFunc(list, func(entry string) bool {
				return entry == name || entry[len(entry)-1] == '*' && strings.HasPrefix(name, entry[:len(entry)-1])
			}) {
				want += jobs
			}
		}
		if got := n.patterns.backlog(list, false); got != want || n.patterns.anyReady(list, false) != (want > 0) {
			t.Fatalf("the backlog is %d, want %d", got, want)
		}
	})
}

func TestAPatternWantsOnlyTheQueuesThatItTakes(t *testing.T) {
	t.Parallel()
	b := newBench(t,
		Worker{Name: "all", Queues: []string{"t-*"}, Script: "worker.php"},
		Worker{Name: "gone", Queues: []string{"t-own"}})
	d := NewDemand(b.runners)
	expect := func(want ...string) {
		t.Helper()
		d.Refresh()
		if got := d.Unasked([]string{"t-1", "t-own", "t-parked", "u-1"}); !slices.Equal(got, want) {
			t.Fatalf("unasked: %q, want %q", got, want)
		}
	}

	expect("t-own", "t-parked", "u-1")
	d.Remote = func() []string { return []string{"*"} }
	expect("t-parked")
	d.Remote = nil
	b.clock.Advance(rememberFor)
	expect("t-own", "t-parked", "u-1")
}
