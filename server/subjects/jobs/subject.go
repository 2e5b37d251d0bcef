// Package jobs takes pushes, and lets operators find, retry and delete jobs.
package jobs

import (
	"context"
	"slices"
	"time"

	"pogod/queue"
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
	pushClient
	jobClient
	retryClient
	familyClient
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
			pushes{cfg.Client}.handlers(),
			jobs{cfg.Client, filters}.handlers(),
			runningJobs{cfg.Client, cfg.Running}.handlers(),
			(&handles{jobs: cfg.Handles, leaving: cfg.Leaving}).handlers(),
			failedJobs{cfg.Client, filters}.handlers(),
			laravelFailed{cfg.Laravel}.handlers(),
			retries{cfg.Client, filters}.handlers(),
			searches{cfg.Searcher, cfg.Queues, filters, cfg.Views}.handlers(),
			families{cfg.Client, cfg.Parents}.handlers(),
		)
	}}
}
