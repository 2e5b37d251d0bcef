// Package configuration reloads the node's file, and says where the node differs from what is on the disk.
package configuration

import (
	"context"
	"time"

	"pogod/server/api"
	"pogod/server/config/definitions"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Setup       func(ctx context.Context, queues []string) (api.Setup, error)
	Reconfigure func(ctx context.Context, allQueues bool) (api.Reconfigured, error)

	RestartFor  func() []string // the changed keys that take effect at the next start
	Definitions Definitions
	Replaced    func() []string      // the programs on the disk that are not those that run
	Misfit      string               // what [cluster] asks for that this node is not; "": nothing
	Machine     func() []api.Finding // see doctor.OfNode
}

// Definitions compares the queues in force with this node's file. *definitions.Differences implements it.
type Definitions interface {
	Compare() *definitions.Comparison
	Problem() (text, advice string)
}

type subject struct {
	Config
	ofMachine subjects.Last[[]subjects.Problem]
	probed    time.Time
	checks    map[string]*subjects.Kind // of the machine, by their names
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg, checks: map[string]*subjects.Kind{}}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Metrics: putMetrics, Problems: s.problems, Probe: s.checkMachine,
	}
}

func (s *subject) status(_ context.Context, st *api.Status) error {
	c := s.Definitions.Compare()
	st.Defined = api.Definitions{Hash: c.InForce, Own: c.Own, Differ: len(c.Tables) > 0}
	st.Node.RestartFor = s.RestartFor()
	return nil
}
