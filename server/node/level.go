package node

import (
	"cmp"
	"context"
	"fmt"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/config"
)

// agreedLevel is the feature level up to which this node lets its cluster rise.
func (n *node) agreedLevel() uint64 {
	return min(cmp.Or(uint64(n.cfg.Node.FeatureLevel), command.MaxLevel()), command.MaxLevel())
}

// definitions returns those of a configuration, without the settings that the feature level holds back. The queues have
// their origins at every level.
func (n *node) definitions(cfg *config.Config) queue.Definitions {
	f := *n.group.FSM.Features()
	f.QueueSettings |= 1 << queue.OriginTag
	return raftfsm.DefinitionsWithin(definitions(cfg), &f)
}

// replicated returns d as the log may carry it. A single node has one file, so its log needs no origins.
func (n *node) replicated(d queue.Definitions) queue.Definitions {
	f := *n.group.FSM.Features()
	if n.cluster == nil {
		f.QueueSettings &^= 1 << queue.OriginTag
	}
	return d.Within(&f)
}

// raiseAlone raises the level of a single node, and defines what the former level held back. So no job runs without
// its limits.
func (n *node) raiseAlone(ctx context.Context) error {
	if err := n.leader.Raise(n.agreedLevel()); err != nil {
		return err
	}
	own, base := n.replicated(n.definitions(n.cfg)), n.group.FSM.DefinitionsHash()
	encoded, hash := own.Encode()
	if hash == base {
		return nil
	}
	n.leader.SetOwn(encoded, hash)
	return n.leader.Redefine(ctx, encoded, hash, base)
}

// noteLevel says why newer features are off. It returns "" if none are.
func (n *node) noteLevel() string {
	level, until := n.group.FSM.Level(), "all members are up, know it, and have no lower [node] feature_level"
	switch {
	case level == command.MaxLevel(), n.settledIn() != nil: // a ready node always says it
		return ""
	case level >= n.agreedLevel():
		until = "this node is restarted without [node] feature_level"
	}
	return fmt.Sprintf("this node's pogod knows feature level %d, but the cluster stays at %d until %s: "+
		"newer features stay off", command.MaxLevel(), level, until)
}
