package queue

import "pogod/internal/command"

// Gauges count the jobs of a queue by state.
type Gauges struct {
	Ready, Delayed, Reserved, Failed, Completed uint64
	IdempotencyKeys                             uint64
	Trails                                      uint64 // jobs that have one
	Bytes                                       uint64 // of the payloads and steps of ready, delayed and reserved jobs
}

// In returns how many jobs are in a state.
func (g *Gauges) In(state JobState) uint64 { return *g.of(state) }

func (g *Gauges) of(state JobState) *uint64 {
	switch state {
	case IsReady:
		return &g.Ready
	case IsDelayed:
		return &g.Delayed
	case IsReserved:
		return &g.Reserved
	case IsFailed:
		return &g.Failed
	}
	return &g.Completed
}

// jobs counts them all, except completed ones.
func (g *Gauges) jobs() uint64 { return g.Ready + g.Delayed + g.Reserved + g.Failed }

// Counters of a queue since it was made; they survive restarts.
type Counters struct {
	Enqueued, ReservedTotal, Acked, Released, FailedTotal               uint64
	DroppedFull, DroppedPayloadTooLarge, DroppedShutdown, BackendErrors uint64

	Deleted    uint64 // jobs deleted while they waited, or stopped while they ran
	Purged     uint64 // failed jobs that were deleted
	Retried    uint64 // failed jobs that became fresh jobs
	Trimmed    uint64 // failed jobs beyond max_failed or retain_failed
	Expired    uint64 // of FailedTotal, those that expired
	Duplicates uint64 // pushes that a key answered with an earlier job
	Replaced   uint64 // pushes that gave their payload to a waiting job
	Postponed  uint64 // deliveries that were put back with no attempt spent
}

// addRefused adds the calls that a node has refused before they reached the log.
func (n *Counters) addRefused(c *command.Command) command.Result {
	n.DroppedPayloadTooLarge += c.TooLarge
	n.DroppedShutdown += c.Shutdown
	n.BackendErrors += c.Backend
	return command.Result{Code: command.Accepted}
}
