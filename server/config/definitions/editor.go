package definitions

import (
	"context"
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster"
	"pogod/server/config"
)

// askWithin bounds one request to the leader.
const askWithin = 5 * time.Second

// State is this node's copy of the replicated state. *raftfsm.FSM implements it.
type State interface {
	Definitions() (d queue.Definitions, hash string)
	DefinitionsHash() string
	Queues() *queue.Table
	Level() uint64
	Features() *command.Features
	WaitApplied(ctx context.Context, index uint64) error
}

// Leader is the leader of the group, wherever it runs. See cluster.Leader.
type Leader interface {
	ReadIndex(ctx context.Context) (uint64, error)
	Redefine(ctx context.Context, definitions []byte, hash, base string) error
}

// Editor changes the definitions in force, without overwriting what another node changes at the same time. It is safe
// for concurrent use.
type Editor struct {
	State  State
	Leader Leader
	Alone  bool            // this is a single node
	Life   context.Context // ends when the node shuts down
}

// File returns the definitions of a configuration, without the settings that the feature level holds back. The queues
// have their sources at every level.
func (e *Editor) File(cfg *config.Config) queue.Definitions { return fileAt(cfg, e.level()) }

func fileAt(cfg *config.Config, level uint64) queue.Definitions {
	f := *command.At(level)
	f.QueueSettings |= 1 << queue.SourceTag
	if !f.Follows(command.FreshResultsGoLast) {
		return raftfsm.DefinitionsWithin(withRetention(cfg, formerRetention), &f)
	}
	return raftfsm.DefinitionsWithin(Of(cfg), &f)
}

// Replicated returns d as the log may carry it. A single node has one file, so its log needs no sources.
func (e *Editor) Replicated(d queue.Definitions) queue.Definitions {
	f := *command.At(e.level())
	if e.Alone {
		f.QueueSettings &^= 1 << queue.SourceTag
	}
	return d.Within(&f)
}

// level is the one that a leader defines at, also while this node still waits for command.Floor.
func (e *Editor) level() uint64 { return max(e.State.Level(), command.Floor) }

// Edit replaces the definitions in force by what edit makes of them. It calls edit again if they change meanwhile.
func (e *Editor) Edit(ctx context.Context, edit func(now queue.Definitions) queue.Definitions) error {
	_, err := e.redefine(ctx, edit)
	return err
}

// change is a change of the definitions that was sent to the leader.
type change struct {
	base, sent queue.Definitions
	table      *queue.Table // nil after a restart
	defined    uint64       // table.Defined(), before base was read
}

// redefine is Edit. If the leader may have applied the change although there is an error, it also returns the change.
func (e *Editor) redefine(
	ctx context.Context, edit func(now queue.Definitions) queue.Definitions,
) (unsure *change, err error) {
	if err := cluster.CatchUp(ctx, e.State, e.Leader); err != nil {
		return nil, err
	}

	// From here on only a shutdown cuts the wait short, because that leaves the outcome unknown.
	sending, cancel := context.WithTimeout(e.Life, 2*askWithin)
	defer cancel()
	for {
		c := &change{table: e.State.Queues()}
		c.defined = c.table.Defined()
		now, base := e.State.Definitions()
		c.base = now
		c.sent = e.Replicated(edit(now))
		encoded, hash := c.sent.Encode()
		if hash == base {
			return nil, nil
		}

		err := e.Leader.Redefine(sending, encoded, hash, base)
		if errors.Is(err, proposer.ErrNotSent) || errors.Is(err, command.ErrNotAccepted) {
			return nil, err
		}

		behind := cluster.CatchUp(sending, e.State, e.Leader)
		switch {
		case err == nil:
			return nil, nil
		case behind != nil:
			return c, err
		case e.State.Queues() != c.table || c.table.Defined() != c.defined:
			continue // another node's change has come first, or only the answer was lost
		case cluster.Unanswered(err): // it may still arrive
			return c, err
		default:
			return nil, err
		}
	}
}
