package clocks

import (
	"maps"
	"time"
)

const (
	// A clock that differs from the median by more than off is logged, and logged again when it has moved by that much.
	// It counts as right again once it is within well.
	off  = time.Second
	well = off / 2

	// settle is how long a node logs nothing after its first measurement. With two of three clocks
	// known, either may be the wrong one.
	settle = 3 * time.Second
)

// logOffsets logs which clocks are wrong, once for each change, and forgets nodes that are gone.
// The median must be known. mu is held.
func (c *Clocks) logOffsets(b *bounds, now time.Time, mono time.Duration) {
	r := c.report(b, now, mono)
	listed := make(map[string]bool, len(r.Nodes))
	for _, n := range r.Nodes {
		listed[n.ID] = true
		if known := c.nodes[n.ID]; known != nil && n.Known {
			c.logOffset(known, n)
		}
	}
	maps.DeleteFunc(c.nodes, func(id string, _ *node) bool { return !listed[id] })
}

func (c *Clocks) logOffset(known *node, n Node) {
	d := n.Offset
	was := known.logged
	switch {
	case d.Abs()-n.Error > off && (was == 0 || (d-was).Abs()-n.Error > off):
		known.logged = d
		which, round := "another node's clock", d.Round(100*time.Millisecond)
		if n.Self {
			which = "this node's clock"
		}
		if d > 0 {
			c.cfg.Log.Warn(which+" is ahead of the median of the voters' clocks: set it, and keep it right with NTP",
				"node", n.ID, "ahead", round)
		} else {
			c.cfg.Log.Warn(which+" is behind the median of the voters' clocks: set it, and keep it right with NTP",
				"node", n.ID, "behind", -round)
		}
	case was != 0 && d.Abs()+n.Error < well:
		known.logged = 0
		c.cfg.Log.Info("a node's clock is right again", "node", n.ID)
	}
}
