package raftfsm

import (
	"time"

	"github.com/hashicorp/raft"
)

// A single node has nobody to wait for, and nobody to lose. But raft wakes once in each lease to check it, and the
// lease cannot be longer than the wait for the first election. So the time-outs are long, and that wait is cut short.

const singleTimeout = time.Second

// timeAsSingle sets the time-outs of a node without peers. Call electAtOnce when raft runs.
func timeAsSingle(c *raft.Config) {
	c.LeaderLeaseTimeout = singleTimeout
	c.HeartbeatTimeout = 2 * singleTimeout
	c.ElectionTimeout = 2 * singleTimeout
}

// electAtOnce lowers the heartbeat's time-out. raft then checks for a leader without waiting.
func electAtOnce(r *raft.Raft) error {
	c := r.ReloadableConfig()
	c.HeartbeatTimeout = singleTimeout
	return r.ReloadConfig(c)
}
