package cluster

import (
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm/leader"
)

// repeatAfter is how long credits wait that tell the leader only of a later entry. A node counts after every entry, and
// each frame wakes both sides.
const repeatAfter = 20 * time.Millisecond

// offers is what the leader has been sent. thisNode.mu guards it.
type offers struct {
	to     *peerConn // nil: the leader may have other credits than last
	last   leader.Credits
	repeat bool // a timer runs for repeatOffer
}

// Offer sends this node's credits to the leader. They may get lost; LeaderChanged asks for new
// ones. If a batch follows, the credits travel with it, so that the leader has them before it
// assigns the batch's jobs.
func (f *Forwarder) Offer(cr leader.Credits) {
	if !f.services.features().Follows(command.CreditsAhead) {
		cr.Workers = slices.Clone(cr.Workers)
		for i := range cr.Workers {
			cr.Workers[i].Ahead, cr.Workers[i].Batches = 0, false
		}
	}

	f.offering.Lock()
	defer f.offering.Unlock()
	f.mu.Lock()
	local, pc, _ := f.routeLocked()
	o := &f.offers
	known := pc != nil && o.to == pc && o.last.Same(&cr)
	f.credits, o.to, o.last = nil, pc, cr
	switch {
	case cr.Follows && !local:
		f.credits, o.to = &cr, nil
	case known && !o.repeat:
		o.repeat = true
		f.clock.AfterFunc(repeatAfter, f.repeatOffer)
	}
	f.mu.Unlock()

	switch {
	case local:
		f.services.Leader.Offer(cr)
	case pc != nil && !cr.Follows && !known:
		pc.offer(cr)
	}
}

func (pc *peerConn) offer(cr leader.Credits) { pc.post(appendCredits(newFrame(opOffer, 256), cr), 0) }

// repeatOffer sends the last credits. A new leader ignores those from before its first entry.
func (f *Forwarder) repeatOffer() {
	f.offering.Lock()
	defer f.offering.Unlock()
	f.mu.Lock()
	o := f.offers
	f.offers.repeat = false
	f.mu.Unlock()

	if o.to != nil {
		o.to.offer(o.last)
	}
}
