package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/admin"
	"pogod/server/status"
)

// ScheduleAPI implements admin.Schedules.
type ScheduleAPI struct {
	Client *cron.Client
	Jobs   *client.Client

	// CatchUp waits until the node has the leader's state. A node that lags does not know which slots were missed.
	CatchUp func(context.Context) error
}

// Schedules implements admin.Schedules.
func (a ScheduleAPI) Schedules(ctx context.Context) ([]admin.Schedule, error) {
	all, err := a.Client.All(ctx)
	return lists.Map(all, status.ScheduleDoc), err
}

// History implements admin.Schedules.
func (a ScheduleAPI) History(ctx context.Context, name string) (list []admin.RunDetail, err error) {
	runs, in, err := a.Client.History(ctx, name)
	if err != nil {
		return nil, err
	}

	for _, run := range runs {
		switch job, err := a.Jobs.Job(ctx, in, run.Job.String()); {
		case err == nil:
			list = append(list, status.RunDetail(run, job, in))
		case errors.Is(err, queue.ErrNoJob) || errors.Is(err, queue.ErrUnknownQueue):
			doc := status.RunDoc(run)
			doc.Outcome = cmp.Or(doc.Outcome, "deleted")
			list = append(list, admin.RunDetail{Run: doc})
		default:
			return nil, err
		}
	}
	return list, nil
}

// NextSlots implements admin.Schedules.
func (a ScheduleAPI) NextSlots(ctx context.Context, name string, most int) ([]time.Time, error) {
	return a.Client.Next(ctx, name, most)
}

// RunSchedule implements admin.Schedules.
func (a ScheduleAPI) RunSchedule(ctx context.Context, name string) (command.JobID, error) {
	return a.Client.Run(ctx, name)
}

// Backfill implements admin.Schedules.
func (a ScheduleAPI) Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	if err := a.catchUpToPlan(ctx); err != nil {
		return nil, err
	}
	return a.Client.Backfill(ctx, name, from, to)
}

// catchUpToPlan refuses a back-fill that would be planned from an old state.
func (a ScheduleAPI) catchUpToPlan(ctx context.Context) error {
	if err := a.CatchUp(ctx); err != nil {
		return fmt.Errorf("%w: %w", command.ErrNotAccepted, err)
	}
	return nil
}

// missedWithin is how long MissedSlots waits for the leader's state.
const missedWithin = 2 * time.Second

// MissedSlots implements admin.Schedules.
func (a ScheduleAPI) MissedSlots(ctx context.Context, name string) (first []time.Time, more bool, err error) {
	soon, cancel := context.WithTimeout(ctx, missedWithin)
	defer cancel()
	_ = a.CatchUp(soon) // without a leader, the node answers from its own state, as for any read
	return a.Client.Missed(ctx, name)
}

// BackfillMissed implements admin.Schedules.
func (a ScheduleAPI) BackfillMissed(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	if err := a.catchUpToPlan(ctx); err != nil {
		return nil, err
	}
	return a.Client.BackfillMissed(ctx, name, from, to)
}

// PauseSchedule implements admin.Schedules.
func (a ScheduleAPI) PauseSchedule(ctx context.Context, name string) error {
	return a.Client.Pause(ctx, name)
}

// ResumeSchedule implements admin.Schedules.
func (a ScheduleAPI) ResumeSchedule(ctx context.Context, name string) error {
	return a.Client.Resume(ctx, name)
}
