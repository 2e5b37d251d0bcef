// Package deliveries gives jobs to remote workers, takes their outcomes, and shows those workers.
package deliveries

import (
	"context"
	"log/slog"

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
	return []call.Handler{
		call.WithBody(api.PollOffer, s.poll),
		call.WithPayloads(api.AcceptOffer, s.accept, func(d *api.Delivery) []*string { return []*string{&d.Payload} }),
		call.Answer(api.DeclineOffer, s.decline),
		call.WithPayloads(api.RefillTray, s.refill, payloadsOfRefill),

		call.WithPayloads(api.AckDelivery, s.serveAck, payloadOfAck),
		call.WithBody(api.ReleaseDelivery, s.release),
		call.WithBody(api.FailDelivery, s.fail),
		call.WithBody(api.PostponeDelivery, s.postpone),
		call.WithBody(api.TouchDelivery, s.touch),
		call.WithBody(api.ReportDelivery, s.report),
		call.WithBody(api.FreeJob, s.free),

		call.Answer(api.ListSteps, s.listSteps),
		call.WithReader(api.KeepStep, readStep, s.keepStep),
		call.WithBody(api.SleepDelivery, s.sleep),
		call.WithBody(api.AwaitSignal, s.awaitSignal),
		call.WithReader(api.PushChildren, readFanOut, s.pushChildren),
		call.Answer(api.GetOffspring, s.offspring),
		call.WithBody(api.AwaitChildren, s.awaitChildren),

		call.Encoded(api.ListRemoteWorkers, s.listWorkers),
		call.Answer(api.GetRollout, s.rollout),
	}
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
