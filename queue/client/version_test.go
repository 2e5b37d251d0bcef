package client_test

import (
	"context"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

func TestAChangeOfWhatWasSeenSparesAJobInAnotherWait(t *testing.T) {
	t.Parallel()
	for level := uint64(6); level <= 7; level++ {
		_, n, _ := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Minute})
		n.Level = level
		c, ctx := client.New(n, n), t.Context()
		c.Features = func() *command.Features { return command.At(level) }

		id, session := n.Push("q", "job").String(), n.OpenSession()
		waitFor := func(signal string) (version string) {
			wait := queuetest.Settle(command.WaitFor, &n.Reserve("q", session, 1)[0])
			wait.Step, wait.Delay = signal, 60_000
			n.Apply(wait)
			j, err := c.Job(ctx, "q", id)
			n.OK(err)
			return j.Version()
		}
		old := waitFor("approved")
		_, err := c.Signal(ctx, "q", client.Signal{Job: id, Name: "approved", Version: old})
		n.OK(err)
		current := waitFor("paid")

		_, err = c.RunVersion(ctx, "q", id, old, true)
		queuetest.Want(t, "a time-out", err, queue.ErrChanged)
		_, err = c.DeleteVersion(ctx, "q", id, old)
		queuetest.Want(t, "a deletion", err, queue.ErrChanged)
		_, err = c.Signal(ctx, "q", client.Signal{Job: id, Name: "paid", Version: old})
		queuetest.Want(t, "a signal", err, queue.ErrChanged)

		for want, timesOut := range []bool{false, true} {
			if moved, err := c.RunVersion(ctx, "q", id, current, timesOut); err != nil || moved != uint64(want) {
				t.Errorf("level %d, time-out %t: %d, %v", level, timesOut, moved, err)
			}
		}
		n.Check()
	}
}

// overtaken runs first before each change of listed jobs.
type overtaken struct {
	client.Proposer
	first func()
}

func (o overtaken) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	if len(c.Items) > 0 {
		o.first()
	}
	return o.Proposer.Propose(ctx, c)
}

func TestADeletionByAFilterSparesAPayloadThatItHasNotSeen(t *testing.T) {
	t.Parallel()
	_, n, _ := queuetest.NewClient(t, queue.Definition{})
	push := func(key, name string) {
		o := command.Options{UniqueKey: key, Name: name, OnDuplicate: command.Replace}
		n.Apply(&command.Command{Op: command.Push, Queue: "q", Payload: []byte(name), Options: o.Encode()})
	}
	push("a", "Wild")
	push("b", "Tame")
	push("b", "Wild")

	c := client.New(overtaken{n, func() { push("a", "Tame") }}, n)
	deleted, err := c.DeleteThose(t.Context(), "q", search.Selection{Filter: queue.Filter{Name: "Wild"}})
	left := n.Reserve("q", n.OpenSession(), 2)
	if err != nil || deleted != 1 || len(left) != 1 || string(left[0].Payload) != "Tame" {
		t.Errorf("%d are deleted, and %+v is left: %v", deleted, left, err)
	}
}

func suspendNext(n *queuetest.Node, session uint64, how command.Op, name string) {
	n.Now += 10
	wait := queuetest.Settle(how, &n.Reserve("q", session, 1)[0])
	wait.Step, wait.Delay = name, 3_600_000
	n.Apply(wait)
	n.Now += 10
}

func TestAChangeOfManySparesAWaitThatBeganAfterItsSearch(t *testing.T) {
	t.Parallel()
	for action, next := range map[search.Action]command.Op{
		search.TimeOutJobs: command.WaitFor, search.RunJobs: command.Sleep, search.DeleteJobs: command.WaitFor,
	} {
		_, n, session := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Minute})
		id := n.Push("q", "moves on")
		n.Push("q", "stays")
		suspendNext(n, session, command.WaitFor, "approved")
		suspendNext(n, session, next, "paid")

		c := client.New(overtaken{n, func() {
			n.Apply(&command.Command{Op: command.Signal, Queue: "q", Job: id, Step: "approved", Payload: []byte("true")})
			suspendNext(n, session, next, "paid")
		}}, n)
		delayed := search.Query{Queue: "q", States: []queue.JobState{queue.IsDelayed}}
		got, _, err := search.NewSearcher(c, n, clock.System()).Change(t.Context(), action, delayed, nil)
		j, errJob := c.Job(t.Context(), "q", id.String())
		if err != nil || errJob != nil || got != (search.Changed{Count: 1, Skipped: 1}) || j.Awaits.Name != "paid" {
			t.Errorf("action %d: %+v, %v, %v", action, got, err, errJob)
		}
	}
}

func pushWith(n *queuetest.Node, payload string, o command.Options) command.JobID {
	return n.Apply(&command.Command{Op: command.Push, Queue: "q", Payload: []byte(payload), Options: o.Encode()}).Job
}

func TestANodeThatLagsBehindAMarkSparesAPayloadThatItLacks(t *testing.T) {
	t.Parallel()
	_, leader, session := queuetest.NewClient(t, queue.Definition{})
	_, follower, _ := queuetest.NewClient(t, queue.Definition{})
	o := command.Options{UniqueKey: "k", OnDuplicate: command.Replace, Name: "Wild"}
	pushWith(leader, "wild", o)
	pushWith(follower, "wild", o)
	o.Name = "Tame"
	pushWith(leader, "tame", o)

	wild := search.Query{Queue: "q", States: []queue.JobState{queue.IsReady}, Filter: queue.Filter{Name: "Wild"}}
	_, counted, err := search.NewSearcher(leader.NewClient(), leader, clock.System()).Count(t.Context(), wild, nil)
	leader.OK(err)
	got, _, err := search.NewSearcher(client.New(leader, follower), follower, clock.System()).
		Change(t.Context(), search.DeleteJobs, wild, &search.Cursor{State: queue.IsReady, Until: counted.Until})
	if left := leader.Reserve("q", session, 1); err != nil || len(left) != 1 {
		t.Errorf("%+v, %v", got, err)
	}
}
