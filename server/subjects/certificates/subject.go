// Package certificates watches the certificates for TLS: those from files, and those of [web] domains.
package certificates

import (
	"context"
	"sync"
	"time"

	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/subjects"
	"pogod/server/web/https"
)

// Config is what the subject needs of its node.
type Config struct {
	Catalog func() Catalog              // with the configuration in effect
	CatchUp func(context.Context) error // waits until the node has the leader's state
	Current func() *config.Config       // the configuration in effect
	Domains func() []https.Status       // of this node
}

type subject struct {
	Config
	validUntil sync.Map // by file, the time.Time at which its last valid certificate expires
	files      subjects.Last[[]api.Certificate]
	probed     time.Time
	urgent     subjects.Last[[]subjects.Problem]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Metrics: putMetrics,
		Problems: s.problems, Posted: []*subjects.Kind{failed}, Probe: s.probe, Survey: s.survey,
	}
}
