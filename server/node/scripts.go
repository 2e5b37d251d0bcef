package node

import (
	"context"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers"
	"pogod/workers/outlived"
	"pogod/workers/takers"
)

// followScripts begins to free the jobs of scripts that have ended with a session of this node.
func (n *node) followScripts(attempts workers.Attempts) *outlived.Scripts {
	scripts := outlived.Open(outlived.Config{
		Path: n.dir.File(outlived.File), Node: n.dir.NodeID(), Machine: takers.ThisMachine(), Log: n.log,
		Remote: func() ([]queue.Delivery, bool) {
			isCurrent := n.proposer.IsCurrent(n.group.FSM.Applied())
			return n.group.FSM.Remote(), isCurrent
		},
		Free: func(ctx context.Context, d *queue.Delivery) error {
			_, err := attempts.End(ctx, d, command.Interrupted, queue.ReasonNodeLost)
			return err
		},
	})
	n.background.Go(func() { scripts.Run(n.life) })
	return scripts
}
