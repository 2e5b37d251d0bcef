// Package jobs takes pushes, and lets operators find, retry and delete jobs.
package jobs

import (
	"context"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Client      Client
	Searcher    Searcher
	Handles     Handles
	Laravel     Laravel
	Parents     Parents
	Running     Running
	Queues      Queues
	Deployments Deployments

	History *history.History
	Views   *call.Views
	Leaving func() bool // the node has begun to stop
}

// Client is what the handlers need of client.Client.
type Client interface {
	PushWith(ctx context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error)
	PushMany(ctx context.Context, name string, payloads [][]byte, o client.PushOptions) (client.Pushed, error)
	Signal(ctx context.Context, name string, signal client.Signal) (client.Signalled, error)

	Follow(ctx context.Context, name, id string) (*queue.Job, *queue.Trail, error)
	Job(ctx context.Context, name, id string) (*queue.Job, error)
	List(
		ctx context.Context, name string, which search.Selection, after queue.Position, limit int,
	) (jobs []*queue.Job, next queue.Position, err error)
	Count(ctx context.Context, name string, which search.Selection) (uint64, error)
	FailedReasons(ctx context.Context, name string, f queue.Filter, now time.Time) ([]search.ReasonGroup, error)

	RunVersion(ctx context.Context, name, id, version string, timesOut bool) (uint64, error)
	DeleteVersion(ctx context.Context, name, id, version string) (running bool, err error)
	DeleteThose(ctx context.Context, name string, which ...search.Selection) (uint64, error)
	Clear(ctx context.Context, name string) (uint64, error)
	ForgetFailed(ctx context.Context, name, id string) (uint64, error)
	PurgeFailed(ctx context.Context, name string) (uint64, error)

	RetryAll(ctx context.Context, name string, f queue.Filter) (uint64, error)
	RetryFailed(ctx context.Context, name, id string) (command.JobID, error)
	Restart(ctx context.Context, name, id string) (command.JobID, error)
	Rerun(ctx context.Context, name, id string) (command.JobID, error)
	Correct(ctx context.Context, name, id string, payload []byte) (command.JobID, error)
	CorrectFromStart(ctx context.Context, name, id string, payload []byte) (command.JobID, error)
	RetryThese(ctx context.Context, name string, ids []command.JobID) (n, skipped uint64, err error)
}

// Parents is what the handlers need of client.Parents.
type Parents interface {
	Children(ctx context.Context, queue, job, name string) (*queue.Family, []queue.Child, error)
}

// Queues is what the handlers need of queues.Stats.
type Queues interface {
	QueuesAsConfigured(ctx context.Context, name string) ([]api.Queue, error)
}

// Deployments is what the handlers need of survey.RemoteWorkers.
type Deployments interface {
	WereActiveSince(ctx context.Context, since time.Time) bool
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	filters := filters{cfg.History, cfg.Deployments}
	return subjects.Subject{Handlers: func() []call.Handler {
		return slices.Concat(
			(&jobs{cfg, filters}).handlers(),
			(&handles{jobs: cfg.Handles, leaving: cfg.Leaving}).handlers(),
			laravelFailed{cfg.Laravel}.handlers(),
			searches{cfg.Searcher, cfg.Queues, filters, cfg.Views}.handlers(),
		)
	}}
}
