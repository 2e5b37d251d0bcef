package leader

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// SetOwn stores the definitions of this node's reloaded configuration, with their hash. Only Redefine, on the leader,
// puts definitions into effect.
func (l *Leader) SetOwn(definitions []byte, hash string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cfg.Definitions, l.cfg.Hash = definitions, hash
}

// errBase is returned for a change that is based on definitions which are no longer current.
var errBase = errors.New("the queue definitions have changed meanwhile: base the change on the current ones")

// Redefine replaces the definitions whose hash is base, and waits until that is applied. It refuses if the current
// definitions have another hash, so that two nodes do not undo each other's changes. After proposer.ErrNotSent, ask
// another leader.
func (l *Leader) Redefine(ctx context.Context, definitions []byte, hash, base string) error {
	select {
	case l.defining <- struct{}{}:
		defer func() { <-l.defining }()
	case <-ctx.Done():
		return ctx.Err()
	}

	if !l.Leading() {
		return fmt.Errorf("%w: node %s, which was asked, is not the leader", proposer.ErrNotSent, l.cfg.Node)
	}
	if l.cfg.State.DefinitionsHash() != base {
		return errBase
	}
	return l.define(definitions, hash)
}

// define proposes definitions, unless they are already the current ones.
func (l *Leader) define(definitions []byte, hash string) error {
	if l.cfg.State.DefinitionsHash() == hash {
		return nil
	}
	if err := check(definitions, hash, l.cfg.State.Features()); err != nil {
		return err // they would stop every node
	}
	r, err := l.command(&command.Command{Op: command.Define, Definitions: definitions, Hash: hash})
	return cmp.Or(err, queue.Refusal(r))
}

// check verifies that every node can apply the definitions of the queues and the schedules.
func check(definitions []byte, hash string, f *command.Features) error {
	d, err := queue.DecodeDefinitions(definitions)
	if err != nil {
		return err
	}
	if err := cmp.Or(queue.CheckDefinitions(definitions, hash), cron.Check(d.Schedules)); err != nil {
		return err
	}
	if !raftfsm.DefinitionsWithin(d, f).Equal(d) {
		return command.ErrHeldBack
	}
	return nil
}

// defineOwn proposes this node's definitions if there are none yet. Later each node proposes only what has changed in
// its file. A single node always uses its own definitions.
func (l *Leader) defineOwn() error {
	if l.cfg.SessionTTL > 0 && l.cfg.State.DefinitionsHash() != "" {
		return nil
	}
	l.mu.Lock()
	definitions, hash := l.cfg.Definitions, l.cfg.Hash
	l.mu.Unlock()

	err := l.define(definitions, hash)
	if errors.Is(err, queue.ErrTooManyQueues) && l.cfg.State.DefinitionsHash() != "" {
		// The node must run, or nobody could remove a queue.
		l.cfg.Log.Error("the configuration's queues and schedules are refused; the former ones stay", "error", err)
		return nil
	}
	return err
}

// Differs reports whether the current definitions differ from this node's configuration. It returns
// false until the node knows any.
func (l *Leader) Differs() bool {
	l.mu.Lock()
	own := l.cfg.Hash
	l.mu.Unlock()
	in := l.cfg.State.DefinitionsHash()
	return in != "" && in != own
}
