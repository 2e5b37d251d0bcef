package wshub

import (
	"encoding/json"
	"errors"
)

// maxWatched is how many users one may watch.
const maxWatched = 100

// user is who has signed in on a socket.
type user struct {
	id      string
	info    json.RawMessage
	channel *channel // the hub's own, which says whether he is there; its subscribers watch him
}

// signIn takes the pusher:signin of a client. An error ends the connection.
func (c *conn) signIn(d requestData) error {
	if !c.app.signed(d.Auth, c.socketID()+"::user::"+d.UserData) {
		return errors.New("the signature is not that of this socket and this user")
	}
	var data struct {
		ID      string          `json:"id"`
		Info    json.RawMessage `json:"user_info"`
		Watched []string        `json:"watchlist"`
	}
	if len(d.UserData) > maxMember+maxWatched*maxUser || json.Unmarshal([]byte(d.UserData), &data) != nil || data.ID == "" || len(data.ID) > maxUser {
		return errors.New("user_data must be a JSON object with an id of 1 to 128 bytes")
	}
	if len(data.Watched) > maxWatched {
		return errors.New("a watchlist has at most 100 users")
	}
	if c.user != nil && c.user.id != data.ID {
		return errors.New("another user has signed in on this socket")
	}
	answer, _ := json.Marshal(map[string]string{"user_data": d.UserData}) // of strings
	c.write(appendEvent(nil, "pusher:signin_success", "", string(answer)))
	if c.user != nil {
		return nil
	}
	u := &user{id: data.ID, info: data.Info, channel: c.app.enter(watchPrefix + data.ID)}
	c.charge(len(u.info))
	c.mu.Lock()
	c.user = u
	c.mu.Unlock()
	u.channel.appear(c.shard.hub, 1)
	c.watch(data.Watched)
	return nil
}

// signOut is for a socket that leaves.
func (c *conn) signOut() {
	if u := c.user; u != nil {
		c.charge(-len(u.info))
		u.channel.appear(c.shard.hub, -1)
		u.channel.leave()
	}
}

// appear counts sockets of the user whom the channel is about, and tells who watches him when the
// first comes and when the last leaves.
func (c *channel) appear(h *Hub, sockets int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	before := c.online
	c.online += sockets
	id := c.name[len(watchPrefix):]
	switch {
	case before == 0:
		c.hand(h, watchlist("online", id), 0, 0)
	case c.online == 0:
		c.hand(h, watchlist("offline", id), 0, 0)
	}
}

// watch subscribes to the presence of users, and tells the client who is there now.
func (c *conn) watch(ids []string) {
	seen := map[string]bool{}
	for _, id := range ids {
		if id == "" || len(id) > maxUser || seen[id] || !c.visitor.subscribes(1, c.shard.hub.cfg.MaxVisitorSubscriptions) {
			continue
		}
		seen[id] = true
		ch := c.app.enter(watchPrefix + id)
		ch.mu.Lock()
		c.join(&subscription{conn: c, channel: ch})
		if ch.online > 0 {
			c.write(watchlist("online", id)) // under the lock, or the word that he has left may come first
		}
		ch.mu.Unlock()
	}
}

func watchlist(what, id string) []byte {
	type one struct {
		Name string   `json:"name"`
		IDs  []string `json:"user_ids"`
	}
	data, _ := json.Marshal(map[string][]one{"events": {{what, []string{id}}}}) // of strings
	return appendEvent(nil, "pusher_internal:watchlist_events", "", string(data))
}

// terminate closes the sockets on which the user has signed in.
func (h *Hub) terminate(a *app, id string) {
	for _, s := range h.shards {
		for _, c := range s.all() {
			c.mu.Lock()
			if c.app == a && c.user != nil && c.user.id == id {
				c.finish(closeForbidden, "the application has ended this connection")
			}
			c.mu.Unlock()
		}
	}
}
