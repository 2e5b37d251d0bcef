package node

import (
	"context"
	"fmt"
	"sync"
	"time"

	"pogod/internal/wake"
	"pogod/server/cluster"
	"pogod/server/cluster/identity"
)

// departWithin is how long a leaving node tries to get removed from its cluster, after its own work
// has ended.
const departWithin = 15 * time.Second

// departure is a node's exit from its cluster. The admin endpoint requests it, and stop carries it out.
type departure struct {
	once  sync.Once
	asked chan struct{} // closed when the node must leave
	force bool          // set before asked is closed
	done  chan struct{} // closed when the node has left, or has failed to
	err   error         // why it failed; set before done is closed
}

func newDeparture() departure {
	return departure{asked: make(chan struct{}), done: make(chan struct{})}
}

// Leave implements admin.Cluster.
func (n *node) Leave(ctx context.Context, node string, force bool) error {
	d := &n.departure
	if node != "" && node != n.dir.NodeID() {
		return changed(n.cluster.Remove(ctx, cluster.Removal{Node: node, Force: force}))
	}

	// Check first, so that no work is stopped for a removal that would be declined.
	bounded, cancel := context.WithTimeout(ctx, departWithin)
	defer cancel()
	if err := n.cluster.Remove(bounded, cluster.Removal{Check: true, Force: force}); err != nil {
		return changed(err)
	}
	// Hand over now, so that the new leader is known when the session must be ended.
	if n.leader.Leading() {
		if _, err := n.cluster.Transfer(bounded, ""); err != nil {
			return changed(err)
		}
	}

	d.once.Do(func() {
		d.force = force
		close(d.asked)
	})
	select {
	case <-d.done:
		return changed(d.err)
	case <-ctx.Done():
		return fmt.Errorf("the node is leaving, but has not finished yet: %w", ctx.Err())
	}
}

// depart removes a node that was asked to leave from its cluster, once its session has
// ended.
func (n *node) depart() {
	d := &n.departure
	if !wake.Closed(d.asked) {
		n.departDisposable()
		return
	}
	defer close(d.done)

	ctx, cancel := context.WithTimeout(context.Background(), departWithin)
	defer cancel()
	if d.err = n.cluster.Remove(ctx, cluster.Removal{Force: d.force}); d.err != nil {
		n.log.Error("the node stops but is still a member; start it again, and repeat the leave", "error", d.err)
		d.err = fmt.Errorf("the node has stopped, but is still a member; start it again, and repeat the leave: %w",
			d.err)
		return
	}

	if d.err = identity.MarkLeft(n.dir); d.err != nil {
		n.log.Error("the node has left its cluster", "error", d.err)
		return
	}
	n.log.Info("the node has left its cluster; its data is kept", "data", n.dir.Path)
}

// stopWithin is how long a disposable node tries to leave at its stop. The voters may be stopping too.
const stopWithin = 3 * time.Second

// departDisposable takes a disposable node out of its cluster at every stop.
func (n *node) departDisposable() {
	if n.proposer == nil || !n.isDisposable() {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	err := n.cluster.Remove(ctx, cluster.Removal{})
	if err == nil {
		err = identity.MarkLeft(n.dir)
	}
	n.warnIf(err, "this worker node has not left its cluster, which removes it after [cluster] worker_timeout")
}
