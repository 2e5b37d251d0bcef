package node

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/server/admin"
)

// views is what the node keeps for the dashboard's views.
type views struct{ shared admin.Shared }

// Shared implements admin.Views.
func (n *node) Shared() *admin.Shared { return &n.views.shared }

// viewWaitsFor is how long a view waits for this node to apply its own callers' writes.
const viewWaitsFor = 250 * time.Millisecond

// awaitOwnWrites waits a moment at most. A node that lags or has no leader must still show what it has.
func (n *node) awaitOwnWrites(ctx context.Context) {
	if !n.knowsLeader() {
		return
	}
	soon, cancel := context.WithTimeout(ctx, viewWaitsFor)
	defer cancel()
	_ = n.group.FSM.WaitApplied(soon, n.proposer.LastIndex())
}

// QueuesSeen implements admin.Views.
func (n *node) QueuesSeen(ctx context.Context) ([]admin.Queue, error) {
	n.awaitOwnWrites(ctx)
	all, err := n.queue.Seen("")
	return n.queueStatuses(all), err
}

// Situation implements admin.Views.
func (n *node) Situation() (admin.Situation, error) {
	schedules, err := n.statusSchedules()
	return admin.Situation{
		Node: admin.OverviewNode{
			ID: n.dir.NodeID(), Name: n.name(), Mode: n.current.Load().Node.Mode, Version: n.build.Version,
		},
		Unserved: n.unserved.list(), Schedules: schedules,
		Names: n.group.FSM.Features().Follows(command.JobsDescribed),
	}, err
}
