package queue_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestRefusedChildrenChangeNoByte(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{Group: "above"}), jobIn("kids", command.Options{Group: "own", UniqueKey: "own"}))
	parent := n.next("kids")
	first, second := jobIn("new", command.Options{UniqueKey: "k"}), jobIn("small", command.Options{})
	ending := func(name string, o command.Options) *command.Command {
		return n.children(parent, first, second, jobIn(name, o))
	}
	withKeys := func(keys ...string) *command.Command {
		c := n.children(parent, first, second)
		c.Items = nil
		for _, key := range keys {
			c.Items = tagged.Item(c.Items, key)
		}
		return c
	}

	before := contents(n.Machine)
	for want, cases := range map[command.Result]map[string]*command.Command{
		{Code: command.Full, Next: 3}:         {"a full queue": ending("small", command.Options{})},
		{Code: command.UnknownQueue, Next: 3}: {"a queue of runs": ending(command.RunQueues+"s", command.Options{})},
		{Code: command.Unmet, Next: 3, Duplicate: true}: {
			"a sibling's unique key":  ending("new", command.Options{UniqueKey: "k"}),
			"the parent's unique key": ending("kids", command.Options{UniqueKey: "own"}),
		},
		{Code: command.Unmet, Next: 3}: {
			"the parent's group":      ending("kids", command.Options{Group: "own"}),
			"the grandparent's group": ending("parents", command.Options{Group: "above"}),
		},
		{Code: command.Failure}: {
			"an idempotency key": ending("kids", command.Options{IdempotencyKey: "i"}),
			"a successor":        ending("kids", command.Options{UniqueKey: "own", TakesKeyFrom: parent.Job}),
			"too few keys":       withKeys("a"),
			"a key twice":        withKeys("a", "a"),
			"a long key":         withKeys("a", strings.Repeat("k", queue.MaxChildKey+1)),
		},
	} {
		for name, c := range cases {
			if got := n.Apply(c); got != want || contents(n.Machine) != before {
				t.Fatalf("%s: %+v, want %+v and no change", name, got, want)
			}
		}
	}

	_, err := n.children(parent, jobsIn("kids", command.MaxRecords+1)...).Append(nil)
	if !errors.Is(err, command.ErrMalformed) {
		t.Errorf("too many children: %v", err)
	}
	n.must(withKeys("", strings.Repeat("k", queue.MaxChildKey)))
}

func TestGenerationsAreLimited(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	job := n.parent(command.Options{})
	for range queue.MaxGenerations {
		n.fanOut(job, jobsIn("kids", 1)...)
		job = n.next("kids")
	}
	if r := n.Apply(n.children(job, jobsIn("kids", 1)...)); r != (command.Result{Code: command.Unmet}) {
		t.Errorf("a further generation: %+v", r)
	}

	n.must(n.children(job))
	if o := n.offspring(job); o.Stage != queue.StageEnded {
		t.Errorf("a step without children: %+v", o)
	}
}

func TestResultsAndReasonsOfChildrenAreLimited(t *testing.T) {
	t.Parallel()
	const fit = 64
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", fit+3)...)
	for range fit {
		n.ack(n.next("kids"), strings.Repeat("1", queue.MaxChildResults/fit))
	}
	n.ack(n.next("kids"), "1")
	n.ack(n.next("kids"), "")
	n.fail(n.next("kids"), strings.Repeat("r", 513))

	parent := n.next("parents")
	last := n.offspring(parent).Outcomes[fit:]
	if !strings.Contains(last[0].Reason, "4 MiB") || last[1].State != queue.ChildCompleted || len(last[2].Reason) != 512 {
		t.Errorf("the last outcomes are %+v", last)
	}
	if gone := n.offspring(n.failAndRetry(parent)).Gone; len(gone) > 0 {
		t.Errorf("a retry would push %q", gone)
	}
	n.Check()
}

func TestTheFamiliesOfAJobAreLimitedAndErasedInSeveralEntries(t *testing.T) {
	t.Parallel()
	const children = 64
	n := newNursery(t)
	parent := n.parent(command.Options{})
	for i := range queue.MaxFamilyBytes / queue.MaxChildResults {
		c := n.children(parent, jobsIn("kids", children)...)
		c.Step = strconv.Itoa(i)
		n.must(c)
		for range children {
			n.ack(n.next("kids"), strings.Repeat("1", queue.MaxChildResults/children))
		}
		n.must(&command.Command{Op: command.AwaitChildren, Queue: c.Queue, Job: c.Job, Lease: c.Lease, Step: c.Step})
		parent = n.next("parents")
	}
	if r := n.Apply(n.children(parent, jobsIn("kids", 1)...)); r.Code != command.TooLarge {
		t.Errorf("a further family: %+v", r)
	}

	n.ack(parent, "")
	n.tickWithinBudget(queue.MaxFamilyBytes / queue.EntryBudget)
	n.wantNoFamily()
}

func TestFamiliesThatAreNotAwaitedCountWithTheResultsThatTheyMayGet(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	parent := n.parent(command.Options{})
	for i := range queue.MaxFamilyBytes / queue.MaxChildResults {
		c := n.children(parent, jobsIn("kids", 1)...)
		c.Step = strconv.Itoa(i)
		n.must(c)
	}
	further := n.children(parent, jobsIn("kids", 1)...)
	if r := n.Apply(further); r.Code != command.TooLarge {
		t.Errorf("a further family: %+v", r)
	}

	n.ack(n.next("kids"), "1")
	n.must(&command.Command{Op: command.AwaitChildren, Queue: "parents", Job: parent.Job, Lease: parent.Lease, Step: "0"})
	n.fanOut(n.next("parents"), jobsIn("kids", 1)...)
	n.Check()
}

func TestAChildWhoseResultDoesNotFitFailsWithItsSteps(t *testing.T) {
	t.Parallel()
	for _, ackAfter := range []time.Duration{0, 2 * time.Hour} {
		n := newNursery(t)
		n.must(n.children(n.parent(command.Options{}), jobsIn("q", 2)...))
		n.ack(n.next("q"), strings.Repeat("1", queue.MaxChildResults))
		child := remoteQueue(n).take()
		n.must(stepWith(n.Machine, child, "first"))

		n.pass(ackAfter)
		n.ack(child, "1")
		n.wantFailed(child, modelOverflow)
		if r := n.Apply(queuetest.Settle(command.Ack, child)); r.Code != command.Failure {
			t.Errorf("a second ack: %+v", r)
		}
	}
}
