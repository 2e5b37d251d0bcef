package raftfsm

import (
	"fmt"
	"path/filepath"
	"testing"

	"pogod/internal/command"
)

func TestEndedSessionsAreBoundedFromLevel2(t *testing.T) {
	t.Parallel()
	const gone = maxEnded + 20
	for level, want := range map[uint64]int{1: gone + 1, 2: maxEnded + 2} {
		a := newApplier(t, filepath.Join(t.TempDir(), "f"))
		a.leader(command.Command{Op: command.SetLevel, Number: level})
		stays := a.leader(command.Command{Op: command.OpenSession, Node: "a", Number: 1}).Session
		for i := range gone {
			id := a.leader(command.Command{Op: command.OpenSession, Node: fmt.Sprint("w", i), Number: 1}).Session
			a.leader(command.Command{Op: command.EndSession, Session: id})
		}

		if got := len(a.fsm.sessions.byNode); got != want || a.fsm.Sessions()[stays] != "a" {
			t.Errorf("level %d: %d nodes, want %d; live: %v", level, got, want, a.fsm.Sessions())
		}
		_ = a.fsm.Close()
	}
}
