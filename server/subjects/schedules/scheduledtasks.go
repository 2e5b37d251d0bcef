package schedules

import (
	"cmp"
	"context"
	"strings"

	"pogod/cron/scheduled"
	"pogod/internal/jsontext"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

// ScheduledTasks is what the subject needs of scheduled.Client.
type ScheduledTasks interface {
	Select(ctx context.Context, keep func(*scheduled.Status) bool) (all []scheduled.Status, full bool, err error)
	History(ctx context.Context, id string) (scheduled.History, error)
	Troubled() ([]scheduled.Status, error)
	Any() (bool, error)
	Forget(ctx context.Context, id string) error
	Report(ctx context.Context, r scheduled.Report) (leftOut int, err error)
}

// taskFilter says which tasks a list has.
type taskFilter struct {
	schedule string
	match    string // in lower case
}

func (f taskFilter) keeps(t *scheduled.Status) bool {
	if f.schedule != "" && t.Schedule != f.schedule {
		return false
	}
	has := func(text string) bool { return strings.Contains(strings.ToLower(text), f.match) }
	return f.match == "" || t.ID == f.match || has(t.Name) || has(t.Detail)
}

func (s *subject) taskList(c *call.Call) (api.ScheduledTaskList, error) {
	var filter taskFilter
	var offset uint64
	limit := uint64(scheduled.MaxTasks)
	anyName := func(text string) (string, bool) { return text, true }
	err := cmp.Or(call.ReadOnce(c, "schedule", "the name of a schedule", &filter.schedule, anyName),
		call.ReadMatch(c, &filter.match), call.ReadLimit(c, &limit), call.ReadOffset(c, &offset))
	if err != nil {
		return api.ScheduledTaskList{}, err
	}

	all, full, err := s.Tasks.Select(c.Ctx, filter.keeps)
	total := uint64(len(all))
	page := all[min(offset, total):min(offset+limit, total)]
	doc := api.ScheduledTaskList{Tasks: lists.Map(page, ScheduledTaskDoc), Total: len(all), Full: full}
	return doc, call.Refused("the scheduled tasks", err)
}

func (s *subject) taskHistory(c *call.Call) (api.ScheduledTaskHistory, error) {
	history, err := s.Tasks.History(c.Ctx, c.Name)
	return TaskHistoryDoc(history), call.Refused(c.Subject, err)
}

func (s *subject) forgetTask(c *call.Call) (api.ForgottenTask, error) {
	return api.ForgottenTask{ID: c.Name}, call.Refused(c.Subject, s.Tasks.Forget(c.Ctx, c.Name))
}

func (s *subject) reportTasks(c *call.Call, r scheduled.Report) (api.TaskReported, error) {
	leftOut, err := s.Tasks.Report(c.Ctx, r)
	return api.TaskReported{LeftOut: leftOut}, call.Refused(c.Subject, err)
}

func (s *subject) reportRemoteTasks(c *call.Call, r scheduled.Report) (api.TaskReported, error) {
	r.Schedule = scheduled.Remote(r.Schedule)
	return s.reportTasks(c, r)
}

// mostReportValues bounds the memory that decoding takes. It has room for four times the tasks that can be listed.
const mostReportValues = 500_000

func readTaskReport(c *call.Call) (scheduled.Report, error) {
	var body api.TaskReport
	if jsontext.HasMoreValues(c.Body, mostReportValues) || !call.Strictly(c.Body, &body) {
		return scheduled.Report{}, call.BadRequest(
			"the body must be an object with the lists tasks, runs and skips, and at most %d keys and values",
			mostReportValues)
	}

	r := scheduled.Report{Schedule: c.Name, HasList: body.Tasks != nil}
	if r.HasList {
		for _, task := range *body.Tasks {
			r.List = append(r.List, listedChange(task))
			r.SetAliases(task.Key, task.Aliases)
		}
	}
	for _, run := range body.Runs {
		outcome, ok := scheduled.ParseOutcome(run.Outcome)
		if !ok {
			return r, call.BadRequest("an outcome is running, ok, failed, cut_off or unknown, not %.40q", run.Outcome)
		}
		r.Events = append(r.Events, ranChange(run, outcome))
		r.SetAliases(run.Key, run.Aliases)
	}
	for _, skip := range body.Skips {
		r.Events = append(r.Events, skippedChange(skip))
		r.SetAliases(skip.Key, skip.Aliases)
	}
	return r, nil
}

func listedChange(t api.ReportedTask) scheduled.Change {
	label := scheduled.Label{Name: t.Name, Detail: t.Detail, Rule: t.Rule}
	return scheduled.Change{Kind: scheduled.Listed, Task: t.Key, Next: t.Next, Label: label}
}

func ranChange(r api.ReportedRun, outcome scheduled.Outcome) scheduled.Change {
	return scheduled.Change{
		Kind: scheduled.Ran, Task: r.Key, Next: r.Next,
		Run: scheduled.Run{
			Slot: r.Slot, StartedAt: r.StartedAt, EndedAt: r.EndedAt, Outcome: outcome, Background: r.Background,
		},
		Text: scheduled.Text{Error: r.Error, Output: r.Output},
	}
}

func skippedChange(s api.ReportedSkip) scheduled.Change {
	skip := scheduled.Skip{At: s.At, Reason: s.Reason}
	return scheduled.Change{Kind: scheduled.Skipped, Task: s.Key, Next: s.Next, Skip: skip}
}
