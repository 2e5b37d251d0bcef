package status

import (
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/lists"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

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
