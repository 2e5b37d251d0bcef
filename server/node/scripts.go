package node

import (
	"context"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/outlived"
	"pogod/workers/takers"
)

// openScripts reads which scripts have asked for jobs. Its Run needs the node's clients.
func (n *node) openScripts() *outlived.Scripts {
	return outlived.Open(outlived.Config{
		Path: n.dir.File(outlived.File), Node: n.dir.NodeID(), Machine: takers.ThisMachine(), Log: n.log,
		Remote: func() ([]queue.Delivery, bool) {
			isCurrent := n.isCurrent()
			return n.group.FSM.Remote(), isCurrent
		},
		Free: func(ctx context.Context, d *queue.Delivery) error {
			_, err := n.queue.End(ctx, d, command.Interrupted, queue.ReasonNodeLost)
			return err
		},
	})
}
