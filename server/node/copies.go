package node

import (
	"context"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/server/cluster/copies"
)

const (
	roomEvery    = time.Second     // how often a node with too many copies looks whether one is gone
	judgedWithin = 3 * time.Second // how long a stop waits for the verdicts on the copies
)

// awaitRoom waits until a node that is to join has room for one more copy of the data, or ctx ends.
func (n *node) awaitRoom(ctx context.Context) error {
	keeper := copies.New(n.dir, n.log)
	keeper.MakeRoom()
	full := keeper.CheckRoom()
	if full == nil {
		return nil
	}

	var why atomic.Pointer[error]
	why.Store(&full)
	defer n.showWaiting(ctx, "waiting", func() error { return *why.Load() })()
	for ticks := time.Tick(roomEvery); wake.Wait(ctx, ticks); {
		still := keeper.CheckRoom()
		if still == nil {
			return nil
		}
		why.Store(&still)
	}
	return ctx.Err()
}

// judgeCopies has the old copies of the data judged in the background, until life ends.
func (n *node) judgeCopies() {
	n.copies = copies.New(n.dir, n.log)
	running := copies.Node{Applied: n.group.FSM.Applied, CaughtUp: n.isCurrent, Judge: n.group.Proof.Judge}
	n.background.Go(func() { n.copies.Run(n.life, running) })
}

// awaitJudged lets a node that is stopped soon after its start finish with its copies. Otherwise they would pile up.
func (n *node) awaitJudged(ctx context.Context) {
	if n.copies == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, judgedWithin)
	defer cancel()
	wake.Wait(ctx, n.copies.Judged())
}
