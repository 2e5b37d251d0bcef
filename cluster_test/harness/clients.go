package harness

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

// SDK is a process with Pusher's server SDK.
type SDK struct {
	t    *testing.T
	in   io.Writer
	out  *json.Decoder
	Auth string // where clients have their subscriptions signed
}

// StartSDK starts Pusher's library for servers, which publishes at hub.
func StartSDK(t *testing.T, hub string) *SDK {
	t.Helper()
	NeedPusherJS(t)
	host, port, _ := strings.Cut(hub, ":")
	// of strings
	arg, _ := json.Marshal(map[string]string{
		"host": host, "port": port, "appId": "shop", "key": "app-key", "secret": "app secret",
	})
	cmd := exec.Command("node", "server.js", string(arg))
	cmd.Dir = PusherFolder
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
	s := &SDK{t: t, in: in, out: json.NewDecoder(bufio.NewReader(out))}
	var ready struct{ Port int }
	if err := s.out.Decode(&ready); err != nil {
		t.Fatal(err)
	}
	s.Auth = fmt.Sprintf("http://127.0.0.1:%d", ready.Port)
	return s
}

// Call calls a method of the SDK, whose answer is to have this status and body.
func (s *SDK) Call(status int, body, method string, args ...any) {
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

// CheckStockClients has all of them use the hub: the SDK at the first address, each user at the next.
func CheckStockClients(t *testing.T, hubs ...string) {
	s := StartSDK(t, hubs[0])
	client := func(t *testing.T, user string) *Pusher {
		t.Helper()
		hub := hubs[slices.Index([]string{"carl", "ada", "bob"}, user)%len(hubs)]
		p := StartPusher(t, hub, s.Auth, "app-key", user, nil)
		p.Connected()
		return p
	}
	t.Run("channels", func(t *testing.T) { testChannels(t, s, client) })
	t.Run("users", func(t *testing.T) { testUsers(t, s, client) })
	t.Run("Echo", func(t *testing.T) { testEcho(t, s, client) })
}

// happens waits for one thing.
func (p *Pusher) happens(what, channel, event, data string) Happening {
	p.t.Helper()
	return p.Until(fmt.Sprint(what, " ", channel, " ", event, " ", data), func(h Happening) bool {
		return h.What == what && h.Channel == channel && h.Event == event && string(h.Data) == data
	})
}

func testChannels(t *testing.T, s *SDK, client func(*testing.T, string) *Pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	for _, p := range []*Pusher{a, b} {
		for _, channel := range []string{"open", "private-x", "private-encrypted-x", "cache-x"} {
			p.Do("subscribe " + channel)
			p.happens("subscribed", channel, "", "")
		}
		p.happens("event", "cache-x", "pusher:cache_miss", "{}")
	}
	a.happens("event", "open", "pusher:subscription_count", `{"subscription_count":2}`)
	s.Call(200, "{}", "trigger", []string{"open", "private-x"}, "e", map[string]any{"text": `grüße "<&>"`})
	both := func(channel, event, data string) { // before the next: between channels there is no order
		a.happens("event", channel, event, data)
		b.happens("event", channel, event, data)
	}
	both("open", "e", `{"text":"grüße \"<&>\""}`)
	s.Call(200, "{}", "trigger", "private-encrypted-x", "secret", map[string]any{"n": 1})
	both("private-encrypted-x", "secret", `{"n":1}`)
	s.Call(200, "{}", "triggerBatch", []map[string]any{
		{"channel": "open", "name": "first", "data": "no JSON"}, {"channel": "cache-x", "name": "kept", "data": 7},
	})
	both("open", "first", `"no JSON"`)
	s.Call(200, "{}", "trigger", "open", "not to a", 1, map[string]string{"socket_id": a.ID})
	s.Call(200, "{}", "trigger", "open", "last", 2)
	b.happens("event", "open", "not to a", "1")
	if h := a.Until("the last one", func(h Happening) bool {
		return h.Channel == "open" && strings.HasPrefix(h.Event, "not") || h.Event == "last"
	}); h.Event != "last" {
		t.Errorf("%+v", h)
	}
	c := client(t, "carl")
	c.Do("subscribe cache-x")
	c.happens("event", "cache-x", "kept", "7")

	a.Do("subscribe presence-x")
	a.happens("subscribed", "presence-x", "", "1")
	b.Do("subscribe presence-x")
	b.happens("subscribed", "presence-x", "", "2")
	a.happens("event", "presence-x", "pusher:member_added", `{"id":"bob","info":{"name":"BOB"}}`)
	b.Do(`trigger presence-x client-moved {"to":3}`)
	a.happens("event", "presence-x", "client-moved", `{"to":3}`)
	if h := a.happens("sender", "presence-x", "", ""); h.ID != "bob" {
		t.Errorf("a client event of %q", h.ID)
	}
	a.Do(`trigger private-x client-typed {}`)
	b.happens("event", "private-x", "client-typed", `{}`)
	s.Call(200, `{"users":[{"id":"`, "get", map[string]string{"path": "/channels/presence-x/users"})
	s.Call(200, `{"channels":{"presence-x":{"user_count":2}}}`, "get", map[string]any{
		"path": "/channels", "params": map[string]string{"filter_by_prefix": "presence-", "info": "user_count"},
	})
	s.Call(200, `"subscription_count":2`, "get", map[string]any{
		"path": "/channels/open", "params": map[string]string{"info": "subscription_count"},
	})
	s.Call(413, "10240", "trigger", "open", "e", strings.Repeat("x", 10_241))
	s.Call(400, "presence", "get", map[string]string{"path": "/channels/open/users"})
	b.Do("unsubscribe presence-x")
	a.happens("event", "presence-x", "pusher:member_removed", `{"id":"bob","info":{"name":"BOB"}}`)

	// More events than a client may send in a second.
	for range 30 {
		a.Do(`trigger private-x client-typed {}`)
	}
	if h := a.Until("too many", func(h Happening) bool { return h.What == "error" }); h.Code != 4301 {
		t.Errorf("%+v", h)
	}
	a.Do("subscribe another")
	a.happens("subscribed", "another", "", "")
}

func testUsers(t *testing.T, s *SDK, client func(*testing.T, string) *Pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	a.Do("signin")
	a.happens("watched", "", "online", `["ada"]`)
	b.Do("signin")
	a.happens("watched", "", "online", `["bob"]`)
	Eventually(t, "an event for the user", func() bool { // whose channel his client subscribes to by itself
		s.Call(200, "{}", "sendToUser", "ada", "mail", map[string]int{"n": 1})
		select {
		case h := <-a.on:
			return h.What == "for the user" && h.Event == "mail" && string(h.Data) == `{"n":1}`
		default:
			return false
		}
	})
	s.Call(200, "{}", "terminateUserConnections", "bob")
	b.Until("it is sent away for good", func(h Happening) bool {
		return h.What == "state" && (h.State == "disconnected" || h.State == "failed")
	})
	a.happens("watched", "", "offline", `["bob"]`)
}

func testEcho(t *testing.T, s *SDK, client func(*testing.T, string) *Pusher) {
	a, b := client(t, "ada"), client(t, "bob")
	a.Do("join room")
	a.happens("here", "room", "", `["ADA"]`)
	b.Do("join room")
	var here []string
	h := b.Until("who is here", func(h Happening) bool { return h.What == "here" })
	if err := json.Unmarshal(h.Data, &here); err != nil {
		t.Fatal(err)
	}
	if slices.Sort(here); !slices.Equal(here, []string{"ADA", "BOB"}) {
		t.Error(here)
	}
	a.happens("joining", "room", "", `"BOB"`)
	b.Do("whisper room")
	a.happens("whisper", "room", "", `{"by":"bob"}`)
	s.Call(200, "{}", "trigger", "presence-room", "told", map[string]int{"n": 1})
	for _, p := range []*Pusher{a, b} {
		p.happens("listen", "room", "", `{"n":1}`)
	}
	b.Do("leave room")
	a.happens("leaving", "room", "", `"BOB"`)
}
