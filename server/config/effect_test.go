package config

import (
	"slices"
	"strings"
	"testing"
)

// Every key has an effect.
func TestEffects(t *testing.T) {
	t.Parallel()
	for _, k := range Keys() {
		if k.Effect != Live && k.Effect != NewPHP && k.Effect != Restart {
			t.Errorf("%s %s takes effect %q", k.Table, k.Name, k.Effect)
		}
	}
}

func changed(before, after *Config) (all []string) {
	for _, c := range Changes(before, after) {
		all = append(all, c.Name+": "+string(c.Effect))
	}
	return all
}

func TestChanges(t *testing.T) {
	t.Parallel()
	base := "[queue.mail]\nmax_attempts = 7\n[[worker]]\nname = \"a\"\nenv = { A = \"1\" }\n[[pool]]\n"
	for text, want := range map[string]string{
		base:             "",
		"[web]\n" + base: "",
		"[web]\nprocesses = 77\nlisten = \":1\"\n" + base:       "[web] listen: restart, [web] processes: php",
		"[queue]\nmax_attempts = 5\n" + base:                    "[queue] max_attempts: live",
		strings.Replace(base, "7", "3", 1):                      "[queue.mail] max_attempts: live",
		strings.Replace(base, `"1"`, `"2"`, 1):                  `[[worker]] "a" env: php`,
		strings.Replace(base, `"a"`, `"b"`, 1):                  `[[worker]] "b": php, [[worker]] "a": php`,
		base + "[[worker]]\nname = \"c\"\nqueues = [\"x.y\"]\n": `[queue."x.y"]: live, [[worker]] "c": php`,
		strings.Replace(base, "[[pool]]\n", "", 1):              `[[pool]] "default": php`,
		base + "max_wait = \"1s\"\n":                            `[[pool]] "default" max_wait: live`,
		"[node]\nmode = \"development\"\n" + base: `[node] mode: live, [web] access_log: ` +
			`php, [[worker]] "a" processes: php, [[pool]] "default" processes: php`,
	} {
		if got := strings.Join(changed(parsed(t, base, nil), parsed(t, text, nil)), ", "); got != want {
			t.Errorf("%q\ngot  %s\nwant %s", text, got, want)
		}
	}
}

// A node keeps every value that needs a restart, and takes every other.
// This test is long because it has a sample for each key that needs a restart.
func TestOver(t *testing.T) {
	t.Parallel()
	samples := map[string]string{ // a text that changes the key
		"[node] name":                           "[node]\nname = \"n7\"\nsocket = \"s\"\n",
		"[node] data_dir":                       "[node]\ndata_dir = \"elsewhere\"\nsocket = \"s\"\n",
		"[node] socket":                         "[node]\nsocket = \"elsewhere\"\n",
		"[node] group":                          "[node]\ngroup = \"adm\"\nsocket = \"s\"\n",
		"[web] enabled":                         "[web]\nenabled = false\n",
		"[web] listen":                          "[web]\nlisten = \"127.0.0.1:7\"\n",
		"[web] https_listen":                    "[web]\nhttps_listen = \"127.0.0.1:7\"\n",
		"[web] plain_listen":                    "[web]\nplain_listen = \"127.0.0.1:7\"\n",
		"[admin] listen":                        "[admin]\nlisten = \"127.0.0.1:7\"\n",
		"[admin] socket":                        "[admin]\nsocket = \"elsewhere\"\n",
		"[admin] group":                         "[admin]\ngroup = \"adm\"\nsocket = \"a\"\n",
		"[admin] idle_timeout":                  "[admin]\nidle_timeout = \"11m\"\n",
		"[admin] tls":                           "[admin]\ntls = { cert = \"c\", key = \"k\" }\n",
		"[websocket] listen":                    "[websocket]\nlisten = \"127.0.0.1:7\"\n",
		"[websocket] ping":                      "[websocket]\nping = \"7s\"\n",
		"[websocket] max_event_bytes":           "[websocket]\nmax_event_bytes = 7777\n",
		"[websocket] max_pending_bytes":         "[websocket]\nmax_pending_bytes = 77777777\n",
		"[websocket] max_connections":           "[websocket]\nmax_connections = 777\n",
		"[cluster] listen":                      "[cluster]\nlisten = \"127.0.0.1:7\"\nadvertise = \"n:1\"\n",
		"[node] feature_level":                  "[node]\nsocket = \"s\"\nfeature_level = 6\n",
		"[node] memory_bytes":                   "[node]\nsocket = \"s\"\nmemory_bytes = \"1G\"\n",
		"[cluster] advertise":                   "[cluster]\nadvertise = \"n:7\"\n",
		"[cluster] join":                        "[cluster]\nadvertise = \"n:1\"\njoin = [\"n:7\"]\n",
		"[cluster] bootstrap_expect":            inCluster + "bootstrap_expect = 3\n",
		"[cluster] secret":                      inCluster + "secret = '" + someSecret + "'\n",
		"[cluster] credential":                  inCluster + "credential = '" + someCredential + "'\n",
		"[websocket] tls":                       "[websocket]\ntls = { cert = \"c\", key = \"k\" }\n",
		"[websocket] max_http_event_bytes":      "[websocket]\nmax_http_event_bytes = 777\n",
		"[websocket] max_batch_events":          "[websocket]\nmax_batch_events = 777\n",
		"[websocket] max_event_channels":        "[websocket]\nmax_event_channels = 777\n",
		"[websocket] max_visitor_connections":   "[websocket]\nmax_visitor_connections = 777\n",
		"[websocket] max_visitor_subscriptions": "[websocket]\nmax_visitor_subscriptions = 777\n",
		"[websocket] on_web":                    "[websocket]\non_web = false\n",
		"[websocket] history":                   "[websocket]\nhistory = \"7s\"\n",
		"[websocket] max_history_events":        "[websocket]\nmax_history_events = 777\n",
		"[websocket] max_history_bytes":         "[websocket]\nmax_history_bytes = 777\n",
		"[websocket] max_visitor_bytes":         "[websocket]\nmax_visitor_bytes = 777\n",
	}
	base := "[node]\nsocket = \"s\"\n[admin]\nsocket = \"a\"\n[cluster]\nadvertise = \"n:1\"\n"
	for _, k := range Keys() {
		name := k.Table + " " + k.Name
		if k.Effect != Restart || k.Table == appTable { // apps come and go whole, see below
			continue
		}
		text, ok := samples[name]
		if !ok {
			t.Errorf("%s needs a restart, and has no sample here", name)
			continue
		}
		if !strings.Contains(text, "[admin]\n") {
			text += "[admin]\n"
		}
		if name != "[admin] socket" && name != "[admin] group" {
			text = strings.Replace(text, "[admin]\n", "[admin]\nsocket = \"a\"\n", 1)
		}
		for _, rest := range []string{"[node]\nsocket = \"s\"\n", "[cluster]\nadvertise = \"n:1\"\n"} {
			header, _, _ := strings.Cut(rest, "\n")
			if !strings.Contains(text, header) {
				text += rest
			}
		}
		running := parsed(t, base, nil)
		next, restart := parsed(t, text+"[php]\nkill_grace = \"7s\"\n", nil).Over(running)
		if !slices.Equal(restart, []string{name}) {
			t.Errorf("%s: a restart for %q", name, restart)
		}
		if got := changed(running, next); !slices.Equal(got, []string{"[php] kill_grace: live"}) {
			t.Errorf("%s: the node goes over to %q", name, got)
		}
		if _, restart := parsed(t, base, nil).Over(next); len(restart) > 0 {
			t.Errorf("%s: changed back, a restart for %q", name, restart)
		}
	}
	app := base + "[[websocket.app]]\nid = \"a\"\nkey = \"k\"\nsecret = \"s\"\n"
	withApp, names := parsed(t, app, nil).Over(parsed(t, base, nil))
	if !slices.Equal(names, []string{`[[websocket.app]] "a"`}) || len(withApp.Websocket.Apps) > 0 {
		t.Errorf("a restart for %q", names)
	}

	// All the others are taken.
	text := "[node]\nmode = \"development\"\nlog_level = \"debug\"\nlog_format = \"json\"\n" +
		"shutdown_timeout = \"1s\"\npush_timeout = \"1s\"\nmin_free_bytes = 1\nsocket = \"s\"\n" +
		"[queue]\nauto_create = true\n[queue.x]\n[[worker]]\n[[pool]]\n[web]\nindex = \"a.php\"\n[admin]\n" +
		"socket = \"a\"\n[cluster]\nadvertise = \"n:1\"\n"
	running, read := parsed(t, base, nil), parsed(t, text, nil)
	next, restart := read.Over(running)
	if got := changed(read, next); len(got)+len(restart) > 0 {
		t.Errorf("not taken: %q %q", got, restart)
	}
}
