package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"pogod/server/subjects/disk"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/server/config"
	"pogod/server/status"
)

// agreedLevel is the feature level up to which this node lets its cluster rise.
func agreedLevel(cfg *config.Config) uint64 {
	return min(cmp.Or(uint64(cfg.Node.FeatureLevel), command.MaxLevel()), command.MaxLevel())
}

var errBelowFloor = fmt.Errorf("this node waits for its cluster's data: a majority of the voters must be up, "+
	"and run this pogod or the previous release at feature level %d", command.Floor)

// awaitFloor returns when a member has applied command.Floor. So no part that serves asks for a lower level, also on a
// new member that reads the log from its first entry.
func (n *node) awaitFloor(ctx context.Context) error {
	state := n.group.FSM
	if state.Level() >= command.Floor {
		return nil
	}

	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	removed := make(chan error, 1)
	watching.Go(func() { n.watchRemoval(ctx, n.members.KnowsLeader, func(why error) { removed <- why }) })
	defer n.showUnserving(ctx, status.Unserving{
		Node: n.identity, Role: "waiting", Reason: func() error { return errBelowFloor },
		Storage: disk.Receiving(n.group),
	})()

	applied, failed := state.Watch(), n.group.Failed()
	for state.Level() < command.Floor {
		select {
		case <-applied:
		case <-ctx.Done():
			return ctx.Err()
		case <-failed:
			if errors.Is(n.group.Err(), datadir.ErrOvertaken) && n.isDisposable() {
				return fmt.Errorf("%w: %w", errOutside, datadir.ErrOvertaken) // its data is kept aside
			}
			return n.group.Err()
		case why := <-removed:
			return why
		case why := <-n.cluster.Outdated():
			if n.isDisposable() {
				return fmt.Errorf("%w: %w", errOutside, why)
			}
			return why
		}
	}
	return nil
}

// raiseAlone raises the level of a single node, and defines what the former level held back. So no job runs without
// its limits.
func (n *node) raiseAlone(ctx context.Context) error {
	if err := n.leader.Raise(agreedLevel(n.cfg)); err != nil {
		return err
	}
	own, base := n.editor.Replicated(n.editor.File(n.cfg)), n.group.FSM.DefinitionsHash()
	encoded, hash := own.Encode()
	if hash == base {
		return nil
	}
	n.leader.SetOwn(encoded, hash)
	return n.leader.Redefine(ctx, encoded, hash, base)
}
