// Package deliveries gives jobs to remote workers, takes their outcomes, and shows those workers.
package deliveries

import (
	"context"
	"log/slog"
	"slices"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Polls       Polls
	Leases      Leases
	Steps       Steps
	Parents     Parents
	Supervisors Supervisors
	Deployments Deployments

	RemoteWorkers  func(context.Context) (*api.RemoteWorkerList, error) // all of the cluster
	Held           func() []queue.Delivery                              // by them
	AwaitOwnWrites func(context.Context)                                // for a moment at most
	Views          *call.Views
	Log            *slog.Logger
}

// Supervisors is what the handlers need of supervisors.Registry.
type Supervisors interface {
	BeginAccept(worker string) (end func())
}

type subject struct {
	Config
	silences silences
	found    subjects.Last[[]subjects.Problem]
}

// New returns the subject. Its status may wait a moment for other members, so it comes before all that would age.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Overview: s.overview, Metrics: putMetrics,
		Problems: s.found.Get, Posted: []*subjects.Kind{jobSilent}, Survey: s.survey,
	}
}

func (s *subject) handlers() []call.Handler {
	return slices.Concat(
		offers{s.Polls, s.Leases, s.Supervisors}.handlers(),
		deliveries{s.Polls, s.Leases, s.Supervisors, s.Log}.handlers(),
		trays{s.Polls, s.Leases}.handlers(),
		steps{s.Leases, s.Steps}.handlers(),
		children{s.Leases, s.Parents}.handlers(),
		remoteWorkers{s.remoteWorkers, s.Views}.handlers(),
		rollouts{s.Deployments}.handlers(),
	)
}

func (s *subject) remoteWorkers(ctx context.Context) (*api.RemoteWorkerList, error) {
	s.AwaitOwnWrites(ctx)
	return s.RemoteWorkers(ctx)
}

// mostInStatus is how many remote workers a status lists.
const mostInStatus = 20

func (s *subject) status(ctx context.Context, st *api.Status) error {
	all, err := s.RemoteWorkers(ctx)
	if err == nil {
		st.RemoteWorkers = all.Page(0, mostInStatus)
	}
	return err
}

func (s *subject) overview(ctx context.Context, o *api.Overview) error {
	all, err := s.remoteWorkers(ctx)
	if err == nil {
		o.RemoteWorkers = all.RemoteCounts
	}
	return err
}
