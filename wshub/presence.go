package wshub

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

const (
	// DefaultMaxMembers is how many users a presence channel has at most, unless its App sets a limit.
	DefaultMaxMembers = 1000
	// maxMember limits the channel_data of one user, in bytes.
	maxMember = 8 << 10
	// maxUser is the longest id of a user, in bytes.
	maxUser = 128
)

// What newMember returns at a limit.
var (
	errLargeMember = errors.New("channel_data may have 8192 bytes")
	errLongUser    = errors.New("a user_id has 1 to 128 bytes")
)

// Member is a user on a presence channel. It is present while any of the last three fields says so.
type Member struct {
	id      string
	info    json.RawMessage // user_info; nil: none
	sockets int32           // on this node

	// The broker's.
	Nodes  int16 // how many other nodes have said that they have it
	Listed bool  // the node that numbers the events has it
}

// ID is the user's id.
func (m *Member) ID() string { return m.id }

// Info is the user_info, or nil.
func (m *Member) Info() []byte { return m.info }

// Here reports whether the member has a socket on this node.
func (m *Member) Here() bool { return m.sockets > 0 }

// Present reports whether it is a member on any node.
func (m *Member) Present() bool { return m.Here() || m.Nodes > 0 || m.Listed }

func (m *Member) size() int { return len(m.id) + len(m.info) }

// List notes that the home has the member. Each tab may send a different user_info, and the home's version wins.
func (m *Member) List(info []byte) {
	m.Listed = true
	if !bytes.Equal(m.info, info) {
		m.info = bytes.Clone(info)
	}
}

// newMember reads the channel_data of a subscription.
func newMember(data string) (*Member, error) {
	var d struct {
		ID   json.RawMessage `json:"user_id"`
		Info json.RawMessage `json:"user_info"`
	}
	if len(data) > maxMember {
		return nil, errLargeMember
	}
	if json.Unmarshal([]byte(data), &d) != nil {
		return nil, errors.New("channel_data must be a JSON object with a user_id")
	}

	id, err := userID(d.ID)
	if err != nil {
		return nil, err
	}
	return &Member{id: id, info: d.Info}, nil
}

// userID reads the id of a user from a JSON string or number.
func userID(value json.RawMessage) (string, error) {
	if len(value) == 0 || !bytes.ContainsAny(value[:1], `"-0123456789`) {
		return "", errors.New("there must be a user_id, a string or a number")
	}
	id := string(unquote(value))
	switch {
	case id == "":
		return "", errors.New("a user_id has 1 to 128 bytes")
	case len(id) > maxUser:
		return "", errLongUser
	}
	return id, nil
}

// ChangeMember is the only way to change a member. If the member joins or leaves as a result, all
// subscribers are told. The caller holds the channel's lock, as for the rest of this file.
func (c *Channel) ChangeMember(id string, info []byte, change func(*Member)) *Member {
	m, was := c.members[id]
	if !was {
		m = &Member{id: id, info: bytes.Clone(info)}
	}
	change(m)

	switch {
	case m.Present() == was:
		return m
	case was:
		delete(c.members, id)
	case c.members == nil:
		c.members = map[string]*Member{id: m}
	default:
		c.members[id] = m
	}

	if c.on.Load() != 0 {
		c.toShards(c.memberFrame(m), exception{})
	}
	c.part.TellMember(m, info)
	return m
}

// memberFrame says that a member has come, or has left.
func (c *Channel) memberFrame(m *Member) []byte {
	if c.Internal() {
		return watchlist(m)
	}

	data := appendString([]byte(`{"user_id":`), m.id)
	if !m.Present() {
		return appendEvent(nil, "pusher_internal:member_removed", c.name, string(data)+"}")
	}
	if m.info != nil {
		data = append(append(data, `,"user_info":`...), m.info...)
	}
	return appendEvent(nil, "pusher_internal:member_added", c.name, string(data)+"}")
}

// addSockets adds n to a user's sockets on this node. It tells the broker when the first opens and the last closes.
func (c *Channel) addSockets(id string, info []byte, n int32) *Member {
	return c.ChangeMember(id, info, func(m *Member) {
		was := m.Here()
		m.sockets += n
		if m.Here() != was {
			c.part.TellOwnMember(m, info)
		}
	})
}

// listing returns the members for pusher_internal:subscription_succeeded. It runs under the
// channel's lock for each new subscriber, so it only copies what is JSON already.
func (c *Channel) listing() []byte {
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
