// Package joblog writes the lines of the node's log that are about one attempt of a job.
package joblog

import (
	"log/slog"

	"pogod/internal/command"
	"pogod/queue"
)

// ReasonDeleted ends the attempt of a job that was deleted. Its interrupt is logged, so its release is not.
const ReasonDeleted = "it was deleted while it ran"

// For returns the log for lines about one attempt.
func For(log *slog.Logger, d *queue.Delivery) *slog.Logger {
	return log.With("queue", d.Queue, "job", d.Job.String(), "attempt", d.Attempts)
}

// Failure logs that a job has failed and will not be retried.
func Failure(log *slog.Logger, d *queue.Delivery, reason string) {
	For(log, d).Warn("a job has failed", "reason", reason, "worker", d.Worker)
}

// Release writes the one line about an attempt whose job the node had to release.
func Release(log *slog.Logger, d *queue.Delivery, cause command.Cause, reason string) {
	switch {
	case cause == command.Unstarted || reason == ReasonDeleted:
	case cause == command.Crashed:
		crashed := "a job crashed PHP"
		if _, isRemote := queue.RemoteName(d.Worker); isRemote {
			crashed = "a job crashed its worker"
		}
		message := crashed + " and is tried again"
		if d.MaxCrashes > 0 && d.Crashes+1 >= d.MaxCrashes {
			message = crashed + " and has failed: it reached max_crashes"
		}
		For(log, d).Error(message, "crashes", d.Crashes+1, "max_crashes", d.MaxCrashes, "reason", reason)
	case d.Last && cause != command.Interrupted:
		Failure(log, d, reason)
	case cause != command.TimedOut: // a time-out is logged when it happens
		For(log, d).Warn("a job was released", "reason", reason, "worker", d.Worker)
	}
}
