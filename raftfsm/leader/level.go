package leader

import (
	"fmt"

	"pogod/internal/command"
	"pogod/raftfsm/proposer"
)

// Raise raises the cluster's feature level, if this node leads, and returns when that is applied.
// All members must know the level. A lower level changes nothing.
func (l *Leader) Raise(level uint64) error {
	if err := command.CheckLevel(level); err != nil {
		return err // it would stop this node
	}
	_, err := l.command(&command.Command{Op: command.SetLevel, Number: level})
	return err
}

// raiseToFloor waits for no member: one that lacks command.Floor gets no entries.
func (l *Leader) raiseToFloor() error {
	if l.cfg.State.Level() >= command.Floor {
		return nil
	}
	return l.Raise(command.Floor)
}

// checkOwn keeps the leader's own commands out of the log if a member might not know them.
func (l *Leader) checkOwn(commands []byte) error {
	if !l.cfg.State.Features().Allow(commands) {
		return fmt.Errorf("%w: %w", proposer.ErrNotSent, command.ErrHeldBack)
	}
	return nil
}
