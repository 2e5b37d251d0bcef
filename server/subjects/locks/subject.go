// Package locks serves locks and values over HTTP, and says how full they are.
package locks

import (
	"context"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Store   Store
	Held    LockList
	Leases  Leases
	IsUsed  func() (bool, error) // there is a value, or a lock was ever taken
	Leaving func() bool          // the node has begun to stop
}

// Leases finds the delivery of a remote worker. *client.Remote implements it.
type Leases interface {
	Held(ctx context.Context, delivery string) (*queue.Delivery, error)
}

type subject struct {
	Config
	last subjects.Last[*api.KVStatus]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: func() []call.Handler { return (&routes{Config: cfg}).handlers() },
		Status:   s.status, Overview: s.overview, Metrics: putMetrics, Problems: s.problems, Check: s.refresh,
	}
}
