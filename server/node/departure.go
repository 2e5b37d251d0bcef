package node

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm/leader"
	"pogod/server/cluster"
	"pogod/server/cluster/identity"
)

// departWithin is how long a leaving node tries to get removed from its cluster, after its own work
// has ended.
const departWithin = 15 * time.Second

// departure is a node's exit from its cluster. The admin endpoint requests it, and stop carries it out.
type departure struct {
	log   *slog.Logger
	once  sync.Once
	asked chan struct{} // closed when the node must leave
	force bool          // set before asked is closed
	done  chan struct{} // closed when the node has left, or has failed to
	err   error         // why it failed; set before done is closed

	unmarked error // why the data directory does not say that the node has left; only the stop uses it
}

func newDeparture(log *slog.Logger) *departure {
	return &departure{log: log, asked: make(chan struct{}), done: make(chan struct{})}
}

// errTooLate answers a leave that the node will not carry out.
var errTooLate = fmt.Errorf("%w: the node is stopping or restarting, and is still a member. Repeat the leave when it "+
	"serves again, or remove it by its id on another node", cluster.ErrDeclined)

// ask makes the node stop and leave, and waits for that.
func (d *departure) ask(ctx context.Context, c *cluster.Cluster, own *leader.Leader, force bool) error {
	if wake.Closed(d.done) {
		return d.err
	}

	prepared := make(chan error, 1)
	go func() { prepared <- prepareToLeave(ctx, c, own, force) }() // ended by raft, or with the process
	select {
	case err := <-prepared:
		if err != nil {
			return err
		}
	case <-d.done: // perhaps the disk has failed, and raft answers no more
		return d.err
	}

	d.once.Do(func() {
		d.log.Info("this node was asked to leave its cluster")
		d.force = force
		close(d.asked)
	})
	select {
	case <-d.done:
		return d.err
	case <-ctx.Done():
		return fmt.Errorf("the node is leaving, but has not finished yet: %w", ctx.Err())
	}
}

// prepareToLeave finds out whether the removal would be declined, so that no work is stopped in vain. A leader also
// hands over, so that the new one is known when the session must be ended.
func prepareToLeave(ctx context.Context, c *cluster.Cluster, own *leader.Leader, force bool) error {
	ctx, cancel := context.WithTimeout(ctx, departWithin)
	defer cancel()
	err := c.Membership.Remove(ctx, cluster.Removal{Check: true, Force: force})
	if err == nil && own.Leading() {
		_, err = c.Membership.Transfer(ctx, "")
	}
	return err
}

// decide reports whether the node was asked to leave. If not, it is too late from now on.
func (d *departure) decide() (leaves bool) {
	d.once.Do(d.answerTooLate)
	return wake.Closed(d.asked)
}

// decline is for a node that ends without carryOut.
func (d *departure) decline() {
	if d.decide() {
		d.answerTooLate()
	}
}

func (d *departure) answerTooLate() {
	d.err = errTooLate
	close(d.done)
}

// carryOut removes a node that was asked to leave from its cluster, once its session has ended. If that fails, the
// answer ends with otherwise, which says what becomes of the node.
func (d *departure) carryOut(c *cluster.Cluster, dir *datadir.Dir, otherwise string) (left bool) {
	defer close(d.done)

	ctx, cancel := context.WithTimeout(context.Background(), departWithin)
	defer cancel()
	d.err = c.Membership.Remove(ctx, cluster.Removal{Force: d.force})
	if d.err != nil {
		d.log.Error(otherwise, "error", d.err)
		d.err = fmt.Errorf("%w; %s", d.err, otherwise)
		return false
	}

	d.unmarked = identity.MarkLeft(dir)
	d.err = d.unmarked
	if d.err != nil {
		d.log.Error("the node has left its cluster", "error", d.err)
		return true
	}
	d.log.Info("the node has left its cluster; its data is kept", "data", dir.Path)
	return true
}

// stopWithin is how long a disposable node tries to leave at its stop. The voters may be stopping too.
const stopWithin = 3 * time.Second

// leaveUnasked takes a disposable node out of its cluster, as at every stop.
func (d *departure) leaveUnasked(c *cluster.Cluster, dir *datadir.Dir) {
	ctx, cancel := context.WithTimeout(context.Background(), stopWithin)
	defer cancel()
	if err := c.Membership.Remove(ctx, cluster.Removal{}); err != nil {
		d.log.Warn("this worker node has not left its cluster, which removes it after [cluster] worker_timeout",
			"error", err)
		return
	}
	d.unmarked = identity.MarkLeft(dir)
}
