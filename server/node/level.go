package node

import (
	"cmp"
	"context"

	"pogod/internal/command"
	"pogod/server/config"
)

// agreedLevel is the feature level up to which this node lets its cluster rise.
func agreedLevel(cfg *config.Config) uint64 {
	return min(cmp.Or(uint64(cfg.Node.FeatureLevel), command.MaxLevel()), command.MaxLevel())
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
