// Package pusher is a client of Pusher's protocol, for the tests of the hub and of the mesh. It sees only what a
// browser sees, and shares no code with the hub. What it does not expect fails the test.
package pusher

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fasthttp/websocket"
)

// Patience bounds a wait of a test that fails.
const Patience = time.Minute

// The app whose subscriptions this package signs.
const (
	Key    = "key"
	Secret = "secret"
)

// Client is a socket of a test.
type Client struct {
	*websocket.Conn
	T  testing.TB
	ID string // the socket id, after Greeted
}

// New returns the client of an open socket, which is closed when the test ends.
func New(t testing.TB, ws *websocket.Conn) *Client {
	t.Cleanup(func() { _ = ws.Close() })
	return &Client{Conn: ws, T: t}
}

// Greeted expects the hub's greeting, and takes the socket id from it.
func (c *Client) Greeted() {
	c.T.Helper()
	e := c.Next()
	var d struct {
		ID string `json:"socket_id"`
	}
	if err := json.Unmarshal([]byte(e.Data), &d); err != nil || e.Event != "pusher:connection_established" {
		c.T.Fatalf("%+v %v", e, err)
	}
	c.ID = d.ID
}

// Event is what a client gets. Data is the text that the data is.
type Event struct {
	Event, Channel, Data string
}

// EventOf returns an Event.
func EventOf(name, channel, data string) Event { return Event{name, channel, data} }

// decode insists on the protocol's types: the data of pusher:error is an object, and all other data a string.
func (e *Event) decode(text []byte) error {
	var f struct {
		Event, Channel string
		Data           json.RawMessage
	}
	if err := json.Unmarshal(text, &f); err != nil {
		return err
	}

	*e = Event{f.Event, f.Channel, string(f.Data)}
	if f.Event == "pusher:error" {
		return json.Unmarshal(f.Data, new(struct{}))
	}
	return json.Unmarshal(f.Data, &e.Data)
}

// Next returns the next event, which must be text and JSON.
func (c *Client) Next() Event {
	c.T.Helper()
	_ = c.SetReadDeadline(time.Now().Add(Patience))
	kind, text, err := c.ReadMessage()
	if err != nil {
		c.T.Fatal(err)
	}
	var e Event
	if err := e.decode(text); err != nil || kind != websocket.TextMessage {
		c.T.Fatalf("%d %s: %v", kind, text, err)
	}
	return e
}

// Send sends a text.
func (c *Client) Send(text string) {
	c.T.Helper()
	if err := c.WriteMessage(websocket.TextMessage, []byte(text)); err != nil {
		c.T.Fatal(err)
	}
}

// Ask sends and returns the answer.
func (c *Client) Ask(text string) Event {
	c.T.Helper()
	c.Send(text)
	return c.Next()
}

// Expect checks an answer.
func (c *Client) Expect(what string, got, want Event) {
	c.T.Helper()
	if got != want {
		c.T.Errorf("%s: %+v, want %+v", what, got, want)
	}
}

// Closed returns the code that the socket is closed with.
func (c *Client) Closed() int {
	c.T.Helper()
	_ = c.SetReadDeadline(time.Now().Add(Patience))
	for {
		_, _, err := c.ReadMessage()
		if e := (*websocket.CloseError)(nil); errors.As(err, &e) {
			return e.Code
		}
		if err != nil {
			c.T.Fatal(err)
		}
	}
}

// Subscribe returns the request for a channel. auth is "" for a public one.
func Subscribe(channel, auth string) string {
	b, _ := json.Marshal(map[string]any{
		"event": "pusher:subscribe", "data": map[string]string{"channel": channel, "auth": auth},
	})
	return string(b)
}

// Succeeded returns the answer to Subscribe.
func Succeeded(channel string) Event {
	return Event{"pusher_internal:subscription_succeeded", channel, "{}"}
}

// Join subscribes to public channels.
func (c *Client) Join(channels ...string) {
	c.T.Helper()
	for _, name := range channels {
		c.Expect("subscribing", c.Ask(Subscribe(name, "")), Succeeded(name))
	}
}

// Gets expects these events of a channel next; "missed" is pusher:missed.
func (c *Client) Gets(channel string, data ...string) {
	c.T.Helper()
	for _, d := range data {
		want := Event{"e", channel, d}
		if d == "missed" {
			want = Event{"pusher:missed", channel, "{}"}
		}
		if got := c.Next(); got != want {
			c.T.Fatalf("%.100v, want %.100v", got, want)
		}
	}
}

// Quote is a JSON string.
func Quote(s string) string {
	b, _ := json.Marshal(s)
	return string(b)
}

// Sign signs a subscription as the application does.
func Sign(text string) string {
	mac := hmac.New(sha256.New, []byte(Secret))
	mac.Write([]byte(text))
	return Key + ":" + hex.EncodeToString(mac.Sum(nil))
}

// Enter subscribes to a presence channel and returns the ids that are there.
func (c *Client) Enter(channel, data string) []string {
	c.T.Helper()
	e := c.Ask(SignedSubscribe(c.ID, channel, data))
	var d struct {
		Presence struct {
			Count int
			IDs   []string
			Hash  map[string]json.RawMessage
		}
	}
	if err := json.Unmarshal([]byte(e.Data), &d); err != nil || e.Event != "pusher_internal:subscription_succeeded" ||
		d.Presence.Count != len(d.Presence.IDs) || len(d.Presence.Hash) != d.Presence.Count {
		c.T.Fatalf("%+v %v", e, err)
	}
	slices.Sort(d.Presence.IDs)
	return d.Presence.IDs
}

// SignedSubscribe returns the request of the socket with that id for a presence channel.
func SignedSubscribe(id, channel, data string) string {
	return fmt.Sprintf(`{"event":"pusher:subscribe","data":{"channel":%s,"auth":%q,"channel_data":%s}}`,
		Quote(channel), Sign(id+":"+channel+":"+data), Quote(data))
}

// Position is "recover" in a pusher:subscribe. It is empty the first time.
type Position struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	Pass     string `json:"pass"`
	SocketID string `json:"socket_id"`
}

// Numbered is an event with the fields of recovery.
type Numbered struct {
	Event, Channel, Data string
	Position
	Recovered bool
}

// NextNumbered is Next with the fields of recovery.
func (c *Client) NextNumbered() (e Numbered) {
	c.T.Helper()
	_ = c.SetReadDeadline(time.Now().Add(Patience))
	if err := c.ReadJSON(&e); err != nil {
		c.T.Fatal(err)
	}
	e.SocketID = c.ID
	return e
}

// Recovering returns the request for a public channel and what was missed there.
func Recovering(channel string, from Position) string {
	data, _ := json.Marshal(map[string]any{"channel": channel, "recover": from})
	return `{"event":"pusher:subscribe","data":` + string(data) + `}`
}

// Recover sends Recovering and returns the answer.
func (c *Client) Recover(channel string, from Position) Numbered {
	c.T.Helper()
	c.Send(Recovering(channel, from))
	return c.NextNumbered()
}
