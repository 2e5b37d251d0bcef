package workers

import (
	"time"
)

// While the configuration changes, old and new hosts both have runners. So the node first configures
// Runners and Dispatch with the old and the new entries together, then replaces the hosts, and then
// configures the new entries alone.

// settings of Runners, which change together.
type settings struct {
	workers   []Worker
	killGrace time.Duration
}

// Configure replaces Config.Workers and KillGrace. Runners of a worker that is gone end their
// attempts and get no more jobs.
func (rs *Runners) Configure(workers []Worker, killGrace time.Duration) {
	rs.set.Store(&settings{workers, killGrace})
	rs.dismissWaiting()
}

func (rs *Runners) workers() []Worker { return rs.set.Load().workers }
