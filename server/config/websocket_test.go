package config

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"
)

func TestWebsocket(t *testing.T) {
	t.Parallel()
	if c := parsed(t, "[websocket]\n", nil); !reflect.DeepEqual(c.Websocket, Websocket{
		Listen: "127.0.0.1:8081", OnWeb: true, Ping: 30 * time.Second, MaxEventBytes: 256 << 10,
		MaxPendingBytes: 64 << 20, MaxHTTPEventBytes: 10 << 10, MaxVisitorConnections: 1000,
		MaxBatchEvents: 10_000, MaxEventChannels: 100_000,
		MaxVisitorSubscriptions: 20_000, MaxVisitorBytes: 8 << 20,
		History: 2 * time.Minute, MaxHistoryEvents: 1000, MaxHistoryBytes: 1 << 20,
	}) {
		t.Errorf("%+v", c.Websocket)
	}
	reverb := vars{"REVERB_APP_ID": "env", "REVERB_APP_KEY": "env-key", "REVERB_APP_SECRET": "hidden"}
	text := `[websocket]
listen = "0.0.0.0:1"
on_web = false
ping = "2m"
tls = { cert = "c", key = "/k" }
max_event_bytes = 8_388_608
max_pending_bytes = 1
max_connections = 7
max_http_event_bytes = 8
max_batch_events = 21
max_event_channels = 22
max_visitor_connections = 9
max_visitor_subscriptions = 10
max_visitor_bytes = 11
history = "12s"
max_history_events = 13
max_history_bytes = 14
[[websocket.app]]
id = "1"
key = "k1"
secret = "${S}"
[[websocket.app]]
id = "2"
key = "k2"
secret = "s2"
allowed_origins = ["example.org", "*.example.org", "*"]
disabled = true
max_connections = 1
max_members = 2
max_client_events = 0
subscription_count = true
webhook_url = "https://example.org/h"
webhook_events = ["Cache_Miss"]
`
	usual := []string{"channel_occupied", "channel_vacated", "member_added", "member_removed"}
	want := Websocket{
		Listen: "0.0.0.0:1", TLS: TLS{"/srv/app/c", "/k"}, Ping: 2 * time.Minute, MaxEventBytes: 8 << 20,
		MaxPendingBytes: 1, PendingChosen: true, VisitorBytesChosen: true,
		MaxConnections:    7,
		MaxHTTPEventBytes: 8, MaxVisitorConnections: 9, MaxVisitorSubscriptions: 10, MaxVisitorBytes: 11,
		MaxBatchEvents: 21, MaxEventChannels: 22,
		History: 12 * time.Second, MaxHistoryEvents: 13, MaxHistoryBytes: 14,
		Apps: []WebsocketApp{{
			ID: "1", Key: "k1", Secret: "s1", MaxMembers: 1000, MaxClientEvents: 10, WebhookEvents: usual,
		}, {
			ID: "2", Key: "k2", Secret: "s2", AllowedOrigins: []string{"example.org", "*.example.org", "*"},
			Disabled: true, MaxConnections: 1, MaxMembers: 2, SubscriptionCount: true,
			WebhookURL: "https://example.org/h", WebhookEvents: []string{"cache_miss"},
		}},
	}
	reverb["S"] = "s1"
	if c := parsed(t, text, reverb); !reflect.DeepEqual(c.Websocket, want) || len(c.Inert) != 0 {
		t.Errorf("%+v\nwant %+v", c.Websocket, want)
	}
	c := parsed(t, "", reverb)
	if want := []WebsocketApp{
		{ID: "env", Key: "env-key", Secret: "hidden", MaxMembers: 1000, MaxClientEvents: 10, WebhookEvents: usual},
	}; !reflect.DeepEqual(c.Websocket.Apps, want) {
		t.Errorf("%+v", c.Websocket.Apps)
	}
}

func TestWithoutAHubItsAddressIsFree(t *testing.T) {
	t.Parallel()
	if c := parsed(t, "[web]\nlisten = \"127.0.0.1:8081\"\n", nil); c.Web.Listen != c.Websocket.Listen {
		t.Error(c.Web)
	}
}

// A limit that is meant for the application's jobs does not stop the hub's.
func TestWebhooksFitTheirQueue(t *testing.T) {
	t.Parallel()
	const text = `
[[websocket.app]]
id = "1"
key = "k"
secret = "s"
webhook_url = "https://example.org/h"
[queue]
max_payload_bytes = 16384
`
	for _, table := range []string{"", "[queue.pogod-webhooks]\nmax_messages = 1000\n"} {
		if q, _ := parsed(t, text+table, nil).Queue.Lookup(WebhookQueue); q.MaxPayloadBytes != 1<<20 {
			t.Errorf("with %q it takes %d bytes", table, q.MaxPayloadBytes)
		}
	}
}

func TestReverbTogether(t *testing.T) {
	t.Parallel()
	for _, env := range []vars{
		{"REVERB_APP_ID": "a"},
		{"REVERB_APP_KEY": "a", "REVERB_APP_SECRET": "b"},
		{"REVERB_APP_ID": "a/b", "REVERB_APP_KEY": "a", "REVERB_APP_SECRET": "b"},
	} {
		_, err := build(Options{Dir: "/srv", Env: env.lookup}, nil)
		if err == nil || !strings.HasPrefix(err.Error(), "the environment") || strings.Contains(err.Error(), "\n") {
			t.Errorf("%v: %v", env, err)
		}
	}
	c, err := build(Options{Dir: "/srv", Env: vars{"REVERB_APP_ID": "", "REVERB_HOST": "x"}.lookup}, nil)
	if err != nil || len(c.Websocket.Apps) != 0 {
		t.Error(c, err)
	}
}

// The secret of an app is shown nowhere.
func TestExplainApps(t *testing.T) {
	t.Parallel()
	shown := func(o Options, doc *document) string {
		d, err := decode(o, doc)
		if err != nil {
			t.Fatal(err)
		}
		var b strings.Builder
		for _, s := range d.settings() {
			if s.Table == appTable && s.Where != "" { // and no default
				fmt.Fprintf(&b, "%d %s = %s (%s)\n", s.Entry, s.Key, TOML(s.Value), s.Where)
			}
		}
		return b.String()
	}
	text := "[[websocket.app]]\nid = \"1\"\nkey = \"k1\"\nsecret = \"hidden\"\n[[websocket.app]]\nid = \"2\"\n" +
		"key = \"k2\"\nsecret = \"hidden\"\n"
	got := shown(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(text)})
	want := `1 id = "1" (f:2)
1 key = "k1" (f:3)
1 secret = "(redacted)" (f:4)
2 id = "2" (f:6)
2 key = "k2" (f:7)
2 secret = "(redacted)" (f:8)
`
	if got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
	got = shown(Options{
		Dir: "/srv",
		Env: vars{"REVERB_APP_ID": "env", "REVERB_APP_KEY": "env-key", "REVERB_APP_SECRET": "hidden"}.lookup,
	}, nil)
	if want := "1 id = \"env\" (REVERB_APP_ID)\n1 key = \"env-key\" (REVERB_APP_KEY)\n" +
		"1 secret = \"(redacted)\" (REVERB_APP_SECRET)\n"; got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}
