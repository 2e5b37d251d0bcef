package cli

import (
	"context"
	"io"
	"log/slog"
	"time"

	"pogod/queue/outbox"
	"pogod/raftfsm/lastbackup"
	"pogod/raftfsm/leader"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
	"pogod/server/status"
	"pogod/server/subjects"
	"pogod/server/subjects/backups"
	"pogod/server/subjects/certificates"
	"pogod/server/subjects/configuration"
	"pogod/server/subjects/jobs"
	"pogod/server/subjects/locks"
	"pogod/server/subjects/members"
	"pogod/server/subjects/outboxes"
	"pogod/server/subjects/pages"
	"pogod/server/subjects/processes"
	"pogod/server/subjects/queues"
	"pogod/server/subjects/schedules"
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
	pages.Pages

	Unserved() []string
	Clock() api.Clock
	ResetClock(context.Context) (leader.Reset, error)
	Reload(context.Context) error
	ReloadNode(context.Context, string) error
	Reconfigure(context.Context, bool) (api.Reconfigured, error)
	Backup() (io.ReadCloser, int64, error)
	NoteBackup(context.Context, lastbackup.Record, time.Duration) error
	Catalog() certificates.Catalog

	JobHistory() *history.History
	Outboxes() outboxes.Outboxes
	Searcher() jobs.Searcher
	Parents() jobs.Parents
	Store() locks.Store
}

func (source) JobHistory() *history.History { return nil }
func (source) Outboxes() outboxes.Outboxes  { return nil }
func (source) Searcher() jobs.Searcher      { return nil }
func (source) Parents() jobs.Parents        { return nil }
func (source) Store() locks.Store           { return nil }

// routesOf returns the real handlers of the subjects that the commands ask, for a fake node.
func routesOf(n unused, cluster members.Cluster) []call.Handler {
	views, past := &call.Views{}, n.JobHistory()
	caughtUp := func(context.Context) error { return nil }
	reloads := processes.Config{Reload: n.Reload, History: past}
	if cluster != nil {
		reloads.ReloadNode = n.ReloadNode
	}

	all := []subjects.Subject{
		members.New(members.Config{
			Cluster: cluster, Clock: n.Clock, ResetClock: n.ResetClock, Log: slog.New(slog.DiscardHandler),
		}),
		pages.New(pages.Config{Pages: n, History: past, Views: views}),
		processes.New(reloads),
		queues.New(queues.Config{
			Client: n, Status: n, Unserved: n.Unserved, Views: views, History: past,
			Ready: n.Ready,
		}),
		jobs.New(jobs.Config{
			Client: n, Searcher: n.Searcher(), Parents: n.Parents(), Running: n, Queues: n, History: past, Views: views,
		}),
		outboxes.New(outboxes.Config{Calls: outbox.New(nil), Outboxes: n.Outboxes()}),
		schedules.New(schedules.Config{Cron: n, Timetable: n, Views: views, CatchUp: caughtUp}),
		locks.New(locks.Config{Store: n.Store(), Held: n}),
		certificates.New(certificates.Config{Catalog: n.Catalog, CatchUp: caughtUp}),
		backups.New(backups.Config{Start: n.Backup, Note: n.NoteBackup}),
		configuration.New(configuration.Config{Reconfigure: n.Reconfigure}),
	}
	for i := range all {
		all[i].Problems = nil // those need more of a node
	}
	none := &status.Problems{Subjects: all, Ready: func() error { return nil }, Now: time.Now}
	return (&status.Routes{Source: n, Problems: none, Views: views}).Handlers()
}
