// Package processes shows the node's PHP hosts, their workers and pools, and its daemons.
package processes

import (
	"context"
	"time"

	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/history"
	"pogod/server/subjects"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

// Config is what the subject needs of its node.
type Config struct {
	HasPHP  bool
	Current func() *config.Config // the configuration in effect
	Hosts   Hosts
	Runners Runners
	Tasks   func() []tasks.TaskPoolStatus
	Times   *Times
	History *history.History

	Daemons func() []daemons.Status
	// OthersDaemons returns, by the name of a daemon, the other nodes on which it is failing.
	OthersDaemons func(context.Context) map[string][]string
	Name          func() string // of this node
	Stopping      func() bool   // a stop has begun

	Reload     func(context.Context) error
	ReloadNode func(ctx context.Context, node string) error // nil on a single node
}

// Hosts are the node's PHP hosts. *hosts.Hosts implements it.
type Hosts interface {
	Status() []hosts.HostStatus
	Pages() hosts.PageStatus
	ReloadError() string
}

// Runners are the node's workers. *workers.Runners implements it.
type Runners interface {
	Status() []workers.WorkerStatus
	Activities() []workers.Activity
}

type subject struct {
	Config
	idleSince     map[string]time.Time    // by worker: since when it has no process that works or waits
	stalled       subjects.Last[[]string] // the workers that do nothing
	othersDaemons subjects.Last[map[string][]string]
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	ps := &subject{Config: cfg}
	return subjects.Subject{
		Handlers: ps.handlers, Status: ps.status, Report: ps.report, Metrics: putMetrics,
		Problems: ps.problems, Posted: []*subjects.Kind{daemonFails, workerFails, poolFails}, Check: ps.findStalled,
		Survey: func(ctx context.Context, _ subjects.Round) error {
			ps.othersDaemons.Set(cfg.OthersDaemons(ctx))
			return nil
		},
	}
}

func (ps *subject) status(_ context.Context, st *api.Status) error {
	st.Workers, st.Pools, st.Daemons, st.PHP = ps.workers(), ps.pools(), ps.daemons(), ps.php()
	st.Times = ps.Times.doc()
	return nil
}

func (ps *subject) report(r *api.Report) error {
	r.Workers, r.Pools, r.Daemons = ps.workerReports(), ps.pools(), ps.daemons()
	r.Processes = countProcesses(r.Workers)
	return nil
}
