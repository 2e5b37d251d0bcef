package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func (n nursery) wantFailedJobs(name string, want uint64) {
	n.T.Helper()
	if got := n.Stats(name).Gauges.Failed; got != want {
		n.T.Fatalf("%s has %d failed jobs, want %d", name, got, want)
	}
	n.Check()
}

// failedFamily returns a parent that has failed after so many children in the queue "kids", each with a step.
func (n nursery) failedFamily(children int) *queue.Delivery {
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", children)...)
	for _, d := range n.reserveAll("kids") {
		n.must(stepWith(n.Machine, &d, "charge"))
		n.fail(&d, "boom")
	}
	parent := n.next("parents")
	n.fail(parent, "boom")
	n.pass(0)
	return parent
}

func (n nursery) failAlone(name string) {
	n.Push(name, "")
	n.fail(n.next(name), "boom")
	n.pass(0)
}

func TestRetriedChildrenOutliveTheRemovalOfTheirParent(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.failedFamily(3)
	n.must(&command.Command{Op: command.RetryAll, Queue: "kids"})
	running := n.next("kids")

	n.must(&command.Command{Op: command.PurgeFailed, Queue: "parents"})
	n.next("kids")
	n.pass(0)
	n.must(stepWith(n.Machine, running, "print"))
	n.wantReady("kids", 1)
	n.wantNoFamily()
}

func TestCancellingAParentThatRunsReachesThoseBelowAFailedChild(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
	middle := n.next("kids")
	n.must(n.children(middle, jobsIn("grandchildren", 2)...))
	n.fail(middle, "boom")

	n.onJob(command.Delete, n.next("parents"))
	n.pass(0)
	n.wantReady("grandchildren", 0)
	n.wantFailedJobs("kids", 1)
}

func TestARestartDropsFailedDescendants(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxCompleted: 10})
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 2)...)
	for _, d := range n.reserveAll("kids") {
		n.fanOut(&d, jobsIn("grandchildren", 1)...)
		n.fail(n.next("grandchildren"), "boom")
	}
	n.ack(n.next("kids"), "1")
	n.fail(n.next("kids"), "boom")
	parent := n.next("parents")
	n.fail(parent, "boom")

	n.must(&command.Command{Op: command.RetryFailed, Queue: "parents", Job: parent.Job, FromStart: true})
	n.Restart()
	n.pass(0)
	n.wantFailedJobs("kids", 0)
	n.wantFailedJobs("grandchildren", 0)
}

func TestLimitsSpareAChildUntilItsParentIsGone(t *testing.T) {
	t.Parallel()
	for name, def := range map[string]queue.Definition{"cap": {MaxFailed: 2}, "age": {RetainFailed: time.Hour}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.Define(&queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{"kids": def}})
			parent := n.failedFamily(5)
			n.failAlone("kids")
			n.pass(time.Hour)
			n.failAlone("kids")
			n.failAlone("kids")
			n.Restart()
			n.wantFailedJobs("kids", 5+2)

			n.onJob(command.ForgetFailed, parent)
			n.pass(0)
			n.wantFailedJobs("kids", 2)
		})
	}
}

func TestLimitsTakeASparedChildOnceItsParentHasCompleted(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxCompleted: 100, MaxFailed: 2})
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 5)...)
	for _, d := range n.reserveAll("kids") {
		n.fail(&d, "boom")
	}
	n.pass(0)
	n.wantFailedJobs("kids", 5)

	n.ack(n.next("parents"), "")
	n.pass(0)
	n.wantFailedJobs("kids", 2)
}

// The family above is being dropped, which a reservation cannot tell from a time-out.
func TestAChildThatIsWithheldByMistakeKeepsItsPlace(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
	middle := n.next("kids")
	n.fail(middle, "boom")
	parent := n.next("parents")
	n.fail(parent, "boom")
	n.onJob(command.RetryFailed, middle)
	entry := jobIn("ledger", command.Options{Group: "account"})
	n.fanOut(n.next("kids"), entry)
	later := n.must(&entry).Job

	n.onJob(command.ForgetFailed, parent)
	if n.must(&command.Command{Op: command.Reserve, Queue: "ledger", Session: 1, Count: 2}).Count > 0 {
		t.Error("a job has passed the child that is withheld")
	}
	n.pass(time.Second)
	if n.next("ledger").Job == later {
		t.Error("the child has lost its place")
	}
}

func TestASparedChildKeepsItsStepsForTheRetry(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxFailed: 1})
	n.onJob(command.RetryFailed, n.failedFamily(4))
	n.fanOut(n.next("parents"), jobsIn("kids", 4)...)
	n.pass(0)

	n.wantReady("kids", 4)
	for _, d := range n.reserveAll("kids") {
		if !n.must(stepWith(n.Machine, &d, "charge")).Duplicate {
			t.Errorf("job %s would charge again", d.Job)
		}
	}
}

func TestASparedChildStaysIfTheCapHasBeenRaised(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxFailed: 1})
	parent := n.failedFamily(4)
	n.define(queue.Definition{MaxFailed: 3})

	n.onJob(command.ForgetFailed, parent)
	n.pass(0)
	n.wantFailedJobs("kids", 3)
}

func TestTheChildrenOfACompletedParentAreNotSpared(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{MaxCompleted: 10, RetainFailed: time.Hour})
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
	n.fail(n.next("kids"), "boom")
	n.ack(n.next("parents"), "")

	n.pass(time.Hour)
	n.wantFailedJobs("kids", 0)
}

func TestARecalledChildGetsADeadLetter(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{FailedTo: "letters"})
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 2)...)
	kid := n.next("kids")
	n.must(stepWith(n.Machine, kid, "charge"))
	n.must(queuetest.Settle(command.Postpone, kid))

	n.pass(childrenTimeout)
	n.wantFailed(kid, modelRecalled)
	n.wantReady("letters", 1)
}

func TestNoDescendantBeginsAfterItsFamilyHasEnded(t *testing.T) {
	t.Parallel()
	for _, end := range []command.Op{command.Delete, command.Tick} {
		n := newNursery(t)
		parent := n.parent(command.Options{})
		n.fanOut(parent, jobsIn("kids", 2)...)
		n.Now++
		n.fanOut(n.next("kids"), jobsIn("grandchildren", 1)[0], jobIn("grandchildren", command.Options{Group: "g"}))
		other := n.Push("kids", "of no family")

		n.Now += childrenTimeout.Milliseconds() - 1
		if end == command.Tick {
			n.Tick(n.Now)
		} else {
			n.onJob(end, parent)
		}
		if begun := n.Reserve("grandchildren", n.session, 2); len(begun) > 0 {
			t.Fatalf("after command %v, %d grandchildren have begun", end, len(begun))
		}
		if d := n.next("kids"); d.Job != other {
			t.Fatalf("after command %v, a child has begun", end)
		}

		n.Check()
		n.pass(time.Second)
		n.wantReady("kids", 0)
		n.wantReady("grandchildren", 0)
	}
}

func TestARetryDropsOnlyTheRecordsOfTries(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	job := n.parent(command.Options{})
	stays := map[string]bool{
		"card": true, "refund of job 1-2": true, "card: try 1 of job 1-2 failed, so": true,
		"card: try 1 of job 1-2 failed": false, "a\nb: try 100 of job 1-2 failed": false,
		"prints: former children of job 1-2": false,
	}
	for name := range stays {
		n.must(stepWith(n.Machine, job, name))
	}

	job = n.failAndRetry(job)
	for name, want := range stays {
		if got := n.must(stepWith(n.Machine, job, name)).Duplicate; got != want {
			t.Errorf("the step %q has stayed: %v", name, got)
		}
	}
	n.Check()
}
