package raftfsm_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"pogod/internal/command"
)

func TestEndedSessionsAreBoundedFromLevel2(t *testing.T) {
	t.Parallel()
	const kept, gone = 1000, 1020
	for level, want := range map[uint64]int{1: 0, 2: gone - kept} {
		a := newApplier(t, filepath.Join(t.TempDir(), "f"))
		a.leader(command.Command{Op: command.SetLevel, Number: level})
		stays := a.leader(command.Command{Op: command.OpenSession, Node: "a", Number: 1}).Session
		for i := range gone {
			id := a.leader(command.Command{Op: command.OpenSession, Node: fmt.Sprint("w", i), Number: 1}).Session
			a.leader(command.Command{Op: command.EndSession, Session: id})
		}

		a.leader(command.Command{Op: command.OpenSession, Node: "b", Number: 1})

		forgotten := 0 // a node that is remembered cannot repeat its opening
		for i := range gone {
			if a.leader(command.Command{Op: command.OpenSession, Node: fmt.Sprint("w", i), Number: 1}).Session != 0 {
				forgotten++
			}
		}
		if forgotten != want || a.fsm.Sessions()[stays] != "a" {
			t.Errorf("level %d: %d are forgotten, want %d; live: %v", level, forgotten, want, a.fsm.Sessions())
		}
		_ = a.fsm.Close()
	}
}
