package workers

import (
	"log/slog"

	"pogod/internal/command"
	"pogod/queue"
)

// jobLog returns the log for lines about one attempt.
func (rs *Runners) jobLog(d *queue.Delivery) *slog.Logger {
	return rs.cfg.Log.With("queue", d.Queue, "job", d.Job.String(), "attempt", d.Attempts)
}

// LogFailure logs that a job has failed and will not be retried.
func (rs *Runners) LogFailure(d *queue.Delivery, reason string) {
	rs.jobLog(d).Warn("a job has failed", "reason", reason, "worker", d.Worker)
}

// logRelease writes the one line about an attempt whose job the node had to release.
func (rs *Runners) logRelease(d *queue.Delivery, cause command.Cause, reason string) {
	switch {
	case cause == command.Unstarted || reason == reasonStopped:
	case cause == command.Crashed:
		message := "a job crashed PHP and is tried again"
		if d.MaxCrashes > 0 && d.Crashes+1 >= d.MaxCrashes {
			message = "a job crashed PHP and has failed: it reached max_crashes"
		}
		rs.jobLog(d).Error(message, "crashes", d.Crashes+1, "max_crashes", d.MaxCrashes, "reason", reason)
	case d.Last && cause != command.Interrupted:
		rs.LogFailure(d, reason)
	case cause != command.TimedOut: // timeOut has logged it
		rs.jobLog(d).Warn("a job was released", "reason", reason, "worker", d.Worker)
	}
}
