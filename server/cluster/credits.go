package cluster

import (
	"time"

	"pogod/raftfsm/leader"
)

// repeatAfter is how long credits wait that tell the leader only of a later entry. A node counts after every entry, and
// each frame wakes both sides.
const repeatAfter = 20 * time.Millisecond

// sentCredits is what the leader has been sent. thisNode.mu guards it.
type sentCredits struct {
	to     *peerConn // nil: the leader may have other credits than last
	last   leader.Credits
	repeat bool // a timer runs for repeatCredits
}

// SetCredits sends this node's credits to the leader. They may get lost; LeaderChanged asks for new
// ones. If a batch follows, the credits travel with it, so that the leader has them before it
// assigns the batch's jobs.
func (f *Forwarder) SetCredits(cr leader.Credits) {
	f.crediting.Lock()
	defer f.crediting.Unlock()
	f.mu.Lock()
	local, pc, _ := f.routeLocked()
	sent := &f.sent
	known := pc != nil && sent.to == pc && sent.last.Same(&cr)
	f.credits = nil
	sent.to = pc
	sent.last = cr
	switch {
	case cr.Follows && !local:
		f.credits, sent.to = &cr, nil
	case known && !sent.repeat:
		sent.repeat = true
		f.clock.AfterFunc(repeatAfter, f.repeatCredits)
	}
	f.mu.Unlock()

	switch {
	case local:
		f.services.Leader.SetCredits(cr)
	case pc != nil && !cr.Follows && !known:
		pc.postCredits(cr)
	}
}

func (pc *peerConn) postCredits(cr leader.Credits) {
	pc.post(appendCredits(newFrame(opOffer, 256), cr), 0)
}

// repeatCredits sends the last credits. A new leader ignores those from before its first entry.
func (f *Forwarder) repeatCredits() {
	f.crediting.Lock()
	defer f.crediting.Unlock()
	f.mu.Lock()
	sent := f.sent
	f.sent.repeat = false
	f.mu.Unlock()

	if sent.to != nil {
		sent.to.postCredits(sent.last)
	}
}
