package status

import (
	"fmt"
	"time"

	"pogod/raftfsm/clocks"
	"pogod/server/api"
)

// farAhead is how far cluster time may be ahead of the clocks before the node warns: a clock was wrong, and time would
// run at half speed for hours.
const farAhead = time.Hour

// Time shows cluster time beside the clocks of the nodes.
type Time struct {
	State  State
	Report func() clocks.Report
}

// Clock reports cluster time and the nodes' clocks, as this node knows them.
func (t Time) Clock() api.Clock {
	_, last := t.State.NextTick()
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
				c.OffsetMS, c.ErrorMS = new(milliseconds(k.Offset)), milliseconds(k.Error)
			}
		}
		doc.Nodes = append(doc.Nodes, c)
	}
	return doc
}

const (
	noteAhead = `cluster time is %s ahead of the clocks and runs at half speed until they catch up; ` +
		`"pogod cluster clock --reset" sets it back`
	noteClock = "the clock of %s is %s the median of the voters' clocks: set it, and keep it right with NTP"
)

// clockNotes name the clocks that are wrong.
func clockNotes(c api.Clock) (all []string) {
	for _, k := range c.Nodes {
		if k.OffsetMS == nil {
			continue
		}
		off := time.Duration(*k.OffsetMS * float64(time.Millisecond))
		uncertain := time.Duration(k.ErrorMS * float64(time.Millisecond))
		if off.Abs()-uncertain <= api.ClockOff {
			continue
		}

		which, direction := "node "+k.Node, "ahead of"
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
func aheadNote(c api.Clock) string {
	if ahead := time.Duration(c.AheadMS) * time.Millisecond; ahead > farAhead {
		return fmt.Sprintf(noteAhead, ahead.Round(time.Second))
	}
	return ""
}
