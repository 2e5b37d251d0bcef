package status

import (
	"context"

	"pogod/internal/lists"
	"pogod/phpext/functions"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/config"
)

// Queues shows the queues, as /status and the API do.
type Queues struct {
	Client    QueueStats
	Readiness *Readiness
	Current   func() *config.Config   // the configuration in effect
	Unknown   func(name string) error // the error for a queue that does not exist
}

// All returns the status of each queue.
func (q *Queues) All(all []queue.Stats) []queuejson.Status {
	ready := q.Readiness.Ready() == nil
	return lists.Map(all, func(s queue.Stats) queuejson.Status { return q.Of(&s, ready) })
}

// Of returns the status of a queue on a node that is ready, or is not. It leaves out the wait of a parked queue, so
// that no view, metric or check takes it for a backlog.
func (q *Queues) Of(s *queue.Stats, ready bool) queuejson.Status {
	status := queuejson.OfQueue(s, ready)
	if status.OldestPendingAt != nil && q.IsParked(s.Name) {
		status.OldestPendingAt, status.WaitingSince = nil, nil
	}
	return status
}

// IsParked reports whether the jobs of a queue are meant to wait.
func (q *Queues) IsParked(name string) bool { return q.Current().Queue.IsParked(name) }

// Queues lists the queues that are declared or hold a job, sorted by name.
func (q *Queues) Queues(ctx context.Context) ([]queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, "")
	if err != nil {
		return nil, err
	}
	return q.All(all), nil
}

// QueuesAsConfigured returns the queues of pogo_queue_status: the one with that name, or all for "".
func (q *Queues) QueuesAsConfigured(ctx context.Context, name string) ([]queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, name)
	if err != nil {
		return nil, err
	}
	functions.SortAs(all, q.Current().Queue.Order)
	return q.All(all), nil
}

// Queue returns one of Queues, and otherwise queue.ErrUnknownQueue.
func (q *Queues) Queue(ctx context.Context, name string) (queuejson.Status, error) {
	all, err := q.Client.Stats(ctx, name)
	if err != nil {
		return queuejson.Status{}, err
	}
	if g := all[0].Gauges; !all[0].Declared && g.Ready+g.Delayed+g.Reserved+g.Failed == 0 {
		return queuejson.Status{}, q.Unknown(name)
	}
	return q.All(all[:1])[0], nil
}
