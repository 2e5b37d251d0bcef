package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/memory"
	"pogod/internal/wake"
	"pogod/kv"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/raftfsm/clocks"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/server/history"
	"pogod/server/notices"
	"pogod/server/status"
	"pogod/server/survey"
)

// gatherFor is the longest time that a batch waits for a few callers of the previous batch to call
// again. It applies on a disk that syncs slowly.
const gatherFor = 2 * time.Millisecond

// start opens the parts from the bottom up.
func (n *node) start(ctx context.Context) (err error) {
	n.life, n.cancel = context.WithCancel(context.WithoutCancel(ctx))
	memory.LimitHeap(n.life, n.budget.Stats().Limit, memory.ThisMachine()) // before the log is read
	if n.dir, err = datadir.Open(n.cfg.Node.DataDir); err != nil {
		return err
	}
	if n.dir.WasOpen {
		n.log.Warn(closedAgain, "dir", n.dir.Path)
	}
	if err := raftfsm.FinishRestore(n.dir); err != nil {
		return err
	}

	if err := addressesFree(n.cfg, &n.build); err != nil {
		return err
	}
	if err := certificatesLoad(n.cfg, &n.build, n.log); err != nil {
		return err
	}
	adminAccess, err := n.admin.readAccess()
	if err != nil {
		return err
	}
	if n.appGroup, err = readAppGroup(&n.cfg.Node, n.log); err != nil {
		return err
	}

	if err := n.findCluster(ctx); err != nil {
		return err
	}
	n.history = history.Open(n.dir, clock.System(), n.log)
	n.history.History.Keep(n.shares().Buffers)
	if err := n.startGroup(ctx); err != nil {
		return err
	}
	n.judgeCopies()

	if err := n.startHub(); err != nil {
		return err
	}
	if err := n.startPHP(); err != nil {
		return err
	}

	n.proposals.Load()
	if err := n.admin.serve(adminAccess, n.routes.Handlers); err != nil {
		return err
	}
	n.daemons.Start()
	n.startBackground(n.life)
	return nil
}

// startBackground starts what a node does by itself while it serves. All of it is ended by life.
func (n *node) startBackground(life context.Context) {
	n.background.Go(func() { n.proposals.Run(life, n.reloadLock.Try) })
	n.background.Go(func() { n.watchProblems(life) })
	n.background.Go(func() { memory.PaceCollector(life) })
	if n.sockets.hub != nil {
		n.headroom.Owe(n.debtToSockets)
	}
	n.background.Go(func() { n.followShares(life) })
	n.background.Go(func() { n.kv.Run(life) })
	n.background.Go(func() { n.unserved.Run(life) })
	for _, s := range n.status.Problems.Subjects {
		if s.Run != nil {
			n.background.Go(func() { s.Run(life) })
		}
	}

	hangups := n.supervisor.hangups(n.hangups)
	n.background.Go(func() { n.reloader.Run(life, hangups) })

	sampled := history.Source{
		UpToDate:  func() bool { return n.group.Err() == nil && (n.cluster == nil || n.isCurrent()) },
		Backlogs:  n.group.FSM.Backlogs,
		Processes: n.usage,
	}
	n.background.Go(func() { n.history.Run(life, sampled) })

	watched := notices.Node{
		Rules:   func() *config.Notices { return &n.current.Config().Notices },
		InTouch: n.inTouch, CatchUp: n.catchUpSoon,
		Now: func() *time.Time { return n.clusterTime().Clock().Time },
	}
	n.background.Go(func() { n.incidents.Run(life, watched) })

	if n.build.hasPHP() && n.cfg.Web.Enabled {
		n.background.Go(func() { auditPages(life, &n.cfg.Web, n.log) })
	}
	if n.comparer != nil {
		n.background.Go(func() { n.comparer.Run(life) })
	}
	if n.isDisposable() {
		n.background.Go(func() { n.watchMembership(life, n.members.KnowsLeader, func(why error) { n.outside <- why }) })
	}
}

// watchProblems logs the node's problems. At the same pace it replicates the counters of calls that were refused before
// they reached raft.
func (n *node) watchProblems(life context.Context) {
	watch := &status.Watch{Problems: n.status.Problems, Log: n.log}
	go watch.Probe(life) // ended by life, or with the process
	watch.Check(life)
	n.forPeers.hasStarted.Store(true)

	for wake.OnBeat(life, status.CheckEvery) {
		watch.Check(life)
		if err := n.queue.Report(life); err != nil && life.Err() == nil {
			n.log.Debug("counters were not reported", "error", err)
		}
	}
}

// startGroup starts replication, for a single node or for a member of a cluster.
func (n *node) startGroup(ctx context.Context) (err error) {
	group := raftfsm.Config{Dir: n.dir, Clock: clock.System(), Log: n.log, Observer: n.history.History}
	group.Schedules = func() map[string]string { return definitions.Schedules(n.cfg) }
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

	at := migrating{dir: n.dir, cluster: n.cluster, log: n.log, showWaiting: n.showWaiting}
	if err := n.migration.run(ctx, at); err != nil {
		return err
	}
	if n.cluster != nil && n.migration.logEnd.Load() != nil {
		group.Joins = true // after a migration even the founder waits for the others
	}

	n.scripts = n.openScripts()
	record, err := n.openProgress(&group)
	if err != nil {
		return err
	}
	if n.group, err = n.openGroup(ctx, group); err != nil {
		return err
	}

	if err := unixSocketsOpen(n.cfg, n.appGroup); err != nil {
		return err
	}

	n.space = n.watchDataDir()
	n.clocks = clocks.New(clocks.Config{Clock: clock.System(), Node: n.dir.NodeID(), Voters: n.group.Voters})

	n.editor = &definitions.Editor{State: n.group.FSM, Alone: n.cluster == nil, Life: n.life}
	own := n.editor.Replicated(n.editor.File(n.cfg))
	encoded, hash := own.Encode()
	n.leader = leader.New(leader.Config{
		Raft: n.group.Raft, State: n.group.FSM, Clock: clock.System(), Clocks: n.clocks,
		Definitions: encoded, Hash: hash, Leftovers: n.leftovers(record),
		Node: n.dir.NodeID(), SessionTTL: ttl, CheckSpace: n.space.CheckSpace, Stuck: n.group.AskRestart, Log: n.log,
	})
	n.toLeader = n.leader
	if n.cluster != nil {
		n.toLeader = n.cluster.Forwarder
	} else if err := n.lead(ctx); err != nil {
		return err
	}
	n.editor.Leader = n.toLeader

	n.startClients(ttl)
	if n.cluster == nil {
		return nil
	}
	n.serveCluster()
	return n.awaitFloor(ctx)
}

// startClients opens the node's session, and makes the clients of the state machines.
func (n *node) startClients(ttl time.Duration) {
	n.proposer = proposer.New(proposer.Config{
		Node: n.dir.NodeID(), NextOpening: n.dir.NextOpening, Submitter: n.toLeader, Features: n.group.FSM.Features,
		Clock: clock.System(), Gather: gatherFor, SessionTTL: ttl, Timeout: n.cfg.Node.PushTimeout, Log: n.log,
	})
	numbering := proposer.Numbering{Proposer: n.proposer, Replica: n.group.FSM}
	n.queue = client.New(numbering, n.group.FSM)
	n.queue.Now, n.queue.Features = n.group.FSM.Now, n.group.FSM.Features
	n.queue.IsTimeoutChosen = func(name string) bool { return n.current.Config().Queue.Of(name).TimeoutChosen }
	n.queue.Outboxes.IsCutOff = n.isCutOff
	n.queue.Alone, n.queue.CatchesUp = n.cluster == nil, n.catchesUp
	n.queue.Handles.IsCutOff = n.isCutOff
	n.cron = cron.NewClient(n.proposer, n.group.FSM)
	n.kv = kv.NewClient(kv.Config{
		Proposer: numbering, Reader: n.group.FSM, Alone: n.cluster == nil, CatchUp: n.catchesUp,
		Space: n.space.CheckSpace, Clock: clock.System(), Log: n.log,
	})

	n.members = &survey.Members{
		ID: n.dir.NodeID(), Name: func() string { return nodeName(n.cfg) }, Raft: n.group.Raft,
		Applied: n.group.FSM.Applied, Leading: n.leader.Leading,
	}
	if n.cluster != nil {
		n.members.Cluster = clusterStatus{n.cluster.Roster, n.cluster.Seeds, n.cluster.Renewal, n.questions}
	}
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
	if err == nil && n.group.FSM.Level() < agreedLevel(n.cfg) {
		err = n.raiseAlone(ctx)
	}
	if err != nil {
		return fmt.Errorf("the node did not become the leader of its group: %w", errors.Join(err, n.group.Err()))
	}
	return nil
}

// spaceEvery is how often the free disk space is checked.
const spaceEvery = 250 * time.Millisecond

const closedAgain = "the data directory was opened to others, as by chmod -R, and is closed again"

// watchDataDir polls the free disk space, and keeps the directory private, because deployments open all of Laravel's
// storage. Nobody waits for its goroutine, which may hang with the disk.
func (n *node) watchDataDir() *disk.Space {
	space := disk.NewSpace(n.dir.Path, n.cfg.Node.MinFreeBytes)
	go func() { // ended by life, or with the process
		for wake.OnBeat(n.life, spaceEvery) {
			space.Refresh()
			if n.dir.CloseAgain() {
				n.log.Warn(closedAgain, "dir", n.dir.Path)
			}
		}
	}()
	return space
}

// nodeName is what people call this node.
func nodeName(cfg *config.Config) string {
	host, _ := os.Hostname() // without a host name the node has only its id
	return cmp.Or(cfg.Node.Name, host)
}
