package handlers

import (
	"cmp"
	"context"
	"sync"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/lists"
	"pogod/server/admin/call"
	"pogod/server/api"
	"pogod/server/status"
	"pogod/server/watch/history"
	"pogod/server/web/traffic"
)

// Views is what the handlers need of status.Views.
type Views interface {
	QueuesSeen(ctx context.Context) ([]api.Queue, error)
	Unserved() []string
	Situation() (status.Situation, error)
	Findings(ctx context.Context, queues []api.Queue) []api.Finding
	Upcoming(ctx context.Context, from time.Time, step time.Duration, steps int) ([]api.UpcomingSlots, error)
	RemoteWorkers(ctx context.Context) (*api.RemoteWorkerList, error)
	OpenNotices() api.NoticeList
}

// Members is what the handlers need of survey.Peers.
type Members interface {
	Nodes(ctx context.Context) []api.NodeView
	ReloadNode(ctx context.Context, node string) error
}

// overviews sums up the node and its cluster. It needs no leader, and waits only a moment for other members.
type overviews struct {
	source   Source
	notes    func() []string
	views    Views
	members  Members
	pages    Pages
	outboxes Outboxes
	history  *history.History
	shared   *Shared
}

func (h overviews) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.GetOverview, h.overview),
		call.Encoded(api.ListNodes, h.nodeList),
		call.Encoded(api.ListFindings, h.doctor),
		call.Answer(api.ListNotices, h.notices),
	}
}

func (h overviews) nodeList(c *call.Call) (call.JSON[api.NodeList], error) {
	seen, err := h.shared.seenNodes(c.Ctx, h.members)
	if err != nil {
		return nil, err
	}
	return show(c, h.shared, view{version: seen.reading}, func() (api.NodeList, time.Duration, error) {
		return api.NodeList{Nodes: lists.OrEmpty(seen.all)}, freshFor, nil
	})
}

func (h overviews) doctor(c *call.Call) (call.JSON[api.Findings], error) {
	queues, err := h.shared.seenQueues(c.Ctx, h.views)
	if err != nil {
		return nil, err
	}
	return show(c, h.shared, view{version: queues.reading}, func() (api.Findings, time.Duration, error) {
		found := h.views.Findings(c.Ctx, queues.all)
		return api.Findings{At: time.Now().UTC(), Findings: lists.OrEmpty(found)}, freshFor, nil
	})
}

func (h overviews) notices(*call.Call) (api.NoticeList, error) { return h.views.OpenNotices(), nil }

func (h overviews) overview(c *call.Call) (call.JSON[api.Overview], error) {
	queues, err := h.shared.seenQueues(c.Ctx, h.views)
	if err != nil {
		return nil, err
	}

	return show(c, h.shared, view{version: queues.reading}, func() (api.Overview, time.Duration, error) {
		var pages traffic.RecentPages
		var remote *api.RemoteWorkerList
		var remoteErr error
		var asking sync.WaitGroup // so that a member that hangs is waited for only once
		asking.Go(func() { pages = h.pages.PagesWithin(c.Ctx, api.RecentPagesWithin) })
		asking.Go(func() { remote, remoteErr = h.views.RemoteWorkers(c.Ctx) })
		nodes, err := h.shared.seenNodes(c.Ctx, h.members)
		asking.Wait()
		if err := cmp.Or(err, remoteErr); err != nil {
			return api.Overview{}, 0, err
		}
		here, err := h.views.Situation()

		doc := api.Overview{
			At: time.Now().UTC(), Node: here.Node, Ready: true, Notes: lists.OrEmpty(h.notes()), Names: true,
			Locks: true, Limits: true, ReloadedAt: h.history.LastReload(),
			Unserved: lists.OrEmpty(here.Unserved[:min(len(here.Unserved), mostNamed)]), Pages: pages,
			Outboxes: h.outboxes.Last().First(mostNamed), RemoteWorkers: remote.RemoteCounts, Backup: here.Backup,
		}
		if why := api.WithOutput(h.source.Ready()); why != nil { // all who share the view have a role
			doc.Ready, doc.Reason = false, why.Error()
		}
		countQueues(&doc, queues.byName)
		countNodes(&doc, nodes.all)
		countSchedules(&doc, here.Schedules)
		countTasks(&doc, here.TroubledTasks)
		doc.Uses = usesOf(&here, nodes.all)
		return doc, freshFor, err
	})
}

func usesOf(here *status.Situation, nodes []api.NodeView) api.Uses {
	uses := api.Uses{Schedules: len(here.Schedules) > 0 || here.HasTasks, Locks: here.UsesLocks}
	for _, n := range nodes {
		if n.Report != nil {
			uses.Pages = uses.Pages || n.Report.Web.Mode != ""
			uses.WebSockets = uses.WebSockets || n.Report.Hub != nil
		}
	}
	return uses
}

// mostNamed is how many names a list of the overview has.
const mostNamed = 10

func countQueues(o *api.Overview, all []*api.Queue) {
	o.Queues = api.OverviewQueues{Total: len(all), Paused: []string{}, Limited: []api.LimitedQueue{}}
	for _, q := range all {
		o.Jobs.Ready += q.Pending
		o.Jobs.Delayed += q.Delayed
		o.Jobs.Reserved += q.Reserved
		o.Jobs.Failed += q.Failed
		o.Jobs.Completed += q.Completed

		switch since := q.WaitingSince; {
		case q.Paused:
			o.Queues.PausedTotal++
			if o.Queues.PausedTotal <= mostNamed {
				o.Queues.Paused = append(o.Queues.Paused, q.Queue)
			}
		case since != nil && (o.Oldest == nil || since.Before(o.Oldest.Since)):
			o.Oldest = &api.OldestWait{Queue: q.Queue, Since: *since, WaitsFor: q.WaitsFor}
		}

		if !q.Paused && q.WaitsFor != "" {
			o.Queues.LimitedTotal++
			if o.Queues.LimitedTotal <= mostNamed {
				o.Queues.Limited = append(o.Queues.Limited, api.LimitedQueue{Queue: q.Queue, WaitsFor: q.WaitsFor})
			}
		}
	}
}

func countNodes(o *api.Overview, all []api.NodeView) {
	o.Nodes = api.OverviewNodes{Total: len(all), Down: []string{}, Silent: []string{}}
	for _, n := range all {
		name := cmp.Or(n.Name, n.ID)
		if n.Leader {
			o.Nodes.Leader = name
		}

		switch {
		case !n.Up:
			o.Nodes.Down = append(o.Nodes.Down, name)
		case n.Report == nil:
			o.Nodes.Silent = append(o.Nodes.Silent, name)
		default:
			o.Processes.Total += n.Report.Processes.Total
			o.Processes.Running += n.Report.Processes.Running
		}
	}
}

func countSchedules(o *api.Overview, all []api.Schedule) {
	o.Schedules = api.OverviewSchedules{
		Total: len(all), Failing: []string{}, PausedNames: []string{}, Missed: []string{},
	}
	for i := range all {
		if all[i].Paused {
			o.Schedules.Paused++
			if o.Schedules.Paused <= mostNamed {
				o.Schedules.PausedNames = append(o.Schedules.PausedNames, all[i].Name)
			}
		}
		if all[i].BackfillFrom != nil && len(o.Schedules.Missed) < mostNamed {
			o.Schedules.Missed = append(o.Schedules.Missed, all[i].Name)
		}
		if all[i].FailingSince == nil {
			continue
		}
		o.Schedules.FailingTotal++
		if o.Schedules.FailingTotal <= mostNamed {
			o.Schedules.Failing = append(o.Schedules.Failing, all[i].Name)
		}
	}
}

func countTasks(o *api.Overview, troubled []scheduled.Status) {
	first := troubled[:min(len(troubled), mostNamed)]
	o.TroubledTasks = api.TroubledTasks{First: lists.Map(first, status.ScheduledTaskDoc), Total: len(troubled)}
}
