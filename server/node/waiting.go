package node

import (
	"context"
	"errors"
	"sync"
	"time"

	"pogod/server/subjects/disk"

	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/cluster/identity"
	"pogod/server/status"
)

// logStepEvery is how often a start that waits looks whether its reason has changed.
const logStepEvery = 2 * time.Second

// showWaiting tells the admin endpoint, the log and the service manager what a start waits for, until stop is called.
func (n *node) showWaiting(ctx context.Context, role string, state func() error) (stop func()) {
	return n.showUnserving(ctx, status.Unserving{Node: n.identity, Role: role, Reason: state})
}

func (n *node) showUnserving(ctx context.Context, u status.Unserving) (stop func()) {
	n.admin.showUnserving(u)

	shown, end := context.WithCancel(ctx)
	var telling sync.WaitGroup
	telling.Go(func() { // ended by stop
		last := ""
		ticks := time.Tick(logStepEvery)
		for {
			now := u.Reason().Error()
			n.supervisor.ping()
			n.supervisor.tellWaiting(now)
			if now != last {
				n.log.Info(now)
			}
			last = now

			if !wake.Wait(shown, ticks) {
				return
			}
		}
	})

	return func() {
		end()
		telling.Wait()
		n.admin.endUnserving(ctx)
	}
}

// openGroup may wait for another member's data file. A node that was removed gets none, and gives up.
func (n *node) openGroup(ctx context.Context, cfg raftfsm.Config) (*raftfsm.Group, error) {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	defer n.admin.endUnserving(ctx)

	cfg.Rebuilding = func(reason error, running func() []raftfsm.Stream) {
		n.admin.showUnserving(status.Unserving{
			Node: n.identity, Role: "rebuilding", Reason: func() error { return reason },
			Storage: disk.Rebuilding(reason, running),
		})
		watching.Go(func() { // ended by the return
			// The service manager may have seen this process ready already, and would take it for hung.
			for ticks := time.Tick(time.Second); wake.Wait(ctx, ticks); {
				n.supervisor.ping()
				n.supervisor.tellWaiting("not ready: " + reason.Error())
			}
		})
		watching.Go(func() { n.watchRemoval(ctx, func() bool { return false }, giveUp) })
	}
	group, err := raftfsm.Open(ctx, cfg)
	if why := context.Cause(ctx); err != nil && errors.Is(why, identity.ErrLeft) {
		err = why
	}
	return group, err
}

// watchRemoval tells a start that waits for its cluster why this node is no member any more. It ends with ctx.
func (n *node) watchRemoval(ctx context.Context, isLed func() bool, tell func(error)) {
	if n.isDisposable() {
		n.watchMembership(ctx, isLed, tell)
	} else if wake.Wait(ctx, n.cluster.Removed()) {
		tell(errors.Join(errRemovedByPeer, identity.MarkLeft(n.dir)))
	}
}
