package schedules

import (
	"cmp"
	"context"
	"errors"
	"time"

	"pogod/cron"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
)

// Reader shows the schedules and their runs, with every change that this node has confirmed.
type Reader struct {
	Cron           *cron.Client
	Jobs           *client.Client
	AwaitOwnWrites func(context.Context) // for a moment at most
}

// Schedules lists the schedules, sorted by name.
func (t Reader) Schedules(ctx context.Context) ([]api.Schedule, error) {
	all, err := t.Cron.All(ctx)
	return lists.Map(all, ScheduleDoc), err
}

// History returns the last runs of a schedule, the newest first.
func (t Reader) History(ctx context.Context, name string) (list []api.RunDetail, err error) {
	runs, in, err := t.Cron.History(ctx, name)
	if err != nil {
		return nil, err
	}

	for _, run := range runs {
		switch job, err := t.Jobs.Job(ctx, in, run.Job.String()); {
		case err == nil:
			list = append(list, RunDetail(run, job, in))
		case errors.Is(err, queue.ErrNoJob) || errors.Is(err, queue.ErrUnknownQueue):
			doc := RunDoc(run)
			doc.Outcome = cmp.Or(doc.Outcome, "deleted")
			list = append(list, api.RunDetail{Run: doc})
		default:
			return nil, err
		}
	}
	return list, nil
}

// Upcoming says in which steps from a time on each schedule has a slot to come, sorted by name.
func (t Reader) Upcoming(
	ctx context.Context, from time.Time, step time.Duration, steps int,
) ([]api.UpcomingSlots, error) {
	t.AwaitOwnWrites(ctx)
	all, err := t.Cron.Upcoming(cron.Window{From: from, Step: step, Steps: steps})
	return lists.Map(all, func(u cron.Upcoming) api.UpcomingSlots {
		quarters := lists.Map(u.Steps, func(has bool) byte {
			if has {
				return '1'
			}
			return '0'
		})
		return api.UpcomingSlots{Name: u.Name, Count: u.Count, More: u.More, Quarters: string(quarters)}
	}), err
}
