package cluster_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// sdk is a process with Pusher's server SDK.
type sdk struct {
	t    *testing.T
	in   io.Writer
	out  *json.Decoder
	auth string // where clients have their subscriptions signed
}

func startSDK(t *testing.T, hub string) *sdk {
	t.Helper()
	needPusherJS(t)
	host, port, _ := strings.Cut(hub, ":")
	// of strings
	arg, _ := json.Marshal(map[string]string{
		"host": host, "port": port, "appId": "shop", "key": "app-key", "secret": "app secret",
	})
	cmd := exec.Command("node", "server.js", string(arg))
	cmd.Dir = pusherFolder
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		in.Close() // which ends it
		_ = cmd.Wait()
	})
	s := &sdk{t: t, in: in, out: json.NewDecoder(bufio.NewReader(out))}
	var ready struct{ Port int }
	if err := s.out.Decode(&ready); err != nil {
		t.Fatal(err)
	}
	s.auth = fmt.Sprintf("http://127.0.0.1:%d", ready.Port)
	return s
}

// call calls a method of the SDK, whose answer is to have this status and body.
func (s *sdk) call(status int, body, method string, args ...any) {
	s.t.Helper()
	line, err := json.Marshal(append([]any{method}, args...))
	if err != nil {
		s.t.Fatal(err)
	}
	if _, err := s.in.Write(append(line, '\n')); err != nil {
		s.t.Fatal(err)
	}
	var got struct {
		Status int
		Body   string
	}
	if err := s.out.Decode(&got); err != nil {
		s.t.Fatal(err)
	}
	if got.Status != status || !strings.Contains(got.Body, body) {
		s.t.Errorf("%s %v: %d %s, want %d %s", method, args, got.Status, got.Body, status, body)
	}
}

// TestPusherClients is a node with what an application has that knows nothing of it: pusher-js,
// Laravel Echo and Pusher's server SDK, as npm has them.
func TestPusherClients(t *testing.T) {
	t.Parallel()
	needPusherJS(t)
	n := newNode(t, build(t, ""), "")
	n.php = "\n[websocket]\nlisten = \"127.0.0.1:0\"\n[[websocket.app]]\nid = \"shop\"\nkey = \"app-key\"\n" +
		"secret = \"app secret\"\nsubscription_count = true\n"
	n.up()
	text, err := n.get(t.Context(), "/status")
	if err != nil {
		t.Fatal(err)
	}
	var status struct{ Hub struct{ Listen string } }
	if err := json.Unmarshal(text, &status); err != nil {
		t.Fatal(err)
	}
	testStockClients(t, status.Hub.Listen)
}

// testStockClients has all of them use the hub: the SDK at the first address, each user at the next.
func testStockClients(t *testing.T, hubs ...string) {
	s := startSDK(t, hubs[0])
	client := func(t *testing.T, user string) *pusher {
		t.Helper()
		hub := hubs[slices.Index([]string{"carl", "ada", "bob"}, user)%len(hubs)]
		p := startPusher(t, hub, s.auth, "app-key", user, nil)
		p.connected()
		return p
	}
	t.Run("channels", func(t *testing.T) { testChannels(t, s, client) })
	t.Run("users", func(t *testing.T) { testUsers(t, s, client) })
	t.Run("Echo", func(t *testing.T) { testEcho(t, s, client) })
}

// happens waits for one thing.
func (p *pusher) happens(what, channel, event, data string) happening {
	p.t.Helper()
	return p.until(fmt.Sprint(what, " ", channel, " ", event, " ", data), func(h happening) bool {
		return h.What == what && h.Channel == channel && h.Event == event && string(h.Data) == data
	})
}

func testChannels(t *testing.T, s *sdk, client func(*testing.T, string) *pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	for _, p := range []*pusher{a, b} {
		for _, channel := range []string{"open", "private-x", "private-encrypted-x", "cache-x"} {
			p.do("subscribe " + channel)
			p.happens("subscribed", channel, "", "")
		}
		p.happens("event", "cache-x", "pusher:cache_miss", "{}")
	}
	a.happens("event", "open", "pusher:subscription_count", `{"subscription_count":2}`)
	s.call(200, "{}", "trigger", []string{"open", "private-x"}, "e", map[string]any{"text": `grüße "<&>"`})
	both := func(channel, event, data string) { // before the next: between channels there is no order
		a.happens("event", channel, event, data)
		b.happens("event", channel, event, data)
	}
	both("open", "e", `{"text":"grüße \"<&>\""}`)
	s.call(200, "{}", "trigger", "private-encrypted-x", "secret", map[string]any{"n": 1})
	both("private-encrypted-x", "secret", `{"n":1}`)
	s.call(200, "{}", "triggerBatch", []map[string]any{
		{"channel": "open", "name": "first", "data": "no JSON"}, {"channel": "cache-x", "name": "kept", "data": 7},
	})
	both("open", "first", `"no JSON"`)
	s.call(200, "{}", "trigger", "open", "not to a", 1, map[string]string{"socket_id": a.id})
	s.call(200, "{}", "trigger", "open", "last", 2)
	b.happens("event", "open", "not to a", "1")
	if h := a.until("the last one", func(h happening) bool {
		return h.Channel == "open" && strings.HasPrefix(h.Event, "not") || h.Event == "last"
	}); h.Event != "last" {
		t.Errorf("%+v", h)
	}
	c := client(t, "carl")
	c.do("subscribe cache-x")
	c.happens("event", "cache-x", "kept", "7")

	a.do("subscribe presence-x")
	a.happens("subscribed", "presence-x", "", "1")
	b.do("subscribe presence-x")
	b.happens("subscribed", "presence-x", "", "2")
	a.happens("event", "presence-x", "pusher:member_added", `{"id":"bob","info":{"name":"BOB"}}`)
	b.do(`trigger presence-x client-moved {"to":3}`)
	a.happens("event", "presence-x", "client-moved", `{"to":3}`)
	if h := a.happens("sender", "presence-x", "", ""); h.ID != "bob" {
		t.Errorf("a client event of %q", h.ID)
	}
	a.do(`trigger private-x client-typed {}`)
	b.happens("event", "private-x", "client-typed", `{}`)
	s.call(200, `{"users":[{"id":"`, "get", map[string]string{"path": "/channels/presence-x/users"})
	s.call(200, `{"channels":{"presence-x":{"user_count":2}}}`, "get", map[string]any{
		"path": "/channels", "params": map[string]string{"filter_by_prefix": "presence-", "info": "user_count"},
	})
	s.call(200, `"subscription_count":2`, "get", map[string]any{
		"path": "/channels/open", "params": map[string]string{"info": "subscription_count"},
	})
	s.call(413, "10240", "trigger", "open", "e", strings.Repeat("x", 10_241))
	s.call(400, "presence", "get", map[string]string{"path": "/channels/open/users"})
	b.do("unsubscribe presence-x")
	a.happens("event", "presence-x", "pusher:member_removed", `{"id":"bob","info":{"name":"BOB"}}`)

	// More events than a client may send in a second.
	for range 30 {
		a.do(`trigger private-x client-typed {}`)
	}
	if h := a.until("too many", func(h happening) bool { return h.What == "error" }); h.Code != 4301 {
		t.Errorf("%+v", h)
	}
	a.do("subscribe another")
	a.happens("subscribed", "another", "", "")
}

func testUsers(t *testing.T, s *sdk, client func(*testing.T, string) *pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	a.do("signin")
	a.happens("watched", "", "online", `["ada"]`)
	b.do("signin")
	a.happens("watched", "", "online", `["bob"]`)
	eventually(t, "an event for the user", func() bool { // whose channel his client subscribes to by itself
		s.call(200, "{}", "sendToUser", "ada", "mail", map[string]int{"n": 1})
		select {
		case h := <-a.on:
			return h.What == "for the user" && h.Event == "mail" && string(h.Data) == `{"n":1}`
		default:
			return false
		}
	})
	s.call(200, "{}", "terminateUserConnections", "bob")
	b.until("it is sent away for good", func(h happening) bool {
		return h.What == "state" && (h.State == "disconnected" || h.State == "failed")
	})
	a.happens("watched", "", "offline", `["bob"]`)
}

func testEcho(t *testing.T, s *sdk, client func(*testing.T, string) *pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	a.do("join room")
	a.happens("here", "room", "", `["ADA"]`)
	b.do("join room")
	var here []string
	h := b.until("who is here", func(h happening) bool { return h.What == "here" })
	if err := json.Unmarshal(h.Data, &here); err != nil {
		t.Fatal(err)
	}
	if slices.Sort(here); !slices.Equal(here, []string{"ADA", "BOB"}) {
		t.Error(here)
	}
	a.happens("joining", "room", "", `"BOB"`)
	b.do("whisper room")
	a.happens("whisper", "room", "", `{"by":"bob"}`)
	s.call(200, "{}", "trigger", "presence-room", "told", map[string]int{"n": 1})
	for _, p := range []*pusher{a, b} {
		p.happens("listen", "room", "", `{"n":1}`)
	}
	b.do("leave room")
	a.happens("leaving", "room", "", `"BOB"`)
}
