package cluster

import (
	"errors"
	"fmt"
	"slices"
	"sync"

	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// dialSeed looks for a member at an address until Close. The node that answers there is not known
// in advance, and may change.
func (c *Cluster) dialSeed(address string) {
	node, logged := "", false
	for pause := minPause; c.ctx.Err() == nil; pause = min(2*pause, maxPause) {
		if node == "" || c.connTo(node) == nil {
			k, err := c.dial(address, "", identity.ProtoPeer, dialFor)
			c.noteForeign(address, err)
			up := false
			if err == nil {
				node = k.node
				up, err = c.run(k, true)
			}
			switch {
			case errors.Is(err, errSelf):
				return // the address stays this node's own
			case up:
				pause, logged = minPause, false
			case !logged && !errors.Is(err, errSecond) && c.ctx.Err() == nil:
				logged = true
				c.cfg.Log.Info("no member can be reached at an address of [cluster] join",
					"address", address, "reason", err)
			}
		}
		c.pause(pause, nil)
	}
}

// noteForeign remembers whether the last dial of a seed has met another cluster.
func (c *Cluster) noteForeign(address string, err error) {
	if !errors.Is(err, identity.ErrOtherCluster) {
		c.foreign.Delete(address)
	} else if _, known := c.foreign.Swap(address, true); !known {
		c.cfg.Log.Warn(c.Split().Error())
	}
}

// Split returns an error that says what to do if [cluster] join leads to another cluster.
func (c *Cluster) Split() error {
	for _, address := range c.cfg.Seeds {
		if _, is := c.foreign.Load(address); is {
			return fmt.Errorf("the node at %s of [cluster] join is in another cluster, so the two share no jobs, and "+
				"both run their schedules. Let the wrong one finish its jobs, and give it an empty data directory", address)
		}
	}
	return nil
}

// searchNames dials every address behind the names of [cluster] join while a member is missing, until Close. dialSeed
// reaches only the first, and all nodes may have moved at once.
func (c *Cluster) searchNames() {
	var inUse sync.Map // by address
	for len(c.cfg.Seeds) > 0 && c.ctx.Err() == nil {
		if c.leaderNow() == "" || slices.ContainsFunc(c.Members(), func(m Member) bool { return m.Voter && !m.Up }) {
			addresses, _ := forming.Resolve(c.ctx, c.cfg.Seeds) // dialSeed logs the errors
			for _, address := range slices.DeleteFunc(addresses, c.isCovered) {
				if _, used := inUse.LoadOrStore(address, true); used {
					continue
				}
				c.spawn(func() { // ended with the connection
					defer inUse.Delete(address)
					if k, err := c.dial(address, "", identity.ProtoPeer, dialFor); err == nil {
						_, _ = c.run(k, true)
					}
				})
			}
		}
		c.pause(maxPause, nil)
	}
}

// isCovered reports whether searchNames need not dial an address.
func (c *Cluster) isCovered(address string) bool {
	return address == c.cfg.Advertise || slices.Contains(c.cfg.Seeds, address) ||
		slices.ContainsFunc(c.connections(), func(pc *peerConn) bool { return pc.k.RemoteAddr().String() == address })
}
