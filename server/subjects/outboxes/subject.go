package outboxes

import (
	"context"
	"time"

	"pogod/server/api"
	"pogod/server/metrics"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Calls    OutboxCalls
	Outboxes Outboxes
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	var found subjects.Last[[]subjects.Problem]
	judge := func() { found.Set(problems(cfg.Outboxes.Last())) }
	return subjects.Subject{
		Handlers: outboxRoutes{cfg.Calls, cfg.Outboxes}.handlers,
		Overview: func(_ context.Context, o *api.Overview) error {
			o.Outboxes = cfg.Outboxes.Last().First(api.MostNamed)
			return nil
		},
		Metrics:  func(s metrics.Sink, _ *api.Status) { putOutboxes(s, cfg.Outboxes.Last()) },
		Problems: found.Get,
		Posted:   []*subjects.Kind{trouble},
		Check: func(ctx context.Context, _ time.Time) {
			_, _ = cfg.Outboxes.List(ctx) // after an error, Last has the earlier reports
			judge()
		},
		Survey: func(context.Context, subjects.Round) error {
			judge()
			return nil
		},
	}
}
