// Package schedules shows, runs and watches schedules, and the scheduled tasks that applications report.
package schedules

import (
	"cmp"
	"context"
	"time"

	"pogod/cron"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Cron      Cron
	Timetable Timetable
	Tasks     ScheduledTasks
	Zones     Zones
	Seen      func() ([]cron.Status, error) // the schedules as this node has them; it waits for nothing
	Views     *call.Views

	CatchUp        func(context.Context) error // waits until the node has the leader's state
	AwaitOwnWrites func(context.Context)       // for a moment at most
	ClusterTime    func() time.Time
}

// Zones finds the schedules that this node cannot compute. *cron.Client implements it.
type Zones interface {
	Survey() error
	Resurvey() error
	Uncomputable() []cron.Uncomputable
}

type subject struct {
	Config
	ofSchedules, ofTasks subjects.Last[[]subjects.Problem]

	missed      map[string]uint64              // by the id of a schedule, at the last survey
	missesAgain subjects.Last[map[string]bool] // whether that was more than at the one before
	resurveyed  time.Time
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Overview: s.overview, Metrics: putMetrics,
		Problems: s.problems, Posted: []*subjects.Kind{failing, missing, taskTrouble}, Check: s.checkZones,
		Survey: s.survey,
	}
}

func (s *subject) status(_ context.Context, st *api.Status) error {
	all, err := s.Seen()
	if err == nil {
		s.judge(all, s.ClusterTime())
	}
	st.Schedules = lists.Map(all, ScheduleDoc)
	return err
}

func (s *subject) overview(ctx context.Context, o *api.Overview) error {
	s.AwaitOwnWrites(ctx)
	all, err := s.Seen()
	troubled, tasksErr := s.Tasks.Troubled()
	hasTasks, anyErr := s.Tasks.Any()
	if err := cmp.Or(err, tasksErr, anyErr); err != nil {
		return err
	}

	now := s.ClusterTime()
	s.judge(all, now)
	s.judgeTasks(troubled, now)

	countSchedules(o, lists.Map(all, ScheduleDoc))
	first := troubled[:min(len(troubled), api.MostNamed)]
	o.TroubledTasks = api.TroubledTasks{First: lists.Map(first, ScheduledTaskDoc), Total: len(troubled)}
	o.Uses.Schedules = len(all) > 0 || hasTasks
	return nil
}

func countSchedules(o *api.Overview, all []api.Schedule) {
	o.Schedules = api.OverviewSchedules{
		Total: len(all), Failing: []string{}, PausedNames: []string{}, Missed: []string{},
	}
	for i := range all {
		if all[i].Paused {
			o.Schedules.Paused++
			if o.Schedules.Paused <= api.MostNamed {
				o.Schedules.PausedNames = append(o.Schedules.PausedNames, all[i].Name)
			}
		}
		if all[i].BackfillFrom != nil && len(o.Schedules.Missed) < api.MostNamed {
			o.Schedules.Missed = append(o.Schedules.Missed, all[i].Name)
		}
		if all[i].FailingSince == nil {
			continue
		}
		o.Schedules.FailingTotal++
		if o.Schedules.FailingTotal <= api.MostNamed {
			o.Schedules.Failing = append(o.Schedules.Failing, all[i].Name)
		}
	}
}
