package wshub

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

const (
	// maxWatched is how many users of a watchlist are watched.
	maxWatched = 100
	// maxUserInfo limits the user_info of a user who signs in, in bytes.
	maxUserInfo = 21 << 10
)

// user is who has signed in on a socket.
type user struct {
	id   string
	info json.RawMessage
}

// signedID is the id with which a user signs in.
type signedID string

// UnmarshalJSON also takes a number.
func (s *signedID) UnmarshalJSON(value []byte) error {
	id, err := userID(value)
	*s = signedID(id)
	return err
}

// watchedID is an entry of a watchlist. It is empty if no user can have it as an id.
type watchedID string

// UnmarshalJSON also takes a number, since that is what a database gives.
func (w *watchedID) UnmarshalJSON(value []byte) error {
	id, _ := userID(value) // one bad entry does not fail the sign-in
	*w = watchedID(id)
	return nil
}

// signIn handles the pusher:signin of a client. An error ends the connection.
func (c *conn) signIn(d requestData) error {
	if !c.app.signed(d.Auth, c.socketID()+"::user::"+d.UserData) {
		return errors.New("the signature is not that of this socket and this user")
	}

	var data struct {
		ID      signedID        `json:"id"`
		Info    json.RawMessage `json:"user_info"`
		Watched []watchedID     `json:"watchlist"`
	}
	err := json.Unmarshal([]byte(d.UserData), &data)
	id := string(data.ID)
	if errors.Is(err, errLongUser) || len(data.Info) > maxUserInfo {
		c.reached(limitUserBytes)
	}
	if err != nil || id == "" {
		return errors.New("user_data must be a JSON object: its id has 1 to 128 bytes, and its watchlist is a list")
	}
	if len(data.Info) > maxUserInfo {
		return errors.New("user_info may have 21 KiB")
	}
	if c.user != nil && c.user.id != id {
		return errors.New("another user has signed in on this socket")
	}

	answer, _ := json.Marshal(map[string]string{"user_data": d.UserData}) // of strings
	c.write(appendEvent(nil, "pusher:signin_success", "", string(answer)))
	if c.user != nil {
		return nil
	}

	u := &user{id: id, info: data.Info}
	c.charge(len(u.info))
	c.mu.Lock()
	c.user = u
	c.mu.Unlock()
	c.app.addSignedIn(u.id, 1)
	c.watch(data.Watched)
	return nil
}

// signOut undoes signIn when a socket closes.
func (c *conn) signOut() {
	if u := c.user; u != nil {
		c.charge(-len(u.info))
		c.app.addSignedIn(u.id, -1)
	}
}

// addSignedIn counts the sockets of a user. The user is the only member of an internal channel,
// which watchers subscribe to.
func (a *LiveApp) addSignedIn(id string, sockets int32) {
	c := a.Acquire(watchPrefix + id)
	defer c.Release()
	c.signedIn += int(sockets)
	c.addSockets(id, nil, sockets)
}

// watch subscribes to the presence of the first users of a watchlist, as far as the socket's limits allow.
func (c *conn) watch(list []watchedID) {
	var ids []string
	for _, id := range list[:min(len(list), maxWatched)] {
		if id != "" {
			ids = append(ids, string(id))
		}
	}
	if len(list) > maxWatched {
		c.reached(limitWatchlist)
		c.sendError(errWatchlist, "only the first 100 users of the watchlist are accepted: "+strings.Join(ids, ", "))
	}

	for _, id := range ids {
		if c.subscription(watchPrefix+id) == nil {
			c.subscribeTo(watchPrefix+id, nil, nil)
		}
	}
}

func watchlist(m *Member) []byte {
	name := "offline"
	if m.Present() {
		name = "online"
	}
	data := fmt.Sprintf(`{"events":[{"name":"%s","user_ids":[%s]}]}`, name, appendString(nil, m.id))
	return appendEvent(nil, "pusher_internal:watchlist_events", "", data)
}

// terminate closes the sockets on which the user has signed in, or is a member of a presence channel.
func (h *Hub) terminate(a *LiveApp, id string) {
	var sockets []*conn
	for _, c := range h.allConns() {
		c.mu.Lock()
		if c.app == a && c.user != nil && c.user.id == id {
			sockets = append(sockets, c)
		}
		c.mu.Unlock()
	}
	for _, ch := range a.appendChannels(nil) {
		if ch.kind&presence != 0 {
			sockets = append(sockets, ch.socketsOf(id)...)
		}
	}

	for _, c := range sockets {
		c.close(closeForbidden, "the application has ended this connection")
	}
}

// socketsOf returns a member's sockets on this node, with those that still wait for the home's answer.
func (c *Channel) socketsOf(id string) (sockets []*conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if m := c.members[id]; m == nil || !m.Here() {
		return nil
	}

	all := slices.Collect(maps.Keys(c.waiting))
	for _, s := range c.app.hub.shards {
		all = append(all, s.subscribers(c)...)
	}
	for _, sub := range all {
		if sub.member.id == id {
			sockets = append(sockets, sub.conn)
		}
	}
	return sockets
}
