package client_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func onePush(name, payload string, o command.Options) client.OnePush {
	return client.OnePush{Queue: name, Payload: []byte(payload), Options: client.PushOptions{Options: o}}
}

// wantOutcomes compares the error of each outcome.
func wantOutcomes(t *testing.T, got []client.Outcome, want ...error) {
	t.Helper()
	if len(got) != len(want) {
		t.Fatalf("%d outcomes, want %d", len(got), len(want))
	}
	for i := range got {
		queuetest.Want(t, "an outcome", got[i].Err, want[i])
	}
}

// wantReady reserves all jobs of a queue, and compares their payloads.
func wantReady(t *testing.T, n *queuetest.Node, name string, want ...string) {
	t.Helper()
	var got []string
	for _, d := range n.Reserve(name, n.OpenSession(), command.MaxRecords) {
		got = append(got, string(d.Payload))
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s has %q, want %q", name, got, want)
	}
}

// entryCounter counts the calls that share a log entry.
type entryCounter struct {
	*queuetest.Node
	entries int
}

func (n *entryCounter) ProposeAll(
	ctx context.Context, all []*command.Command, applied func([]command.Result),
) ([]command.Result, error) {
	n.entries++
	return n.Node.ProposeAll(ctx, all, applied)
}

func TestARefusedPushHoldsBackNoOther(t *testing.T) {
	t.Parallel()
	_, n, _ := queuetest.NewClient(t, queue.Definition{})
	small := queue.Definition{MaxMessages: 1, MaxPayloadBytes: 4}
	n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {}, "small": small}})
	counter := &entryCounter{Node: n}

	plain, unique := command.Options{}, command.Options{UniqueKey: "u"}
	later, each := onePush("q", "later", plain), onePush("q", "each", plain)
	later.Options.Delay, each.Options.Each = time.Minute, []command.Own{{}}
	got, err := client.New(counter, n).PushEach(t.Context(), []client.OnePush{
		onePush("q", "a", unique), onePush("small", "12345", plain), onePush("small", "b", plain),
		onePush("small", "c", plain), onePush("nowhere", "d", plain), onePush("no name", "e", plain),
		onePush("q", "\xff", plain), onePush("q", "f", unique), later, onePush("q", "g", plain), each,
	})
	if err != nil || counter.entries != 1 {
		t.Fatalf("%v, in %d entries", err, counter.entries)
	}

	wantOutcomes(t, got[:10], nil, queue.ErrPayloadTooLarge, nil, queue.ErrFull, queue.ErrUnknownQueue,
		queue.ErrUnknownQueue, queue.ErrPayloadNotUTF8, nil, nil, nil)
	wantOptionError(t, got[10].Err, "each is for a push of several jobs")
	if got[0].Duplicate || !got[7].Duplicate || got[7].ID != got[0].ID {
		t.Errorf("two pushes with one unique key are answered %+v and %+v", got[0], got[7])
	}
	wantReady(t, n, "q", "a", "g")
	wantReady(t, n, "small", "b")
	if delayed := n.Stats("q").Gauges.Delayed; delayed != 1 {
		t.Errorf("%d jobs are delayed", delayed)
	}
}

func TestPushEachRefusesMoreThanOneCommitHolds(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	small := onePush("q", "", command.Options{})
	half := onePush("q", strings.Repeat("x", command.MaxPayload/2+1), command.Options{})
	tagged := onePush("q", "", command.Options{Tags: strings.Split("abcde", "")})
	for what, pushes := range map[string][]client.OnePush{
		"jobs":  slices.Repeat([]client.OnePush{small}, command.MaxRecords+1),
		"bytes": {half, half},
		"tags":  slices.Repeat([]client.OnePush{tagged}, 801),
	} {
		_, err := c.PushEach(t.Context(), pushes)
		queuetest.Want(t, what, err, client.ErrTooMany)
	}

	got, err := c.PushEach(t.Context(), nil)
	if len(got) > 0 || err != nil || len(n.Proposed) > 0 {
		t.Errorf("%v, %v, and %d commands were proposed", got, err, len(n.Proposed))
	}

	got, err = c.PushEach(t.Context(), slices.Repeat([]client.OnePush{small}, command.MaxRecords))
	n.OK(err)
	wantOutcomes(t, got, make([]error, command.MaxRecords)...)
}

func TestPushEachFailsAsAWholeWithItsProposer(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	pushes := []client.OnePush{onePush("q", "a", command.Options{}), onePush("q", "b", command.Options{})}
	for _, n.Err = range []error{command.ErrNotAccepted, command.ErrOutcomeUnknown, command.ErrClosed} {
		got, err := c.PushEach(t.Context(), pushes)
		queuetest.Want(t, "the call", err, n.Err)
		wantOutcomes(t, got)
	}
}

func TestADrainingNodeProposesNoneOfSeveralPushes(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	c.Drain()

	got, err := c.PushEach(t.Context(), rowsOf("a", "b"))
	n.OK(err)
	wantOutcomes(t, got, queue.ErrShuttingDown, queue.ErrShuttingDown)
	got, err = c.Outboxes.Push(t.Context(), "shop", 0, rowsOf("a", "b"))
	n.OK(err)
	wantOutcomes(t, got, queue.ErrShuttingDown, queue.ErrShuttingDown)
	if len(n.Proposed) > 0 {
		t.Errorf("%+v", n.Proposed)
	}

	// A row can wait for the next node, so a dispatch must not fail.
	wantOutcomes(t, c.Outboxes.Check(t.Context(), rowsOf("a")), nil)
}
