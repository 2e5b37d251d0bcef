package client_test

import (
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func TestRunNowTakesAnyNumberOfJobs(t *testing.T) {
	t.Parallel()
	_, n, _ := queuetest.NewClient(t, queue.Definition{})
	c := client.New(n, n)
	ids := []command.JobID{n.Push("q", "ready"), {Millis: 1, Seq: 2}}
	for range command.MaxRecords + 1 {
		id, err := c.Push(t.Context(), "q", nil, time.Hour)
		n.OK(err)
		ids = append(ids, id)
	}

	_, err := c.RunThese(t.Context(), "other", false, queue.Mark{}, ids)
	queuetest.Want(t, "an unknown queue", err, queue.ErrUnknownQueue)
	moved, err := c.RunThese(t.Context(), "q", false, queue.Mark{}, ids)
	if g := n.Stats("q").Gauges; err != nil || moved != command.MaxRecords+1 || g.Ready != moved+1 || g.Delayed != 0 {
		t.Errorf("%d, %v, %+v", moved, err, g)
	}
	n.Check()
}

func TestAWaitForASignalTimesOutOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for level := uint64(6); level <= 7; level++ {
		_, n, _ := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Minute})
		n.Level = level
		c := client.New(n, n)
		c.Features = func() *command.Features { return command.At(level) }

		ids := []command.JobID{n.Push("q", "sleeps"), n.Push("q", "waits")}
		for i, d := range n.Reserve("q", n.OpenSession(), 2) {
			suspend := queuetest.Settle([]command.Op{command.Sleep, command.WaitFor}[i], &d)
			suspend.Step, suspend.Delay = "s", 60_000
			n.Apply(suspend)
		}

		moved, err := c.RunThese(t.Context(), "q", false, queue.Mark{}, ids)
		if g := n.Stats("q").Gauges; err != nil || moved != 1 || g.Delayed != 1 {
			t.Errorf("level %d: %d, %v, %+v", level, moved, err, g)
		}
		if moved, err := c.RunThese(t.Context(), "q", true, queue.Mark{}, ids[1:]); err != nil || moved != 1 {
			t.Errorf("level %d, on request: %d, %v", level, moved, err)
		}
	}
}

func TestRetryTheseSkipsAndStops(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{MaxMessages: 2, VisibilityTimeout: time.Minute})
	c := client.New(n, n)

	// The second job has the key of the first, and the fourth finds the queue full.
	ids := []command.JobID{{Millis: 1, Seq: 2}}
	for i, key := range []string{"k", "k", "", ""} {
		o := client.PushOptions{Options: command.Options{UniqueKey: key}}
		pushed, err := c.PushWith(t.Context(), "q", fmt.Append(nil, i), o)
		n.OK(err)
		n.Apply(queuetest.Settle(command.Fail, &n.Reserve("q", session, 1)[0]))
		ids = append(ids, pushed.ID)
	}

	retried, skipped, err := c.RetryThese(t.Context(), "q", ids)
	queuetest.Want(t, "the last job", err, queue.ErrFull)
	ready := n.Reserve("q", session, 9)
	if retried != 2 || skipped != 2 || len(ready) != 2 ||
		string(ready[0].Payload)+string(ready[1].Payload) != "02" {
		t.Errorf("%d retried, %d skipped, ready: %+v", retried, skipped, ready)
	}
}
