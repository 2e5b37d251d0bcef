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
)

// SetOwn takes the definitions of this node's reloaded configuration, with their hash. Only Redefine, on the leader,
// puts definitions in force.
func (l *Leader) SetOwn(definitions []byte, hash string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cfg.Definitions, l.cfg.Hash = definitions, hash
}

// errBase says that a change was made of definitions that are not in force any more.
var errBase = errors.New("the queue definitions have changed meanwhile: base the change on the current ones")

// Redefine replaces the definitions with the hash base, and waits until that is applied. It refuses if others are in
// force by now, so that two nodes do not undo each other's changes. After raftfsm.ErrNotSent, ask another leader.
func (l *Leader) Redefine(ctx context.Context, definitions []byte, hash, base string) error {
	select {
	case l.defining <- struct{}{}:
		defer func() { <-l.defining }()
	case <-ctx.Done():
		return ctx.Err()
	}

	if !l.Leading() {
		return fmt.Errorf("%w: node %s, which was asked, is not the leader", raftfsm.ErrNotSent, l.cfg.Node)
	}
	if l.cfg.State.DefinitionsHash() != base {
		return errBase
	}
	return l.define(definitions, hash)
}

// define proposes definitions that are not in force.
func (l *Leader) define(definitions []byte, hash string) error {
	if l.cfg.State.DefinitionsHash() == hash {
		return nil
	}
	if err := check(definitions, hash); err != nil {
		return err // every node would stop at them
	}
	_, err := l.command(&command.Command{Op: command.Define, Definitions: definitions, Hash: hash})
	return err
}

// check says whether every node can take over the queues and the schedules.
func check(definitions []byte, hash string) error {
	d, err := queue.DecodeDefinitions(definitions)
	if err != nil {
		return err
	}
	return cmp.Or(queue.CheckDefinitions(definitions, hash), cron.Check(d.Schedules))
}

// defineOwn proposes this node's definitions if there are none yet. Later each node proposes only what has changed in
// its file. On a node alone its own definitions are always in force.
func (l *Leader) defineOwn() error {
	if l.cfg.SessionTTL > 0 && l.cfg.State.DefinitionsHash() != "" {
		return nil
	}
	l.mu.Lock()
	definitions, hash := l.cfg.Definitions, l.cfg.Hash
	l.mu.Unlock()
	return l.define(definitions, hash)
}

// Differs reports whether the definitions in force are others than this node's
// configuration has. Before the node knows any they are not.
func (l *Leader) Differs() bool {
	l.mu.Lock()
	own := l.cfg.Hash
	l.mu.Unlock()
	in := l.cfg.State.DefinitionsHash()
	return in != "" && in != own
}
