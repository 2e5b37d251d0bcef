package mesh

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

var testApp = wshub.App{ID: "shop", Key: pusher.Key, Secret: pusher.Secret}

// connect opens a socket that is taken.
func connect(t testing.TB, h *wshub.Hub) *pusher.Client {
	t.Helper()
	dialer := websocket.Dialer{NetDial: func(string, string) (net.Conn, error) { return dialHub(h) }}
	ws, res, err := dialer.Dial("ws://hub/app/key?protocol=7&client=js&version=8.4.0", nil)
	if err != nil {
		t.Fatalf("%v %+v", err, res)
	}

	c := pusher.New(t, ws)
	c.Greeted()
	return c
}

// publish publishes; the event is "e".
func publish(h *wshub.Hub, channel, data string) error {
	return h.Publish(wshub.Message{
		App: []byte("shop"), Channels: [][]byte{[]byte(channel)}, Event: []byte("e"), Data: []byte(data),
	})
}

// broadcast publishes one event "e" to several channels.
func broadcast(h *wshub.Hub, channels []string, data string) error {
	m := wshub.Message{App: []byte("shop"), Event: []byte("e"), Data: []byte(data)}
	for _, name := range channels {
		m.Channels = append(m.Channels, []byte(name))
	}
	return h.Publish(m)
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
	for deadline := time.Now().Add(pusher.Patience); !cond(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("not in time: " + what)
		}
	}
}

// frameOf is the frame of the event "e".
func frameOf(channel, data string) []byte {
	text := `{"event":"e","channel":"` + channel + `","data":` + pusher.Quote(data) + `}`
	if len(text) < 126 {
		return append([]byte{0x81, byte(len(text))}, text...)
	}
	return append(binary.BigEndian.AppendUint64([]byte{0x81, 127}, uint64(len(text))), text...)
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
