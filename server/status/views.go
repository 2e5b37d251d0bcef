package status

import (
	"cmp"
	"context"
	"sync"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/lists"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/server/api"
	"pogod/server/status/doctor"
	"pogod/server/watch/notices"
	"pogod/server/web/traffic"
)

// viewWaitsFor is how long a view waits for this node to apply its own callers' writes.
const viewWaitsFor = 250 * time.Millisecond

// Views reads what the dashboard's views show. It waits for little, because a node that lags or has no leader must
// still show what it has.
type Views struct {
	Status    *Document
	State     *raftfsm.FSM
	LastWrite func() uint64 // the entry of the last write of this node's own callers
	Jobs      *client.Client
	Cron      *cron.Client
	Tasks     scheduled.Client
	KV        *kv.Client
	Incidents *notices.Watcher
	Pages     func(ctx context.Context, last time.Duration) traffic.RecentPages

	mu     sync.Mutex // guards the rest
	cache  client.StatsCache
	queues int // how many there were last time
}

// awaitOwnWrites waits a moment at most, and not at all without a leader.
func (v *Views) awaitOwnWrites(ctx context.Context) {
	if !v.Status.Subjects.Members.KnowsLeader() {
		return
	}
	soon, cancel := context.WithTimeout(ctx, viewWaitsFor)
	defer cancel()
	_ = v.State.WaitApplied(soon, v.LastWrite())
}

// QueuesSeen lists the queues by name. A node that lags may not show its latest changes.
func (v *Views) QueuesSeen(ctx context.Context) ([]api.Queue, error) {
	v.awaitOwnWrites(ctx)
	ready := v.Status.Ready() == nil

	v.mu.Lock()
	defer v.mu.Unlock()
	all := make([]api.Queue, 0, v.queues)
	err := v.Jobs.Poll(&v.cache, func(s *queue.Stats) { all = append(all, v.Status.Queues.Of(s, ready)) })
	v.queues = len(all)
	return all, err
}

// Unserved returns the queues whose ready jobs no worker takes.
func (v *Views) Unserved() []string { return v.Status.Subjects.Unserved.List() }

// Situation is what the overview needs of a node, beyond its queues and members.
type Situation struct {
	Node      api.OverviewNode
	Unserved  []string
	Schedules []api.Schedule
	Backup    *api.Backup

	TroubledTasks []scheduled.Status
	HasTasks      bool // there are scheduled tasks
	UsesLocks     bool // there is a value, or a lock was ever taken
}

// Situation returns what the overview needs beyond queues and members. Call it after QueuesSeen.
func (v *Views) Situation() (Situation, error) {
	schedules, err := Schedules(v.State)
	troubled, tasksErr := v.Tasks.Troubled()
	hasTasks, anyErr := v.Tasks.Any()
	usesLocks, kvErr := v.KV.IsUsed() // fails after a failed commit, which the overview must still show
	return Situation{
		Node: api.OverviewNode{
			ID: v.Status.Node.ID, Name: v.Status.Subjects.Members.Name(), Mode: v.Status.Current().Node.Mode,
			Version: v.Status.Node.Version,
		},
		Unserved: v.Unserved(), Schedules: schedules,
		Backup: v.Status.Subjects.Backups.Doc(), TroubledTasks: troubled,
		HasTasks: hasTasks, UsesLocks: usesLocks || kvErr != nil,
	}, cmp.Or(err, tasksErr, anyErr)
}

// Upcoming says in which steps from a time on each schedule has a slot to come, sorted by name.
func (v *Views) Upcoming(
	ctx context.Context, from time.Time, step time.Duration, steps int,
) ([]api.UpcomingSlots, error) {
	v.awaitOwnWrites(ctx)
	all, err := v.Cron.Upcoming(cron.Window{From: from, Step: step, Steps: steps})
	return lists.Map(all, func(u cron.Upcoming) api.UpcomingSlots {
		quarters := lists.Map(u.Steps, func(has bool) byte {
			if has {
				return '1'
			}
			return '0'
		})
		return api.UpcomingSlots{Name: u.Name, Count: u.Count, More: u.More, Quarters: string(quarters)}
	}), err
}

// Findings returns what "pogod doctor" finds, as far as a node can check itself often. queues are of QueuesSeen.
func (v *Views) Findings(ctx context.Context, queues []api.Queue) []api.Finding {
	st := v.Status.ForDoctor(queues)
	notReady := api.WithOutput(v.Status.Ready())
	found := doctor.Self(ctx, v.Status.Current(), st, notReady)
	found = append(found, doctor.FailedPages(new(v.Pages(ctx, api.RecentPagesWithin)))...)
	return lists.Map(found, func(f doctor.Finding) api.Finding {
		return api.Finding{Check: f.Check, Level: string(f.Level), Text: f.Text, Advice: f.Advice}
	})
}

// RemoteWorkers lists all remote workers of the cluster.
func (v *Views) RemoteWorkers(ctx context.Context) (*api.RemoteWorkerList, error) {
	v.awaitOwnWrites(ctx)
	return v.Status.RemoteWorkers(ctx)
}

// OpenNotices returns the incidents that the node found at its last check.
func (v *Views) OpenNotices() api.NoticeList {
	open := lists.Map(v.Incidents.Open(), func(o notices.Notice) api.Notice {
		return api.Notice{Kind: string(o.Kind), Subject: o.Subject, Since: o.Since, Text: o.Text}
	})
	return api.NoticeList{Configured: v.Status.Current().Notices.WebhookURL != "", Open: open}
}
