package client_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// way is one of the calls that settle a delivery.
type way struct {
	op   command.Op
	call func(ctx context.Context, c *client.Client, id string) error
}

func allWays() map[string]way {
	ways := map[string]way{
		"ack": {
			command.Ack,
			func(ctx context.Context, c *client.Client, id string) error { return c.Ack(ctx, "q", id) },
		},
		"release": {command.Release, func(ctx context.Context, c *client.Client, id string) error {
			return c.Release(ctx, "q", id, 0, "")
		}},
		"postpone": {command.Postpone, func(ctx context.Context, c *client.Client, id string) error {
			return c.Postpone(ctx, "q", id, 0, command.HoldsNothing)
		}},
		"fail": {command.Fail, func(ctx context.Context, c *client.Client, id string) error {
			return c.Fail(ctx, "q", id, "reason")
		}},
	}
	for _, op := range []command.Op{command.Ack, command.Release, command.Postpone, command.Fail} {
		ways[fmt.Sprint("many ", op)] = way{op, func(ctx context.Context, c *client.Client, id string) error {
			return c.SettleMany(ctx, []client.Settlement{{Op: op, Queue: "q", Delivery: id}})[0]
		}}
	}
	for _, op := range []command.Op{command.Release, command.Fail} {
		ways[fmt.Sprint("as ", op)] = way{op, func(ctx context.Context, c *client.Client, id string) error {
			return c.SettleAs(ctx, client.Settlement{Op: op, Queue: "q", Delivery: id}, []byte("another payload"))
		}}
	}
	return ways
}

// story is what has become of a job after two calls.
type story struct {
	second   error // what the second call has heard
	gauges   queue.Gauges
	counters [4]uint64
	reported int // calls of OnFail
}

// mishaps are the ways in which a first call is not answered. Each makes the call, and has a quorum again afterwards.
var mishaps = map[string]func(n *queuetest.Node, call, end func()){
	"not taken": func(n *queuetest.Node, call, _ func()) {
		n.Err = command.ErrNotTaken
		call()
		n.Err = nil
	},
	"applied late": func(n *queuetest.Node, call, _ func()) {
		n.Unknown = true
		call()
		n.Unknown = false
	},
	"applied late, and the attempt has ended": func(n *queuetest.Node, call, end func()) {
		n.Unknown = true
		call()
		n.Unknown = false
		n.AnswerLate()
		end()
	},
	"the node's repeat is applied late": func(n *queuetest.Node, call, end func()) {
		n.Err = command.ErrNotTaken
		call()
		n.Err, n.Unknown = nil, true
		end()
		n.Unknown = false
	},
}

// Whatever happens to the first call, the job and the second call fare as if it had been answered.
func TestALostAnswerChangesNothing(t *testing.T) {
	t.Parallel()
	ways := allWays()
	_, n, session := queuetest.NewClient(t, queue.Definition{})

	play := func(first, second way, mishap func(n *queuetest.Node, call, end func())) (s story) {
		c, before := n.NewClient(), n.Stats("q").Counters
		c.OnFail = func(*queue.Delivery, string) { s.reported++ }
		d := n.Deliver(session)
		c.Begin(d, nil)
		ended := false
		end := func() {
			if !ended {
				_, _ = c.End(t.Context(), d, command.Unsettled, "not settled") // the second call may pay what is owed
			}
			ended = true
		}

		mishap(n, func() { _ = first.call(t.Context(), c, d.ID()) }, end)
		s.second = second.call(t.Context(), c, d.ID())
		end()

		st := n.Stats("q")
		s.gauges = st.Gauges
		s.counters = [4]uint64{
			st.Counters.Acked - before.Acked, st.Counters.Released - before.Released,
			st.Counters.Postponed - before.Postponed, st.Counters.FailedTotal - before.FailedTotal,
		}
		if first.op != second.op {
			s.reported = 0 // nobody has come back for a result that was late
		}
		_, err := c.Clear(t.Context(), "q")
		_, purged := c.PurgeFailed(t.Context(), "q")
		queuetest.Want(t, "emptying the queue", errors.Join(err, purged), nil)
		n.AnswerLate()
		return s
	}

	for first := range ways {
		for second := range ways {
			answered := play(ways[first], ways[second], func(_ *queuetest.Node, call, _ func()) { call() })
			for name, mishap := range mishaps {
				if got := play(ways[first], ways[second], mishap); got != answered {
					t.Errorf("%s (%s), then %s: %+v, want %+v", first, name, second, got, answered)
				}
			}
		}
	}
}

func TestAsyncAckDoesNotReplaceARelease(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	d := n.Deliver(session)
	c.Begin(d, nil)
	n.Err = command.ErrNotTaken
	queuetest.Want(t, "release", c.Release(t.Context(), "q", d.ID(), time.Minute, ""), n.Err)
	n.Err = nil

	c.AckAsync(d, command.AtOnce, func(err error) { queuetest.Want(t, "ack", err, queue.ErrNotHeld) })
	_, err := c.End(t.Context(), d, command.Unsettled, "not settled")
	if st := n.Stats("q"); err != nil || st.Gauges.Delayed != 1 {
		t.Errorf("%v: %+v", err, st)
	}
}

// The first call came too late for its lease. Its repeat must not hear that it has worked.
func TestARepeatHearsOfALostLease(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Second})
	d := n.Deliver(session)
	c.Begin(d, nil)
	n.Tick(n.Now + 6000)
	n.Unknown = true
	queuetest.Want(t, "ack", c.Ack(t.Context(), "q", d.ID()), command.ErrOutcomeUnknown)
	n.Unknown = false
	queuetest.Want(t, "ack again", c.Ack(t.Context(), "q", d.ID()), queue.ErrNotHeld)
}
