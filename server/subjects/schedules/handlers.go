package schedules

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
)

// Cron is what the handlers need of cron.Client.
type Cron interface {
	Next(ctx context.Context, name string, n int) ([]time.Time, error)
	Run(ctx context.Context, name string) (command.JobID, error)
	Pause(ctx context.Context, name string) error
	Resume(ctx context.Context, name string) error

	Missed(ctx context.Context, name string) (first []time.Time, more bool, err error)
	Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error)
	BackfillMissed(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error)
}

// Timetable is what the handlers need of a Reader.
type Timetable interface {
	Schedules(ctx context.Context) ([]api.Schedule, error)
	History(ctx context.Context, name string) ([]api.RunDetail, error)
	Upcoming(ctx context.Context, from time.Time, step time.Duration, steps int) ([]api.UpcomingSlots, error)
}

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.ListSchedules, s.scheduleList),
		call.Encoded(api.ListUpcomingSlots, s.upcoming),
		call.Answer(api.ListNextSlots, s.nextSlots),
		call.Answer(api.ListRuns, s.history),
		call.Answer(api.RunSchedule, s.runSchedule),
		call.Answer(api.PauseSchedule, s.pauseSchedule),
		call.Answer(api.ResumeSchedule, s.resumeSchedule),

		call.Answer(api.ListMissedSlots, s.missedSlots),
		call.Answer(api.BackfillSchedule, s.backfill),
		call.Answer(api.BackfillMissedSlots, s.backfillMissed),

		call.Answer(api.ListScheduledTasks, s.taskList),
		call.Answer(api.GetScheduledTask, s.taskHistory),
		call.Answer(api.ForgetScheduledTask, s.forgetTask),
		call.WithReader(api.ReportScheduledTasks, readTaskReport, s.reportTasks),
		call.WithReader(api.ReportRemoteTasks, readTaskReport, s.reportRemoteTasks),
	}
}

// defaultSlots is how many slots an answer has without ?limit=.
const defaultSlots = 10

// fewSchedules is how many schedules cost so little that each asker gets a list of their own, which is never old.
const fewSchedules = 30

const (
	quarter        = 15 * time.Minute
	quartersPerDay = 96
	// goodPerSlot keeps an answer the longer, the more it has cost. Slots change only with their schedules.
	goodPerSlot = time.Millisecond
)

func (s *subject) scheduleList(c *call.Call) (call.JSON[api.ScheduleList], error) {
	current := call.View{Version: s.Views.Changes()}
	return call.Show(c, s.Views, current, func() (_ api.ScheduleList, good time.Duration, _ error) {
		all, err := s.Timetable.Schedules(c.Ctx)
		if len(all) > fewSchedules {
			good = call.FreshFor
		}
		return api.ScheduleList{Schedules: lists.OrEmpty(all)}, good, call.Refused("the schedules", err)
	})
}

func (s *subject) upcoming(c *call.Call) (call.JSON[api.Upcoming], error) {
	return call.Show(c, s.Views, call.View{Version: s.Views.Changes()}, func() (api.Upcoming, time.Duration, error) {
		from := time.Now().Truncate(quarter)
		all, err := s.Timetable.Upcoming(c.Ctx, from, quarter, quartersPerDay)

		good := call.FreshFor
		for _, x := range all {
			good += time.Duration(x.Count) * goodPerSlot
		}
		doc := api.Upcoming{From: from.Unix(), Step: int(quarter.Seconds()), Schedules: lists.OrEmpty(all)}
		return doc, good, call.Refused("the schedules", err)
	})
}

func (s *subject) nextSlots(c *call.Call) (api.NextSlots, error) {
	limit := uint64(defaultSlots)
	if err := call.ReadLimit(c, &limit); err != nil {
		return api.NextSlots{}, err
	}
	next, err := s.Cron.Next(c.Ctx, c.Name, int(limit))
	return api.NextSlots{Schedule: c.Name, Next: lists.OrEmpty(next)}, call.Refused(c.Subject, err)
}

func (s *subject) history(c *call.Call) (api.ScheduleHistory, error) {
	runs, err := s.Timetable.History(c.Ctx, c.Name)
	return api.ScheduleHistory{Schedule: c.Name, Runs: lists.OrEmpty(runs)}, call.Refused(c.Subject, err)
}

func (s *subject) runSchedule(c *call.Call) (api.ScheduleRun, error) {
	id, err := s.Cron.Run(c.Ctx, c.Name)
	return api.ScheduleRun{Schedule: c.Name, ID: id.String()}, call.Refused(c.Subject, err)
}

func (s *subject) pauseSchedule(c *call.Call) (api.SchedulePaused, error) {
	return api.SchedulePaused{Schedule: c.Name, Paused: true}, call.Refused(c.Subject, s.Cron.Pause(c.Ctx, c.Name))
}

func (s *subject) resumeSchedule(c *call.Call) (api.SchedulePaused, error) {
	return api.SchedulePaused{Schedule: c.Name, Paused: false}, call.Refused(c.Subject, s.Cron.Resume(c.Ctx, c.Name))
}
