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

// checkOwn keeps the leader's own commands out of the log if a member might not know them.
func (l *Leader) checkOwn(commands []byte) error {
	if !l.cfg.State.Features().Allow(commands) {
		return fmt.Errorf("%w: %w", proposer.ErrNotSent, command.ErrHeldBack)
	}
	return nil
}

// appendOwn appends one of the leader's own commands.
//
// Before the rule DeadLettersAtOnce, the end of a session leaves its dead letters to the next command of the queues,
// and an earlier pogod loses them if it restarts meanwhile. So such a command follows in the same entry: a Reserve of
// nothing.
func (l *Leader) appendOwn(commands []byte, c *command.Command) ([]byte, error) {
	commands, err := c.Append(commands)
	endsSession := c.Op == command.EndSession || c.Op == command.OpenSession
	f := l.cfg.State.Features()
	if err != nil || !endsSession || !f.HasAtMostOnce() || f.Follows(command.DeadLettersAtOnce) {
		return commands, err
	}
	return (&command.Command{Op: command.Reserve}).Append(commands)
}
