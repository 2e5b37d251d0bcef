package processes

import (
	"slices"

	"pogod/server/config"
	"pogod/workers"
	"pogod/workers/tasks"
)

// Pools gives the running workers and pools a new configuration.
type Pools struct {
	Plan    *Plan
	Runners *workers.Runners
	Tasks   *tasks.Dispatch
}

// Configure leaves only the workers and pools of cfg.
func (p Pools) Configure(cfg *config.Config) {
	p.Runners.Configure(p.Plan.Workers(cfg), cfg.PHP.KillGrace)
	p.Tasks.Configure(p.Plan.TaskPools(cfg), cfg.PHP.KillGrace)
}

// ConfigureBoth keeps the workers and pools of before as they are, and adds those that only next has.
func (p Pools) ConfigureBoth(before, next *config.Config) {
	p.Runners.Configure(both(p.Plan.Workers(before), p.Plan.Workers(next), workerName), before.PHP.KillGrace)
	p.Tasks.Configure(both(p.Plan.TaskPools(before), p.Plan.TaskPools(next), taskPoolName), before.PHP.KillGrace)
}

func workerName(p workers.Worker) string   { return p.Name }
func taskPoolName(p tasks.TaskPool) string { return p.Name }

// both returns the pools in before, and the pools that after adds.
func both[P any](before, after []P, name func(P) string) []P {
	all := slices.Clone(before)
	for _, p := range after {
		if !slices.ContainsFunc(before, func(old P) bool { return name(old) == name(p) }) {
			all = append(all, p)
		}
	}
	return all
}
