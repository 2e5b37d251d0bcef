package queue_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// wantFailed expects a failed job that has kept one step.
func (n nursery) wantFailed(d *queue.Delivery, reason string) {
	n.T.Helper()
	j, _, err := n.State.Follow(n.Tx(), d.Queue, d.Job, n.Now)
	n.OK(err)
	if j.State != queue.IsFailed || j.Reason != reason || len(j.Steps) != 1 || len(j.Result) > 0 {
		n.T.Fatalf("the job is %s for %q, with %d steps and the result %.9q", j.State, j.Reason, len(j.Steps), j.Result)
	}
	n.Check()
}

func TestCancellingReachesRetriedChildrenAndThoseBelowAFailedOne(t *testing.T) {
	t.Parallel()
	for _, end := range []command.Command{{Op: command.Delete}, {Op: command.RetryFailed, FromStart: true}} {
		n := newNursery(t)
		n.Level = 5 // at which both reach the children of a failed job, and leave the failed ones
		n.fanOut(n.parent(command.Options{}), jobsIn("kids", 2)...)
		byHand, middle := n.next("kids"), n.next("kids")
		n.must(n.children(middle, jobsIn("grandchildren", 2)...))
		n.fail(middle, "boom")
		n.fail(byHand, "boom")
		parent := n.next("parents")
		n.fail(parent, "boom")
		n.onJob(command.RetryFailed, byHand)

		end.Queue, end.Job = parent.Queue, parent.Job
		n.must(&end)
		n.Restart()
		n.pass(0)
		n.wantReady("kids", 0)
		n.wantReady("grandchildren", 0)

		n.onJob(command.RetryFailed, middle)
		n.fanOut(n.next("kids"), jobsIn("grandchildren", 2)...)
		n.pass(0)
		n.wantReady("grandchildren", 2)
	}
}

func TestTheRetryAfterATimeOutRepeatsNothing(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	kids, grandchildren := jobsIn("kids", 1), jobsIn("grandchildren", 3)
	n.fanOut(n.parent(command.Options{}), kids...)
	n.pass(time.Second)
	middle := n.next("kids")
	n.fanOut(middle, grandchildren...)
	n.ack(n.next("grandchildren"), "0")
	halfDone := n.next("grandchildren")
	n.must(stepWith(n.Machine, halfDone, "first"))
	n.must(queuetest.Settle(command.Postpone, halfDone))

	n.pass(childrenTimeout - time.Second)
	n.wantFailed(middle, modelRecalled)
	n.wantFailed(halfDone, modelRecalled)
	n.wantReady("grandchildren", 0)
	parent := n.next("parents")
	n.wantOutcomes(parent, "cancelled")

	n.fanOut(n.failAndRetry(parent), kids...)
	n.pass(0)
	n.fanOut(n.next("kids"), grandchildren...)
	n.pass(0)
	for _, d := range n.reserveAll("grandchildren") {
		result := "anew"
		if n.must(stepWith(n.Machine, &d, "first")).Duplicate {
			result = "resumed"
		}
		n.ack(&d, result)
	}
	n.wantOutcomes(n.next("kids"), "completed 0", "completed resumed", "completed anew")
}

func TestARunningChildWithStepsFailsAfterATimeOutUnlessItIsAckedOrDeleted(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 5)...)
	kids := n.reserveAll("kids")
	for _, d := range kids {
		n.must(stepWith(n.Machine, &d, "first"))
	}
	n.pass(childrenTimeout)
	n.Restart()
	n.fanOut(n.failAndRetry(n.next("parents")))

	n.ack(&kids[0], "0")
	n.onJob(command.Delete, &kids[1])
	n.fail(&kids[1], "boom")
	n.fail(&kids[2], "boom")
	n.wantFailed(&kids[2], "boom")
	n.must(queuetest.Settle(command.Release, &kids[3]))
	giveBack := queuetest.Settle(command.Release, &kids[4])
	giveBack.Cause = command.Unstarted
	n.must(giveBack)

	for _, d := range kids[3:] {
		n.wantFailed(&d, modelRecalled)
	}
	if failed := n.Stats("kids").Gauges.Failed; failed != 3 {
		t.Errorf("%d jobs have failed", failed)
	}
	n.wantOutcomes(n.next("parents"), "completed 0", "cancelled", "failed boom", "cancelled", "cancelled")
}

func TestARecalledChildTakesSignalsAndGoesWithItsParent(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
	kid := n.next("kids")
	n.must(stepWith(n.Machine, kid, "first"))
	n.pass(childrenTimeout)

	n.must(&command.Command{Op: command.Signal, Queue: "kids", Job: kid.Job, Step: "paid", Payload: []byte("1")})
	n.must(queuetest.Settle(command.Release, kid))
	if failed := n.Stats("kids").Gauges.Failed; failed != 1 {
		t.Fatalf("%d jobs have failed", failed)
	}

	n.onJob(command.Delete, n.next("parents"))
	n.pass(0)
	if failed := n.Stats("kids").Gauges.Failed; failed != 0 {
		t.Errorf("%d jobs are left for a retry of all", failed)
	}
}
