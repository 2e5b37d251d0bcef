package survey

import (
	"context"
	"maps"
	"slices"
	"time"

	"pogod/internal/recent"
	"pogod/queue"
	"pogod/server/api"
)

const (
	// pollsFreshFor is how long the members' answers serve, however often somebody asks for the status.
	pollsFreshFor = time.Second
	// How many jobs and queues of one remote worker are listed.
	mostJobs, mostQueues = 10, 64
)

// RemoteWorkers finds the remote workers of the cluster. One behind a balancer polls several nodes, and a busy one
// polls none. So it joins the polls of all members with the replicated deliveries, by the workers' names.
type RemoteWorkers struct {
	Members    Inquiries
	Deliveries func() []queue.Delivery     // the oldest first
	Beats      func() map[string]*api.Beat // as supervisors.Registry returns them

	polls recent.Cache[struct{}, polls]
}

// List returns all of them. It waits only a moment for other members, and fails only if ctx ends.
func (r *RemoteWorkers) List(ctx context.Context) (*api.RemoteWorkerList, error) {
	seen, err := r.polls.Get(ctx, struct{}{}, 0, func() (polls, time.Duration, error) {
		return r.Members.gatherPolls(ctx), pollsFreshFor, ctx.Err()
	})
	if err != nil {
		return nil, err
	}
	return joinByName(seen, r.Deliveries(), time.Now()), nil
}

// WereActiveSince reports whether a member knows of a remote worker since then, or of a supervisor.
func (r *RemoteWorkers) WereActiveSince(ctx context.Context, since time.Time) bool {
	knowsOne := func(of reply) bool {
		ago := of.Polls.AnyAgoMS
		return len(of.Polls.Last) > 0 || ago != nil && *ago <= time.Since(since).Milliseconds()
	}
	return len(r.Beats()) > 0 || slices.ContainsFunc(r.Members.askAll(ctx, inquiry{Polls: true}), knowsOne)
}

func joinByName(seen polls, deliveries []queue.Delivery, now time.Time) *api.RemoteWorkerList {
	byName := map[string]*api.RemoteWorker{}
	worker := func(name string) *api.RemoteWorker {
		if byName[name] == nil {
			byName[name] = &api.RemoteWorker{Name: name, Jobs: []api.RemoteJob{}}
		}
		return byName[name]
	}

	for _, p := range seen.Last {
		addPoll(worker(p.Worker), p, now)
	}
	for _, d := range deliveries {
		name, _ := queue.RemoteName(d.Worker)
		addJob(worker(name), &d)
	}

	list := &api.RemoteWorkerList{Incomplete: seen.Incomplete}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list.Add(*byName[name])
	}
	return list
}

func addPoll(w *api.RemoteWorker, p lastPoll, now time.Time) {
	addQueues(w, p.Queues...) // a framework asks for one queue at a time, so each node may know others

	at := utc(now.UnixMilli() - p.AgoMS)
	if w.PolledAt == nil || at.After(*w.PolledAt) {
		w.PolledAt, w.Release = &at, p.Release
	}
}

func addJob(w *api.RemoteWorker, d *queue.Delivery) {
	addQueues(w, d.Queue)
	w.JobCount++
	if len(w.Jobs) == mostJobs {
		return
	}

	running := api.RunningJob{
		Queue: d.Queue, ID: d.Job.String(), Name: d.Name, Attempt: d.Attempts, Since: utc(d.ReservedAt),
	}
	w.Jobs = append(w.Jobs, api.RemoteJob{RunningJob: running, LeaseEndsAt: utc(d.LeaseEnd())})
}

func addQueues(w *api.RemoteWorker, names ...string) {
	for _, name := range names {
		if len(w.Queues) < mostQueues && !slices.Contains(w.Queues, name) {
			w.Queues = append(w.Queues, name)
		}
	}
}

func utc(millis int64) time.Time { return time.UnixMilli(millis).UTC() }
