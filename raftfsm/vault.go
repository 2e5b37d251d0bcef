package raftfsm

import (
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
	"pogod/vault"
)

// secrets registers package vault, whose state is only in the data file.
var secrets = machine{level: vault.Level, commands: []command.Op{command.SetSecret}, open: openVault}

func openVault(f *FSM) hooks {
	return hooks{
		apply: func(c *command.Command) (command.Result, error) { return vault.Apply(f.env.Tx, c) },
		load:  alreadyInFile, flush: alreadyInFile,
	}
}

// ViewVault implements vault.Reader.
func (f *FSM) ViewVault(g func(tx *storage.Tx) error) error {
	return f.Inspect(func(_ *queue.Reader, tx *storage.Tx) error { return g(tx) })
}
