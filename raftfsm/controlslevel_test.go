package raftfsm_test

import (
	"log/slog"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/raftfsm/proposer"
)

// A member of level 6 would pause the whole queue, or drop the newer payload.
func TestLevel6RefusesPausesByNameAndReplacingPushes(t *testing.T) {
	t.Parallel()
	n := start(t, t.TempDir())
	defer n.stop(t)
	if err := n.proposer.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	var level atomic.Uint64
	level.Store(6)
	features := func() *command.Features { return command.At(level.Load()) }
	n.proposer = proposer.New(proposer.Config{
		Node: n.dir.NodeID(), NextOpening: n.dir.NextOpening, Submitter: n.leader, Clock: clock.System(),
		Gather: time.Millisecond, Timeout: 10 * time.Second, Log: slog.New(slog.DiscardHandler), Features: features,
	})
	<-n.proposer.Confirmed()
	c, ctx := client.New(n.proposer, n.group.FSM), t.Context()
	c.Features = features

	n.queue = c
	n.push(t, "parent")
	parent := n.reserve(t, 1)[0]
	c.Begin(&parent, nil)

	o := client.PushOptions{Options: command.Options{UniqueKey: "k", OnDuplicate: command.Replace}}
	step := client.Work{Name: "s", Result: []byte("1")}
	step.Pushes = []client.StepPush{{Queue: "q", Payloads: [][]byte{nil}, Options: o}}
	tryAll := func(want error) {
		queuetest.Want(t, "a pause", c.PauseName(ctx, "q", "Wild", 0), want)
		queuetest.Want(t, "its end", c.ResumeName(ctx, "q", "Wild"), want)
		_, err := c.PushWith(ctx, "q", nil, o)
		queuetest.Want(t, "a push", err, want)
		_, err = c.KeepStep(ctx, "q", parent.ID(), step)
		queuetest.Want(t, "the push of a step", err, want)
	}

	tryAll(command.ErrHeldBack)
	if st := n.stats(t); st.Paused || st.Counters.Enqueued != 1 {
		t.Errorf("%+v", st)
	}

	if err := n.leader.Raise(7); err != nil {
		t.Fatal(err)
	}
	level.Store(7)
	tryAll(nil)
	if st := n.stats(t); st.Counters.Enqueued != 2 || st.Counters.Replaced != 1 {
		t.Errorf("%+v", st)
	}
}
