package cluster

import (
	"fmt"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

// ownLevel is the feature level that this node agrees to. Config.HoldLevel cannot take back a level that was reached.
func (c *Cluster) ownLevel() uint64 {
	if hold := c.cfg.HoldLevel; hold > 0 {
		return min(max(hold, c.services.Level()), command.MaxLevel())
	}
	return command.MaxLevel()
}

// features returns what the cluster may use now.
func (c *Cluster) features() *command.Features { return command.At(c.services.Level()) }

// checkLevel returns an error if a node with that feature level cannot be a member. Such a node
// would stop at the first command that it does not know.
func (c *Cluster) checkLevel(level uint64) error {
	if level >= c.services.Level() {
		return nil
	}
	return fmt.Errorf("its pogod knows feature level %d and the cluster has level %d: "+
		"run the newer pogod there, as on the other nodes", level, c.services.Level())
}

// raise lifts the cluster's feature level to the highest that all members know, voters or not. It does nothing while a
// member is not connected.
func (c *Cluster) raise(servers []raft.Server) {
	all := c.ownLevel()
	c.mu.Lock()
	for _, s := range servers {
		if id := string(s.ID); id != c.cfg.Identity.Node {
			p := c.peers[id]
			if p == nil || p.conn == nil {
				all = 0
				break
			}
			all = min(all, p.conn.level)
		}
	}
	c.mu.Unlock()

	if all <= c.services.Level() {
		return
	}
	if err := c.services.Raise(all); err != nil {
		c.cfg.Log.Debug("the feature level was not raised", "to", all, "error", err)
		return
	}
	c.cfg.Log.Info("feature level raised: all members know it", "level", all)
}
