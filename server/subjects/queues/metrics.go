package queues

import (
	"time"

	"pogod/server/api"
	"pogod/server/history"
	"pogod/server/metrics"
)

var (
	queueJobs   = metrics.Gauge("cluster_queue_jobs", "Jobs in the queue, by state, in the cluster.", "queue", "state")
	queueOldest = metrics.Gauge("cluster_queue_oldest_pending_timestamp_seconds",
		"When the job that is next in line was pushed; absent while none is ready.", "queue")
	queueWaiting = metrics.Gauge("cluster_queue_waiting_since_timestamp_seconds",
		"When the job that has waited longest became ready, after any delay; absent while none is ready.", "queue")
	queueEnqueued  = metrics.Counter("cluster_queue_enqueued", "Jobs accepted.", "queue")
	queueDelivered = metrics.Counter("cluster_queue_deliveries", "Jobs handed to a worker.", "queue")
	queueAcked     = metrics.Counter("cluster_queue_acked", "Jobs acked.", "queue")
	queueReleased  = metrics.Counter("cluster_queue_released", "Jobs released, by their handler or by the node.",
		"queue")
	queueFailed  = metrics.Counter("cluster_queue_failed", "Jobs that failed.", "queue")
	queueDropped = metrics.Counter("cluster_queue_dropped", "Pushes refused.", "queue", "reason")
	queuePaused  = metrics.Gauge("cluster_queue_paused",
		"1 while the queue is paused: it accepts jobs but delivers none.",
		"queue")
	queuePausedJobs = metrics.Gauge("cluster_queue_paused_jobs",
		"Jobs that wait because their name is paused. They are among the delayed ones.", "queue")
	queueReplaced = metrics.Counter("cluster_queue_replaced", "Pushes that gave their payload to a waiting job.",
		"queue")
	queueDeleted = metrics.Counter("cluster_queue_deleted", "Jobs deleted while they waited or ran.", "queue")
	queuePurged  = metrics.Counter("cluster_queue_purged", "Failed jobs deleted.", "queue")
	queueTrimmed = metrics.Counter("cluster_queue_trimmed", "Failed jobs deleted for max_failed or retain_failed.",
		"queue")
	queueExpired    = metrics.Counter("cluster_queue_expired", "Jobs that failed because they expired.", "queue")
	queueDuplicates = metrics.Counter("cluster_queue_duplicates", "Pushes whose key matched an earlier job.", "queue")
	queueKeys       = metrics.Gauge("cluster_queue_idempotency_keys", "Idempotency keys that are kept.", "queue")
	queueRetried    = metrics.Counter("cluster_queue_retried", "Failed jobs that were retried.", "queue")
	queueErrors     = metrics.Counter("cluster_queue_backend_errors",
		"Calls that answered 5 because of a problem of the node.", "queue")
	queuePostponed = metrics.Counter("cluster_queue_postponed", "Jobs put back without spending an attempt.", "queue")
	queueGroups    = metrics.Gauge("cluster_queue_groups",
		"Groups that have jobs, a hold, or a rate that has not recovered.",
		"queue")
	queueWaits = metrics.Gauge("cluster_queue_waits",
		"1 while the queue has ready jobs and none may start, with its waits_for; absent otherwise.", "queue", "reason")
	queueBacklog = metrics.Gauge("cluster_queue_backlog_jobs",
		"Jobs that have or want a worker: the reserved ones, and the ready ones unless the queue is paused or held.",
		"queue")
	queueUnserved = metrics.Gauge("cluster_queue_unserved",
		"1 while the queue has ready jobs that no worker takes; absent otherwise. At most 1,000 series.", "queue")
	queuesOmitted = metrics.Gauge("cluster_queues_omitted",
		"Queues that have no series here. Only the first 1,000 by name have series.")
)

func (cfg *Config) putMetrics(s metrics.Sink, st *api.Status) {
	putQueues(s, st.Queues)
	for _, name := range st.Unserved[:min(len(st.Unserved), metrics.MaxSeries)] {
		s.Put(queueUnserved, 1, name)
	}
	putNames(s, cfg.NameTotals())
}

func putQueues(s metrics.Sink, all []api.Queue) {
	kept := all[:min(len(all), metrics.MaxSeries)]
	s.Put(queuesOmitted, float64(len(all)-len(kept)))
	for _, q := range kept {
		s.Put(queueJobs, float64(q.Pending), q.Queue, "ready")
		s.Put(queueJobs, float64(q.Delayed), q.Queue, "delayed")
		s.Put(queueJobs, float64(q.Reserved), q.Queue, "reserved")
		s.Put(queueJobs, float64(q.Failed), q.Queue, "failed")
		s.Put(queueBacklog, float64(q.Backlog), q.Queue)
		s.Moment(queueOldest, q.OldestPendingAt, time.Millisecond, q.Queue)
		s.Moment(queueWaiting, q.WaitingSince, time.Millisecond, q.Queue)

		s.Put(queueEnqueued, float64(q.Enqueued), q.Queue)
		s.Put(queueDelivered, float64(q.ReservedTotal), q.Queue)
		s.Put(queueAcked, float64(q.Acked), q.Queue)
		s.Put(queueReleased, float64(q.Released), q.Queue)
		s.Put(queueFailed, float64(q.FailedTotal), q.Queue)
		s.Put(queueDropped, float64(q.DroppedFull), q.Queue, "full")
		s.Put(queueDropped, float64(q.DroppedPayloadTooLarge), q.Queue, "payload_too_large")
		s.Put(queueDropped, float64(q.DroppedShutdown), q.Queue, "shutdown")

		s.Put(queuePaused, metrics.Flag(q.Paused), q.Queue)
		s.Put(queuePausedJobs, float64(pausedJobs(&q)), q.Queue)
		s.Put(queueReplaced, float64(q.Replaced), q.Queue)
		s.Put(queueDeleted, float64(q.Deleted), q.Queue)
		s.Put(queueExpired, float64(q.Expired), q.Queue)
		s.Put(queueDuplicates, float64(q.Duplicates), q.Queue)
		s.Put(queueKeys, float64(q.IdempotencyKeys), q.Queue)
		s.Put(queueTrimmed, float64(q.Trimmed), q.Queue)
		s.Put(queuePurged, float64(q.Purged), q.Queue)
		s.Put(queueRetried, float64(q.Retried), q.Queue)
		s.Put(queueErrors, float64(q.BackendErrors), q.Queue)

		s.Put(queuePostponed, float64(q.Postponed), q.Queue)
		s.Put(queueGroups, float64(q.Groups), q.Queue)
		if q.WaitsFor != "" {
			s.Put(queueWaits, 1, q.Queue, string(q.WaitsFor))
		}
	}
}

func pausedJobs(q *api.Queue) (n uint64) {
	for _, p := range q.PausedNames {
		n += p.Jobs
	}
	return n
}

var (
	nameEvents = metrics.Counter("cluster_name_events",
		"Jobs that were pushed, completed, failed or released, with [admin] "+
			"metrics_by_name. The 200 busiest names have series. Jobs without a name have their queue, and "+
			"the rest has "+
			"neither label. Each node counts from its own start, so take the rate before the maximum.",
		"name", "queue", "event")
	nameRun = metrics.Histogram("cluster_name_run_seconds", "How long the attempts of those jobs ran.", "name", "queue")
)

func putNames(s metrics.Sink, all []history.NameTotal) {
	for _, n := range all {
		s.Put(nameEvents, float64(n.Pushed), n.Name, n.Queue, "pushed")
		s.Put(nameEvents, float64(n.Done), n.Name, n.Queue, "completed")
		s.Put(nameEvents, float64(n.Failed), n.Name, n.Queue, "failed")
		s.Put(nameEvents, float64(n.Released), n.Name, n.Queue, "released")
		s.Buckets(nameRun, n.Runs, n.RunSeconds, n.RunsWithin, n.Name, n.Queue)
	}
}
