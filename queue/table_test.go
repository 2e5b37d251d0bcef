package queue

import (
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// Calls are checked against the table also while a data file from another node is loaded.
func TestTheTableIsWholeDuringLoad(t *testing.T) {
	t.Parallel()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	check(err)
	defer func() { _ = store.Close() }()
	tx, err := store.Tx()
	check(err)

	s := NewState()
	env := &Env{Tx: tx, Now: 1, Counter: new(uint64), Features: command.At(command.MaxLevel())}
	env.Live, env.Node = func(uint64) bool { return true }, func(uint64) string { return "n" }
	encoded, hash := (&Definitions{AutoCreate: true, Default: Definition{VisibilityTimeout: time.Hour}}).Encode()
	for _, c := range []command.Command{
		{Op: command.Define, Definitions: encoded, Hash: hash},
		{Op: command.Push, Queue: "q"},
		{Op: command.Reserve, Queue: "q", Session: 1, Count: 1},
	} {
		_, err := s.Apply(env, &c)
		check(err)
	}
	check(s.Flush(tx))

	var taken bool
	check(s.Load(tx, func(uint64) bool {
		_, taken = s.Table().Declared("another")
		return true
	}))
	if !taken {
		t.Error("a push would have been refused")
	}
}
