package notices

import (
	"context"
	"log/slog"
	"time"

	"pogod/workers/tasks"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/queue"
	space "pogod/raftfsm/disk"
	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/server/status"
	"pogod/server/subjects"
	"pogod/server/subjects/backups"
	"pogod/server/subjects/certificates"
	"pogod/server/subjects/deliveries"
	"pogod/server/subjects/disk"
	"pogod/server/subjects/members"
	"pogod/server/subjects/outboxes"
	"pogod/server/subjects/pages"
	"pogod/server/subjects/processes"
	"pogod/server/subjects/queues"
	"pogod/server/subjects/schedules"
	"pogod/server/subjects/supervisors"
	"pogod/server/survey"
	"pogod/server/web/https"
	"pogod/server/web/traffic"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
)

// restart replaces all nodes by two that remember nothing. They have the real subjects, which read the world.
func (w *world) restart() {
	w.nodes, w.lists = nil, nil
	for range 2 {
		problems := &status.Problems{
			Subjects: w.subjects(), Ready: func() error { return nil }, Now: func() time.Time { return w.now },
			Leaving: func() bool { return false }, Title: func() string { return "a" },
		}
		cfg := Config{
			Queues: w.queues, Survey: problems.Survey, Leading: func() bool { return true },
			Log: slog.New(slog.DiscardHandler),
		}
		for _, s := range problems.Subjects {
			cfg.Kinds = append(cfg.Kinds, s.Posted...)
		}

		node := NewWatcher(cfg)
		problems.IsOpen = node.IsOpen
		w.nodes, w.lists = append(w.nodes, node), append(w.lists, problems)
	}
}

func always[T any](value T) func() T { return func() T { return value } }

func (w *world) subjects() []subjects.Subject {
	current := func() *config.Config {
		return &config.Config{Node: config.Node{Mode: config.ModeDevelopment}, Notices: w.rules}
	}
	return []subjects.Subject{
		queues.New(queues.Config{
			Vitals: w.queues.Vitals, Counter: func() uint64 { return w.counter }, Restored: always(""),
			IsParked: func(name string) bool { return name == "parked" },
			Unserved: func() []string { return w.unserved },
		}),
		deliveries.New(deliveries.Config{Held: func() []queue.Delivery { return w.remote }}),
		schedules.New(schedules.Config{
			Seen: func() ([]cron.Status, error) { return w.schedules, nil }, Tasks: tasksOf{w: w}, Zones: tasksOf{w: w},
		}),
		members.New(members.Config{
			Members: &survey.Members{Cluster: membersOf{w: w}}, Level: command.MaxLevel, Clock: always(api.Clock{}),
			Comparison: func() *api.Comparison { return w.comparison },
		}),
		certificates.New(certificates.Config{
			Catalog: always[certificates.Catalog](domainsOf{w: w}), Domains: always[[]https.Status](nil),
		}),
		backups.New(backups.Config{
			Last: func() lastbackup.Record { return w.backup }, Current: current,
			ClusterTime: func() int64 { return w.now.UnixMilli() },
		}),
		outboxes.New(outboxes.Config{Outboxes: outboxesOf{w: w}}),
		processes.New(processes.Config{
			Hosts: noHosts{}, Runners: noRunners{}, Tasks: always[[]tasks.TaskPoolStatus](nil), Current: current,
			Stopping: always(false), Daemons: always[[]daemons.Status](nil),
			OthersDaemons: func(context.Context) map[string][]string { return w.daemons },
		}),
		supervisors.Subject(supervisorsOf{w: w}),
		disk.New(disk.Config{
			Space: space.NewSpace(w.t.TempDir(), 0), Current: current,
			SlowDisks: func() map[string]time.Duration { return w.slowDisks },
		}),
		pages.New(pages.Config{Pages: pagesOf{w: w}}),
	}
}

// The parts of the world, as the subjects read them. Their other methods are not called.
type (
	tasksOf struct {
		schedules.ScheduledTasks
		schedules.Zones
		w *world
	}
	membersOf struct {
		survey.Cluster
		w *world
	}
	domainsOf struct {
		certificates.Catalog
		w *world
	}
	outboxesOf struct {
		outboxes.Outboxes
		w *world
	}
	supervisorsOf struct {
		supervisors.Supervisors
		w *world
	}
	pagesOf struct {
		pages.Pages
		w *world
	}
	noHosts   struct{ processes.Hosts }
	noRunners struct{ processes.Runners }
)

func (p tasksOf) Troubled() ([]scheduled.Status, error) { return p.w.tasks, nil }
func (tasksOf) Uncomputable() []cron.Uncomputable       { return nil }
func (p membersOf) Members() []cluster.Member           { return p.w.members }
func (membersOf) Split() error                          { return nil }
func (membersOf) Certificate() (time.Time, error)       { return time.Time{}, nil }
func (p domainsOf) List() ([]https.Entry, error)        { return p.w.domains, nil }
func (p supervisorsOf) Failing() map[string][]string    { return p.w.workers }
func (p supervisorsOf) Silent() []supervisors.Silence   { return p.w.silent }
func (noRunners) Status() []workers.WorkerStatus        { return nil }
func (noHosts) ReloadError() string                     { return "" }
func (noHosts) Status() []hosts.HostStatus              { return nil }

func (p outboxesOf) Last() api.OutboxList {
	return api.OutboxList{Outboxes: p.w.outboxes, Now: p.w.now}
}

func (p pagesOf) PagesWithin(context.Context, time.Duration) traffic.RecentPages { return p.w.pages }
