package raftfsm

import (
	"strconv"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/kv"
)

// noteRestore sets kv.LastRestoreKey in a closed data file.
func noteRestore(path string, c clock.Clock) error {
	_, err := changeFile(path, c, func(f *FSM) error { return setLastRestore(f, c.Now()) })
	return err
}

// setLastRestore does nothing at a feature level without values. f.mu is held.
func setLastRestore(f *FSM, at time.Time) error {
	if _, known := f.Features().Commands[command.SetValue]; !known {
		return nil
	}
	tx, err := f.store.Tx()
	if err != nil {
		return err
	}
	f.env.Tx = tx

	millis := strconv.AppendInt(nil, at.UnixMilli(), 10)
	_, err = f.kv.Apply(f.kvEnv(), &command.Command{Op: command.SetValue, Key: kv.LastRestoreKey, Payload: millis})
	return err
}
