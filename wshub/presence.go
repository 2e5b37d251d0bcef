package wshub

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
)

const (
	// DefaultMaxMembers is how many users a presence channel has at most, unless its App sets a limit.
	DefaultMaxMembers = 1000
	// maxMember limits the channel_data of one user, in bytes.
	maxMember = 8 << 10
	// maxUser is the longest id of a user, in bytes.
	maxUser = 128
)

// member is a user on a presence channel. It is present while any of the last three fields says so.
type member struct {
	id      string
	info    json.RawMessage // user_info; nil: none
	sockets int32           // on this node
	nodes   int16           // at the home: the followers that have it
	listed  bool            // at a follower: the home has it
}

func (m *member) here() bool    { return m.sockets > 0 }
func (m *member) present() bool { return m.here() || m.nodes > 0 || m.listed }

func (m *member) size() int { return len(m.id) + len(m.info) }

// list notes that the home has the member. Each tab may send a different user_info, and the home's version wins.
func (m *member) list(info []byte) {
	m.listed = true
	if !bytes.Equal(m.info, info) {
		m.info = bytes.Clone(info)
	}
}

// newMember reads the channel_data of a subscription.
func newMember(data string) (*member, error) {
	var d struct {
		ID   json.RawMessage `json:"user_id"`
		Info json.RawMessage `json:"user_info"`
	}
	if len(data) > maxMember {
		return nil, errors.New("channel_data may have 8192 bytes")
	}
	if json.Unmarshal([]byte(data), &d) != nil {
		return nil, errors.New("channel_data must be a JSON object with a user_id")
	}

	id, err := userID(d.ID)
	if err != nil {
		return nil, err
	}
	return &member{id: id, info: d.Info}, nil
}

// userID reads the id of a user from a JSON string or number.
func userID(value json.RawMessage) (string, error) {
	if len(value) == 0 || !bytes.ContainsAny(value[:1], `"-0123456789`) {
		return "", errors.New("there must be a user_id, a string or a number")
	}
	id := string(unquote(value))
	if id == "" || len(id) > maxUser {
		return "", errors.New("a user_id has 1 to 128 bytes")
	}
	return id, nil
}

// changeMember is the only way to change a member. If the member joins or leaves as a result, all
// subscribers are told. The caller holds the channel's lock, as for the rest of this file.
func (c *channel) changeMember(id string, info []byte, change func(*member)) *member {
	m, was := c.members[id]
	if !was {
		m = &member{id: id, info: bytes.Clone(info)}
	}
	change(m)

	switch {
	case m.present() == was:
		return m
	case was:
		delete(c.members, id)
	case c.members == nil:
		c.members = map[string]*member{id: m}
	default:
		c.members[id] = m
	}

	if c.on.Load() != 0 {
		c.toShards(c.memberFrame(m), exception{})
	}
	if c.home {
		c.toFollowers(&packet{verb: sayMember, user: id, body: info, present: m.present()})
		c.app.hub.hooks.note(c, id, m.present())
	}
	return m
}

// memberFrame says that a member has come, or has left.
func (c *channel) memberFrame(m *member) []byte {
	if c.internal() {
		return watchlist(m)
	}

	data := appendString([]byte(`{"user_id":`), m.id)
	if !m.present() {
		return appendEvent(nil, "pusher_internal:member_removed", c.name, string(data)+"}")
	}
	if m.info != nil {
		data = append(append(data, `,"user_info":`...), m.info...)
	}
	return appendEvent(nil, "pusher_internal:member_added", c.name, string(data)+"}")
}

// addSockets adds n to a user's sockets on this node. It tells the home when the first opens and the last closes.
func (c *channel) addSockets(id string, info []byte, n int32) *member {
	return c.changeMember(id, info, func(m *member) {
		was := m.here()
		m.sockets += n
		if m.here() != was {
			m.listed = !c.home // only the home knows when it has left all nodes
			c.toHome(packet{verb: sayOwn, user: id, body: info, present: m.here()})
		}
	})
}

// setListed applies the home's list of members.
func (c *channel) setListed(list []packet) {
	ids := make(map[string]bool, len(list))
	for _, k := range list {
		ids[k.user] = true
		c.changeMember(k.user, k.body, func(m *member) { m.list(k.body) })
	}
	for id := range c.members {
		c.changeMember(id, nil, func(m *member) { m.listed = ids[id] })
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
		c.changeMember(id, info, func(m *member) { m.nodes++ })
	default:
		delete(f.members, id)
		c.changeMember(id, nil, func(m *member) { m.nodes-- })
	}
}

// digest hashes the members. A follower and its home get the same result if they agree on who is a member, and on
// which members have sockets on the follower.
func (c *channel) digest(ofFollower func(*member) bool) (sum uint64) {
	for id, m := range c.members {
		if ofFollower(m) {
			sum += hashOf(1, id)
		} else {
			sum += hashOf(0, id)
		}
	}
	return sum
}

// listing returns the members for pusher_internal:subscription_succeeded. It runs under the
// channel's lock for each new subscriber, so it only copies what is JSON already.
func (c *channel) listing() []byte {
	b := fmt.Appendf(nil, `{"presence":{"count":%d,"ids":[`, len(c.members))
	for id := range c.members {
		b = append(appendString(b, id), ',')
	}
	b = append(bytes.TrimSuffix(b, []byte(",")), `],"hash":{`...)
	for id, m := range c.members {
		b = append(appendString(b, id), ':')
		if m.info == nil {
			b = append(b, "null"...)
		}
		b = append(append(b, m.info...), ',')
	}
	return append(bytes.TrimSuffix(b, []byte(",")), "}}}"...)
}
