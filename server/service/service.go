// Package service does for the admin API what no single part of a node can do alone. It turns the answers of the parts
// into the documents of server/admin, and asks other members where a request concerns them.
//
//	service.go    Service, which joins all of them into an admin.Service
//	queues.go     queues; schedules.go: schedules; hub.go: WebSocket apps; locks.go: locks and values
//	domains.go    the certificates of [web] domains; pages.go: the members' pages; outboxes.go: outboxes
//	dashboard.go  what only the dashboard reads; members.go: the members' reports
//	inquiries.go  what a running job does now, on any member; holders.go: whether the holder of a lock still runs
//	cluster.go    Cluster, which is the admin.Cluster of a member
//
// Set the exported fields of a type before its first use. From then on it is safe for concurrent use.
package service

import (
	"context"
	"io"

	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/server/admin"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/server/node/reload"
	"pogod/server/status"
	"pogod/server/status/bench"
	"pogod/server/watch/history"
	"pogod/server/watch/notices"
)

// Service implements admin.Service. Each method is that of one of its parts.
type Service struct {
	QueueAPI
	ScheduleAPI
	Searches
	HubAPI
	LockAPI
	OutboxAPI
	Inquiries
	Domains
	*Dashboard
	Peers
	*PageSurveys
	NodeAPI
	*reload.Reloader
	*bench.QueueKeeper
	status.Time
}

// NodeAPI answers what concerns the node as a whole.
type NodeAPI struct {
	Group     *raftfsm.Group
	About     raftfsm.BackupHeader
	Leader    cluster.Leader
	Problems  *status.Notes
	Incidents *notices.Watcher
	Recorded  *history.History
	Current   func() *config.Config // the configuration in effect
}

// Notes implements admin.Service.
func (a NodeAPI) Notes() []string { return a.Problems.Notes() }

// JobHistory implements admin.Recorded.
func (a NodeAPI) JobHistory() *history.History { return a.Recorded }

// Backup implements admin.Service.
func (a NodeAPI) Backup() (r io.ReadCloser, size int64, err error) { return a.Group.Backup(a.About) }

// ResetClock implements admin.Service.
func (a NodeAPI) ResetClock(ctx context.Context) (leader.Reset, error) {
	return a.Leader.ResetTime(ctx)
}

// OpenNotices implements admin.Notices.
func (a NodeAPI) OpenNotices() admin.NoticeList {
	list := admin.NoticeList{Configured: a.Current().Notices.WebhookURL != "", Open: []admin.Notice{}}
	for _, o := range a.Incidents.Open() {
		list.Open = append(list.Open, admin.Notice{
			Kind: string(o.Kind), Subject: o.Subject, Since: o.Since, Text: o.Text,
		})
	}
	return list
}
