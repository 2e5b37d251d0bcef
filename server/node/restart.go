package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"pogod/raftfsm"
	"pogod/server/admin"
)

const (
	tryDiskEvery  = time.Second     // while the disk cannot be written
	abandonWithin = 5 * time.Second // for PHP hosts and calls under way, before the process is replaced
)

// failure returns why the node cannot continue, or nil.
func (n *node) failure() error {
	err := n.group.Err()
	if !errors.Is(err, raftfsm.ErrDisk) {
		return err
	}
	return n.explainWait(err)
}

// explainWait adds to a disk error what the node does about it.
func (n *node) explainWait(err error) error {
	if why := n.unwritable.Load(); why != nil {
		err = fmt.Errorf("%w; the last attempt to write to it: %s", err, *why)
	}
	return fmt.Errorf("%w; this node accepts nothing until its disk can be written, and then restarts by itself", err)
}

// restart runs after the disk refused a write or a sync, or when raft needs a new process. The node takes no part in
// raft and answers 5, but can still be read. Once the disk works, the process executes itself again, because raft-wal
// cannot be opened twice.
func (n *node) restart(ctx context.Context) error {
	n.proposer.Fail(n.failure())
	n.log.Error(n.failure().Error())
	n.notified(n.manager.Status("not ready: " + n.failure().Error()))
	n.group.Halt()
	if errors.Is(n.group.Err(), raftfsm.ErrDisk) && !n.awaitRepair(ctx, n.group.Repair) {
		n.abandon()
		return nil
	}
	n.abandon()
	return n.reexec(ctx)
}

// restartedEnv is set in a process that restart has started.
const restartedEnv = "POGOD_RESTARTED"

// retryStart waits for the disk when a restarted process cannot start either, because no supervisor
// has seen it fail. A first start returns the error instead.
func (n *node) retryStart(ctx context.Context, why error) error {
	if !errors.Is(why, raftfsm.ErrDisk) {
		why = fmt.Errorf("%w: %w", raftfsm.ErrDisk, why)
	}
	n.log.Error(n.explainWait(why).Error())
	n.notified(n.manager.Status("not ready: " + n.explainWait(why).Error()))
	n.showUnserving(unserving{n, "waiting", func() error { return n.explainWait(why) }, func() admin.Storage {
		return admin.Storage{Failure: n.explainWait(why).Error()}
	}})

	repair := func() error { return raftfsm.Repair(n.cfg.Node.DataDir, why) }
	if n.group != nil && n.group.Err() != nil {
		n.group.Halt()
		repair = n.group.Repair
	}
	if !n.awaitRepair(ctx, repair) {
		return nil
	}
	return n.reexec(ctx)
}

// awaitRepair waits until the disk can be written again. It returns false if the node must exit.
func (n *node) awaitRepair(ctx context.Context, repair func() error) bool {
	ticks := time.Tick(tryDiskEvery)
	tried := make(chan error, 1)
	trying := false
	for {
		var err error
		select {
		case <-ctx.Done():
			return false
		case <-ticks:
			n.notified(n.manager.Ping()) // nothing else pings while a start waits
			if !trying {
				trying = true
				go func() { tried <- repair() }() // ended by the disk, which may hang, or with the process
			}
			continue
		case err = <-tried:
			trying = false
		}

		if err == nil {
			n.log.Info("the disk can be written again: pogod restarts itself")
			return true
		}
		why := err.Error()
		if last := n.unwritable.Swap(&why); last == nil || *last != why {
			n.log.Warn("the disk cannot be written yet", "error", err)
		}
	}
}

// abandon stops everything but the group, so that no PHP host is orphaned and open calls get their answers.
func (n *node) abandon() {
	ctx, cancel := context.WithTimeout(context.Background(), abandonWithin)
	defer cancel()
	n.leaving.Store(true)
	n.hosts.Drain()
	awaitHub := n.drainHub(ctx)
	now, cancel := context.WithCancel(ctx)
	cancel()
	n.runners.Drain(now)
	n.runners.InterruptAll() // what runs cannot be settled any more
	n.tasks.CancelAll()
	n.hosts.Stop(ctx)
	n.link.Shutdown(ctx)
	awaitHub()
}

// reexec replaces the process with a new one that has the same process id and programs. That closes all files
// and listeners, and the new process opens them again. It returns only on failure, or if the node was told to stop.
func (n *node) reexec(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	default:
	}

	err := os.Setenv(restartedEnv, "1")
	if err == nil {
		err = n.build.Programs.Restart(append(os.Environ(), n.manager.Environment()...))
	}
	return fmt.Errorf("pogod could not restart itself: %w", err)
}
