package raftfsm

import (
	"testing"

	"pogod/internal/pinned"
)

// A session keeps the results of commands, so this pins their tags too.
func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "session", (*session).encode, decodeSession)
}
