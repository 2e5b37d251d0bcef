package raftfsm_test

import (
	"context"
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/proposer"
)

func startJobLocks(t *testing.T) (*node, *kv.Client) {
	n, _, c := startKV(t)
	if err := n.leader.Raise(command.MaxLevel()); err != nil {
		t.Fatal(err)
	}
	return n, c
}

func pushLocked(t *testing.T, n *node, name, lock, key string) (client.Pushed, error) {
	t.Helper()
	o := client.PushOptions{Lock: command.JobLock{Name: lock, Owner: "pusher"}}
	o.IdempotencyKey = key
	return n.queue.PushWith(t.Context(), name, []byte("job"), o)
}

func TestAPushStoresItsJobAndItsLockOrNeither(t *testing.T) {
	t.Parallel()
	n, c := startJobLocks(t)
	wantFree := func(after string) {
		t.Helper()
		if _, err := c.Holder(t.Context(), "l"); !errors.Is(err, kv.ErrFree) {
			t.Fatalf("after %s: %v", after, err)
		}
	}

	if _, err := pushLocked(t, n, "undeclared", "l", ""); !errors.Is(err, queue.ErrUnknownQueue) {
		t.Fatal(err)
	}
	wantFree("a refusal")

	first, err := pushLocked(t, n, "q", "l", "key")
	second, secondErr := pushLocked(t, n, "q", "l", "")
	if err != nil || secondErr != nil || first.Duplicate || !second.Duplicate || second.ID != first.ID {
		t.Fatal(first, err, second, secondErr)
	}
	if _, err := c.Release(t.Context(), "l", "pusher", nil); err != nil {
		t.Fatal(err)
	}
	if repeat, err := pushLocked(t, n, "q", "l", "key"); err != nil || repeat.ID != first.ID {
		t.Fatal(repeat, err)
	}
	wantFree("a repeat")

	acquire(t, c, kv.Request{Name: "l", Owner: "other"})
	if _, err := pushLocked(t, n, "q", "l", ""); !errors.Is(err, queue.ErrLacksLock) {
		t.Error(err)
	}
	if ready := n.group.FSM.Queues().Ready("q"); ready != 1 {
		t.Errorf("%d jobs", ready)
	}
}

// behind is the proposer of a member that learns of some commands only with its own next entry.
type behind struct {
	*proposer.Proposer
	missed  []*command.Command
	commits int
}

func (b *behind) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	if c.Count > 0 { // the count of refused tries, which a timer sends
		return b.Proposer.Propose(ctx, c)
	}
	b.commits++
	results, err := b.ProposeAll(ctx, append([]*command.Command{c}, b.missed...), nil)
	if b.missed = nil; err != nil {
		return command.Result{}, err
	}
	return results[0], nil
}

func TestALookNamesNoHolderThatHasReleasedItsLock(t *testing.T) {
	t.Parallel()
	n, c := startJobLocks(t)
	p := &behind{Proposer: n.proposer}
	member := kvClient(t, p, n.group.FSM, false)
	look := func(c *kv.Client, want kv.Sight, commits int) {
		t.Helper()
		p.commits, want.WithPush = 0, true
		if got, err := c.Look(t.Context(), "l", "mark:"); err != nil || got != want || p.commits != commits {
			t.Errorf("%+v, %v after %d commits; want %+v after %d", got, err, p.commits, want, commits)
		}
	}

	look(member, kv.Sight{}, 0)
	acquire(t, c, kv.Request{Name: "l", Owner: "me"})
	look(member, kv.Sight{Owner: "me"}, 1)
	look(kvClient(t, p, n.group.FSM, true), kv.Sight{Owner: "me"}, 0)

	p.missed = []*command.Command{
		{Op: command.Lock, Key: "mark:me"}, {Op: command.SetValue, Key: kv.LastRestoreKey, Payload: []byte("57")},
	}
	look(member, kv.Sight{Owner: "me", IsMarked: true, RestoredAt: 57}, 1)
	p.missed = []*command.Command{{Op: command.Unlock, Key: "l"}}
	look(member, kv.Sight{}, 1)
}
