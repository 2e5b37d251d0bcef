package raftfsm_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
)

// A level that this version does not know stops the node in the entry that raises it, before
// the first command that it would not know.
func TestANewerLevelStopsTheNode(t *testing.T) {
	t.Parallel()
	n := start(t, t.TempDir())
	n.push(t, "x")
	if err := errors.Join(n.leader.Raise(1), n.leader.Raise(0)); err != nil || n.group.FSM.Level() != command.Floor {
		t.Errorf("%d %v", n.group.FSM.Level(), err)
	}
	newer := fmt.Sprintf("the cluster has feature level 9, and this version knows up to %d; start the newer pogod again",
		command.MaxLevel())
	raise, err := (&command.Command{Op: command.SetLevel, Number: 9}).Append(nil) // as a newer leader would
	if err != nil {
		t.Fatal(err)
	}
	n.group.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: raise}), 0)
	<-n.group.Failed()
	if err := n.group.Err(); !errors.Is(err, command.ErrNewerLevel) || !strings.Contains(err.Error(), newer) {
		t.Error(err)
	}
	n.stopFailed(t)
}
