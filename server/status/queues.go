package status

import (
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/config"
)

// Queues shows the queues, as /status and the API do.
type Queues struct {
	Client    QueueStats
	Readiness *Readiness
	Current   func() *config.Config // the configuration in effect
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
