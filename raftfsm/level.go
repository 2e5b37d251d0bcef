package raftfsm

import (
	"pogod/internal/command"
)

// Level returns the cluster's feature level, without waiting for the lock. Commands up to that
// level may be proposed, because all members know them.
func (f *FSM) Level() uint64 { return f.level.Load() }

// setLevel raises the level; a lower level changes nothing. A level that this version does not know
// stops the state machine here, before the first unknown command. mu is held.
func (f *FSM) setLevel(level uint64) error {
	if err := command.CheckLevel(level); err != nil {
		return err
	}
	if level <= f.level.Load() {
		return nil
	}
	meta, err := f.env.Tx.Bucket(metaBucket)
	if err != nil {
		return err
	}
	f.level.Store(level)
	return putNumber(meta, keyLevel, level)
}
