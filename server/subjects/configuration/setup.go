package configuration

import (
	"context"
	"maps"
	"regexp"
	"slices"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config"
)

// startsScheduler recognises a framework's scheduler before its first run has reported any task.
var startsScheduler = regexp.MustCompile(`\b(scheduler-worker\.php|schedule:run|pogod:schedule)\b`).MatchString

// Setup tells an application how its node is set up.
type Setup struct {
	Current    func() *config.Config // the configuration in effect
	RestartFor func() []string
	Unserved   func(ctx context.Context, among []string) (_ []string, certain bool)
	Schedules  func() ([]cron.Status, error)
	Tasks      scheduled.Client
}

// Of returns the set-up, for an application that uses these queues.
func (s Setup) Of(ctx context.Context, queues []string) (api.Setup, error) {
	cfg := s.Current()
	schedulers, err := s.schedulers(ctx, cfg)
	if err != nil {
		return api.Setup{}, err
	}

	files := lists.Map(cfg.Files, func(f config.FileDigest) api.SetupFile {
		return api.SetupFile{Path: f.Path, SHA256: f.SHA256}
	})
	unserved, certain := s.Unserved(ctx, withFailedTo(queues, &cfg.Queue))
	parked := slices.DeleteFunc(slices.Clone(unserved), func(name string) bool { return !cfg.Queue.IsParked(name) })
	return api.Setup{
		Files: files, RestartFor: s.RestartFor(), Ignored: cfg.Inert, Schedulers: schedulers,
		Unserved: unserved, Parked: parked, Certain: certain,
	}, nil
}

// withFailedTo adds the queues that get the notices of their failed jobs.
func withFailedTo(queues []string, settings *config.Queues) []string {
	all := slices.Clone(queues)
	for _, name := range queues {
		if to := settings.Of(name).FailedTo; to != "" && !slices.Contains(all, to) {
			all = append(all, to)
		}
	}
	return all
}

func (s Setup) schedulers(ctx context.Context, cfg *config.Config) ([]api.Scheduler, error) {
	tasks, _, err := s.Tasks.Select(ctx, func(*scheduled.Status) bool { return true })
	if err != nil {
		return nil, err
	}
	schedules, err := s.Schedules()
	if err != nil {
		return nil, err
	}

	isOverdue := map[string]bool{} // it has each scheduler
	for _, own := range cfg.Schedules {
		if startsScheduler(own.Worker) || startsScheduler(own.Command) {
			isOverdue[own.Name] = false
		}
	}
	for _, t := range tasks {
		isOverdue[t.Schedule] = isOverdue[t.Schedule] || t.StayedOut != 0
	}
	isPaused := map[string]bool{}
	for _, schedule := range schedules {
		isPaused[schedule.Name] = schedule.Paused
	}

	return lists.Map(slices.Sorted(maps.Keys(isOverdue)), func(name string) api.Scheduler {
		return api.Scheduler{Name: name, Paused: isPaused[name], Overdue: isOverdue[name]}
	}), nil
}
