package admin

import (
	"context"
	"io"
	"log/slog"
	"time"

	"pogod/cron"
	tasks "pogod/cron/scheduled"
	"pogod/internal/lists"
	"pogod/queue/outbox"
	"pogod/raftfsm/lastbackup"
	"pogod/raftfsm/leader"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/history"
	"pogod/server/status"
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
)

// unused is for a fake to embed, which then adds only the methods that its tests call. The others panic.
type unused interface {
	status.Source
	queues.Client
	queues.QueueStatus
	jobs.Client
	jobs.Running
	schedules.Cron
	schedules.Timetable
	locks.LockList
	channels.Hub
	channels.Apps
	pages.Pages

	Notes() []string
	Unserved() []string
	Seen() ([]cron.Status, error)
	Findings() []api.Finding
	OpenNotices() api.NoticeList
	RemoteWorkers(context.Context) (*api.RemoteWorkerList, error)
	Nodes(context.Context) []api.NodeView
	IsMember(string) bool
	Clock() api.Clock
	ResetClock(context.Context) (leader.Reset, error)
	Reload(context.Context) error
	ReloadNode(context.Context, string) error
	Reconfigure(context.Context, bool) (api.Reconfigured, error)
	Setup(context.Context, []string) (api.Setup, error)
	NewBenchQueue(context.Context) (api.BenchQueue, error)
	RemoveBenchQueue(context.Context, string) error
	Backup() (io.ReadCloser, int64, error)
	NoteBackup(context.Context, lastbackup.Record, time.Duration) error
	CatchUp(context.Context) error
	Leaving() bool

	Shared() *call.Views
	JobHistory() *history.History
	Catalog() certificates.Catalog
	Outboxes() outboxes.Outboxes
	Searcher() jobs.Searcher
	Store() locks.Store
}

func (*fake) CatchUp(context.Context) error { return nil }
func (*fake) Shared() *call.Views           { return &call.Views{} }
func (*fake) Outboxes() outboxes.Outboxes   { return watcher{newComplete(false, nil)} }
func (*fake) Searcher() jobs.Searcher       { return nil }
func (*fake) Store() locks.Store            { return nil }

// routesOf returns the real handlers of all subjects, for a fake node.
func routesOf(n unused, cluster members.Cluster) []call.Handler {
	// Only a complete answers the routes of these parts.
	c, ok := n.(interface{ whole() *complete })
	var r remote
	var calls outboxes.OutboxCalls = outbox.New(nil)
	if ok {
		r, calls = remote{c.whole()}, c.whole()
	}

	views, past, log := n.Shared(), n.JobHistory(), slog.New(slog.DiscardHandler)
	noWait, cfg := func(context.Context) {}, func() *config.Config { return &config.Config{} }
	reloads := processes.Config{Reload: n.Reload, History: past}
	if cluster != nil {
		reloads.ReloadNode = n.ReloadNode
	}

	all := []subjects.Subject{
		deliveries.New(deliveries.Config{
			Polls: r, Leases: r, Steps: r, Parents: r, Supervisors: r, Deployments: r, RemoteWorkers: n.RemoteWorkers,
			AwaitOwnWrites: noWait, Views: views, Log: log,
		}),
		members.New(members.Config{
			Cluster: cluster, IsMember: n.IsMember, Nodes: n.Nodes, Views: views, Clock: n.Clock,
			ResetClock: n.ResetClock,
			Log:        log,
		}),
		disk.New(disk.Config{}),
		pages.New(pages.Config{Pages: n, History: past, Totals: past.Pages.Totals, Views: views}),
		processes.New(reloads),
		supervisors.Subject(r),
		queues.New(queues.Config{
			Client: n, Status: n, RemoveBench: n.RemoveBenchQueue, Unserved: n.Unserved, Views: views, History: past,
			NameTotals: func() []history.NameTotal { return nil }, Ready: n.Ready,
		}),
		jobs.New(jobs.Config{
			Client: n, Searcher: n.Searcher(), Handles: r, Laravel: laravelJobs(r), Parents: r, Running: n, Queues: n,
			Deployments: r, History: past, Views: views, Leaving: n.Leaving,
		}),
		outboxes.New(outboxes.Config{Calls: calls, Outboxes: n.Outboxes()}),
		schedules.New(schedules.Config{
			Cron: n, Timetable: n, Tasks: completeTasks(r), Seen: n.Seen, Views: views, CatchUp: n.CatchUp,
			AwaitOwnWrites: noWait, ClusterTime: time.Now,
		}),
		locks.New(locks.Config{
			Store: n.Store(), Held: n, Leases: r, Leaving: n.Leaving, IsUsed: func() (bool, error) {
				return false, nil
			},
		}),
		channels.New(channels.Config{Hub: n, Apps: n, Views: views}),
		certificates.New(certificates.Config{Catalog: n.Catalog, CatchUp: n.CatchUp}),
		backups.New(backups.Config{
			Start: n.Backup, Note: n.NoteBackup, ClusterTime: func() int64 { return 0 }, Current: cfg,
			Last: func() lastbackup.Record { return sample[lastbackup.Record](r.c) },
		}),
		configuration.New(configuration.Config{Setup: n.Setup, Reconfigure: n.Reconfigure}),
		bench.New(bench.Config{Keeper: n, Nodes: n.Nodes}),
	}

	problems := func() []subjects.Problem {
		return lists.Map(n.Notes(), func(note string) subjects.Problem {
			return subjects.Problem{Kind: &subjects.Kind{Name: "note"}, Text: note}
		})
	}
	for i := range all {
		all[i].Problems = nil // those need more of a node
	}
	all = append(all, subjects.Subject{Problems: problems})
	list := &status.Problems{Subjects: all, Ready: func() error { return nil }, Now: time.Now}
	return (&status.Routes{
		Source: n, Problems: list, Views: views, ReloadedAt: past.LastReload,
		Node: func() api.OverviewNode { return api.OverviewNode{} }, Machine: n.Findings, Notices: n.OpenNotices,
	}).Handlers()
}

func (c *complete) whole() *complete { return c }

func (remote) Failing() map[string][]string  { return nil }
func (remote) Silent() []supervisors.Silence { return nil }
func (remote) Run(context.Context)           {}
func (f completeTasks) Any() (bool, error)   { return f.c.full, nil }

func (f completeTasks) Troubled() ([]tasks.Status, error) { return sample[[]tasks.Status](f.c), nil }
