package raftfsm_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/kv"
	"pogod/raftfsm/proposer"
)

func startNumbering(t *testing.T) *kv.Client {
	n, _, _ := startKV(t)
	return kvClient(t, proposer.Numbering{Proposer: n.proposer, Replica: n.group.FSM}, n.group.FSM, true)
}

func firstTry(t *testing.T, number uint64) context.Context {
	return numbered.With(t.Context(), &numbered.Call{Number: number})
}

func repeatOf(t *testing.T, number uint64) context.Context {
	return numbered.With(t.Context(), &numbered.Call{Number: number, Age: func() time.Duration { return 0 }})
}

func TestANumberedCallIsToldWhenItIsApplied(t *testing.T) {
	t.Parallel()
	n, _, _ := startKV(t)
	p := proposer.Numbering{Proposer: n.proposer, Replica: n.group.FSM}

	var told []command.Result
	push := []*command.Command{{Op: command.Push, Queue: "nowhere"}}
	results, err := p.ProposeAll(firstTry(t, 1), push, func(r []command.Result) { told = r })
	if err != nil || len(told) != 1 || told[0].Code != results[0].Code {
		t.Errorf("it was told %+v, and got %+v, %v", told, results, err)
	}
}

// The node of a first try gives its lock back if it cannot answer. That may come before the repeat, or after it.
func TestRepeatedAcquireHasTheLockThatItIsToldOf(t *testing.T) {
	t.Parallel()
	c := startNumbering(t)
	take := func(ctx context.Context, name string) kv.Grant {
		g, err := c.Acquire(ctx, kv.Request{Name: name, Owner: "me"})
		if err != nil {
			t.Fatal(name, err)
		}
		return g
	}

	c.GiveBack(take(firstTry(t, 1), "before"))
	take(repeatOf(t, 1), "before")

	first := take(firstTry(t, 2), "after")
	if again := take(repeatOf(t, 2), "after"); again.Fence != first.Fence {
		t.Errorf("the repeat has the fence %d, and the first try %d", again.Fence, first.Fence)
	}
	c.GiveBack(first)

	for _, name := range []string{"before", "after"} { // a try first frees what the node owes
		if _, err := c.Acquire(t.Context(), kv.Request{Name: name, Owner: "other"}); kv.Code(err) != command.Unmet {
			t.Errorf("another asked for %q, and got %v", name, err)
		}
	}
}

func TestRepeatedRefreshFindsItsLockGone(t *testing.T) {
	t.Parallel()
	c := startNumbering(t)

	acquire(t, c, kv.Request{Name: "l", Owner: "me"})
	if _, err := c.Refresh(firstTry(t, 1), "l", "me", time.Millisecond); err != nil {
		t.Fatal(err)
	}
	acquire(t, c, kv.Request{Name: "l", Owner: "other", Wait: time.Minute})

	if _, err := c.Refresh(repeatOf(t, 1), "l", "me", time.Millisecond); !errors.Is(err, kv.ErrNotOwner) {
		t.Errorf("the repeat got %v", err)
	}
}

func TestNumberedWaitGetsTheLockAtALaterTry(t *testing.T) {
	t.Parallel()
	c := startNumbering(t)

	acquire(t, c, kv.Request{Name: "l", Owner: "other", TTL: 200 * time.Millisecond})
	if _, err := c.Acquire(firstTry(t, 1), kv.Request{Name: "l", Owner: "me", Wait: time.Minute}); err != nil {
		t.Error(err)
	}
}
