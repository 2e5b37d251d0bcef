package node

import (
	"context"
	"io"
	"slices"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/clock"
	"pogod/queue/outbox"
	"pogod/queue/search"
	"pogod/raftfsm"
	"pogod/raftfsm/lastbackup"
	"pogod/raftfsm/proposer"
	"pogod/server/admin/handlers"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/config/definitions"
	"pogod/server/node/processes"
	"pogod/server/node/reload"
	"pogod/server/status"
	"pogod/server/status/bench"
	"pogod/server/status/survey"
	"pogod/server/watch/notices"
	"pogod/server/watch/outboxes"
	"pogod/server/watch/supervisors"
	"pogod/server/web/https"
	"pogod/vault"
	"pogod/workers"
)

// owners do the work of a node that serves. The node only makes them, gives each what it needs, and runs them.
type owners struct {
	differences *definitions.Differences
	proposals   *definitions.Submitter
	reloader    *reload.Reloader
	status      *status.Document
	reports     *status.Reports
	incidents   *notices.Watcher
	outboxes    *outboxes.Watcher
	benchQueues *bench.QueueKeeper
	inquiries   survey.Inquiries
	supervisors *supervisors.Registry // of remote workers
	forAdmin    *handlers.Node

	remoteWorkers *survey.RemoteWorkers
}

// connect makes the owners. All parts that they read exist by now, and no caller can reach the node yet.
func (n *node) connect(plan *processes.Plan, times *status.Times, demand *workers.Demand) {
	n.differences = &definitions.Differences{Editor: n.editor, Current: n.current.Config, Suspect: n.leader.Differs}
	n.proposals = definitions.NewSubmitter(definitions.Config{
		Editor: n.editor, Differences: n.differences, Current: n.current.Config, SetOwn: n.leader.SetOwn,
		Disposable: n.isDisposable, AgreedLevel: agreedLevel(n.cfg), Dir: n.dir, Log: n.log,
	})

	n.outboxes = &outboxes.Watcher{
		Store: n.queue.Outboxes, InTouch: n.inTouch, CatchUp: n.queue.CatchUp,
		Limit:       func() time.Duration { return n.current.Config().Notices.OutboxWait },
		ClusterTime: n.group.FSM.Now, OwnTime: time.Now,
	}

	n.inquiries = n.newInquiries()
	n.connectReloads(plan)
	n.connectStatus(times, demand)
	n.connectAdmin()
}

// connectAdmin makes what the admin API calls, and the watcher of incidents, which it shows.
func (n *node) connectAdmin() {
	state, subjects := n.group.FSM, n.status.Subjects
	catalog := func() https.Catalog {
		settings := &n.current.Config().Web.HTTPS
		return https.Catalog{Settings: settings, Vault: vault.NewClient(n.proposer, state), Now: state.Now}
	}
	pages := &survey.Pages{Members: n.members.List, Own: n.history.History.Pages, Others: n.questions}
	tasks := scheduled.Client{Proposer: n.proposer, Reader: state}
	n.incidents = notices.NewWatcher(notices.Config{
		Queues: n.queue, Schedules: n.cron.All, Counter: state.Counter, Leading: n.leader.Leading, Log: n.log,
		Parked:       n.status.Queues.IsParked,
		Differences:  func() []notices.Difference { return status.DifferingMembers(subjects.Comparison()) },
		Certificates: func() []notices.Certificate { return status.UrgentCertificates(catalog()) },
		Pages:        pages.PagesWithin,
		Outboxes:     n.outboxes.Last,
		OldBackup:    subjects.Backups.Overdue,
		RemoteJobs:   state.Remote,
		SlowDisks:    n.slowDisks,

		FailingWorkers: n.supervisors.Failing,
		TroubledTasks:  tasks.Troubled, FailingDaemons: (&survey.Daemons{Inquiries: n.inquiries}).Failing,
	})
	n.benchQueues = &bench.QueueKeeper{
		State: state, Edit: n.editor.Edit, Client: n.queue, Leading: n.leader.Leading,
		Socket: n.cfg.Node.Socket, Log: n.log,
	}

	about := raftfsm.BackupHeader{Version: n.build.Version, Cluster: n.clusterID}
	n.forAdmin = &handlers.Node{
		Source: n.status, Notes: n.status.Notes.Notes, Leaving: n.leaving.Load, CatchUp: n.catchUpSoon, Log: n.log,

		Client: n.queue, QueueStatus: n.status.Queues, Searcher: search.NewSearcher(n.queue, state, clock.System()),
		Running: n.inquiries, OutboxCalls: outbox.New(n.queue), Outboxes: n.outboxes, Laravel: n.queue.Laravel,
		Polls: n.remote, Leases: n.queue.Remote, Steps: n.queue, Handles: n.queue.Handles, Parents: n.queue.Parents,
		Supervisors: n.supervisors, Deployments: n.remoteWorkers, IsMember: n.isMember,

		Cron: n.cron, Timetable: status.Timetable{Cron: n.cron, Jobs: n.queue}, ScheduledTasks: tasks,
		Store: n.kv, LockList: survey.Locks{Client: n.kv, Time: subjects.Time, Holders: n.inquiries},
		Apps:    status.Apps{Hub: n.sockets.hub, AppIDs: appIDs(n.cfg)},
		Catalog: func() handlers.Catalog { return catalog() },

		Shared: &handlers.Shared{}, Pages: pages, JobHistory: n.history.History,
		MetricsByName: func() bool { return n.current.Config().Admin.MetricsByName },
		Views: &status.Views{
			Status: n.status, State: state, LastWrite: n.proposer.LastIndex, Jobs: n.queue, Cron: n.cron, KV: n.kv,
			Tasks: tasks, Incidents: n.incidents, Pages: pages.PagesWithin,
		},

		Members: survey.Peers{
			Members: n.members, Time: subjects.Time, Others: n.questions,
			OwnReport: n.reports.Own, OwnReload: n.reloader.Reload,
		},
		Reloader: n.reloader, Bench: n.benchQueues, Clock: subjects.Time.Clock, ResetClock: n.toLeader.ResetTime,
		Backup: func() (io.ReadCloser, int64, error) { return n.group.Backup(about) },

		Setup:      status.Setup{Status: n.status, Tasks: tasks}.Of,
		NoteBackup: lastbackup.Client{Proposer: n.proposer, Replica: state}.Note,
	}

	if n.sockets.hub != nil {
		n.forAdmin.Hub = n.sockets.hub
	}
	if n.cluster != nil {
		n.forAdmin.Cluster = membership{
			Comparer: n.comparer, Port: n.cluster, Tokens: n.tokens, Known: n.members,
			Depart: func(ctx context.Context, force bool) error {
				return n.departure.ask(ctx, n.cluster, n.leader, force)
			},
		}
	}
}

func (n *node) isMember(id string) bool {
	return id == n.members.ID || slices.ContainsFunc(n.members.List(), func(m api.Member) bool { return m.ID == id })
}

// newSupervisors comes before the parts that it calls, because they call it too.
func (n *node) newSupervisors() *supervisors.Registry {
	return supervisors.New(supervisors.Config{
		State: n.group.FSM, InTouch: n.inTouch, Leading: n.leader.Leading, Term: n.group.Raft.CurrentTerm, CatchUp: n.catchUp,
		Pollers: func() []workers.Poller { return n.remote.Pollers() },
		Backlog: func(queues []string) uint64 { return n.remote.Backlog(queues) },
		Tell: func(ctx context.Context, news []byte) ([]string, bool) {
			return n.inquiries.TellOfSupervisors(ctx, news)
		},
		Free: n.queue.Remote.FreeSilent, Touch: n.queue.Remote.Touch, Clock: clock.System(), Log: n.log,
	})
}

// identity is what the status says of this node, also before the data directory is open.
func (n *node) identity() status.Identity {
	id := status.Identity{
		Version: n.build.Version, HasPHP: n.build.hasPHP(), DataDir: n.cfg.Node.DataDir, StartedAt: n.started,
	}
	if n.dir != nil {
		id.ID, id.DataDir = n.dir.NodeID(), n.dir.Path
	}
	return id
}

// isCurrent reports whether the node has applied what its cluster had committed when it connected, and keeps up.
func (n *node) isCurrent() bool { return n.proposer.IsCurrent(n.group.FSM.Applied()) }

// isCutOff reports whether no leader has confirmed the node's session for its whole time to live. A node that has
// just started gets that time to open one, and a single node is its own majority.
func (n *node) isCutOff() bool {
	if n.cluster == nil || time.Since(n.started) < sessionTTL {
		return false
	}
	return n.proposer.Freshness(n.proposer.Session(), n.group.FSM.Applied()) == proposer.Overdue
}

// inTouch reports whether the node is current, and does not shut down.
func (n *node) inTouch() bool { return !n.leaving.Load() && n.isCurrent() }

// catchUp waits until this node has applied every command that any node has answered.
func (n *node) catchUp(ctx context.Context) error {
	return cluster.CatchUp(ctx, n.group.FSM, n.toLeader)
}

// catchUpWithin bounds catchUpSoon.
const catchUpWithin = 10 * time.Second

// catchUpSoon is catchUp for a caller that sets no time limit.
func (n *node) catchUpSoon(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, catchUpWithin)
	defer cancel()
	return n.catchUp(ctx)
}

// slowDisks is notices.Config.SlowDisks.
func (n *node) slowDisks() map[string]time.Duration {
	slow := map[string]time.Duration{}
	if n.cluster != nil {
		slow = n.cluster.Roster.SlowDisks()
	}
	if own := n.group.Latency().Slow(); own > 0 {
		slow[nodeName(n.cfg)] = own
	}
	return slow
}
