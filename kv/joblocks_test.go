package kv

import (
	"context"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
)

// singleNode counts the views and commits of a client.
type singleNode struct {
	Proposer
	Reader
	replica *replica

	age            time.Duration
	isInDoubt      bool
	views, commits int
}

func (n *singleNode) LastIndex() uint64                     { return 0 }
func (n *singleNode) Applied() uint64                       { return 0 }
func (n *singleNode) Age(uint64) (time.Duration, bool)      { return n.age, true }
func (n *singleNode) InDoubt() bool                         { return n.isInDoubt }
func (n *singleNode) WatchLocks(Watcher, func(string) bool) {}

func (n *singleNode) Propose(context.Context, *command.Command) (command.Result, error) {
	n.commits++
	return command.Result{Code: command.Accepted}, nil
}

func (n *singleNode) ViewKV(f func(View) error) error {
	n.views++
	v := n.replica.view()
	v.Features = command.At(command.MaxLevel())
	return f(v)
}

func TestASingleNodeLooksOnceAtALockThatIsCertainlyHeld(t *testing.T) {
	t.Parallel()
	r := newReplica(t)
	r.apply(1, command.Command{Op: command.Lock, Key: "l", Payload: []byte("me"), Delay: 60_000})

	for name, c := range map[string]struct {
		node           singleNode
		views, commits int
	}{
		"held":                 {singleNode{}, 1, 0},
		"it may have expired":  {singleNode{age: time.Minute}, 3, 1},
		"a change is in doubt": {singleNode{isInDoubt: true}, 2, 1},
	} {
		n := &c.node
		n.replica = r
		client := NewClient(Config{Proposer: n, Reader: n, Alone: true, Clock: clock.NewFake(time.Unix(0, 0))})
		sight, err := client.Look(t.Context(), "l", "")
		if err != nil || sight.Owner != "me" || n.views != c.views || n.commits != c.commits {
			t.Errorf("%s: %+v, %v after %d views and %d commits", name, sight, err, n.views, n.commits)
		}
	}
}
