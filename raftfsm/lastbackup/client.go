package lastbackup

import (
	"context"
	"errors"
	"time"

	"pogod/internal/command"
)

// ErrRefused is returned for a report that the state machine does not store.
var ErrRefused = errors.New("the report of the backup is too long, or its age is impossible")

// Proposer sends commands to the state machine. *proposer.Proposer implements it.
type Proposer interface {
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Replica is this node's state. *raftfsm.FSM implements it.
type Replica interface {
	WaitApplied(ctx context.Context, index uint64) error
}

// Client reports backups. Any goroutine may use it.
type Client struct {
	Proposer Proposer
	Replica  Replica
}

// Note makes r the last backup, and returns when this node shows it. Its TakenAt follows from its age.
func (c Client) Note(ctx context.Context, r Record, age time.Duration) error {
	note := &command.Command{Op: command.NoteBackup, Payload: r.Encode(), Delay: uint64(age.Milliseconds())}
	result, err := c.Proposer.Propose(ctx, note)
	if err != nil {
		return err
	}
	if result.Code != command.Accepted {
		return ErrRefused
	}
	return c.Replica.WaitApplied(ctx, c.Proposer.LastIndex())
}
