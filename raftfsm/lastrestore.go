package raftfsm

import (
	"strconv"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
)

// LastRestoreKey names the value that has the time of the last restore or recovery, in unix milliseconds. Jobs from
// before it may be lost, so the PHP packages do not let the locks of such jobs drop later ones.
const LastRestoreKey = "pogod:restored"

// noteRestore sets LastRestoreKey in a closed data file.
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
	_, err = f.kv.Apply(f.kvEnv(), &command.Command{Op: command.SetValue, Key: LastRestoreKey, Payload: millis})
	return err
}
