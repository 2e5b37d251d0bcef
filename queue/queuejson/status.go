package queuejson

import (
	"time"

	"pogod/queue"
)

// Status is one queue in the JSON of pogo_queue_status and of the admin endpoint.
//
// Gauges count jobs; counters start when the queue is created. Both cover the whole cluster.
//
// They account for every job:
//
//	enqueued     = pending + delayed + reserved + acked + failed_total + deleted
//	failed_total = failed + purged + retried + trimmed
type Status struct {
	Queue                  string `json:"queue"`
	Ready                  bool   `json:"ready"`    // the node is ready and the queue declared
	Pending                uint64 `json:"pending"`  // ready jobs
	Delayed                uint64 `json:"delayed"`  // jobs that are not due yet, or wait for a paused name or a predecessor
	Reserved               uint64 `json:"reserved"` // jobs in an attempt
	Failed                 uint64 `json:"failed"`
	Enqueued               uint64 `json:"enqueued"`       // jobs accepted
	ReservedTotal          uint64 `json:"reserved_total"` // deliveries
	Acked                  uint64 `json:"acked"`
	Released               uint64 `json:"released"`
	FailedTotal            uint64 `json:"failed_total"`
	DroppedFull            uint64 `json:"dropped_full"`              // pushes answered 0
	DroppedPayloadTooLarge uint64 `json:"dropped_payload_too_large"` // pushes answered 3
	DroppedShutdown        uint64 `json:"dropped_shutdown"`          // pushes answered 4
	BackendErrors          uint64 `json:"backend_errors"`            // calls answered 5 because of the node
	MaxPayloadBytes        uint64 `json:"max_payload_bytes"`         // bytes; 0: no limit of the queue's own

	// The earliest push of the jobs that are next in line; null: none is ready, or the queue is parked.
	OldestPendingAt *time.Time `json:"oldest_pending_at"`

	Paused          bool   `json:"paused"`           // no job is delivered; pushes are accepted
	Deleted         uint64 `json:"deleted"`          // jobs deleted while they waited or ran
	Purged          uint64 `json:"purged"`           // failed jobs deleted
	Retried         uint64 `json:"retried"`          // failed jobs that were enqueued again
	Trimmed         uint64 `json:"trimmed"`          // deleted for max_failed or retain_failed
	Completed       uint64 `json:"completed"`        // jobs that are kept after they ran
	Expired         uint64 `json:"expired"`          // of failed_total, those that expired
	Duplicates      uint64 `json:"duplicates"`       // pushes whose key an earlier job had
	IdempotencyKeys uint64 `json:"idempotency_keys"` // that are kept
	Postponed       uint64 `json:"postponed"`        // deliveries that spent no attempt

	WaitsFor         queue.Wait   `json:"waits_for"`         // why none of its ready jobs may start
	Groups           uint64       `json:"groups"`            // how many exist
	Limits           LimitsStatus `json:"limits"`            // in force
	ConfiguredLimits LimitsStatus `json:"configured_limits"` // without the override
	OverrideUntil    *time.Time   `json:"override_until"`
	PausedUntil      *time.Time   `json:"paused_until"` // null also for a pause without an end
	HeldUntil        *time.Time   `json:"held_until"`   // a handler has held it back

	// Since when the jobs that are next in line have been ready, which leaves out delays and earlier attempts; null
	// like oldest_pending_at.
	WaitingSince *time.Time `json:"waiting_since"`

	// The jobs that have or want a worker, to scale by: reserved, plus pending unless the queue is paused or held.
	Backlog uint64 `json:"backlog"`

	KeepsCompleted bool `json:"keeps_completed"` // false: max_completed is 0

	// No job that completed after this time has been dropped; null: none is known to have been, or the queue keeps none.
	CompletedSince *time.Time `json:"completed_since"`

	// The seconds of an attempt whose job has no time-out; 0 for a queue that is not declared.
	VisibilityTimeout float64 `json:"visibility_timeout"`

	Replaced    uint64       `json:"replaced"`     // pushes that gave their payload to a waiting job
	PausedNames []PausedName `json:"paused_names"` // the oldest pause first
}

// PausedName is a pause of the jobs that have one name.
type PausedName struct {
	Name  string     `json:"name"`
	Until *time.Time `json:"until"` // null: until it is resumed
	Jobs  uint64     `json:"jobs"`  // that wait only for it; they count as delayed
}

// OfQueue converts the statistics of a queue to their JSON form.
func OfQueue(st *queue.Stats, nodeReady bool) Status {
	g, n := st.Gauges, st.Counters
	s := Status{
		Queue: st.Name, Ready: nodeReady && st.Declared,
		Pending: g.Ready, Delayed: g.Delayed, Reserved: g.Reserved, Failed: g.Failed,
		Enqueued: n.Enqueued, ReservedTotal: n.ReservedTotal, Acked: n.Acked, Released: n.Released,
		FailedTotal: n.FailedTotal, DroppedFull: n.DroppedFull, DroppedPayloadTooLarge: n.DroppedPayloadTooLarge,
		DroppedShutdown: n.DroppedShutdown, BackendErrors: n.BackendErrors,
		MaxPayloadBytes: st.MaxPayloadBytes, Paused: st.Paused,
		Deleted: n.Deleted, Purged: n.Purged, Retried: n.Retried, Trimmed: n.Trimmed,
		Completed: g.Completed, Expired: n.Expired, Duplicates: n.Duplicates, IdempotencyKeys: g.IdempotencyKeys,

		Postponed: n.Postponed, WaitsFor: st.WaitsFor, Groups: st.Groups,
		Limits: OfLimits(st.Limits), ConfiguredLimits: OfLimits(st.Configured),
		OverrideUntil: Moment(st.OverrideUntil), PausedUntil: Moment(st.PausedUntil), HeldUntil: Moment(st.HeldUntil),
		Backlog: backlogOf(st), KeepsCompleted: st.KeepsCompleted, VisibilityTimeout: st.VisibilityTimeout.Seconds(),
		Replaced: n.Replaced, PausedNames: []PausedName{},
	}
	for _, p := range st.NamePauses {
		s.PausedNames = append(s.PausedNames, PausedName{p.Name, Moment(p.Until), p.Jobs})
	}
	if st.KeepsCompleted {
		s.CompletedSince = Moment(st.CompletedSince)
	}
	if !st.OldestPending.IsZero() {
		s.OldestPendingAt = new(st.OldestPending.UTC())
	}
	if !st.WaitingSince.IsZero() {
		s.WaitingSince = new(st.WaitingSince.UTC())
	}
	return s
}

func backlogOf(st *queue.Stats) uint64 {
	if st.Paused || st.HeldUntil != 0 {
		return st.Gauges.Reserved
	}
	return st.Gauges.Reserved + st.Gauges.Ready
}

// LimitsStatus is Limits in JSON.
//
// For the whole cluster. 0 and "" mean no limit.
type LimitsStatus struct {
	Concurrency      uint64 `json:"concurrency"`       // jobs at a time
	Rate             string `json:"rate"`              // such as 10/s
	GroupConcurrency uint64 `json:"group_concurrency"` // jobs at a time in each group; 1 also means order
	GroupRate        string `json:"group_rate"`
}

// OfLimits converts limits to their JSON form.
func OfLimits(l queue.Limits) LimitsStatus {
	return LimitsStatus{l.Concurrency, l.Rate.String(), l.GroupConcurrency, l.GroupRate.String()}
}

// GroupStatus is one group in JSON.
type GroupStatus struct {
	Group     string     `json:"group"`
	Pending   uint64     `json:"pending"` // ready jobs; a delayed one joins when it is due
	Reserved  uint64     `json:"reserved"`
	HeldUntil *time.Time `json:"held_until"`
	WaitsFor  queue.Wait `json:"waits_for"` // why its ready jobs may not start; only a reason of the group's own
}

// OfGroup converts the statistics of a group to their JSON form.
func OfGroup(g queue.GroupStats) GroupStatus {
	return GroupStatus{g.Name, g.Ready, g.Reserved, Moment(g.HeldUntil), g.WaitsFor}
}
