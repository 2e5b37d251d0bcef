package node

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/internal/proctree"
	"pogod/internal/wake"
	"pogod/server/config"
)

// A job that outlives shutdown_timeout has its pushes refused for refusedFor. Then it is
// interrupted, and its host has interruptedFor to exit.
const (
	refusedFor     = 5 * time.Second
	interruptedFor = 2 * time.Second
	answeredWithin = 5 * time.Second // for calls that were accepted before the node began to refuse
)

// shutDown stops the node. Running work has shutdown_timeout to end, or until a second signal.
func (n *node) shutDown() error {
	within := n.current.Config().Node.ShutdownTimeout
	limited, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	leave, stop := signal.NotifyContext(limited, os.Interrupt, syscall.SIGTERM, syscall.SIGQUIT)
	defer stop()

	return n.watchStop(leave, func(ctx context.Context) error {
		n.log.Info("shutting down: waiting for running jobs and requests", "within", within)
		n.supervisor.sent(n.supervisor.Stopping("shutting down: waiting for running jobs and requests",
			within+refusedFor+interruptedFor+waitFurther))
		return n.stop(ctx)
	})
}

// stop shuts the node down in order. It accepts no new work, waits for running work until ctx ends, releases
// the remaining jobs, and closes the parts from the top down. The node may be only half started. It returns what
// could not be written. Run it through watchStop.
func (n *node) stop(ctx context.Context) error {
	n.stopWork(ctx)
	if n.departure.decide() {
		n.departure.carryOut(n.cluster, n.dir,
			"the node has stopped, but is still a member; start it again, and repeat the leave")
	} else if n.proposer != nil && n.isDisposable() {
		n.departure.leaveUnasked(n.cluster, n.dir)
	}
	return errors.Join(n.departure.unmarked, n.closeGroup(ctx))
}

// stopWork is the first half of stop: afterwards the node runs nothing, has no session, and does not lead.
func (n *node) stopWork(ctx context.Context) {
	// The last seconds belong to the second wait, so that pages are not cut off for a job that does not end.
	end, _ := ctx.Deadline()
	last := min(wokenBefore, time.Until(end)/2)
	first, cancel := context.WithDeadline(ctx, end.Add(-last))
	defer cancel()
	n.stopping.Store(true)
	n.awaitAlone(first)

	n.leaving.Store(n.cluster != nil) // a single node stays ready while it serves pages, for no other can
	if n.leader != nil {
		n.leader.Drain()
	}
	n.handOver()
	n.awaitWork(first)

	n.leaving.Store(true)
	n.drainWork(ctx, last)
	close(n.drained)
	n.awaitJudged(ctx)
	n.endSession(ctx)

	n.handOver() // it may have been elected meanwhile
}

// drainWork is the second wait. It lets jobs, tasks, pages and daemons end, and stops PHP. The hub drains beside the
// pages. A stuck job is woken when only last is left.
func (n *node) drainWork(ctx context.Context, last time.Duration) {
	rest, cancel := context.WithTimeout(ctx, restWithin)
	defer cancel()

	if n.hosts != nil {
		end, _ := rest.Deadline()
		waking := time.AfterFunc(time.Until(end)-last, n.hosts.Wake)
		defer waking.Stop()
		n.hosts.Drain()
		if n.cfg.Node.Mode == config.ModeDevelopment {
			n.hosts.Hurry() // a developer is waiting, and their browser keeps idle connections open
		}
	}
	awaitHub := n.sockets.drain(rest)

	if n.hosts != nil { // runners, tasks and daemons are created together with hosts
		awaitDaemons := n.daemons.Drain(ctx) // each has its stop_timeout
		if !n.runners.Drain(rest) {
			n.interruptLate(rest)
		}
		awaitDaemons() // they may dispatch tasks
		n.drainTasks(rest)
		n.hosts.Stop(rest)
	}
	n.web.close() // by now every waiting page has got a PHP host
	n.awaitCleaners(ctx)

	awaitHub() // its last webhooks are pushes
	if n.queue != nil {
		n.queue.Drain()
	}
	if n.link != nil { // answer the pushes that were already accepted
		answered, cancel := context.WithTimeout(context.WithoutCancel(ctx), answeredWithin)
		n.link.Shutdown(answered)
		cancel()
	}
}

// drainTasks waits for the tasks of the pools until ctx ends. First everything that may dispatch must end,
// except the tasks themselves. Jobs have ended already, so it waits for the hosts that serve no pool.
func (n *node) drainTasks(ctx context.Context) {
	n.hosts.WaitStopped(ctx, func(spec *link.HostSpec) bool {
		return spec.Job == nil || !spec.Job.Dispatch
	})
	if !n.tasks.Drain(ctx) {
		n.tasks.CancelAll()
	}
}

// cleanedWithin is how long cleaners may take after the processes that they wait for were killed.
const cleanedWithin = 10 * time.Second

// awaitCleaners waits for the processes that attempts have left with a cleaner, and kills them when ctx ends. Left
// alone, both would be killed by the service manager or with the container, and nothing would be cleaned up.
func (n *node) awaitCleaners(ctx context.Context) {
	if n.hosts == nil || len(proctree.Cleaned()) == 0 {
		return
	}
	n.log.Info("waiting for the background processes of runs")
	if cleanersEnd(ctx) {
		return
	}

	n.log.Warn("background processes of runs have outlasted shutdown_timeout, and are killed")
	for attempt := range proctree.Cleaned() {
		proctree.Kill(attempt.Host, attempt.Lease)
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanedWithin)
	defer cancel()
	if !cleanersEnd(last) {
		n.log.Warn("a process that cleans up after a run has not ended", "within", cleanedWithin)
	}
}

// cleanersEnd waits until there is no cleaner. It returns false if ctx ends first.
func cleanersEnd(ctx context.Context) bool {
	ticks := time.Tick(50 * time.Millisecond)
	for len(proctree.Cleaned()) > 0 {
		if !wake.Wait(ctx, ticks) {
			return false
		}
	}
	return true
}

// endSession closes everything that proposes commands, and then the node's session.
func (n *node) endSession(ctx context.Context) {
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	n.cancel()
	n.background.Wait()
	if n.queue != nil && n.group.Err() == nil {
		n.warnIf(n.queue.Report(last), "counters were not reported")
	}

	if n.link != nil {
		n.link.Close()
	}
	if n.sockets.hub != nil {
		n.sockets.hub.Close()
	}
	if n.runners != nil {
		n.runners.Close()
		n.tasks.Close()
	}

	if n.proposer != nil {
		n.kv.Close(last)
		n.warnIf(n.proposer.Close(last), "the session was not ended")
	}
}

// closeGroup closes the admin endpoint, raft and what lies below it.
func (n *node) closeGroup(ctx context.Context) (err error) {
	if n.leader != nil {
		n.leader.Close()
	}
	answered, cancel := context.WithTimeout(context.WithoutCancel(ctx), answeredWithin)
	defer cancel()
	n.warnIf(n.admin.close(answered), "the admin endpoint did not close")

	if n.group != nil {
		if err := n.group.Err(); err != nil {
			return err // a write may still be under way, so the directory stays locked
		}
		if err := n.group.Close(); err != nil {
			return err
		}
		err = n.history.Save()
	}
	if n.cluster != nil {
		n.warnIf(n.cluster.Close(), "the cluster port did not close")
	}
	n.progress.Close()
	if n.dir != nil {
		_ = n.dir.Close() // the lock ends with the process at the latest
	}
	return err
}

func (n *node) warnIf(err error, msg string) {
	if err != nil {
		n.log.Warn(msg, "error", err)
	}
}

// handOver transfers leadership to another member, if this node leads.
func (n *node) handOver() {
	if n.cluster == nil || n.group == nil || n.leader == nil || n.group.Raft.State() != raft.Leader {
		return
	}

	err := n.group.UnlessFailed(func() error {
		if hasSuccessor, err := n.cluster.Membership.HandOver(); hasSuccessor {
			return err
		}
		return n.group.Transfer("") // raft knows nothing of disks, but it knows the logs better
	})
	if err != nil {
		n.log.Info("leadership was not handed over", "reason", err)
	}
}

// interruptLate ends jobs that outlive the waits of a stop: their pushes are refused for a while,
// then they are interrupted and released.
func (n *node) interruptLate(ctx context.Context) {
	n.queue.Drain()
	grace := refusedFor
	if errors.Is(ctx.Err(), context.Canceled) {
		grace = 0 // a second signal skips the wait
	}
	wait, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
	defer cancel()
	if !n.runners.Drain(wait) {
		release := n.runners.InterruptAll()
		defer release() // last, or another node could start a job beside its stuck process
	}
	n.tasks.CancelAll()

	end, cancel := context.WithTimeout(context.WithoutCancel(ctx), interruptedFor)
	defer cancel()
	n.hosts.Stop(end)
}

// saveEnd saves in the data directory why the node did not start or could not continue, for "pogod
// doctor". nil means that the node serves.
func (n *node) saveEnd(why error) {
	if n.dir == nil { // another process may hold the directory
		return
	}
	path := n.dir.File(datadir.EndFile)
	var err error
	if why == nil {
		err = os.Remove(path)
	} else {
		err = datadir.WriteFile(path, []byte(time.Now().UTC().Format(time.RFC3339)+"\n"+why.Error()+"\n"))
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		n.log.Debug("could not save why the node stopped", "error", err)
	}
}
