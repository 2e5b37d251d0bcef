package survey

import (
	"time"

	"pogod/raftfsm/clocks"
	"pogod/server/api"
)

// Time shows cluster time beside the clocks of the nodes.
type Time struct {
	LastEntry func() int64 // its time, in unix milliseconds
	Report    func() clocks.Report
}

// Clock reports cluster time and the nodes' clocks, as this node knows them.
func (t Time) Clock() api.Clock {
	last := t.LastEntry()
	r := t.Report()
	var doc api.Clock
	at := time.UnixMilli(last).UTC()
	if r.Known {
		median := r.Median.UTC()
		doc.Median = &median
		if ahead := at.Sub(median); ahead > 0 {
			doc.AheadMS = ahead.Milliseconds()
		} else {
			at = median // the time that a new entry would get
		}
	}
	if last > 0 || r.Known {
		doc.Time = &at
	}

	for _, k := range r.Nodes {
		c := api.NodeClock{Node: k.ID, Self: k.Self, Voter: k.Voter}
		if k.Known {
			c.AgeMS = new(k.Age.Milliseconds())
			if r.Known {
				c.OffsetMS, c.ErrorMS = new(api.Milliseconds(k.Offset)), api.Milliseconds(k.Error)
			}
		}
		doc.Nodes = append(doc.Nodes, c)
	}
	return doc
}

// Now returns cluster time, or this machine's while that is not known.
func (t Time) Now() time.Time {
	if at := t.Clock().Time; at != nil {
		return *at
	}
	return time.Now()
}
