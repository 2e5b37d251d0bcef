// Package handlers answers the operations of package api, with one type for each subject. A handler runs after the
// endpoint has checked the caller's role and the length of the body.
package handlers

import (
	"context"
	"io"
	"log/slog"
	"slices"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/lists"
	"pogod/raftfsm/lastbackup"
	"pogod/raftfsm/leader"
	"pogod/server/admin/call"
	"pogod/server/api"
	"pogod/server/watch/history"
)

// Node has the parts of a node that serves. All of them are called from many goroutines at once.
type Node struct {
	Source  Source
	Notes   func() []string             // what is wrong although the node is ready
	Leaving func() bool                 // the node has begun to stop; it does not block
	CatchUp func(context.Context) error // waits until the node has the leader's state
	Log     *slog.Logger

	Client      QueueClient
	QueueStatus QueueStatus
	Searcher    Searcher
	Running     Running
	Handles     Handles
	Laravel     Laravel
	OutboxCalls OutboxCalls
	Outboxes    Outboxes

	Polls   Polls
	Leases  Leases
	Steps   Steps
	Parents Parents

	Supervisors    Supervisors
	Deployments    Deployments
	ScheduledTasks ScheduledTasks

	Cron      Cron
	Timetable Timetable
	Store     Store
	LockList  LockList
	Hub       Hub // nil without a [[websocket.app]]
	Apps      Apps
	Catalog   func() Catalog

	Shared     *Shared
	Views      Views
	Pages      Pages
	JobHistory *history.History

	MetricsByName func() bool // the key in effect

	Cluster    Cluster // nil on a single node
	Members    Members
	Reloader   Reloader
	Bench      Bench
	Setup      func(ctx context.Context, queues []string) (api.Setup, error)
	IsMember   func(id string) bool
	Clock      func() api.Clock
	ResetClock func(context.Context) (leader.Reset, error)
	Backup     func() (r io.ReadCloser, size int64, err error) // of exactly size bytes; the caller closes it
	NoteBackup func(ctx context.Context, good lastbackup.Record, age time.Duration) error
}

// QueueClient is what the handlers need of client.Client.
type QueueClient interface {
	queueClient
	pushClient
	jobClient
	retryClient
	familyClient
}

// Handlers returns the handlers for one listener, which has its own limits for backups and for waiters.
func (n *Node) Handlers() []call.Handler {
	filters := filters{n.JobHistory, n.Deployments}
	all := slices.Concat(
		health{n.Source, n}.handlers(),
		reloads{n.Reloader, n.Members, n.Cluster != nil}.handlers(),
		setups{n.Setup, n.IsMember}.handlers(),
		members{n.Cluster}.handlers(),
		clocks{n.Clock, n.ResetClock, n.Log}.handlers(),
		(&backups{start: n.Backup, note: n.NoteBackup}).handlers(),
		benches{n.Bench, n.Members}.handlers(),
		certificates{n.Catalog, n.CatchUp}.handlers(),

		queues{n.Client, n.QueueStatus, n.Bench, n.Shared}.handlers(),
		queueLists{n.Source, n.QueueStatus, n.Views, n.Shared}.handlers(),
		forecasts{n.QueueStatus, n.Views, n.JobHistory, n.Shared}.handlers(),
		pushes{n.Client}.handlers(),
		jobs{n.Client, n.QueueStatus, filters}.handlers(),
		runningJobs{n.Client, n.Running}.handlers(),
		(&handles{jobs: n.Handles, leaving: n.Leaving}).handlers(),
		failedJobs{n.Client, filters}.handlers(),
		laravelFailed{n.Laravel}.handlers(),
		retries{n.Client, filters}.handlers(),
		searches{n.Searcher, n.QueueStatus, filters, n.Shared}.handlers(),
		outboxRoutes{n.OutboxCalls, n.Outboxes}.handlers(),

		offers{n.Polls, n.Leases, n.Supervisors}.handlers(),
		trays{n.Polls, n.Leases}.handlers(),
		deliveries{n.Polls, n.Leases, n.Supervisors, n.Log}.handlers(),
		steps{n.Leases, n.Steps}.handlers(),
		children{n.Leases, n.Parents}.handlers(),
		families{n.Client, n.Parents}.handlers(),

		schedules{n.Cron, n.Timetable, n.Views, n.Shared}.handlers(),
		scheduledTasks{n.ScheduledTasks}.handlers(),
		backfills{n.Cron, n.Timetable, n.CatchUp}.handlers(),
		(&locks{store: n.Store, held: n.LockList, leases: n.Leases, leaving: n.Leaving}).handlers(),
		values{n.Store}.handlers(),
		events{n.Hub, n.Apps, n.Shared}.handlers(),

		overviews{n.Source, n.Notes, n.Views, n.Members, n.Pages, n.Outboxes, n.JobHistory, n.Shared}.handlers(),
		remoteWorkers{n.Views, n.Shared}.handlers(),
		rollouts{n.Deployments}.handlers(),
		supervisors{n.Supervisors}.handlers(),
		timelines{n.JobHistory}.handlers(),
		pageViews{n.Pages, n.JobHistory, filters, n.Shared}.handlers(),
	)
	return lists.Map(all, n.Shared.notingChanges)
}

// Unserving returns the handlers of a node that does not serve yet. It says how it is, and refuses the rest.
func Unserving(source Source) []call.Handler {
	own := health{source: source}
	all := slices.Concat(own.handlers(), reloads{}.handlers())
	for _, alone := range (members{}).handlers() {
		all = append(all, call.Handler{Route: alone.Route, Serve: func(c *call.Call) error {
			if why := source.Ready(); why != nil { // it may be looking for its cluster
				return call.Fail(fasthttp.StatusConflict, "%s", why)
			}
			return alone.Serve(c)
		}})
	}

	for _, route := range api.Routes() {
		if !slices.ContainsFunc(all, func(h call.Handler) bool { return h.Route == route }) {
			all = append(all, call.Handler{Route: route, Serve: own.notServing})
		}
	}
	return all
}
