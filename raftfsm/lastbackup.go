package raftfsm

import (
	"pogod/internal/command"
	"pogod/raftfsm/lastbackup"
)

// backups registers package lastbackup.
var backups = machine{level: lastbackup.Level, commands: []command.Op{command.NoteBackup}, open: openLastBackup}

func openLastBackup(f *FSM) hooks {
	s := &f.backup
	return hooks{
		apply: func(c *command.Command) (command.Result, error) { return s.Apply(f.env.Tx, f.now, c) },
		load:  s.Load, flush: alreadyInFile,
	}
}

// LastBackup returns the last good backup that was reported, or the zero Record. It does not wait for the lock.
func (f *FSM) LastBackup() lastbackup.Record { return f.backup.Last() }
