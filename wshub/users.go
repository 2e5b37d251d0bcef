package wshub

import (
	"encoding/json"
	"errors"
	"fmt"
)

// maxWatched is the largest number of users on a watchlist.
const maxWatched = 100

// user is who has signed in on a socket.
type user struct {
	id   string
	info json.RawMessage
}

// signIn handles the pusher:signin of a client. An error ends the connection.
func (c *conn) signIn(d requestData) error {
	if !c.app.signed(d.Auth, c.socketID()+"::user::"+d.UserData) {
		return errors.New("the signature is not that of this socket and this user")
	}

	var data struct {
		ID      string          `json:"id"`
		Info    json.RawMessage `json:"user_info"`
		Watched []string        `json:"watchlist"`
	}
	if len(d.UserData) > maxMember+maxWatched*maxUser ||
		json.Unmarshal([]byte(d.UserData), &data) != nil || data.ID == "" || len(data.ID) > maxUser {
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

	u := &user{id: data.ID, info: data.Info}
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
func (a *app) addSignedIn(id string, sockets int32) {
	c := a.lock(watchPrefix + id)
	defer c.unlock()
	c.signedIn += int(sockets)
	c.addSockets(id, nil, sockets)
}

// watch subscribes to the presence of users, as far as the socket's limits allow.
func (c *conn) watch(ids []string) {
	for _, id := range ids {
		if id != "" && len(id) <= maxUser && c.subscription(watchPrefix+id) == nil {
			c.subscribeTo(watchPrefix+id, nil, nil)
		}
	}
}

func watchlist(m *member) []byte {
	name := "offline"
	if m.present() {
		name = "online"
	}
	data := fmt.Sprintf(`{"events":[{"name":"%s","user_ids":[%s]}]}`, name, appendString(nil, m.id))
	return appendEvent(nil, "pusher_internal:watchlist_events", "", data)
}

// terminate closes the sockets on which the user has signed in.
func (h *Hub) terminate(a *app, id string) {
	for _, c := range h.allConns() {
		c.mu.Lock()
		if c.app == a && c.user != nil && c.user.id == id {
			c.closeLocked(closeForbidden, "the application has ended this connection")
		}
		c.mu.Unlock()
	}
}
