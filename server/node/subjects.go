package node

import (
	"context"
	"io"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/clock"
	"pogod/queue/outbox"
	"pogod/queue/search"
	"pogod/raftfsm"
	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/doctor"
	"pogod/server/history"
	"pogod/server/node/restorepause"
	"pogod/server/subjects"
	"pogod/server/subjects/backups"
	"pogod/server/subjects/bench"
	"pogod/server/subjects/certificates"
	"pogod/server/subjects/channels"
	"pogod/server/subjects/configuration"
	"pogod/server/subjects/deliveries"
	"pogod/server/subjects/disk"
	"pogod/server/subjects/jobs"
	"pogod/server/subjects/locks"
	"pogod/server/subjects/members"
	"pogod/server/subjects/outboxes"
	"pogod/server/subjects/pages"
	"pogod/server/subjects/processes"
	"pogod/server/subjects/queues"
	"pogod/server/subjects/schedules"
	"pogod/server/subjects/supervisors"
	"pogod/server/survey"
	"pogod/server/web/https"
	"pogod/vault"
	"pogod/workers"
)

// subjects lists all that a node speaks of, and gives each what it needs. Problems of one level keep this order.
func (n *node) subjects(views *call.Views, times *processes.Times, demand *workers.Demand) []subjects.Subject {
	state := n.group.FSM
	current := n.current.Config
	tasks := scheduled.Client{Proposer: n.proposer, Reader: state}
	remote := &survey.RemoteWorkers{Members: n.inquiries, Deliveries: state.Remote, Beats: n.supervisors.Beats}
	peers := survey.Peers{
		Members: n.members, Time: n.clusterTime(), Others: n.questions, OwnReload: n.reloader.Reload,
		OwnReport: func() (*api.Report, error) { return n.status.Report() },
	}
	stats := &queues.Stats{
		Client: n.queue, Ready: n.ready.Ready, Current: current, AwaitOwnWrites: n.awaitOwnWrites,
		Unknown: func(name string) error { return n.queue.Replica.Queues().Unknown(name) },
	}
	n.unserved = &queues.Unserved{
		Demand: demand, Cluster: n.members.Cluster, Table: state.Queues, Queues: stats, InTouch: n.inTouch,
		StartedAt: n.started,
	}
	keeper := &bench.QueueKeeper{
		State: state, Edit: n.editor.Edit, Client: n.queue, Leading: n.leader.Leading, Socket: n.cfg.Node.Socket,
		Log: n.log,
	}

	return []subjects.Subject{
		deliveries.New(deliveries.Config{
			Polls: n.remote, Leases: n.queue.Remote, Steps: n.queue, Parents: n.queue.Parents,
			Supervisors: n.supervisors,
			Deployments: remote, RemoteWorkers: remote.List, Held: state.Remote, AwaitOwnWrites: n.awaitOwnWrites,
			Views: views, Log: n.log,
		}),
		members.New(n.forMembers(views, peers)),
		disk.New(disk.Config{
			Group: n.group, StoreStats: state.StoreStats, Space: n.space, SlowDisks: n.slowDisks, Copies: n.copies.Note,
			Current: current, Leading: n.leader.Leading, Failure: n.failure,
		}),
		pages.New(pages.Config{
			Pages:   &survey.Pages{Members: n.members.List, Own: n.history.History.Pages, Others: n.questions},
			History: n.history.History, Totals: n.history.History.Pages.Totals, Views: views,
			HasPHP: n.build.hasPHP(), Hosts: n.hosts.Pages, Current: current,
		}),
		processes.New(n.forProcesses(times, peers)),
		supervisors.Subject(n.supervisors),
		queues.New(queues.Config{
			Client: n.queue, Status: stats, RemoveBench: keeper.RemoveBenchQueue, Unserved: n.unserved.List,
			Views:    views,
			Restored: restorepause.Open(n.dir, state.Paused, n.isSchedulePaused).Advice,
			Vitals:   n.queue.Vitals, Counter: state.Counter, IsParked: stats.IsParked,
			History: n.history.History, NameTotals: n.nameTotals,
			Ready: n.ready.Ready, Leading: n.leader.Leading, Log: n.log,
		}),
		jobs.New(jobs.Config{
			Client: n.queue, Searcher: search.NewSearcher(n.queue, state, clock.System()), Handles: n.queue.Handles,
			Laravel: n.queue.Laravel, Parents: n.queue.Parents, Running: n.inquiries, Queues: stats,
			Deployments: remote,
			History:     n.history.History, Views: views, Leaving: n.leaving.Load,
		}),
		outboxes.New(outboxes.Config{Calls: outbox.New(n.queue), Outboxes: &outboxes.Watcher{
			Store: n.queue.Outboxes, InTouch: n.inTouch, CatchUp: n.queue.CatchUp, ClusterTime: state.Now,
			OwnTime: time.Now,
			Limit:   func() time.Duration { return current().Notices.OutboxWait },
		}}),
		schedules.New(schedules.Config{
			Cron: n.cron, Timetable: schedules.Reader{Cron: n.cron, Jobs: n.queue, AwaitOwnWrites: n.awaitOwnWrites},
			Tasks: tasks, Zones: n.cron, Seen: n.seenSchedules, Views: views,
			CatchUp: n.catchUpSoon, AwaitOwnWrites: n.awaitOwnWrites, ClusterTime: n.clusterTime().Now,
		}),
		locks.New(locks.Config{
			Store: n.kv, Held: survey.Locks{Client: n.kv, Time: n.clusterTime(), Holders: n.inquiries},
			Leases: n.queue.Remote, IsUsed: n.kv.IsUsed, Leaving: n.leaving.Load,
		}),
		channels.New(n.forChannels(views)),
		certificates.New(certificates.Config{
			CatchUp: n.catchUpSoon, Current: current, Domains: n.domains,
			Catalog: func() certificates.Catalog {
				return https.Catalog{
					Settings: &current().Web.HTTPS, Vault: vault.NewClient(n.proposer, state),
					Now: state.Now,
				}
			},
		}),
		backups.New(backups.Config{
			Start: func() (io.ReadCloser, int64, error) {
				return n.group.Backup(raftfsm.BackupHeader{Version: n.build.Version, Cluster: n.clusterID})
			},
			Note: lastbackup.Client{Proposer: n.proposer, Replica: state}.Note, Last: state.LastBackup,
			ClusterTime: state.Now, Current: current,
			IsPeer: func(id string) bool { return id != n.members.ID && n.isMember(id) },
		}),
		configuration.New(configuration.Config{
			Setup: configuration.Setup{
				Current: current, RestartFor: n.current.RestartFor, Unserved: n.unserved.Among,
				Schedules: n.seenSchedules,
				Tasks:     tasks,
			}.Of,
			Reconfigure: n.reloader.Reconfigure, RestartFor: n.current.RestartFor, Definitions: n.differences,
			Replaced: n.build.Programs.Replaced, Misfit: n.misfit,
			Machine: func() []api.Finding { return doctor.OfNode(n.current.Config()) },
		}),
		bench.New(bench.Config{
			Keeper: keeper, Sweep: keeper.Sweep, Nodes: peers.Nodes, Syncs: n.group.Syncs, StartedAt: n.started,
		}),
	}
}

// jobTimes measures attempts.
type jobTimes = processes.Times

func newJobTimes(a workers.Attempts) *jobTimes { return processes.NewTimes(a) }

// whileUnserving are the subjects of a node that does not serve.
var whileUnserving = []subjects.Subject{{Metrics: members.Metrics}, {Metrics: disk.Metrics}}

func (n *node) forMembers(views *call.Views, peers survey.Peers) members.Config {
	cfg := members.Config{
		Members: n.members, IsMember: n.isMember, Nodes: peers.Nodes, Views: views,
		Indexes: n.group.FSM.Indexes, Level: n.group.FSM.Level, AgreedLevel: agreedLevel(n.cfg),
		SettledIn: n.ready.SettledIn, Comparison: func() *api.Comparison { return nil },
		Clock: n.clusterTime().Clock, ResetClock: n.toLeader.ResetTime, Log: n.log,
	}
	if n.cluster != nil {
		cfg.Comparison = func() *api.Comparison { return api.NewComparison(n.comparer.Last()) }
		cfg.Cluster = membership{
			Comparer: n.comparer, Port: n.cluster, Tokens: n.tokens, Known: n.members,
			Depart: func(ctx context.Context, force bool) error {
				return n.departure.ask(ctx, n.cluster, n.leader, force)
			},
		}
	}
	return cfg
}

func (n *node) forProcesses(times *processes.Times, peers survey.Peers) processes.Config {
	cfg := processes.Config{
		HasPHP: n.build.hasPHP(), Current: n.current.Config, Hosts: n.hosts, Runners: n.runners, Tasks: n.tasks.Status,
		Times: times, History: n.history.History,
		Daemons: n.daemons.Status, OthersDaemons: (&survey.Daemons{Inquiries: n.inquiries}).Failing,
		Name: n.members.Name, Stopping: n.stopping.Load, Reload: n.reloader.Reload,
	}
	if n.cluster != nil {
		cfg.ReloadNode = peers.ReloadNode
	}
	n.usage = cfg.Usage
	return cfg
}

func (n *node) forChannels(views *call.Views) channels.Config {
	s := &n.sockets
	cfg := channels.Config{Apps: channels.AppSurvey{Hub: s.hub, AppIDs: appIDs(n.cfg)}, Views: views, Queues: n.queue}
	if s.hub != nil {
		cfg.Hub, cfg.Status, cfg.Limits = s.hub, s.hub.Status, s.hub.LimitsReached
		cfg.Listen, cfg.MaxPending = s.addr.String(), s.maxPending
	}
	if s.mesh != nil {
		cfg.Differences = s.mesh.Differences
	}
	return cfg
}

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

func (n *node) domains() []https.Status {
	if n.web.keeper == nil {
		return nil
	}
	return n.web.keeper.Statuses()
}

func (n *node) nameTotals() []history.NameTotal {
	if !n.current.Config().Admin.MetricsByName {
		return nil
	}
	return n.history.History.NameTotals()
}

func (n *node) seenSchedules() (all []cron.Status, err error) {
	err = n.group.FSM.Schedules(func(s *cron.State, _ int64) { all = s.All() })
	return all, err
}

func (n *node) isSchedulePaused(name string) bool {
	paused := true // until the state can say
	_ = n.group.FSM.Schedules(func(s *cron.State, _ int64) {
		id, _ := s.IDOfName(name)
		_, paused, _ = s.Describe(id)
	})
	return paused
}
