package mesh

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/wshub"
)

// Clients, as in the tests of wshub. They see of a hub only what a browser or an SDK sees.

// patience bounds a wait of a test that fails.
const patience = time.Minute

var testApp = wshub.App{ID: "shop", Key: "key", Secret: "secret"}

// client is a socket of a test.
type client struct {
	*websocket.Conn
	t  testing.TB
	id string
}

// event is what a client gets. Data is the text that the data is.
type event struct {
	Event, Channel, Data string
}

// decode insists on the protocol's types: the data of pusher:error is an object, and all other data a string.
func (e *event) decode(text []byte) error {
	var f struct {
		Event, Channel string
		Data           json.RawMessage
	}
	if err := json.Unmarshal(text, &f); err != nil {
		return err
	}

	*e = event{f.Event, f.Channel, string(f.Data)}
	if f.Event == "pusher:error" {
		return json.Unmarshal(f.Data, new(struct{}))
	}
	return json.Unmarshal(f.Data, &e.Data)
}

// connect opens a socket that is taken.
func connect(t testing.TB, h *wshub.Hub) *client {
	t.Helper()
	dialer := websocket.Dialer{NetDial: func(string, string) (net.Conn, error) { return dialHub(h) }}
	ws, res, err := dialer.Dial("ws://hub/app/key?protocol=7&client=js&version=8.4.0", nil)
	if err != nil {
		t.Fatalf("%v %+v", err, res)
	}
	t.Cleanup(func() { ws.Close() })

	c := &client{Conn: ws, t: t}
	e := c.next()
	var d struct {
		ID string `json:"socket_id"`
	}
	if err := json.Unmarshal([]byte(e.Data), &d); err != nil || e.Event != "pusher:connection_established" {
		t.Fatalf("%+v %v", e, err)
	}
	c.id = d.ID
	return c
}

// next returns the next event, which must be text and JSON.
func (c *client) next() event {
	c.t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(patience))
	kind, text, err := c.ReadMessage()
	if err != nil {
		c.t.Fatal(err)
	}
	var e event
	if err := e.decode(text); err != nil || kind != websocket.TextMessage {
		c.t.Fatalf("%d %s: %v", kind, text, err)
	}
	return e
}

func (c *client) send(text string) {
	c.t.Helper()
	if err := c.WriteMessage(websocket.TextMessage, []byte(text)); err != nil {
		c.t.Fatal(err)
	}
}

// ask sends and returns the answer.
func (c *client) ask(text string) event {
	c.t.Helper()
	c.send(text)
	return c.next()
}

// expect checks an answer.
func (c *client) expect(what string, got, want event) {
	c.t.Helper()
	if got != want {
		c.t.Errorf("%s: %+v, want %+v", what, got, want)
	}
}

// closed returns the code that the socket is closed with.
func (c *client) closed() int {
	c.t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(patience))
	for {
		_, _, err := c.ReadMessage()
		if e := (*websocket.CloseError)(nil); errors.As(err, &e) {
			return e.Code
		}
		if err != nil {
			c.t.Fatal(err)
		}
	}
}

func subscribe(channel, auth string) string {
	b, _ := json.Marshal(map[string]any{
		"event": "pusher:subscribe", "data": map[string]string{"channel": channel, "auth": auth},
	})
	return string(b)
}

func succeeded(channel string) event {
	return event{"pusher_internal:subscription_succeeded", channel, "{}"}
}

func (c *client) join(channels ...string) {
	c.t.Helper()
	for _, name := range channels {
		c.expect("subscribing", c.ask(subscribe(name, "")), succeeded(name))
	}
}

// publish publishes; the event is "e".
func publish(h *wshub.Hub, channel, data string) error {
	return h.Publish(wshub.Message{
		App: []byte("shop"), Channels: [][]byte{[]byte(channel)}, Event: []byte("e"), Data: []byte(data),
	})
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// eventually waits until cond holds.
func eventually(t testing.TB, what string, cond func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !cond(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("not in time: " + what)
		}
	}
}

// quote is a JSON string.
func quote(s string) string {
	b, _ := json.Marshal(s)
	return string(b)
}

// frameOf is the frame of the event "e".
func frameOf(channel, data string) []byte {
	text := `{"event":"e","channel":"` + channel + `","data":` + quote(data) + `}`
	if len(text) < 126 {
		return append([]byte{0x81, byte(len(text))}, text...)
	}
	return append(binary.BigEndian.AppendUint64([]byte{0x81, 127}, uint64(len(text))), text...)
}

// sign signs a subscription as the application does.
func sign(text string) string {
	mac := hmac.New(sha256.New, []byte(testApp.Secret))
	mac.Write([]byte(text))
	return testApp.Key + ":" + hex.EncodeToString(mac.Sum(nil))
}

// enter subscribes to a presence channel and returns the ids that are there.
func (c *client) enter(channel, data string) []string {
	c.t.Helper()
	auth := sign(c.id + ":" + channel + ":" + data)
	e := c.ask(`{"event":"pusher:subscribe","data":{"channel":"` +
		channel + `","auth":"` + auth + `","channel_data":` + quote(data) + `}}`)
	var d struct {
		Presence struct {
			Count int
			IDs   []string
			Hash  map[string]json.RawMessage
		}
	}
	if err := json.Unmarshal([]byte(e.Data), &d); err != nil || e.Event != "pusher_internal:subscription_succeeded" ||
		d.Presence.Count != len(d.Presence.IDs) || len(d.Presence.Hash) != d.Presence.Count {
		c.t.Fatalf("%+v %v", e, err)
	}
	slices.Sort(d.Presence.IDs)
	return d.Presence.IDs
}

func signedSubscribe(id, channel, data string) string {
	return fmt.Sprintf(`{"event":"pusher:subscribe","data":{"channel":%s,"auth":%q,"channel_data":%s}}`,
		quote(channel), sign(id+":"+channel+":"+data), quote(data))
}

// recoverData is "recover" in a pusher:subscribe. It is empty the first time.
type recoverData struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	Pass     string `json:"pass"`
	SocketID string `json:"socket_id"`
}

// numbered is an event with the fields of recovery.
type numbered struct {
	event
	recoverData
	Recovered bool
}

func (c *client) numbered() (e numbered) {
	c.t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(patience))
	must(c.t, c.ReadJSON(&e))
	e.SocketID = c.id
	return e
}

func recovering(channel string, from recoverData) string {
	data, _ := json.Marshal(map[string]any{"channel": channel, "recover": from})
	return `{"event":"pusher:subscribe","data":` + string(data) + `}`
}

func (c *client) recover(channel string, from recoverData) numbered {
	c.t.Helper()
	c.send(recovering(channel, from))
	return c.numbered()
}

// caller calls the HTTP API.
type caller struct {
	t   *testing.T
	hub *wshub.Hub
	now time.Time
}

// expect makes a signed request and checks its answer.
func (c *caller) expect(status int, want, method, path, body string, more ...string) {
	c.t.Helper()
	query, err := url.ParseQuery(strings.Join(more, "&"))
	must(c.t, err)
	testApp.SignRequest(method, path, query, []byte(body), c.now)
	req, err := http.NewRequestWithContext(c.t.Context(), method, "http://hub"+path+"?"+query.Encode(),
		strings.NewReader(body))
	must(c.t, err)
	req.Close = true

	conn, err := dialHub(c.hub)
	must(c.t, err)
	defer conn.Close()
	must(c.t, req.Write(conn))
	res, err := http.ReadResponse(bufio.NewReader(conn), req)
	must(c.t, err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	must(c.t, err)

	if res.StatusCode != status || !strings.Contains(string(text), want) {
		c.t.Errorf("%s %s %v %.100s: %d %s, want %d %s", method, path, more, body, res.StatusCode, text, status, want)
	}
}
