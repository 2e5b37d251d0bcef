package service

import (
	"context"
	"sync"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/server/admin"
	"pogod/server/status"
	"pogod/server/status/doctor"
)

// viewWaitsFor is how long a view waits for this node to apply its own callers' writes.
const viewWaitsFor = 250 * time.Millisecond

// Dashboard reads what the dashboard's views show. It waits for little, because a node that lags or has no leader must
// still show what it has.
type Dashboard struct {
	Status    *status.Document
	State     *raftfsm.FSM
	LastWrite func() uint64 // the entry of the last write of this node's own callers
	Jobs      *client.Client
	Cron      *cron.Client
	KV        *kv.Client
	Pages     *PageSurveys

	shared admin.Shared

	mu     sync.Mutex // guards the rest
	cache  client.StatsCache
	queues int // how many there were last time
}

// Shared implements admin.Views.
func (d *Dashboard) Shared() *admin.Shared { return &d.shared }

// awaitOwnWrites waits a moment at most, and not at all without a leader.
func (d *Dashboard) awaitOwnWrites(ctx context.Context) {
	if !d.Status.Subjects.Members.KnowsLeader() {
		return
	}
	soon, cancel := context.WithTimeout(ctx, viewWaitsFor)
	defer cancel()
	_ = d.State.WaitApplied(soon, d.LastWrite())
}

// QueuesSeen implements admin.Views.
func (d *Dashboard) QueuesSeen(ctx context.Context) ([]admin.Queue, error) {
	d.awaitOwnWrites(ctx)
	ready := d.Status.Ready() == nil

	d.mu.Lock()
	defer d.mu.Unlock()
	all := make([]admin.Queue, 0, d.queues)
	err := d.Jobs.Poll(&d.cache, func(s *queue.Stats) { all = append(all, d.Status.Queues.Of(s, ready)) })
	d.queues = len(all)
	return all, err
}

// Situation implements admin.Views.
func (d *Dashboard) Situation() (admin.Situation, error) {
	schedules, err := status.Schedules(d.State)
	return admin.Situation{
		Node: admin.OverviewNode{
			ID: d.Status.Node.ID, Name: d.Status.Subjects.Members.Name(), Mode: d.Status.Current().Node.Mode,
			Version: d.Status.Node.Version,
		},
		Unserved: d.Status.Subjects.Unserved.List(), Schedules: schedules,
		Names: d.State.Features().Follows(command.JobsDescribed), Locks: d.KV.Available() == nil,
		Limits: d.State.Features().Commands[command.SetLimits] != 0,
	}, err
}

// Findings implements admin.Views.
func (d *Dashboard) Findings(ctx context.Context, queues []admin.Queue) []admin.Finding {
	st := d.Status.ForDoctor(queues)
	notReady := admin.WithOutput(d.Status.Ready())
	found := doctor.Self(ctx, d.Status.Current(), st, notReady)
	found = append(found, doctor.FailedPages(new(d.Pages.PagesWithin(ctx, admin.RecentPagesWithin)))...)
	return lists.Map(found, func(f doctor.Finding) admin.Finding {
		return admin.Finding{Check: f.Check, Level: string(f.Level), Text: f.Text, Advice: f.Advice}
	})
}

// Upcoming implements admin.Views.
func (d *Dashboard) Upcoming(
	ctx context.Context, from time.Time, step time.Duration, steps int,
) ([]admin.UpcomingSlots, error) {
	d.awaitOwnWrites(ctx)
	all, err := d.Cron.Upcoming(cron.Window{From: from, Step: step, Steps: steps})
	return lists.Map(all, func(u cron.Upcoming) admin.UpcomingSlots {
		quarters := lists.Map(u.Steps, func(has bool) byte {
			if has {
				return '1'
			}
			return '0'
		})
		return admin.UpcomingSlots{Name: u.Name, Count: u.Count, More: u.More, Quarters: string(quarters)}
	}), err
}
