// Package pages shows the pages of all members, and the processes that answer this node's.
package pages

import (
	"context"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/history"
	"pogod/server/subjects"
	"pogod/server/web/traffic"
	"pogod/workers/hosts"
)

// Config is what the subject needs of its node.
type Config struct {
	Pages   Pages
	History *history.History
	Totals  func() traffic.Totals // of this node
	Views   *call.Views

	HasPHP  bool
	Hosts   func() hosts.PageStatus
	Current func() *config.Config // the configuration in effect
}

type subject struct {
	Config
	recent subjects.Last[traffic.RecentPages] // of api.RecentPagesWithin
	run    subjects.Last[[]subjects.Problem]

	stuck stuck
	hangs subjects.Last[[]subjects.Problem]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers,
		Status: func(_ context.Context, st *api.Status) error {
			st.Web = s.web()
			return nil
		},
		Report: func(r *api.Report) error {
			r.Web = s.web()
			return nil
		},
		Overview: func(ctx context.Context, o *api.Overview) error {
			o.Pages = s.askRecent(ctx)
			return nil
		},
		Metrics:  cfg.putMetrics,
		Problems: s.problems, Posted: []*subjects.Kind{manyFail, hang}, Check: s.checkHang, Survey: s.survey,
	}
}

func (s *subject) askRecent(ctx context.Context) traffic.RecentPages {
	recent := s.Pages.PagesWithin(ctx, api.RecentPagesWithin)
	s.recent.Set(recent)
	return recent
}

func (s *subject) web() api.Web {
	if !s.HasPHP || !s.Current().Web.Enabled {
		return api.Web{}
	}
	p, w := s.Hosts(), s.Current().Web
	mode := "classic"
	if w.Worker != "" {
		mode = "worker"
	}
	return api.Web{
		Mode: mode, Script: w.Worker, Processes: w.Processes, Ready: p.Ready, Busy: p.Busy, Waiting: p.Waiting,
		Requests: p.Requests, Restarts: p.Restarts, Crashes: p.Crashes, FailedStarts: p.Failed,
		LastError: p.LastError, LastErrorAt: api.TimeOrNil(p.LastErrorAt),
		MaxProcesses: w.Most(), CurrentProcesses: p.Ready, Failures: &p.Failures,
	}
}
