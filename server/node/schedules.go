package node

import (
	"context"
	"fmt"
	"strings"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/server/admin"
	"pogod/server/config"
)

var (
	catchUps = map[string]cron.CatchUp{
		config.CatchUpNone: cron.CatchUpNone, config.CatchUpLast: cron.CatchUpLast, config.CatchUpAll: cron.CatchUpAll,
	}
	overlaps = map[string]cron.Overlap{
		config.OverlapAllow: cron.OverlapAllow, config.OverlapSkip: cron.OverlapSkip,
		config.OverlapQueue: cron.OverlapQueue, config.OverlapReplace: cron.OverlapReplace,
	}
)

// schedules returns the schedules of a configuration by id, encoded for the log.
func schedules(cfg *config.Config) map[string]string {
	if len(cfg.Schedules) == 0 {
		return nil
	}
	all := make(map[string]string, len(cfg.Schedules))
	for _, s := range cfg.Schedules {
		d := cron.Definition{
			Name: s.Name, Cron: s.Cron, Every: s.Every, At: s.At, Timezone: s.Timezone,
			Exclude: strings.Join(s.Exclude, " "), Jitter: s.Jitter,
			Queue: s.Queue, Payload: s.Payload, Options: string(jobOptions(&s).Encode()),
			CatchUp: catchUps[s.CatchUp], Window: s.CatchUpWindow, Overlap: overlaps[s.Overlap],
		}
		if s.Runs() {
			d.Queue, d.Payload = runQueue(&s), cron.Slot
		}
		all[s.ID] = d.Encode()
	}
	return all
}

func jobOptions(s *config.Schedule) *command.Options {
	o := &command.Options{
		Timeout: s.Timeout, Backoff: s.Backoff, Expires: s.Expires,
		UniqueKey: s.UniqueKey, UniqueFor: s.UniqueFor, Tags: s.Tags, AtMostOnce: s.AtMostOnce,
	}
	if s.Backoff != nil && len(s.Backoff) == 0 { // no wait, as for a queue
		o.Backoff = []time.Duration{0}
	}
	if s.Retries >= 0 {
		o.MaxAttempts = command.Some(uint64(s.Retries) + 1)
	}
	if s.MaxCrashes >= 0 {
		o.MaxCrashes = command.Some(uint64(s.MaxCrashes))
	}
	if s.Priority >= 0 {
		o.Priority = command.Some(uint64(s.Priority))
	}
	return o
}

// Schedules implements admin.Schedules.
func (n *node) Schedules(ctx context.Context) ([]admin.Schedule, error) {
	all, err := n.cron.All(ctx)
	return mapped(all, scheduleDoc), err
}

// statusSchedules shows the schedules as this node has them, and waits for nothing.
func (n *node) statusSchedules() ([]admin.Schedule, error) {
	var all []cron.Status
	err := n.group.FSM.Schedules(func(s *cron.State, _ int64) { all = s.All() })
	return mapped(all, scheduleDoc), err
}

func scheduleDoc(s cron.Status) admin.Schedule {
	d := &s.Definition
	doc := admin.Schedule{
		Name: s.Name, Cron: d.Cron, At: d.At, Timezone: d.Timezone, Queue: d.Queue, Paused: s.Paused,
		NextAt: timeOrNil(s.Next), Refused: s.Refused, Fired: s.Fired, Missed: s.Missed,
		LastSlot: timeOrNil(s.Last), LastFiredAt: timeOrNil(s.FiredAt),
		LastMissed: timeOrNil(s.LastMissed), MissedReason: s.MissedReason,
		ID: s.ID, JitterMS: s.Delay().Milliseconds(), Skipped: s.Skipped,
		Failed: s.Failed, FailingSince: timeOrNil(s.FailingSince), Uncomputable: s.Uncomputable,
	}

	if s.LastEnded.Outcome != cron.Open {
		doc.LastRun = new(runDoc(s.LastEnded))
	}
	if d.Every > 0 {
		doc.Every = d.Every.String()
	}
	if !s.Last.IsZero() {
		doc.LastJob, doc.LateMS = s.Job.String(), s.Late().Milliseconds()
	}
	return doc
}

// resurveyEvery is how often the node tries again the schedules that it cannot compute.
const resurveyEvery = 10 * time.Second

// logSchedules looks for schedules that this node cannot compute, and logs when they change.
func (n *node) logSchedules(w *watch, now time.Time) {
	survey := n.cron.Survey
	if now.Sub(w.resurveyed) >= resurveyEvery {
		survey, w.resurveyed = n.cron.Resurvey, now
	}
	if survey() != nil {
		return // the state cannot be read now
	}

	note := noteUncomputable(n.cron.Uncomputable())
	if note != "" && note != w.logged["schedules"] {
		delete(w.logged, "schedules") // they are others now: say so again
	}
	n.logOnce(w, "schedules", note, "this node can compute all schedules again", n.log.Error)
}

// noteUncomputable names the first schedule that this node cannot compute. It returns "" if there is none.
func noteUncomputable(all []cron.Uncomputable) string {
	if len(all) == 0 {
		return ""
	}
	more := ""
	if len(all) > 1 {
		more = fmt.Sprintf(`. The same goes for %d more, which "pogod cron ls" names`, len(all)-1)
	}
	return fmt.Sprintf(`schedule %q does not fire while this node leads: %s%s. `+
		`Give this node the same tzdata and pogod as the others; until then, "pogod cluster transfer" lets another lead`,
		all[0].Name, all[0].Why, more)
}

// NextSlots implements admin.Schedules.
func (n *node) NextSlots(ctx context.Context, name string, most int) ([]time.Time, error) {
	return n.cron.Next(ctx, name, most)
}

// RunSchedule implements admin.Schedules.
func (n *node) RunSchedule(ctx context.Context, name string) (command.JobID, error) {
	return n.cron.Run(ctx, name)
}

// Backfill implements admin.Schedules.
func (n *node) Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	return n.cron.Backfill(ctx, name, from, to)
}

// PauseSchedule implements admin.Schedules.
func (n *node) PauseSchedule(ctx context.Context, name string) error {
	return n.cron.Pause(ctx, name)
}

// ResumeSchedule implements admin.Schedules.
func (n *node) ResumeSchedule(ctx context.Context, name string) error {
	return n.cron.Resume(ctx, name)
}
