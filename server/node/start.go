package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/kv"
	"pogod/phpext/api"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/clocks"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/workers"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

// gatherFor is the longest time that a batch waits for the callers of the previous batch to call
// again. It applies on a disk that syncs slowly.
const gatherFor = 2 * time.Millisecond

// start opens the parts from the bottom up.
func (n *node) start(ctx context.Context) (err error) {
	life, cancel := context.WithCancel(context.WithoutCancel(ctx))
	n.life, n.cancel = life, cancel
	if n.dir, err = datadir.Open(n.cfg.Node.DataDir); err != nil {
		return err
	}
	if n.dir.WasOpen {
		n.log.Warn("the data directory was opened to others, as by chmod -R, and is closed again", "dir", n.dir.Path)
	}
	if err := n.addressesFree(); err != nil {
		return err
	}
	if err := n.certificatesLoad(); err != nil {
		return err
	}
	access, err := n.readAccess()
	if err != nil {
		return err
	}
	if n.appGroup, err = n.readAppGroup(); err != nil {
		return err
	}
	if err := n.findCluster(ctx); err != nil {
		return err
	}
	n.openHistory()
	if err := n.startGroup(ctx); err != nil {
		return err
	}
	n.judgeCopies(life)

	if err := n.startHub(); err != nil {
		return err
	}
	if err := n.startPHP(life); err != nil {
		return err
	}

	n.loadProposals()
	if err := n.serveAdmin(access, n, served{n, n.queue, certifying{n}}, n.clusterView()); err != nil {
		return err
	}

	// All are ended by life.
	n.background.Go(func() { n.keepProposing(life) })
	n.background.Go(func() { n.report(life) })
	n.background.Go(func() { paceCollector(life) })
	n.background.Go(func() { n.kv.Run(life) })
	n.background.Go(func() { n.watchUnserved(life) })
	n.background.Go(func() { n.sweepBenchQueues(life) })
	n.background.Go(func() { n.reloads(life) })
	n.background.Go(func() { n.keepHistory(life) })
	n.background.Go(func() { n.watchForNotices(life) })
	if n.build.hasPHP() {
		n.background.Go(func() { auditPages(life, &n.cfg.Web, n.log) })
	}
	if n.comparer != nil {
		n.background.Go(func() { n.comparer.Run(life) })
	}
	if n.isDisposable() {
		n.background.Go(func() { n.watchMembership(life, n.knowsLeader, func(why error) { n.outside <- why }) })
	}
	return nil
}

// startGroup starts replication, for a single node or for a member of a cluster.
func (n *node) startGroup(ctx context.Context) (err error) {
	group := raftfsm.Config{Dir: n.dir, Clock: clock.System(), Log: n.log, Observer: n.recording.history}
	group.Schedules = func() map[string]string { return schedules(n.cfg) }
	var ttl time.Duration // of sessions; the session of a single node never expires
	if identity.Exists(n.dir) {
		ttl = sessionTTL
		if err := n.openCluster(&group); err != nil {
			return err
		}
	} else if n.dir.Refused() != nil {
		n.log.Info("the data directory is a copy: it lacks what the node accepted after the copy was made",
			"data", n.dir.Path)
		if err := n.dir.Accept(); err != nil { // no other node depends on the lost data
			return err
		}
	}

	if err := n.migrate(ctx); err != nil {
		return err
	}
	group.Joins = group.Joins || n.cluster != nil && n.migration.standing.Load() != nil // even the founder waits

	if n.group, err = n.openGroup(ctx, group); err != nil {
		return err
	}

	if err := n.socketsOpen(); err != nil {
		return err
	}

	n.watchSpace()
	n.clocks = clocks.New(clocks.Config{Clock: clock.System(), Node: n.dir.NodeID(), Voters: n.voters, Log: n.log})
	definitions := n.replicated(n.definitions(n.cfg))
	encoded, hash := definitions.Encode()
	n.leader = leader.New(leader.Config{
		Raft: n.group.Raft, State: n.group.FSM, Clock: clock.System(), Clocks: n.clocks,
		Definitions: encoded, Hash: hash,
		Node: n.dir.NodeID(), SessionTTL: ttl, CheckSpace: n.space.CheckSpace, Stuck: n.group.AskRestart, Log: n.log,
	})
	n.toLeader = n.leader
	if n.cluster != nil {
		n.toLeader = n.cluster
	} else if err := n.lead(ctx); err != nil {
		return err
	}

	n.proposer = proposer.New(proposer.Config{
		Node: n.dir.NodeID(), NextOpening: n.dir.NextOpening, Submitter: n.toLeader, Features: n.group.FSM.Features,
		Clock: clock.System(), Gather: gatherFor, SessionTTL: ttl, Timeout: n.cfg.Node.PushTimeout, Log: n.log,
	})
	n.queue = queue.NewClient(n.proposer, n.group.FSM)
	n.queue.Now, n.queue.Features = n.group.FSM.Now, n.group.FSM.Features
	n.cron = cron.NewClient(n.proposer, n.group.FSM)
	n.kv = kv.NewClient(kv.Config{
		Proposer: n.proposer, Reader: n.group.FSM, Alone: n.cluster == nil, Space: n.space.CheckSpace,
		Clock: clock.System(), Log: n.log,
	})
	if n.cluster != nil {
		n.serveCluster()
	}
	return nil
}

// lead waits until a single node is its own leader.
func (n *node) lead(ctx context.Context) error {
	ctx, stop := context.WithTimeout(ctx, 30*time.Second)
	defer stop()
	go func() { // ended by the return, or by the failure
		wake.Wait(ctx, n.group.Failed())
		stop()
	}()
	err := n.leader.WaitReady(ctx)
	if err == nil && n.group.FSM.Level() < n.agreedLevel() {
		err = n.raiseAlone(ctx)
	}
	if err != nil {
		return fmt.Errorf("the node did not become the leader of its group: %w", errors.Join(err, n.group.Err()))
	}
	return nil
}

// startPHP starts the link, the pools, and the PHP hosts if this node runs PHP.
func (n *node) startPHP(life context.Context) (err error) {
	n.prepareCommandLine()

	var all []hosts.Set
	if n.build.hasPHP() {
		if err := n.openWeb(); err != nil {
			return err
		}
		all = n.sets(n.cfg)
		for _, err := range []error{n.cfg.MissingPages(), n.cfg.IdleScript()} {
			if err != nil {
				n.log.Warn(err.Error())
			}
		}
	}

	n.hosts = hosts.New(hosts.Config{
		Program: n.build.PHPHost, Web: []string{n.build.Programs.Pogod.Path, "web-host"},
		Locate: n.build.Programs.Locate, Fork: n.cfg.PHP.Fork, Sets: all, Clock: clock.System(), Log: n.log,
		Named:         func(lease uint64) (hosts.Named, bool) { return n.runners.Named(lease) },
		Printed:       n.queue.Printed,
		Load:          n.loadOf,
		RestartSignal: func() string { return n.kv.Peek(restartKey) },
		Leave: func(pid int) {
			n.runners.Leave(pid)
			n.tasks.Retire(pid)
		},
		Left: func(pid int) {
			n.runners.Left(pid)
			n.tasks.Left(pid)
		},
	})

	n.times = newTimed(n.queue)
	n.runners = workers.NewRunners(workers.Config{
		Workers: n.workersOf(n.cfg), Reservations: n.group.FSM, Session: n.proposer, Attempts: n.times,
		Offers: n.toLeader, Processes: n.hosts, Untie: n.kv.Untie, Alone: n.cluster == nil, Settle: n.queue.SettleMany,
		Ack: n.queue.Ack, Output: n.hosts.Output, KillGrace: n.cfg.PHP.KillGrace, Clock: clock.System(), Log: n.log,
	})
	n.tasks = tasks.NewDispatch(tasks.DispatchConfig{
		Pools: n.taskPoolsOf(n.cfg), Processes: n.hosts, KillGrace: n.cfg.PHP.KillGrace,
		Clock: clock.System(), Log: n.log,
	})

	n.demand = workers.NewDemand(n.runners)
	handler := api.New(life, n.queue, n.demand, n.tasks, n.hosts, func() bool { return n.Ready() == nil })
	handler.QueueOrder = func() []string { return n.current.Load().Queue.Order }
	handler.KV = n.kv
	n.queue.OnFail = n.runners.LogFailure
	if n.hub != nil {
		handler.ServeHub(n.hub)
	}
	socket := link.Config{Path: n.cfg.Node.Socket, Group: n.appGroup, HTTP: n.appSocket(life)}
	if n.link, err = socket.Listen(earlyCalls{handler, &n.early}, n.log); err != nil {
		return err
	}
	n.hosts.Start()
	return nil
}

// workersOf returns the workers of a configuration, with those of schedules and webhooks.
func (n *node) workersOf(cfg *config.Config) []workers.Worker {
	all := mapped(cfg.Workers, func(w config.Worker) workers.Worker {
		return workers.Worker{
			Name: w.Name, Script: n.ownScript(w.Host), Queues: w.Queues, MaxJobs: w.MaxJobs, WorkAhead: w.WorkAhead,
		}
	})
	return slices.Concat(all, n.runWorkers(cfg), n.webhookWorkers(), n.noticeWorkers(cfg))
}

// ownScript is the script of a worker or a pool if this node starts it, and "" otherwise.
func (n *node) ownScript(h config.Host) string {
	if n.build.hasPHP() && h.Processes > 0 {
		return h.Script
	}
	return ""
}
