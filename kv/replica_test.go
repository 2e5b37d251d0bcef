package kv

import (
	"fmt"
	"path/filepath"
	"testing"

	"pogod/internal/command"
	"pogod/storage"
)

// replica is a state on a real data file, with what the FSM keeps beside it.
type replica struct {
	t        testing.TB
	store    *storage.Store
	state    *State
	now      int64
	counter  uint64
	sessions map[uint64]bool
}

func newReplica(t testing.TB) *replica {
	t.Helper()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	return &replica{t: t, store: store, state: NewState(), now: 1_700_000_000_123, sessions: map[uint64]bool{1: true}}
}

func (r *replica) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *replica) env(session uint64) *Env {
	tx, err := r.store.Tx()
	r.must(err)
	return &Env{
		Tx: tx, Now: r.now, Counter: &r.counter, Session: session,
		Live: func(s uint64) bool { return r.sessions[s] }, Node: func(uint64) string { return "n" },
	}
}

func (r *replica) view() View { return View{State: r.state, Env: r.env(0)} }

func (r *replica) apply(session uint64, c command.Command) command.Result {
	r.t.Helper()
	result, err := r.state.Apply(r.env(session), &c)
	r.must(err)
	return result
}

func (r *replica) commit() {
	r.must(r.state.Flush(r.env(0).Tx))
	r.must(r.store.Commit())
}

// restart forgets everything that is not in the file.
func (r *replica) restart() {
	r.commit()
	env := r.env(0)
	r.must(r.state.Load(env.Tx, env.Live))
}

// settle applies Ticks while one is due, and returns how many.
func (r *replica) settle() (ticks int) {
	r.t.Helper()
	for ; r.state.NextDue() <= r.now; ticks++ {
		if ticks > 1000 {
			r.t.Fatal("Ticks are due for ever")
		}
		r.must(r.state.Tick(r.env(0)))
	}
	return ticks
}

// dump returns all that the file holds.
func (r *replica) dump() (lines []string) {
	r.must(r.state.Flush(r.env(0).Tx))
	r.must(r.env(0).Tx.Walk(func(path [][]byte, key, value []byte) {
		lines = append(lines, fmt.Sprintf("%s %q %x", path[len(path)-1], key, value))
	}))
	return lines
}
