package workers

import (
	"log/slog"
	"time"

	"pogod/queue"
	"pogod/workers/joblog"
)

// warnBefore is how long before the end of a remote lease that is logged. The job's time-out has passed by then.
const warnBefore = 5 * time.Second

// overdue has the remote leases that were logged as about to end. No node runs their jobs, and the Tick that ends them
// logs nothing.
type overdue map[uint64]bool

// warn logs those of the deliveries that have become overdue, and returns all that are. now is cluster time.
func (logged overdue) warn(log *slog.Logger, held []queue.Delivery, now int64) overdue {
	all := overdue{}
	for i := range held {
		d := &held[i]
		if d.LeaseEnd()-now > warnBefore.Milliseconds() {
			continue
		}

		all[d.Lease] = true
		switch {
		case logged[d.Lease]:
		case d.IsRenewed():
			joblog.For(log, d).Warn("a remote worker's lease is not renewed, and is about to end", "worker", d.Worker)
		default:
			joblog.For(log, d).Warn("a remote worker has not settled its job in time, and is about to lose it",
				"worker", d.Worker, "timeout", d.Timeout, "last_attempt", d.Last)
		}
	}
	return all
}
