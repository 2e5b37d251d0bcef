package node

import (
	"context"

	"pogod/server/config"
	"pogod/server/history"
	"pogod/server/node/processes"
	"pogod/server/node/reload"
)

// connectReloads makes the reloader, and gives it the parts that a reload changes.
func (n *node) connectReloads(plan *processes.Plan) {
	n.reloader = reload.New(reload.Config{
		Read: n.reread, Current: n.current, Lock: &n.reloadLock, Gate: &n.admin.gate, Log: n.log,
		HasPHP: n.build.hasPHP(), Hosts: n.hosts,
		Pools: processes.Pools{Plan: plan, Runners: n.runners, Tasks: n.tasks},
		Prepare: func(ctx context.Context, next *config.Config) (reload.Standby, error) {
			return n.hosts.Prepare(ctx, plan.Sets(next), next.PHP.Fork)
		},
		Define: func(next *config.Config, allQueues bool) reload.Definitions {
			return n.proposals.Reload(next, allQueues)
		},
		Apply: func(next *config.Config) {
			n.logging.set(next.Node.LogLevel, next.Node.LogFormat)
			n.proposer.SetTimeout(next.Node.PushTimeout)
			n.space.SetFloor(next.Node.MinFreeBytes)
		},
		Switched: func() {
			n.runners.Reconsider()
			if n.web.keeper != nil {
				n.web.keeper.Reloaded()
			}
		},
		Reloaded: func() {
			n.daemons.Reload()
			n.history.History.Pages.Reloaded(n.hosts.Generation())
			n.history.History.Mark(history.Reload)
		},
	})
}
