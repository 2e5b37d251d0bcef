package admin

import (
	"context"
	"slices"
	"time"

	"pogod/cron/slots"
	"pogod/internal/command"
	"pogod/internal/typed"
)

// Backfilled is the answer to POST .../backfill.
type Backfilled struct {
	Schedule string   `json:"schedule"`
	IDs      []string `json:"ids"` // of the jobs, in the order of their slots
}

// MissedSlots is the answer to GET .../missed.
type MissedSlots struct {
	Schedule string      `json:"schedule"`
	Slots    []time.Time `json:"slots"` // that were missed last and have no job yet, in the schedule's zone
	More     bool        `json:"more"`  // there are more than one back-fill takes
}

func (s *Server) missedSlots(c *call) (any, error) {
	first, more, err := s.service.MissedSlots(c.ctx, c.name)
	return MissedSlots{c.name, list(first), more}, refused(c.subject, err)
}

func (s *Server) backfill(c *call) (any, error) { return s.backfillBy(c, s.service.Backfill) }

func (s *Server) backfillMissed(c *call) (any, error) {
	return s.backfillBy(c, s.service.BackfillMissed)
}

func (s *Server) backfillBy(
	c *call, push func(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error),
) (any, error) {
	from, to, err := s.backfillRange(c)
	if err != nil {
		return nil, err
	}

	jobs, err := push(c.ctx, c.name, from, to)
	ids := make([]string, len(jobs))
	for i, job := range jobs {
		ids[i] = job.String()
	}
	return Backfilled{c.name, ids}, refused(c.subject, err)
}

// backfillRange reads from and to. A time without a zone is in the schedule's, and to includes all of a day.
func (s *Server) backfillRange(c *call) (from, to time.Time, err error) {
	first, err := typed.Time(c.query("from"))
	if err != nil {
		return from, to, badRequest("from %v", err)
	}
	last, err := typed.Time(c.query("to"))
	if err != nil {
		return from, to, badRequest("to %v", err)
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
		return from, to, badRequest("from and to must be past times, the earlier first, such as 2026-12-24T09:00:00Z")
	}
	return from, to, nil
}

// scheduleZone is UTC for a schedule that does not exist, or whose zone this node lacks. Backfill refuses both.
func (s *Server) scheduleZone(c *call) (*time.Location, error) {
	all, err := s.service.Schedules(c.ctx)
	if i := slices.IndexFunc(all, func(x Schedule) bool { return x.Name == c.name }); i >= 0 {
		if zone, err := time.LoadLocation(all[i].Timezone); err == nil {
			return zone, nil
		}
	}
	return time.UTC, refused(c.subject, err)
}
