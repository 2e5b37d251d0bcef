package definitions

import (
	"strings"
	"time"

	"pogod/cron"
	"pogod/internal/command"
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

// RunQueue names the queue of a schedule's runs, and the worker that serves it.
func RunQueue(s *config.Schedule) string { return command.RunQueues + s.ID }

// Schedules returns the schedules of a configuration by id, encoded for the log.
func Schedules(cfg *config.Config) map[string]string {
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
			d.Queue, d.Payload = RunQueue(&s), cron.Slot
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
