package raftfsm_test

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"pogod/internal/command"
	"pogod/queue/client"
)

// leaderAhead answers each command with an entry that its follower has not applied.
type leaderAhead struct {
	client.Proposer // nil: a read needs only Propose and LastIndex
	index           uint64
}

func (l *leaderAhead) Propose(context.Context, *command.Command) (command.Result, error) {
	l.index += 1000
	return command.Result{Code: command.Accepted}, nil
}

func (l *leaderAhead) LastIndex() uint64 { return l.index }

// A worker that hears ErrNotHeld leaves its job, which then stays reserved until its time is up.
func TestAHaltedNodeDeniesNoLeaseAndCanBeRead(t *testing.T) {
	t.Parallel()
	n := start(t, filepath.Join(t.TempDir(), "data"))
	defer n.stopFailed(t)
	job := n.push(t, "x")
	n.group.Halt()
	c := client.New(&leaderAhead{}, n.group.FSM)

	if _, err := c.Remote.Held(t.Context(), job.String()+":7"); !errors.Is(err, command.ErrHalted) {
		t.Errorf("a lease that it may have missed: %v", err)
	}
	if all, err := c.Stats(t.Context(), ""); err != nil || len(all) == 0 {
		t.Errorf("its figures: %v, %v", all, err)
	}
}
