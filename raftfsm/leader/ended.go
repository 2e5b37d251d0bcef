package leader

import (
	"log/slog"
	"time"

	"pogod/internal/command"
)

// ended sums up the failed jobs and idle queues that Ticks have deleted, so that the log does not get a line for each.
type ended struct {
	jobs, queues uint64
	logged       time.Duration // Mono, of the last line
}

// logEvery is the least time between two such lines.
const logEvery = time.Minute

func (e *ended) add(tick command.Result) {
	e.jobs += tick.Next
	e.queues += tick.To
}

// flush logs the sums, if there are any and the last line is old enough.
func (e *ended) flush(log *slog.Logger, now time.Duration) {
	if e.jobs+e.queues == 0 || e.logged > 0 && now-e.logged < logEvery {
		return
	}
	if e.jobs > 0 {
		log.Info("failed jobs were deleted, for the max_failed or retain_failed of their queues; "+
			"\"trimmed\" in their status says which", "jobs", e.jobs)
	}
	if e.queues > 0 {
		log.Info("queues that pushes had made were removed: they were empty for a day", "queues", e.queues)
	}
	*e = ended{logged: now}
}
