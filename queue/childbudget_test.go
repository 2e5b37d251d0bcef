package queue_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// bulkyPayload is so large that a thousand are several budgets.
const bulkyPayload = 32 << 10

// applyInOneEntry fails if the commands leave much more than their budget to the next commit.
func (n nursery) applyInOneEntry(commands ...*command.Command) {
	n.T.Helper()
	n.Commit()
	env := n.Env()
	for _, c := range commands {
		r, err := n.State.Apply(env, c)
		if err != nil || r.Code != command.Accepted || r.Count > command.MaxRecords {
			n.T.Fatalf("%v answers %+v, %v", c.Op, r, err)
		}
	}
	if written := n.Store.Written() + n.State.Unwritten(); written > 2*queue.EntryBudget {
		n.T.Fatalf("%v leaves %d bytes to the next commit", commands[0].Op, written)
	}
}

// tickWithinBudget applies the Ticks that are due, which must be at least so many.
func (n nursery) tickWithinBudget(least int) {
	n.T.Helper()
	ticks := 0
	for ; n.State.NextDue() <= n.Now; ticks++ {
		n.applyInOneEntry(&command.Command{Op: command.Tick})
	}
	if ticks < least {
		n.T.Fatalf("%d Ticks have done the work of at least %d", ticks, least)
	}
}

func (n nursery) reserveAll(name string) (all []queue.Delivery) {
	for n.Stats(name).Gauges.Ready > 0 {
		all = append(all, n.Reserve(name, n.session, command.MaxRecords)...)
	}
	return all
}

func TestLargeParentsWakeInSeveralEntries(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	for range command.MaxRecords {
		n.Push("parents", strings.Repeat("x", bulkyPayload))
		n.fanOut(n.next("parents"), jobsIn("kids", 1)...)
	}

	var acks []*command.Command
	for _, d := range n.reserveAll("kids") {
		acks = append(acks, queuetest.Settle(command.Ack, &d))
	}
	n.applyInOneEntry(acks...)
	n.Restart()
	n.Check()
	n.tickWithinBudget(3)
	n.wantReady("parents", command.MaxRecords)
}

func TestManyDescendantsAreCancelledInSeveralEntries(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	parent := n.parent(command.Options{})
	n.fanOut(parent, jobsIn("kids", 10)...)
	for _, d := range n.reserveAll("kids") {
		n.fanOut(&d, jobsIn("grandchildren", command.MaxRecords)...)
	}
	n.must(&command.Command{Op: command.Push, Queue: "other", Delay: 1})

	n.applyInOneEntry(&command.Command{Op: command.Delete, Queue: parent.Queue, Job: parent.Job})
	n.Tick(n.Now + 1)
	n.wantReady("other", 1) // it does not wait for the chores
	n.tickWithinBudget(10)
	n.wantReady("grandchildren", 0)
	n.wantNoFamily()
}

func TestLargeChildrenAreRetriedInSeveralEntries(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		payload int
		tags    []string
	}{"payloads": {payload: bulkyPayload}, "tags": {tags: strings.Split("abcdefghijklmnop", "")}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			child := jobIn("kids", command.Options{Tags: c.tags})
			n.fanOut(n.parent(command.Options{}), slices.Repeat([]command.Command{child}, command.MaxRecords)...)
			for _, d := range n.reserveAll("kids") {
				fail := queuetest.Settle(command.Fail, &d)
				fail.Payload = make([]byte, c.payload)
				n.must(fail)
			}

			n.applyInOneEntry(n.children(n.failAndRetry(n.next("parents"))))
			n.tickWithinBudget(4)
			n.wantReady("kids", command.MaxRecords)
		})
	}
}

// The job's record does not know of results that have come while it was failed.
func TestARetriedParentIsWeighedWithAllResults(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	parent := n.parent(command.Options{})
	n.must(n.children(parent, jobsIn("kids", 2)...))
	parent = n.failAndRetry(parent)
	n.ack(n.next("kids"), strings.Repeat("1", bulkyPayload))

	if size, _, err := n.State.Moves(n.Tx(), n.children(parent)); err != nil || size < bulkyPayload {
		t.Errorf("it weighs %d bytes: %v", size, err)
	}
}

// BenchmarkFamily takes a parent from its push until its family is erased. The log and commits are left out.
func BenchmarkFamily(b *testing.B) {
	for _, children := range []int{100, 1000} {
		b.Run(fmt.Sprint("children=", children), func(b *testing.B) {
			n := newNursery(b)
			pushes := jobsIn("kids", children)
			b.ReportAllocs()
			for b.Loop() {
				n.fanOut(n.parent(command.Options{}), pushes...)
				for _, d := range n.reserveAll("kids") {
					n.ack(&d, `"thumbnail.png"`)
				}

				parent := n.next("parents")
				if got := len(n.offspring(parent).Outcomes); got != children {
					b.Fatalf("%d outcomes", got)
				}
				n.ack(parent, "")
				n.pass(0)
			}
		})
	}
}
