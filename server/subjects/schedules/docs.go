package schedules

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

// ScheduleDoc is a schedule as the API shows it.
func ScheduleDoc(s cron.Status) api.Schedule {
	d := &s.Definition
	doc := api.Schedule{
		Name: s.Name, Cron: d.Cron, At: d.At, Timezone: d.Timezone, Queue: d.Queue, Paused: s.Paused,
		NextAt: api.TimeOrNil(s.Next), Refused: s.Refused, Fired: s.Fired, Missed: s.Missed,
		LastSlot: api.TimeOrNil(s.Last), LastFiredAt: api.TimeOrNil(s.FiredAt),
		LastMissed: api.TimeOrNil(s.LastMissed), MissedReason: s.MissedReason,
		ID: s.ID, JitterMS: s.Delay().Milliseconds(), Skipped: s.Skipped,
		Failed: s.Failed, FailingSince: api.TimeOrNil(s.FailingSince), Uncomputable: s.Uncomputable,
		BackfillFrom: api.TimeOrNil(s.Unfilled), Tasks: s.Tasks.Total, TroubledTasks: s.Tasks.Troubled,
	}

	if s.LastEnded.Outcome != cron.Open {
		doc.LastRun = new(RunDoc(s.LastEnded))
	}
	if d.Every > 0 {
		doc.Every = d.Every.String()
	}
	if !s.Last.IsZero() {
		doc.LastJob, doc.LateMS = s.Job.String(), s.Late().Milliseconds()
	}
	return doc
}

// RunDoc is a run as the API shows it.
func RunDoc(r cron.Run) api.Run {
	return api.Run{
		Slot: queuejson.Moment(r.Slot), Job: r.Job.String(), Outcome: r.Outcome.String(),
		StartedAt: queuejson.Moment(r.StartedAt), EndedAt: queuejson.Moment(r.EndedAt), DurationMS: r.Duration().Milliseconds(),
	}
}

// RunDetail adds the details from the run's job. in is the job's queue.
func RunDetail(r cron.Run, j *queue.Job, in string) api.RunDetail {
	doc := api.RunDetail{Run: RunDoc(r), Attempts: j.Attempts, Reason: j.Reason, Output: j.Output, CutOff: j.CutOff()}
	if n := len(j.History); n > 0 {
		doc.Node = j.History[n-1].Node
	}

	switch {
	case r.Outcome != cron.Open:
		if strings.HasPrefix(in, command.RunQueues) {
			doc.ExitCode = exitCode(r.Outcome, j.Reason)
		}
	case j.State == queue.IsReady || j.State == queue.IsDelayed:
		doc.Outcome = "waiting"
	default: // or it has ended since r was read
		doc.Outcome = "running"
		doc.StartedAt = queuejson.Moment(j.ReservedAt)
		doc.Node = cmp.Or(j.Node, doc.Node)
	}
	return doc
}

// exitCode parses the exit code from the reason that a program or a worker left. It returns nil if there was no exit.
func exitCode(outcome cron.Outcome, reason string) *int {
	code := 0
	if outcome == cron.OK {
		return &code
	}
	if outcome != cron.Failed {
		return nil
	}

	for _, form := range []string{"exit code %d", "exit(%d)"} {
		if _, err := fmt.Sscanf(reason, form, &code); err == nil {
			return &code
		}
	}
	return nil
}

// ScheduledTaskDoc is a scheduled task as the API shows it.
func ScheduledTaskDoc(t scheduled.Status) api.ScheduledTask {
	doc := api.ScheduledTask{
		ID: t.ID, Schedule: t.Schedule, Name: t.Name, Detail: t.Detail, Rule: t.Rule,
		Paused: t.Paused, NextAt: queuejson.Moment(t.Next),
		FailingSince: queuejson.Moment(t.FailingSince), Problem: t.Problem, StayedOutAt: queuejson.Moment(t.StayedOut),
		Runs: t.Runs, Failed: t.Failed, SkippedAt: queuejson.Moment(t.Skip.At), SkipReason: t.Skip.Reason,
		HangingSince: queuejson.Moment(t.HangingSince),
	}
	if t.Last != (scheduled.Run{}) {
		doc.LastRun = new(taskRunDoc(t.Last))
	}
	return doc
}

// TaskHistoryDoc is a scheduled task with its runs, as the API shows it.
func TaskHistoryDoc(h scheduled.History) api.ScheduledTaskHistory {
	runs := lists.Map(h.Kept, func(r scheduled.RunDetail) api.TaskRunDetail {
		return api.TaskRunDetail{TaskRun: taskRunDoc(r.Run), Error: r.Error, Output: r.Output}
	})
	return api.ScheduledTaskHistory{Task: ScheduledTaskDoc(h.Status), Runs: runs}
}

func taskRunDoc(r scheduled.Run) api.TaskRun {
	doc := api.TaskRun{Outcome: r.Outcome.String(), StartedAt: time.UnixMilli(r.StartedAt).UTC()}
	if r.Outcome != scheduled.Running {
		doc.EndedAt, doc.DurationMS = queuejson.Moment(r.EndedAt), r.EndedAt-r.StartedAt
	}
	return doc
}
