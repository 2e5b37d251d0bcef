package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/node/deadline"
)

// The steps of a stop wait for raft, for the state machine and for their locks. After a failure of the disk, any of
// these may never answer. So the steps run in their own goroutine, and this file decides how long the node waits.

const (
	// endWithin is what a stop may take after its wait for running work. systemd is asked to wait a little longer.
	endWithin = 35 * time.Second
	// giveUpWithin is how long a node that has failed waits for its work to end. See abandonWithin.
	giveUpWithin = 15 * time.Second
	// printedWithin is how long the error of Serve may take to reach the log.
	printedWithin = 5 * time.Second
)

// watchStop runs the steps of a stop, whose running work may last until ctx ends. If the group fails meanwhile, it
// returns as soon as the work has ended, and the steps may still run. The process must then exit, or be replaced.
func (n *node) watchStop(ctx context.Context, steps func(context.Context) error) error {
	ctx, hurry := context.WithCancel(ctx)
	defer hurry()
	watching, unwatch := context.WithCancel(context.Background())
	defer unwatch()
	go func() { // ended by the return
		wake.Wait(ctx, n.drained)
		deadline.Exit(watching, endWithin, n.log)
	}()

	var failed <-chan struct{}
	if n.group != nil {
		failed = n.group.Failed()
	}
	ended := make(chan error, 1)
	go func() { ended <- steps(ctx) }() // ended by itself, or with the process

	var err error
	select {
	case err = <-ended:
	case <-failed:
		go n.halt() // ended by itself, or with the process
		defer time.AfterFunc(abandonWithin, hurry).Stop()
		n.awaitAbandoned(n.drained)
	}

	if n.group != nil && n.group.Err() != nil {
		err = n.group.Err()
	}
	return uncleanStop(err)
}

// halt answers the calls that wait for a group that has failed, and takes the node out of raft.
func (n *node) halt() {
	if n.proposer != nil {
		n.proposer.Fail(n.group.Err())
	}
	n.group.Halt()
}

// awaitAbandoned waits until the work of a failed node has ended. That may need a lock which a hanging write holds. The
// PHP hosts, daemons and runs that are left then die with the process.
func (n *node) awaitAbandoned(ended <-chan struct{}) {
	ctx, cancel := context.WithTimeout(context.Background(), giveUpWithin)
	defer cancel()
	wake.Wait(ctx, ended)
}

// uncleanStop returns the result of Serve for a stop that has met this error. A raft that only needs a new process has
// written all that counts.
func uncleanStop(err error) error {
	if err == nil || errors.Is(err, raftfsm.ErrRestart) && !errors.Is(err, raftfsm.ErrDisk) {
		return nil
	}
	return fmt.Errorf("the node did not stop cleanly: %w", err)
}
