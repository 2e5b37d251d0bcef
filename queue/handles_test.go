package queue_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
)

func (n nursery) pushTagged(name string, tags ...string) {
	n.must(new(jobIn(name, command.Options{Tags: tags})))
}

func (n nursery) wantQueuesWith(tag string, want ...string) {
	n.T.Helper()
	got, isKnown, err := n.State.QueuesWithHandle(n.Tx(), tag)
	n.OK(err)
	if !isKnown || !slices.Equal(got, want) {
		n.T.Fatalf("%s is known (%v) to be in %q, want %q", tag, isKnown, got, want)
	}
}

func TestAHandleLeadsToItsQueuesInEachState(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxCompleted: 1})
	n.pushTagged("a", "handle:1")
	n.pushTagged("b", "handle:11", "handle:1")
	n.pushTagged("c", "handle:2", "1")
	n.wantQueuesWith("handle:1", "a", "b")

	running := n.next("a")
	n.wantQueuesWith("handle:1", "a", "b")
	n.ack(n.failAndRetry(running), "")
	n.fail(n.next("b"), "boom")
	n.Restart()
	n.wantQueuesWith("handle:1", "a", "b")

	n.must(&command.Command{Op: command.PurgeFailed, Queue: "b"})
	n.wantQueuesWith("handle:1", "a")
	n.must(&command.Command{Op: command.RemoveQueue, Queue: "a"})
	n.wantQueuesWith("handle:1")
	n.Restart()
	n.Check()

	n.pass(0)
	n.Check()
	n.wantQueuesWith("handle:2", "c")
}

func TestTicksListTheHandlesOfOlderJobs(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.Crash() // so that its definitions have not begun the index
	n.Level = 5
	n.session = n.OpenSession()
	n.define(queue.Definition{})

	const jobs = 700
	queueOf := func(i int) string { return fmt.Sprint("q", i%7) }
	tagOf := func(i int) string { return fmt.Sprint("handle:", strings.Repeat("x", i%90), i) }
	for i := range jobs {
		n.pushTagged(queueOf(i), "a", "handle", strings.Repeat("b", 1+i%128), tagOf(i), strings.Repeat("z", 1+i%128))
	}

	n.Level = 6
	n.pushTagged("q0", "handle:new")
	for ticks := 0; n.State.NextDue() == 0; ticks++ {
		if _, isKnown, _ := n.State.QueuesWithHandle(n.Tx(), "handle:new"); isKnown || ticks > 10 {
			t.Fatalf("after %d Ticks, it says that it has all jobs: %v", ticks, isKnown)
		}
		n.Tick(n.Now)
		n.fail(n.next("q6"), "moved meanwhile")
		n.Restart()
		n.Check()
	}

	n.wantQueuesWith("handle:new", "q0")
	for i := range jobs {
		n.wantQueuesWith(tagOf(i), queueOf(i))
	}
}
