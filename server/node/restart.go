package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/server/api"
	"pogod/server/status"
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
	return n.diskWait.explain(err)
}

// restart runs after the disk refused a write or a sync, or when raft needs a new process. The node takes no part in
// raft and refuses all writes, but can still be read. Once the disk works, the process executes itself again, because
// raft-wal cannot be opened twice.
func (n *node) restart(ctx context.Context) error {
	n.proposer.Fail(n.failure())
	n.log.Error(n.failure().Error())
	n.supervisor.tell("not ready: " + n.failure().Error())
	n.group.Halt()
	if errors.Is(n.group.Err(), raftfsm.ErrDisk) && !n.diskWait.await(ctx, n.group.Repair, n.supervisor, n.log) {
		n.abandon()
		return uncleanStop(n.group.Err())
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

	explained := func() error { return n.diskWait.explain(why) }
	n.log.Error(explained().Error())
	n.supervisor.tell("not ready: " + explained().Error())
	n.admin.showUnserving(status.Unserving{
		Node: n.identity, Role: "waiting", Reason: explained,
		Storage: func() api.Storage { return api.Storage{Failure: explained().Error()} },
	})

	repair := func() error { return raftfsm.Repair(n.cfg.Node.DataDir, why) }
	if n.group != nil && n.group.Err() != nil {
		n.group.Halt()
		repair = n.group.Repair
	}
	if !n.diskWait.await(ctx, repair, n.supervisor, n.log) {
		return why
	}
	return n.reexec(ctx)
}

const rejoining = "this worker node restarts, to join as a new one"

// rejoin starts a disposable node anew. Its own workers' jobs run elsewhere by now, so it does not wait for them.
func (n *node) rejoin(ctx context.Context, why error) error {
	if advised, ok := errors.AsType[*datadir.Advised](why); ok {
		why = advised.Cause
	}

	n.log.Warn(rejoining, "reason", why)
	n.proposer.Fail(why)
	n.abandon()
	return n.reexec(ctx)
}

// abandon stops everything but the group, so that no PHP host is orphaned and open calls get their answers.
func (n *node) abandon() {
	ended := make(chan struct{})
	go func() { // ended by itself, or with the process
		n.interruptWork()
		close(ended)
	}()
	n.awaitAbandoned(ended)
}

func (n *node) interruptWork() {
	ctx, cancel := context.WithTimeout(context.Background(), abandonWithin)
	defer cancel()
	n.leaving.Store(true)
	n.hosts.Drain()
	awaitHub := n.sockets.drain(ctx)
	awaitDaemons := n.daemons.Drain(ctx)
	now, cancel := context.WithCancel(ctx)
	cancel()
	n.runners.Drain(now)
	release := n.runners.InterruptAll() // what runs cannot be settled any more
	n.tasks.CancelAll()
	n.hosts.Stop(ctx)
	release()
	n.link.Shutdown(ctx)
	awaitDaemons()
	awaitHub()
}

// reexec replaces the process with a new one that has the same process id and programs. That closes all files
// and listeners, and the new process opens them again. It returns only on failure, or if the node was told to stop.
func (n *node) reexec(ctx context.Context) error {
	if ctx.Err() != nil {
		return nil
	}

	if n.cfg.DataAtRisk() == nil { // the release of the start may be gone, unless it has the data
		n.warnIf(os.Chdir(n.cfg.WorkDir), "the node restarts in the directory that it has")
	}
	err := os.Setenv(restartedEnv, "1")
	if err == nil {
		err = n.build.Programs.Restart(append(os.Environ(), n.supervisor.Environment()...))
	}
	return fmt.Errorf("pogod could not restart itself: %w", err)
}

// diskWait is the wait of a node for its disk, after that has refused a write or a sync.
type diskWait struct {
	unwritable atomic.Pointer[string] // why the last write did not work
}

// explain adds to a disk error what the node does about it.
func (w *diskWait) explain(err error) error {
	if why := w.unwritable.Load(); why != nil {
		err = fmt.Errorf("%w; the last attempt to write to it: %s", err, *why)
	}
	return fmt.Errorf("%w; this node accepts nothing until its disk can be written, and then restarts by itself", err)
}

// await waits until the disk can be written again. It returns false if the node must exit.
func (w *diskWait) await(ctx context.Context, repair func() error, s supervisor, log *slog.Logger) bool {
	ticks := time.Tick(tryDiskEvery)
	tried := make(chan error, 1)
	trying := false
	for {
		var err error
		select {
		case <-ctx.Done():
			return false
		case <-ticks:
			s.ping() // nothing else pings while a start waits
			if !trying {
				trying = true
				go func() { tried <- repair() }() // ended by the disk, which may hang, or with the process
			}
			continue
		case err = <-tried:
			trying = false
		}

		if err == nil {
			log.Info("the disk can be written again: pogod restarts itself")
			return true
		}
		why := err.Error()
		if last := w.unwritable.Swap(&why); last == nil || *last != why {
			log.Warn("the disk cannot be written yet", "error", err)
		}
	}
}
