package queue_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// levelledNode holds back the commands that its machine's level lacks, as a node's proposer does.
type levelledNode struct{ *fakeNode }

func (n levelledNode) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	if _, has := command.At(n.level).Commands[c.Op]; !has {
		return command.Result{}, command.ErrHeldBack
	}
	return n.fakeNode.Propose(ctx, c)
}

func TestRunNowTakesAnyNumberOfJobs(t *testing.T) {
	t.Parallel()
	_, n, _ := fakeClient(t, queue.Definition{})
	c := queue.NewClient(levelledNode{n}, n)
	ids := []command.JobID{n.push("q", "ready"), {Millis: 1, Seq: 2}}
	for range command.MaxRecords + 1 {
		id, err := c.Push(t.Context(), "q", nil, time.Hour)
		n.ok(err)
		ids = append(ids, id)
	}

	n.level = 1
	_, err := c.RunNow(t.Context(), "q", ids)
	want(t, "at level 1", err, command.ErrHeldBack)

	n.level = 2
	_, err = c.RunNow(t.Context(), "other", ids)
	want(t, "an unknown queue", err, queue.ErrUnknownQueue)
	moved, err := c.RunNow(t.Context(), "q", ids)
	if g := n.stats("q").Gauges; err != nil || moved != command.MaxRecords+1 || g.Ready != moved+1 || g.Delayed != 0 {
		t.Errorf("%d, %v, %+v", moved, err, g)
	}
	n.check()
}

func TestRetryTheseAtEachLevel(t *testing.T) {
	t.Parallel()
	for level := uint64(1); level <= 2; level++ {
		_, n, session := fakeClient(t, queue.Definition{MaxMessages: 2, VisibilityTimeout: time.Minute})
		n.level = level
		c := queue.NewClient(levelledNode{n}, n)

		// The second job has the key of the first, and the fourth finds the queue full.
		ids := []command.JobID{{Millis: 1, Seq: 2}}
		for i, key := range []string{"k", "k", "", ""} {
			o := queue.PushOptions{Options: command.Options{UniqueKey: key}}
			pushed, err := c.PushWith(t.Context(), "q", fmt.Append(nil, i), o)
			n.ok(err)
			n.apply(settle(command.Fail, &n.reserve("q", session, 1)[0]))
			ids = append(ids, pushed.ID)
		}

		retried, skipped, err := c.RetryThese(t.Context(), "q", ids)
		want(t, "the last job", err, queue.ErrFull)
		ready := n.reserve("q", session, 9)
		if retried != 2 || skipped != 2 || len(ready) != 2 || string(ready[0].Payload)+string(ready[1].Payload) != "02" {
			t.Errorf("level %d: %d retried, %d skipped, ready: %+v", level, retried, skipped, ready)
		}
	}
}
