package client_test

import (
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// payAfterOutage tries what is owed once more in vain, and then with a quorum.
func payAfterOutage(n *queuetest.Node, t *testing.T, err error) (released bool) {
	t.Helper()
	for _, n.Err = range []error{command.ErrNotTaken, nil} {
		owed, ok := errors.AsType[*client.OwedError](err)
		if !ok {
			t.Fatalf("nothing is owed: %v", err)
		}
		released, err = owed.Again(t.Context())
	}
	queuetest.Want(t, "with a quorum", err, nil)
	return released
}

// The handler's call got no quorum. The job ends as the handler asked, not as one that was left unsettled.
func TestEndSettlesAsTheHandlerAsked(t *testing.T) {
	t.Parallel()
	for verb, reason := range map[string]string{"ack": "", "release": "max attempts exceeded", "fail": "reason"} {
		c, n, session := queuetest.NewClient(t, queue.Definition{MaxAttempts: 1})
		reported := ""
		c.OnFail = func(_ *queue.Delivery, why string) { reported += why }
		d := n.Deliver(session)
		c.Begin(d, nil)
		n.Err = command.ErrNotTaken
		queuetest.Want(t, verb, settleVerbs(t, c)[verb]("q", d.ID()), n.Err)

		_, err := c.End(t.Context(), d, command.Unsettled, "not settled")
		if payAfterOutage(n, t, err) {
			t.Errorf("%s: the node released it", verb)
		}
		failed, err := c.Failed(t.Context(), "q", 1)
		queuetest.Want(t, "the failed jobs", err, nil)
		got := ""
		if len(failed) > 0 {
			got = failed[0].Reason
		}
		if st := n.Stats("q"); got != reason || reported != reason || st.Counters.Acked+st.Counters.FailedTotal != 1 {
			t.Errorf("%s: failed with %q, reported %q: %+v", verb, got, reported, st)
		}
	}
}

func TestOwedReleaseKeepsItsReasonAndOutput(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxAttempts: 1})
	d := n.Deliver(session)
	n.Err = command.ErrNotTaken
	payAfterOutage(n, t, c.GiveBack(t.Context(), d))

	d = &n.Machine.Reserve("q", session, 1)[0]
	c.Begin(d, nil)
	c.Printed(d.Lease, "trace")
	n.Err = command.ErrOutcomeUnknown
	_, err := c.End(t.Context(), d, command.Broke, "it threw")
	if !payAfterOutage(n, t, err) {
		t.Error("it was not released")
	}
	jobs, err := c.Failed(t.Context(), "q", 1)
	if err != nil || len(jobs) != 1 || jobs[0].Reason != "it threw" || jobs[0].Output != "trace" {
		t.Error(jobs, err)
	}
}

// A script that took the job with pogo_queue_reserve goes on, and repeats its call after the node has.
func TestARepeatAfterTheNodesIsAnsweredAsIt(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	d := n.Deliver(session)
	c.Begin(d, nil)
	n.Err = command.ErrNotTaken
	queuetest.Want(t, "without a quorum", c.Ack(t.Context(), "q", d.ID()), n.Err)
	_, err := c.End(t.Context(), d, command.Interrupted, "")
	payAfterOutage(n, t, err)

	queuetest.Want(t, "the same call", c.Ack(t.Context(), "q", d.ID()), nil)
	queuetest.Want(t, "another call", c.Release(t.Context(), "q", d.ID(), 0, ""), queue.ErrNotHeld)
}

func TestAnAckIsReportedBeforeItIsCommitted(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	reported := make(chan uint64)
	c.OnAck = func(lease uint64) { reported <- lease } // it hangs until the call has its answer
	d := n.Deliver(session)
	c.Begin(d, nil)

	n.Err = command.ErrNotTaken
	queuetest.Want(t, "the ack", c.Ack(t.Context(), "q", d.ID()), n.Err)
	if lease := <-reported; lease != d.Lease {
		t.Error(lease)
	}
}
