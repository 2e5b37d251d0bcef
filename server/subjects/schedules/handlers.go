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

// schedules shows, runs and pauses schedules.
type schedules struct {
	cron      Cron
	timetable Timetable
	views     *call.Views
}

func (h schedules) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.ListSchedules, h.scheduleList),
		call.Encoded(api.ListUpcomingSlots, h.upcoming),
		call.Answer(api.ListNextSlots, h.nextSlots),
		call.Answer(api.ListRuns, h.history),
		call.Answer(api.RunSchedule, h.runSchedule),
		call.Answer(api.PauseSchedule, h.pauseSchedule),
		call.Answer(api.ResumeSchedule, h.resumeSchedule),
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

func (h schedules) scheduleList(c *call.Call) (call.JSON[api.ScheduleList], error) {
	current := call.View{Version: h.views.Changes()}
	return call.Show(c, h.views, current, func() (_ api.ScheduleList, good time.Duration, _ error) {
		all, err := h.timetable.Schedules(c.Ctx)
		if len(all) > fewSchedules {
			good = call.FreshFor
		}
		return api.ScheduleList{Schedules: lists.OrEmpty(all)}, good, call.Refused("the schedules", err)
	})
}

func (h schedules) upcoming(c *call.Call) (call.JSON[api.Upcoming], error) {
	return call.Show(c, h.views, call.View{Version: h.views.Changes()}, func() (api.Upcoming, time.Duration, error) {
		from := time.Now().Truncate(quarter)
		all, err := h.timetable.Upcoming(c.Ctx, from, quarter, quartersPerDay)

		good := call.FreshFor
		for _, x := range all {
			good += time.Duration(x.Count) * goodPerSlot
		}
		doc := api.Upcoming{From: from.Unix(), Step: int(quarter.Seconds()), Schedules: lists.OrEmpty(all)}
		return doc, good, call.Refused("the schedules", err)
	})
}

func (h schedules) nextSlots(c *call.Call) (api.NextSlots, error) {
	limit := uint64(defaultSlots)
	if err := call.ReadLimit(c, &limit); err != nil {
		return api.NextSlots{}, err
	}
	next, err := h.cron.Next(c.Ctx, c.Name, int(limit))
	return api.NextSlots{Schedule: c.Name, Next: lists.OrEmpty(next)}, call.Refused(c.Subject, err)
}

func (h schedules) history(c *call.Call) (api.ScheduleHistory, error) {
	runs, err := h.timetable.History(c.Ctx, c.Name)
	return api.ScheduleHistory{Schedule: c.Name, Runs: lists.OrEmpty(runs)}, call.Refused(c.Subject, err)
}

func (h schedules) runSchedule(c *call.Call) (api.ScheduleRun, error) {
	id, err := h.cron.Run(c.Ctx, c.Name)
	return api.ScheduleRun{Schedule: c.Name, ID: id.String()}, call.Refused(c.Subject, err)
}

func (h schedules) pauseSchedule(c *call.Call) (api.SchedulePaused, error) {
	return api.SchedulePaused{Schedule: c.Name, Paused: true}, call.Refused(c.Subject, h.cron.Pause(c.Ctx, c.Name))
}

func (h schedules) resumeSchedule(c *call.Call) (api.SchedulePaused, error) {
	return api.SchedulePaused{Schedule: c.Name, Paused: false}, call.Refused(c.Subject, h.cron.Resume(c.Ctx, c.Name))
}
