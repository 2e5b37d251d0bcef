package config

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
)

const includesApp = "[node]\ninclude = 'app/pogod.toml'\n"

// twoFiles writes a server's file that includes an application's.
func twoFiles(t *testing.T, server, app string) Options {
	t.Helper()
	dir := t.TempDir()
	err := errors.Join(os.Mkdir(dir+"/app", 0o700), os.WriteFile(dir+"/app/key", []byte("hush"), 0o600),
		os.WriteFile(dir+"/server.toml", []byte(includesApp+server), 0o600),
		os.WriteFile(dir+"/app/pogod.toml", []byte(app), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	return Options{File: "server.toml", Dir: dir, Data: "/data", Env: vars{}.lookup}
}

func loaded(t *testing.T, o Options) *Config {
	t.Helper()
	c, err := Load(o)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestTwoFilesMeanTheSameAsOne(t *testing.T) {
	t.Parallel()
	const (
		backup = "[[schedule]]\nname = 'backup'\nevery = '1h'\n"
		tick   = "[[schedule]]\nname = 'tick'\nevery = '1s'\n"
		hub    = "[[websocket.app]]\nid = 'a'\nkey = 'k'\n"
		deny   = "[[web.rule]]\ndeny = true\npath = "
	)
	for _, c := range []struct{ server, app, one string }{
		{
			"push_timeout = '1s'", "[node]\npush_timeout = '2s'\nshutdown_timeout = '3s'",
			"push_timeout = '1s'\nshutdown_timeout = '3s'",
		},
		{
			"[queue]\nbackoff = []\n[queue.a]\nmax_failed = 1",
			"[queue]\nbackoff = ['1s']\nmax_bytes = 2\n[queue.a]\nparked = true\n[queue.a_file]",
			"[queue]\nbackoff = []\nmax_bytes = 2\n[queue.a]\nmax_failed = 1\nparked = true\n[queue.a_file]",
		},
		{backup, backup + "payload = 'x'\n" + tick, backup + tick},
		{
			"[[worker]]", "worker = [{ name = 'default', max_jobs = 1 }, { name = 'b' }]",
			"[[worker]]\n[[worker]]\nname = 'b'",
		},
		{hub + "secret = 's'", hub + "secret_file = 'missing'", hub + "secret = 's'"},
		{"", hub + "secret_file = 'key'", hub + "secret = 'hush'"},
		{"[notices]\nsecret = 's'", "[notices]\nsecret_file = 'key'", "[notices]\nsecret = 's'"},
		{deny + "'/a'", deny + "'/b'", deny + "'/a'\n" + deny + "'/b'"},
		{"[php.ini]\n'a.b' = 1", "[php.ini]\na.b = 2\na.c = 3", "[php.ini]\na.b = 1\na.c = 3"},
		{"[web]\nprocesses = 1", "[web]\nprocesses = 2", "[web]\nprocesses = 1"},
		{
			"[web.accel_redirect]\n'/a' = 'a'", "[web.accel_redirect]\n'/b' = 'b'",
			"[web.accel_redirect]\n'/a' = 'a'\n'/b' = 'app/b'",
		},
		{"", "[node]\nmode = 'development'\nsocket = '${UNSET}'\n[php]\napp = '.'\n[web]\nlisten = ':1'\n" +
			"[websocket]\nlisten = ':2'\n[[admin.tokens]]\n[cluster]\njoin = ['a:1']", ""},
	} {
		o := twoFiles(t, c.server, c.app)
		want, err := build(o, &document{data: []byte("[node]\n" + c.one)})
		if err != nil {
			t.Fatal(err)
		}
		if got := changed(want, loaded(t, o)); !slices.Equal(got, []string{"[node] include: live"}) {
			t.Errorf("%q: %q", c, got)
		}
	}
}

func TestEachValueNamesItsFile(t *testing.T) {
	t.Parallel()
	o := twoFiles(t, "[web]\nlisten = ':1'",
		"[web]\nlisten = ':2'\ncompress = false\n[node]\nmode = 'development'\nname = 'laptop'")
	c, settings, err := Explain(o)
	if err != nil {
		t.Fatal(err)
	}

	app := o.Dir + "/app/pogod.toml"
	for _, s := range settings {
		want := map[string]string{"listen": "server.toml:4", "compress": app + ":3"}[s.Key]
		if s.Table == "[web]" && s.Where != want {
			t.Errorf("%+v", s)
		}
	}
	if !slices.Equal(c.Inert, []string{app + ":6: [node] name has no effect: only server.toml can set it"}) {
		t.Error(c.Inert)
	}
}

func TestABrokenIncludedFile(t *testing.T) {
	t.Parallel()
	const missing = "# is removed"
	for app, want := range map[string]string{
		missing:                   "server.toml:2:11: [node] include must be a file that can be read",
		"\n<<<":                   "app/pogod.toml:2:1: this is not TOML",
		"[web]\nthreads = 1":      `app/pogod.toml:2:1: unknown key "threads" in [web]`,
		"[web]\nproceses = 1":     "app/pogod.toml:2:1: unknown key",
		"[web]\nroot = '/'":       "app/pogod.toml:2:8: [web] root must be in the application",
		"[web]\nroot = '${NONE}'": "app/pogod.toml:2:9: the environment has no variable",
		"[worker]":                `app/pogod.toml:1:2: "worker" is a list of tables`,
		"[[pool]]\n[[pool]]":      "app/pogod.toml:2:3: [[pool]] name must be unique",
		includesApp:               "app/pogod.toml:2:1: [node] include cannot be used",
	} {
		o := twoFiles(t, "[[worker]]\n[cluster]\nrevoked = ['old']", app)
		if app == missing {
			if err := os.Remove(o.Dir + "/app/pogod.toml"); err != nil {
				t.Fatal(err)
			}
		}

		c, err := Load(o)
		if !strings.Contains(fmt.Sprint(err), want) || errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%q: %v", app, err)
		}
		if stated := Stated(c, err); stated == nil || len(stated.Cluster.Revoked) != 1 {
			t.Errorf("%q keeps access from being withdrawn", app)
		}

		o.Unset = true
		if _, err := Load(o); err != nil {
			t.Errorf("%q keeps commands from finding the node: %v", app, err)
		}
	}
}

func TestAReloadHasTheNewDigests(t *testing.T) {
	t.Parallel()
	o := twoFiles(t, "\r\n", "")
	running := loaded(t, o)
	app, saved := o.Dir+"/app/pogod.toml", []byte("\uFEFF[[worker]]\r\n")
	if err := os.WriteFile(app, saved, 0o600); err != nil {
		t.Fatal(err)
	}

	next, _ := loaded(t, o).Over(running)
	want := []FileDigest{digest(o.Dir+"/server.toml", []byte(includesApp+"\r\n")), digest(app, saved)}
	if !slices.Equal(next.Files, want) {
		t.Errorf("got %v, want %v", next.Files, want)
	}
}

func TestAReplacedTableIsNamed(t *testing.T) {
	t.Parallel()
	const backup = "[[schedule]]\nname = 'backup'\nevery = '1h'\ncommand = 'pogod backup --dir b --keep 7"
	for app, want := range map[string]int{backup + "'": 0, backup + " --copy x'": 1, "[[worker]]": 1} {
		server := &document{name: "server.toml", data: []byte(backup + "'\n[[worker]]")}
		o := Options{Dir: "/shop", File: server.name, Env: func(string) (string, bool) { return "", false }}
		d, err := decodeFiles(o, server, &document{name: "app.toml", data: []byte(app)})
		if err != nil {
			t.Fatal(err)
		}
		if len(d.cfg.Inert) != want {
			t.Errorf("%s: %q", app, d.cfg.Inert)
		}
	}
}
