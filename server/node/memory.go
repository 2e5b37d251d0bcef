package node

import (
	"context"
	"time"

	"pogod/internal/memory"
	"pogod/internal/wake"
	"pogod/server/config"
	"pogod/wshub"
)

// The hub, the tasks and the PHP processes that a node adds all take its spare memory. This file keeps them from
// counting on the same bytes: the processes leave room for the hub, and the tasks get what both leave.

// shareEvery is how often the shares are computed.
const shareEvery = 500 * time.Millisecond

// shares divides the node's memory as it is configured and used now, without added PHP processes.
func (n *node) shares() config.MemoryShares { return n.sharesWith(n.sockets.status(), 0) }

// sharesWith is shares for a caller that has the hub's status. added is config.MemoryUse.Added.
func (n *node) sharesWith(hub wshub.Status, added int64) config.MemoryShares {
	return n.current.Config().MemoryShares(config.MemoryUse{
		Limit: n.budget.Stats().Limit, HasPHP: n.build.hasPHP(), InCluster: n.cluster != nil,
		Pending: n.sockets.maxPending, Sockets: hub.Connections, Subscriptions: hub.Subscriptions, Added: added,
	})
}

// followShares keeps taskShare up to date until life ends. The tasks only load it, because they hold their lock.
func (n *node) followShares(life context.Context) {
	for wake.OnBeat(life, shareEvery) {
		if len(n.current.Config().Pools) > 0 {
			n.taskShare.Store(n.sharesWith(n.sockets.status(), n.hosts.AddedBytes()).Tasks)
		}
	}
}

// debtToSockets returns what a large change must leave free.
func (n *node) debtToSockets() memory.Debt {
	hub := n.sockets.status()
	half := n.cfg.BytesOfSockets(hub.Connections, 0) / 2 // about half is the kernel's, and half empty until a burst

	debt := memory.Debt{Sockets: hub.Connections, Burst: owedToHub(n.sharesWith(hub, 0).Hub, hub) + half}
	if half > 0 {
		debt.InKernel = memory.ThisMachine().KernelBytesInDoubt(half)
	}
	return debt
}

// reservedBytes returns how much of the free memory further PHP processes must leave.
func (n *node) reservedBytes() int64 {
	hub := n.sockets.status()
	return n.current.Config().Queue.MemoryForJobs() + owedToHub(n.sharesWith(hub, 0).Reserved, hub)
}

// owedToHub returns the part of a hub's share that it may still take. A hub that nobody uses holds back no process.
func owedToHub(share int64, hub wshub.Status) int64 {
	held := hub.Pending + hub.History + int64(hub.Unpushed)
	if hub.Connections == 0 && held == 0 {
		return 0
	}
	return max(share-held, 0)
}
