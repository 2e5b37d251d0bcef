// Package queues shows, limits and watches the queues. Package jobs has what is in them.
package queues

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"pogod/internal/recent"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Client      Client
	Status      QueueStatus
	RemoveBench func(ctx context.Context, name string) error
	Unserved    func() []string
	Restored    func() (advice string) // how to end the pause after a restore; "": there is none
	Views       *call.Views

	Vitals     func() ([]queue.Vitals, error)
	Counter    func() uint64 // the state's
	IsParked   func(name string) bool
	History    *history.History
	NameTotals func() []history.NameTotal // nil without [admin] metrics_by_name

	Ready   func() error
	Leading func() bool
	Log     *slog.Logger
}

type subject struct {
	Config
	seen     recent.Cache[struct{}, *seenQueues]
	readings atomic.Uint64                       // how many seen has had
	largest  recent.Cache[string, api.GroupList] // by queue

	ofCounts, ofHistory subjects.Last[[]subjects.Problem]
	laggedAt            subjects.Last[time.Time] // of the last status that did
	asideSince          subjects.Last[map[pausedName]time.Time]
	memory              memory
	expired             map[string]uint64 // how many jobs had expired, by queue; nil before the first count
	counted             time.Time
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Overview: s.overview, Metrics: cfg.putMetrics,
		Problems: s.problems, Posted: []*subjects.Kind{longWait, manyFail}, Check: s.count, Survey: s.survey,
	}
}
