// Package vaulttest runs the vault on a data file, without a log.
package vaulttest

import (
	"context"
	"path/filepath"
	"testing"

	"pogod/internal/command"
	"pogod/storage"
	"pogod/vault"
)

// New returns the client of an empty vault, for one goroutine at a time.
func New(t *testing.T) *vault.Client {
	t.Helper()
	r := Open(t)
	return vault.NewClient(r, r)
}

// Replica is what a client needs.
type Replica interface {
	vault.Proposer
	vault.Reader
}

// Open returns an empty vault.
func Open(t *testing.T) Replica {
	t.Helper()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	tx, err := store.Tx()
	if err != nil {
		t.Fatal(err)
	}
	return replica{tx}
}

type replica struct{ tx *storage.Tx }

func (r replica) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	return vault.Apply(r.tx, c)
}

func (r replica) ViewVault(f func(*storage.Tx) error) error { return f(r.tx) }
func (replica) LastIndex() uint64                           { return 0 }
func (replica) WaitApplied(context.Context, uint64) error   { return nil }
