package schedules

import (
	"context"
	"slices"
	"time"

	"pogod/cron/slots"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/internal/parse"
	"pogod/server/api"
	"pogod/server/call"
)

// missedWithin is how long the list of missed slots waits for the leader's state.
const missedWithin = 2 * time.Second

func (s *subject) missedSlots(c *call.Call) (api.MissedSlots, error) {
	soon, cancel := context.WithTimeout(c.Ctx, missedWithin)
	defer cancel()
	_ = s.CatchUp(soon) // without a leader, the node answers from its own state, as for any read

	first, more, err := s.Cron.Missed(c.Ctx, c.Name)
	return api.MissedSlots{Schedule: c.Name, Slots: lists.OrEmpty(first), More: more}, call.Refused(c.Subject, err)
}

func (s *subject) backfill(c *call.Call) (api.Backfilled, error) {
	return s.backfillBy(c, s.Cron.Backfill)
}

func (s *subject) backfillMissed(c *call.Call) (api.Backfilled, error) {
	return s.backfillBy(c, s.Cron.BackfillMissed)
}

// backfillBy pushes the jobs of past slots.
func (s *subject) backfillBy(
	c *call.Call, push func(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error),
) (api.Backfilled, error) {
	from, to, err := s.backfillRange(c)
	if err != nil {
		return api.Backfilled{}, err
	}
	if err := s.CatchUp(c.Ctx); err != nil { // a node that lags does not know which slots were missed
		return api.Backfilled{}, call.RefusedForLag(c.Subject, err)
	}

	jobs, err := push(c.Ctx, c.Name, from, to)
	ids := lists.Map(jobs, command.JobID.String)
	return api.Backfilled{Schedule: c.Name, IDs: ids}, call.Refused(c.Subject, err)
}

// backfillRange reads from and to. A time without a zone is in the schedule's, and to includes all of a day.
func (s *subject) backfillRange(c *call.Call) (from, to time.Time, err error) {
	first, err := parse.Time(c.Query("from"))
	if err != nil {
		return from, to, call.BadRequest("from %v", err)
	}
	last, err := parse.Time(c.Query("to"))
	if err != nil {
		return from, to, call.BadRequest("to %v", err)
	}

	from, to = first.Time, last.Time
	zone := time.UTC
	if !first.HasZone || !last.HasZone {
		zone, err = s.scheduleZone(c)
		if err != nil {
			return from, to, err
		}
	}
	if !first.HasZone {
		from = slots.Instant(from, zone)
	}
	if !last.HasZone {
		to = slots.Instant(to, zone)
	}

	now := time.Now()
	if !last.HasClock && !to.After(now) {
		to = slots.Instant(last.Time.AddDate(0, 0, 1), zone).Add(-time.Second)
		if to.After(now) {
			to = now
		}
	}
	if to.Before(from) || to.After(now) {
		return from, to, call.BadRequest(
			"from and to must be past times, the earlier first, such as 2026-12-24T09:00:00Z")
	}
	return from, to, nil
}

// scheduleZone is UTC for a schedule that does not exist, or whose zone this node lacks. Backfill refuses both.
func (s *subject) scheduleZone(c *call.Call) (*time.Location, error) {
	all, err := s.Timetable.Schedules(c.Ctx)
	if i := slices.IndexFunc(all, func(x api.Schedule) bool { return x.Name == c.Name }); i >= 0 {
		if zone, err := time.LoadLocation(all[i].Timezone); err == nil {
			return zone, nil
		}
	}
	return time.UTC, call.Refused(c.Subject, err)
}
