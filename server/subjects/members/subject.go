// Package members shows and changes the members of the cluster, and watches their connections, states and clocks.
package members

import (
	"context"
	"log/slog"
	"time"

	"pogod/internal/recent"
	"pogod/raftfsm/leader"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/subjects"
	"pogod/server/survey"
)

// Config is what the subject needs of its node.
type Config struct {
	Cluster  Cluster // nil on a single node
	Members  *survey.Members
	IsMember func(id string) bool
	Nodes    func(context.Context) []api.NodeView // asks them for their reports
	Views    *call.Views

	Indexes     func() (applied, committed uint64)
	Level       func() uint64          // of the cluster's features
	AgreedLevel uint64                 // up to which this node lets it rise
	SettledIn   func() error           // what this member still lacks
	Comparison  func() *api.Comparison // the last; nil before the first

	Clock      func() api.Clock
	ResetClock func(context.Context) (leader.Reset, error)
	Log        *slog.Logger
}

type subject struct {
	Config
	reports recent.Cache[struct{}, []api.NodeView]
	asked   subjects.Last[answers]

	heads []uint64              // the highest applied index at each of the last checks, the oldest first
	due   subjects.Last[uint64] // what all members should have applied by now

	comparisonAt subjects.Last[time.Time] // the cluster time of the last survey
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	s := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: s.handlers, Status: s.status, Overview: s.overview, Metrics: Metrics,
		Problems: s.problems, Posted: []*subjects.Kind{down, behind, differs}, Check: s.noteHead,
		Survey: func(_ context.Context, r subjects.Round) error {
			s.comparisonAt.Set(r.Now)
			return nil
		},
	}
}
