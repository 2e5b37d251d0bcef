package queues

import (
	"context"
	"sync"

	"pogod/internal/lists"
	"pogod/phpext/functions"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/config"
)

// Counters reads the statistics of queues. *client.Client implements it.
type Counters interface {
	Stats(ctx context.Context, name string) ([]queue.Stats, error)
	Seen(name string) ([]queue.Stats, error)
	Poll(cache *client.StatsCache, each func(*queue.Stats)) error
}

// Stats shows the queues, as /status and the API do.
type Stats struct {
	Client         Counters
	Ready          func() error
	Current        func() *config.Config   // the configuration in effect
	Unknown        func(name string) error // the error for a queue that does not exist
	AwaitOwnWrites func(context.Context)   // for a moment at most

	mu    sync.Mutex // guards the rest
	cache client.StatsCache
	count int // how many there were last time
}

func (q *Stats) all(all []queue.Stats) []queuejson.Status {
	ready := q.Ready() == nil
	return lists.Map(all, func(s queue.Stats) queuejson.Status { return q.of(&s, ready) })
}

// of returns the status of a queue on a node that is ready, or is not. It leaves out the wait of a parked queue, so
// that no view, metric or check takes it for a backlog.
func (q *Stats) of(s *queue.Stats, ready bool) queuejson.Status {
	status := queuejson.OfQueue(s, ready)
	if status.OldestPendingAt != nil && q.IsParked(s.Name) {
		status.OldestPendingAt, status.WaitingSince = nil, nil
	}
	return status
}

// IsParked reports whether the jobs of a queue are meant to wait.
func (q *Stats) IsParked(name string) bool { return q.Current().Queue.IsParked(name) }

// Queues lists the queues that are declared or hold a job, sorted by name.
func (q *Stats) Queues(ctx context.Context) ([]queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, "")
	if err != nil {
		return nil, err
	}
	return q.all(all), nil
}

// QueuesAsConfigured returns the queues of pogo_queue_status: the one with that name, or all for "".
func (q *Stats) QueuesAsConfigured(ctx context.Context, name string) ([]queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, name)
	if err != nil {
		return nil, err
	}
	functions.SortAs(all, q.Current().Queue.Order)
	return q.all(all), nil
}

// Queue returns one of Queues, and otherwise queue.ErrUnknownQueue.
func (q *Stats) Queue(ctx context.Context, name string) (queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, name)
	if err != nil {
		return queuejson.Status{}, err
	}
	if g := all[0].Gauges; !all[0].Declared && g.Ready+g.Delayed+g.Reserved+g.Failed == 0 {
		return queuejson.Status{}, q.Unknown(name)
	}
	return q.all(all[:1])[0], nil
}

// QueuesSeen lists the queues by name. A node that lags may not show its latest changes.
func (q *Stats) QueuesSeen(ctx context.Context) ([]api.Queue, error) {
	q.AwaitOwnWrites(ctx)
	ready := q.Ready() == nil

	q.mu.Lock()
	defer q.mu.Unlock()
	all := make([]api.Queue, 0, q.count)
	err := q.Client.Poll(&q.cache, func(s *queue.Stats) { all = append(all, q.of(s, ready)) })
	q.count = len(all)
	return all, err
}

// QueuesNow is QueuesSeen without a wait, and keeps nothing for the next call.
func (q *Stats) QueuesNow() ([]api.Queue, error) {
	all, err := q.Client.Seen("")
	return q.all(all), err
}
