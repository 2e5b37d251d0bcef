package node

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// resignWithin is how long a leader whose state differs tries to hand over to one sound voter.
const resignWithin = time.Second

// restartToRepair ends the work of a node whose data file is marked as differing, and starts it again. Running jobs may
// end, because the leader decides what their acks do. The node stays a member, also if it is disposable, unless it is
// asked to leave meanwhile, and can.
func (n *node) restartToRepair(ctx context.Context) error {
	const why = "this node's state differs from the others: it restarts, and fetches another data file"
	n.log.Error(why)
	n.supervisor.tell("not ready: " + why)
	n.resign()

	limited, cancel := context.WithTimeout(context.Background(), n.current.Config().Node.ShutdownTimeout)
	defer cancel()
	var left atomic.Bool
	err := n.watchStop(limited, func(ctx context.Context) error {
		n.stopWork(ctx)
		const stays = "the node is still a member, and goes on with its repair; repeat the leave when that is over"
		left.Store(n.departure.decide() && n.departure.carryOut(n.cluster, n.dir, stays))
		return errors.Join(n.departure.unmarked, n.closeGroup(ctx))
	})

	if left.Load() || ctx.Err() != nil {
		return err
	}
	n.warnIf(err, "the node restarts all the same")
	return n.reexec(ctx)
}

// resign ends the leadership of a node whose state differs, because a leader answers from its own state. If no sound
// voter can take over, the cluster has no leader until one can.
func (n *node) resign() {
	defer n.group.Soundness.Silence()
	defer n.group.Resign("its state differs from the others")
	for _, voter := range n.group.Soundness.SoundVoters() {
		if n.group.Raft.State() != raft.Leader {
			return
		}

		ctx, cancel := context.WithTimeout(context.Background(), resignWithin)
		err := n.group.UnlessFailed(func() error {
			_, err := n.cluster.Membership.Transfer(ctx, voter)
			return err
		})
		cancel()
		if err != nil {
			n.log.Info("leadership was not handed over", "node", voter, "reason", err)
		}
	}
}
