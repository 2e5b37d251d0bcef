package node

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/admin"
	"pogod/internal/command"
	"pogod/raftfsm/leader"
)

// farAhead is how far cluster time may be ahead of the clocks before the node warns: a clock was wrong, and time would
// run at half speed for hours.
const farAhead = time.Hour

// voters are the ids of the members that vote.
func (n *node) voters() []string {
	f := n.group.Raft.GetConfiguration()
	if f.Error() != nil {
		return nil
	}
	var ids []string
	for _, s := range f.Configuration().Servers {
		if s.Suffrage == raft.Voter {
			ids = append(ids, string(s.ID))
		}
	}
	return ids
}

// clock is how cluster time and the clocks stand, as this node knows it.
func (n *node) clock() admin.Clock {
	_, last := n.group.FSM.NextTick()
	r := n.clocks.Report()
	var doc admin.Clock
	at := time.UnixMilli(last).UTC()
	if r.Known {
		median := r.Median.UTC()
		doc.Median = &median
		if ahead := at.Sub(median); ahead > 0 {
			doc.AheadMS = ahead.Milliseconds()
		} else {
			at = median // the stamp of an entry of now
		}
	}
	if last > 0 || r.Known {
		doc.Time = &at
	}

	for _, k := range r.Nodes {
		c := admin.NodeClock{Node: k.ID, Self: k.Self, Voter: k.Voter}
		if k.Known {
			c.AgeMS = new(k.Age.Milliseconds())
			if r.Known {
				c.OffsetMS, c.ErrorMS = new(milliseconds(k.Offset)), milliseconds(k.Error)
			}
		}
		doc.Nodes = append(doc.Nodes, c)
	}
	return doc
}

const (
	noteAhead = `cluster time is %s ahead of the clocks and goes on at half speed until they have caught up; ` +
		`"pogod cluster clock --reset" sets it back`
	noteCertificate = "the certificate of this node, which ends at %s, cannot be taken from its files or renewed: %v"
	noteLevel       = "this node's pogod knows feature level %d, " +
		"and the cluster has %d until all members are up and know it: what is newer is held back"
	noteClock = "the clock of %s is %s the median of the voters' clocks: set it, and keep it right with NTP"
)

// notes are what is wrong with a node that serves all the same.
func (n *node) notes() []string {
	all := append(n.diskNotes(), n.lasting()...)
	if differs := n.noteDiffers(); differs != "" {
		all = append(all, differs)
	}
	if n.cluster != nil {
		if expires, err := n.cluster.Certificate(); err != nil {
			all = append(all, fmt.Sprintf(noteCertificate, expires.UTC().Format(time.RFC3339), err))
		}
	}
	if level := n.group.FSM.Level(); level < command.MaxLevel() {
		all = append(all, fmt.Sprintf(noteLevel, command.MaxLevel(), level))
	}

	c := n.clock()
	if ahead := aheadNote(c); ahead != "" {
		all = append(all, ahead)
	}
	for _, k := range c.Nodes {
		if k.OffsetMS == nil {
			continue
		}
		off, which, direction := time.Duration(*k.OffsetMS*float64(time.Millisecond)), "node "+k.Node, "ahead of"
		if off.Abs()-time.Duration(k.ErrorMS*float64(time.Millisecond)) <= admin.ClockOff {
			continue
		}
		if k.Self {
			which = "this node"
		}
		if off < 0 {
			direction = "behind"
		}
		all = append(all, fmt.Sprintf(noteClock, which, off.Abs().Round(100*time.Millisecond).String()+" "+direction))
	}
	return all
}

// aheadNote says that cluster time is far ahead of the clocks; "" while it is not.
func aheadNote(c admin.Clock) string {
	if ahead := time.Duration(c.AheadMS) * time.Millisecond; ahead > farAhead {
		return fmt.Sprintf(noteAhead, ahead.Round(time.Second))
	}
	return ""
}

// Clock implements admin.Service.
func (s source) Clock() admin.Clock { return s.n.clock() }

// ResetClock implements admin.Service.
func (s source) ResetClock(ctx context.Context) (leader.Reset, error) {
	return s.n.toLeader.ResetTime(ctx)
}

// Notes implements admin.Service.
func (s source) Notes() []string { return s.n.notes() }
