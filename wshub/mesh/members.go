package mesh

import (
	"maps"

	"pogod/wshub"
)

// Who is subscribed on all nodes. The caller of each method here holds the channel's lock.

func (c *channel) TellOwnCount() { c.toHome(c.ownCount()) }

// Recount must run after the number of subscribers has changed, here or at a follower.
func (c *channel) Recount() {
	c.NoteCount()
	if c.home {
		c.app.mesh.ledger.note(c, "", c.total() > 0)
	}
}

// total returns, at the home, the number of subscribers on all nodes. It may lag, except in whether it is 0.
func (c *channel) total() int {
	n := c.Subscribers()
	for _, f := range c.followers {
		n += f.subscribers
	}
	return n
}

// TellCount sends a follower's count to the home, and the home's total to all.
func (c *channel) TellCount() {
	if !c.home {
		c.toHome(c.ownCount())
		return
	}

	total := c.total()
	if total > 0 {
		c.TellTotal(total)
		c.toFollowers(&packet{verb: sayTotal, subscribers: uint64(total)})
	}
	c.ReportTotal(total)
}

func (c *channel) TellOwnMember(m *wshub.Member, info []byte) {
	m.Listed = !c.home // only the home knows when it has left all nodes
	c.toHome(packet{verb: sayOwn, user: m.ID(), body: info, present: m.Here()})
}

func (c *channel) TellMember(m *wshub.Member, info []byte) {
	if c.home {
		c.toFollowers(&packet{verb: sayMember, user: m.ID(), body: info, present: m.Present()})
		c.app.mesh.ledger.note(c, m.ID(), m.Present())
	}
}

// setListed applies the home's list of members.
func (c *channel) setListed(list []packet) {
	ids := make(map[string]bool, len(list))
	for _, k := range list {
		ids[k.user] = true
		c.ChangeMember(k.user, k.body, func(m *wshub.Member) { m.List(k.body) })
	}
	for id := range c.Members() {
		c.ChangeMember(id, nil, func(m *wshub.Member) { m.Listed = ids[id] })
	}
}

// setMembersOf applies a follower's list of its own members.
func (c *channel) setMembersOf(f *follower, list []packet) {
	gone := maps.Clone(f.members)
	for _, k := range list {
		delete(gone, k.user)
		c.setMemberOf(f, k.user, k.body, true)
	}
	for id := range gone {
		c.setMemberOf(f, id, nil, false)
	}
}

func (c *channel) setMemberOf(f *follower, id string, info []byte, present bool) {
	switch {
	case f.members[id] == present:
	case present:
		if f.members == nil {
			f.members = map[string]bool{}
		}
		f.members[id] = true
		c.ChangeMember(id, info, func(m *wshub.Member) { m.Nodes++ })
	default:
		delete(f.members, id)
		c.ChangeMember(id, nil, func(m *wshub.Member) { m.Nodes-- })
	}
}

// digest hashes the members. A follower and its home get the same result if they agree on who is a member, and on
// which members have sockets on the follower.
func (c *channel) digest(ofFollower func(*wshub.Member) bool) (sum uint64) {
	for id, m := range c.Members() {
		if ofFollower(m) {
			sum += hashOf(1, id)
		} else {
			sum += hashOf(0, id)
		}
	}
	return sum
}
