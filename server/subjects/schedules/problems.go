package schedules

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/cut"
	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/subjects"
)

const (
	// missIsNewsFor is how old a missed slot may be and still be told of, if its schedule has gone on since.
	missIsNewsFor = 24 * time.Hour
	// resurveyEvery is how often the node tries again the schedules that it cannot compute.
	resurveyEvery = 10 * time.Second
	// maxTaskName limits, in bytes, what a notice takes of a task's name. With more, a ledger could outgrow its job.
	maxTaskName = 100
)

const about, view = "schedule {}", "schedule?name={}"

var (
	paused  = &subjects.Kind{Name: "schedule_paused", About: about, View: view, IsShared: true}
	failing = &subjects.Kind{
		Name: "schedule_failed", About: about, View: view, IsShared: true,
		One: "the failures of schedule {}", More: "failures of more schedules",
	}
	missing = &subjects.Kind{
		Name: "schedule_missed", About: about, View: view, IsShared: true,
		One: "the missed runs of schedule {}", More: "missed runs of more schedules",
	}
	uncomputable = &subjects.Kind{
		Name: "schedule_uncomputable", About: about, View: view, Over: "this node can compute schedule {} again",
	}

	// To hang, to fail and to be overdue are one problem, which lasts until the task runs well.
	taskTrouble = &subjects.Kind{
		Name: "scheduled_task_trouble", About: "scheduled task", View: "scheduled-task?id={}", IsShared: true,
		HasID: true,
		One:   "the trouble with the scheduled task {}", More: "troubles with more scheduled tasks",
	}
)

func (s *subject) problems() []subjects.Problem {
	all := slices.Concat(s.ofSchedules.Get(), s.ofTasks.Get())
	for _, u := range s.Zones.Uncomputable() {
		all = append(all, subjects.Problem{
			Kind: uncomputable, Name: u.Name,
			Text: fmt.Sprintf("schedule %q does not fire while this node leads: %s", u.Name, u.Why),
			Advice: `give this node the same tzdata and pogod as the others; ` +
				`until then, "pogod cluster transfer" lets another lead`,
		})
	}
	return all
}

// checkZones leaves the last result while the state cannot be read.
func (s *subject) checkZones(_ context.Context, now time.Time) {
	survey := s.Zones.Survey
	if now.Sub(s.resurveyed) >= resurveyEvery {
		survey, s.resurveyed = s.Zones.Resurvey, now
	}
	_ = survey()
}

func (s *subject) survey(_ context.Context, r subjects.Round) error {
	all, err := s.Seen()
	troubled, tasksErr := s.Tasks.Troubled()
	if err := cmp.Or(err, tasksErr); err != nil {
		return err
	}

	missed, again := map[string]uint64{}, map[string]bool{}
	for i := range all {
		if x := &all[i]; x.Missed > 0 {
			missed[x.ID], again[x.ID] = x.Missed, !r.IsFirst && x.Missed > s.missed[x.ID]
		}
	}
	s.missed = missed
	s.missesAgain.Set(again)

	s.judge(all, r.Now)
	s.judgeTasks(troubled, r.Now)
	return nil
}

func (s *subject) judge(schedules []cron.Status, now time.Time) {
	var all []subjects.Problem
	again := s.missesAgain.Get()
	for i := range schedules {
		x := &schedules[i]
		if x.Paused {
			all = append(all, subjects.Problem{
				Kind: paused, Name: x.Name, Advice: `"pogod cron resume ` + x.Name + `" fires it again`,
				Text: fmt.Sprintf("schedule %s is paused, so it starts no run", subjects.Quoted(x.Name)),
			})
			continue
		}

		if !x.FailingSince.IsZero() {
			all = append(all, subjects.Problem{
				Kind: failing, Name: x.Name, Since: x.FailingSince,
				Text:   fmt.Sprintf("schedule %s has failed, and not succeeded since", subjects.Quoted(x.Name)),
				Advice: `"pogod cron history ` + x.Name + `" says why`,
			})
		}
		all = append(all, ofMissed(x, now, again[x.ID])...)
	}
	s.ofSchedules.Set(all)
}

// ofMissed finds missed slots. After an outage a schedule often misses some and fires the next in the same entry, so
// no survey sees it behind. again says that it has missed one since the survey before.
func ofMissed(x *cron.Status, now time.Time, again bool) []subjects.Problem {
	isBehind, isNews := again || x.LastMissed.After(x.Last), now.Sub(x.LastMissed) < missIsNewsFor
	if x.LastMissed.IsZero() || x.Backfilled || subjects.IsAhead(x.LastMissed, now) || !isBehind && !isNews {
		return nil
	}

	p := subjects.Problem{
		Kind: missing, Name: x.Name, Since: x.LastMissed, Advice: "it goes on with its next run",
		Text: fmt.Sprintf("schedule %s has missed its run of %s UTC: %s",
			subjects.Quoted(x.Name), x.LastMissed.UTC().Format(time.DateTime), x.MissedReason),
	}
	if !x.Unfilled.IsZero() {
		p.Advice = `if that work is still needed, run "pogod cron backfill ` + x.Name + ` --missed"`
	}
	if !isBehind {
		p.Stage = subjects.Past
	}
	if isNews {
		p.Happened = x.LastMissed
	}
	return []subjects.Problem{p}
}

func (s *subject) judgeTasks(troubled []scheduled.Status, now time.Time) {
	s.ofTasks.Set(lists.Map(troubled, func(t scheduled.Status) subjects.Problem {
		what := "has failed, and not succeeded since"
		since, detail := t.FailingSince, t.Problem
		at := func(millis int64) string { return time.UnixMilli(millis).UTC().Format(time.DateTime) }
		switch {
		case t.HangingSince != 0:
			since, detail = t.HangingSince, ""
			what = fmt.Sprintf("hangs: a run began at %s UTC, and has not ended", at(since))
		case t.FailingSince == 0:
			since, detail = t.StayedOut, ""
			what = fmt.Sprintf("is overdue: it was due at %s UTC, and has not run", at(since))
		}

		name := cut.First(terminal.Line(t.Name), maxTaskName)
		return subjects.Problem{
			Kind: taskTrouble, Name: subjects.WithID(name, t.ID), Since: time.UnixMilli(min(since, now.UnixMilli())),
			Text: fmt.Sprintf("the scheduled task %s of schedule %s %s",
				subjects.Quoted(name), subjects.Quoted(t.Schedule), what),
			Detail: detail, Advice: `"pogod cron tasks" shows its runs`,
			Public: `a scheduled task fails, hangs or is overdue: "pogod cron tasks" says which`,
		}
	}))
}
