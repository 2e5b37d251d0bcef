package proposer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
)

// Replica is the part of *raftfsm.FSM that Numbering needs.
type Replica interface {
	Now() int64
	WaitApplied(ctx context.Context, index uint64) error
}

// Numbering is a Proposer that lets the change of a numbered call take effect once. It also fails with the errors of
// package numbered.
type Numbering struct {
	*Proposer
	Replica Replica
}

// Propose implements queue.Proposer.
func (n Numbering) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	return only(n.ProposeAll(ctx, []*command.Command{c}, nil))
}

// ProposeAll implements queue.Proposer.
func (n Numbering) ProposeAll(
	ctx context.Context, all []*command.Command, applied func([]command.Result),
) ([]command.Result, error) {
	call := numbered.From(ctx)
	if call == nil || !isAskedFor(all[0]) {
		return n.Proposer.ProposeAll(ctx, all, applied)
	}

	if call.IsRepeat() { // a member that lags must not date it by an old time
		if err := n.CatchUp(ctx); err != nil {
			return nil, err
		}
	}
	return n.proposeOnce(ctx, call, all, applied)
}

// isAskedFor tells the caller's own change from what a node proposes on its way there: a command without effect that
// lets it catch up, or an Unlock by ticket.
func isAskedFor(c *command.Command) bool {
	return c.Op != command.Count && c.Op != command.Read && (c.Op != command.Unlock || c.Number == 0)
}

// CatchUp waits until this node has applied all that is committed. It comes before a change, so each of its errors says
// that nothing was done.
func (n Numbering) CatchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(n.timeout.Load()))
	defer cancel()

	_, err := n.Proposer.Propose(ctx, &command.Command{Op: command.Count})
	if err == nil {
		err = n.Replica.WaitApplied(ctx, n.LastIndex())
	}
	if err == nil || errors.Is(err, command.ErrNotAccepted) || errors.Is(err, command.ErrClosed) {
		return err
	}
	return fmt.Errorf("%w: this node has not caught up with its cluster", command.ErrNotTaken)
}

func (n Numbering) proposeOnce(
	ctx context.Context, call *numbered.Call, all []*command.Command, applied func([]command.Result),
) ([]command.Result, error) {
	once := &command.Command{
		Op: command.Once, Payload: call.Client[:], Number: call.Number, From: uint64(call.Sum), Count: uint64(len(all)),
	}
	if call.OfJob {
		once.Flags = command.Tied
	}
	if call.IsRepeat() {
		once.Time = max(n.Replica.Now()-call.Age().Milliseconds(), 1)
	}

	results, err := n.Proposer.ProposeAll(ctx, append([]*command.Command{once}, all...), afterOnce(applied))
	switch {
	case err != nil:
		return nil, err
	case results[0].Code == command.Unmet:
		return nil, numbered.ErrOutdated
	case results[0].Code != command.Accepted:
		return nil, numbered.ErrForgotten
	}
	call.IsDecided = !all[0].WaitsAfter(results[1])
	return results[1:], nil
}

// afterOnce gives applied the results that follow an accepted Once.
func afterOnce(applied func([]command.Result)) func([]command.Result) {
	if applied == nil {
		return nil
	}
	return func(results []command.Result) {
		if results[0].Code == command.Accepted {
			applied(results[1:])
		}
	}
}
