package raftfsm

import (
	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
)

// Level returns the cluster's feature level, without waiting for the lock. Commands up to that
// level may be proposed, because all members know them.
func (f *FSM) Level() uint64 { return f.level.Load() }

// Features returns what may be used at that level.
func (f *FSM) Features() *command.Features { return command.At(f.Level()) }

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
	f.env.Features = f.Features()
	if err := f.env.Tx.MarkFormat(); err != nil { // the rule FormatMarked, which all levels above 1 have
		return err
	}
	if err := f.machines.raise(f.env.Tx, level); err != nil {
		return err
	}
	return putNumber(meta, keyLevel, level)
}

// DefinitionsWithin returns d without the settings of queues and schedules that a feature level lacks.
func DefinitionsWithin(d queue.Definitions, f *command.Features) queue.Definitions {
	d = d.Within(f)
	for id, encoded := range d.Schedules {
		d.Schedules[id] = cron.Within(encoded, f)
	}
	return d
}
