package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/storage"
)

// Proposer sends commands to the state machine. Each node has one, from raftfsm.
type Proposer interface {
	// Propose returns when c is committed on a quorum, fsynced and applied, with its
	// result. Its errors are command.ErrNotAccepted, ErrOutcomeUnknown, ErrTooLarge
	// and ErrClosed. c and what it points to must not change until then.
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// ProposeAll is Propose for commands that share one log entry. Do not change its results. applied, unless nil, gets
	// them first, even after ErrOutcomeUnknown, and before any later call gets its own. It must not block.
	ProposeAll(ctx context.Context, all []*command.Command, applied func([]command.Result)) ([]command.Result, error)
	// Start is Propose without the wait: it copies c, and calls then once, which must not block.
	Start(ctx context.Context, c *command.Command, then func(command.Result, error))
	// Post is Start without a time limit.
	Post(c *command.Command, when command.Urgency, then func(command.Result, error))
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Reader shows this node's state.
type Reader interface {
	// WaitApplied waits until the log entry with that index is applied on this node.
	WaitApplied(ctx context.Context, index uint64) error
	// Queues lists the queues without waiting for anything.
	Queues() *queue.Table
	// Inspect calls f with the state and the transaction it was applied to, under the state
	// machine's lock. f must be quick, and must keep no references.
	Inspect(f func(s *queue.Reader, tx *storage.Tx) error) error
	// Consult is Inspect for a read that decides something. It fails after a commit has failed.
	Consult(f func(s *queue.Reader, tx *storage.Tx) error) error
	// View calls f with a read transaction that includes everything applied so far.
	View(f func(tx *storage.Tx) error) error
	// Marked is Inspect for the state and the present moment of its history.
	Marked(f func(s *queue.Reader, now queue.Mark)) error
}

// Replica is this node's way to the state machine: it proposes to the log, and reads its own copy.
type Replica struct {
	Reader
	// Now estimates cluster time, in unix milliseconds, for reads that say what jobs wait for. Set it before them.
	Now func() int64
	// Features returns those of the cluster's level. By default there are all. Set it before the first call.
	Features func() *command.Features
	// Alone says that there is no other node, so this one is never behind. Set it before the first call.
	Alone bool
	// CatchesUp returns true once a member has applied, without an entry, all that was committed before the call. False
	// means that it cannot tell. It may be nil. Set it before the first call.
	CatchesUp func(ctx context.Context) bool

	proposer Proposer
}

// ClusterTime implements search.Replica.
func (r *Replica) ClusterTime() int64 { return r.Now() }

// operate proposes a command for a queue that must exist.
func (r *Replica) operate(ctx context.Context, cmd *command.Command) (command.Result, error) {
	result, err := r.proposer.Propose(ctx, cmd)
	if err == nil && result.Code == command.UnknownQueue {
		err = r.Queues().Unknown(cmd.Queue)
	}
	return result, cmp.Or(err, ifChanged(result))
}

// weigh sets what a command for one job moves, if this node's copy has that job.
func (r *Replica) weigh(cmd *command.Command) error {
	return r.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
		size, known, err := state.Moves(tx, cmd)
		if known {
			cmd.Moves = size
		}
		return err
	})
}

// PayloadOf returns the payload of a delivery. A shelved one first waits for the node's budget of memory. Errors:
// ErrNotHeld, memory.ErrBusy, those of Consult.
func (r *Replica) PayloadOf(ctx context.Context, d *queue.Delivery) (payload string, err error) {
	if d.Shelved == 0 {
		return string(d.Payload), nil
	}
	if err := memory.TakeForAnswer(ctx, d.Shelved); err != nil {
		return "", err
	}

	err = r.Consult(func(state *queue.Reader, tx *storage.Tx) error {
		payload, err = state.PayloadOf(tx, d)
		return err
	})
	return payload, err
}

// operateOnJob is operate for a command that rewrites or deletes one job.
func (r *Replica) operateOnJob(ctx context.Context, cmd *command.Command) (command.Result, error) {
	if err := r.weigh(cmd); err != nil {
		return command.Result{}, err
	}
	return r.operate(ctx, cmd)
}

// readTimeout bounds how long a read waits for this node to apply its own writes.
const readTimeout = 5 * time.Second

// AwaitOwnWrites waits until this node has applied every write that it has confirmed to a caller. A node that has
// halted does not wait, so that its operator can still read it.
func (r *Replica) AwaitOwnWrites(ctx context.Context) error {
	return command.UnlessHalted(r.requireOwnWrites(ctx))
}

// requireOwnWrites is AwaitOwnWrites for a read that decides something. It fails if the node has halted first.
func (r *Replica) requireOwnWrites(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return r.WaitApplied(ctx, r.proposer.LastIndex())
}

// CatchUp commits a command without effect, and waits until this node has applied it, and so all before it.
func (r *Replica) CatchUp(ctx context.Context) error {
	if _, err := r.proposer.Propose(ctx, &command.Command{Op: command.Count}); err != nil {
		return err
	}
	return r.requireOwnWrites(ctx)
}

// catchUpToRead is CatchUp for a member that needs only what is committed, and not what is still on its way there. It
// mostly commits nothing.
func (r *Replica) catchUpToRead(ctx context.Context) error {
	if r.CatchesUp != nil && r.CatchesUp(ctx) {
		return nil
	}
	return r.CatchUp(ctx)
}

// readHeld reads about a lease. If this node does not know the lease, another node may have got it. So it catches up,
// and reads again.
func (r *Replica) readHeld(ctx context.Context, read func(*queue.Reader, *storage.Tx) error) error {
	if err := r.requireOwnWrites(ctx); err != nil {
		return err
	}
	if err := r.Consult(read); !errors.Is(err, queue.ErrNotHeld) {
		return err
	}

	if err := r.CatchUp(ctx); err != nil {
		return err
	}
	return r.Consult(read)
}

// Reservable checks that jobs may be reserved from these queues: each exists, or a push would
// create it. It waits for this node's own writes, so a job that the caller has pushed is ready
// here. It fails with ErrUnknownQueue and the queue's name, or when the node does not catch up.
func (r *Replica) Reservable(ctx context.Context, queues []string) error {
	if err := r.AwaitOwnWrites(ctx); err != nil {
		return err
	}
	return r.checkQueues(queues)
}

func (r *Replica) checkQueues(queues []string) error {
	table := r.Queues()
	for _, name := range queues {
		if _, known := table.Number(name); known && !queue.HoldsRuns(name) {
			continue
		}
		if _, open := table.Declared(name); !open && (!queue.IsPattern(name) || !queue.ValidName(name)) {
			return fmt.Errorf("%.130q: %w", name, table.Undeclared(name))
		}
	}
	return nil
}

// millis rounds up, so that no short time becomes none.
func millis(d time.Duration) uint64 {
	return uint64((min(max(d, 0), command.MaxTime) + time.Millisecond - 1).Milliseconds())
}
