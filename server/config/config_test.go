package config

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"
)

var update = flag.Bool("update", false, "write what the tests see into testdata")

// vars is an environment.
type vars map[string]string

func (v vars) lookup(name string) (string, bool) { s, ok := v[name]; return s, ok }

// build makes a Config of a file's bytes, or of no file.
func build(o Options, doc *document) (*Config, error) {
	d, err := decode(o, doc)
	if err != nil {
		return nil, err
	}
	return d.cfg, nil
}

// parsed builds a Config of a text, as the file /srv/app/pogod.toml.
func parsed(t *testing.T, text string, env vars) *Config {
	t.Helper()
	c, err := build(Options{File: "pogod.toml", Dir: "/srv/app", Env: env.lookup},
		&document{name: "pogod.toml", data: []byte(text)})
	if err != nil {
		t.Fatal(err)
	}
	wantValid(t, c)
	return c
}

var defaultNotices = Notices{
	Wait: 5 * time.Minute, Failures: 10, PageFailures: 10, FailuresWithin: 5 * time.Minute, OverAfter: 2 * time.Minute,
	OutboxWait: time.Minute, BackupAge: 36 * time.Hour, RemoteSilence: time.Hour, SlowDisks: true,
}

func TestWithoutFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	c, err := Load(Options{Dir: dir, Env: vars{}.lookup})
	if err != nil {
		t.Fatal(err)
	}
	processes := c.Web.Processes
	if processes < 4 || processes > MaxProcesses {
		t.Errorf("%d processes", processes)
	}
	def := Queue{
		Name: "default", MaxPayloadBytes: 1 << 20, VisibilityTimeout: 90 * time.Second, MaxAttempts: 3, MaxCrashes: 3,
		MaxCompleted: 25_000, MaxCompletedBytes: 32 << 20, RetainCompleted: 168 * time.Hour,
		MaxIdempotencyKeys: 1_000_000,
		Backoff:            []time.Duration{time.Second, 10 * time.Second},
	}
	every := def
	every.Name = ""
	want := &Config{
		Node: Node{
			DataDir: dir + "/.pogod", Socket: dir + "/.pogod/pogod.sock", Mode: ModeProduction, LogLevel: "info",
			LogFormat: "text", ShutdownTimeout: 10 * time.Minute, PushTimeout: 10 * time.Second,
			MinFreeBytes: 256 << 20,
		},
		PHP: PHP{
			App: dir, Ini: map[string]string{}, KillGrace: 30 * time.Second, IdleTimeout: 30 * time.Second,
			HangTimeout: 5 * time.Minute,
			Fork:        true, Watch: true,
		},
		Web: Web{
			Enabled: true,
			HTTPS:   HTTPS{Listen: ":443", Plain: ":80", Directory: letsEncrypt},
			Listen:  "127.0.0.1:8080", Root: dir + "/public", Index: "index.php", Processes: processes,
			AccessLog: AccessOff, Timeout: 5 * time.Minute, FinishTimeout: 30 * time.Second, Env: map[string]string{},
			Scripts:  []string{"*.php"},
			Compress: true, IndexHTML: true, AccelRedirect: map[string]string{}, MaxVisitorBytes: 2 << 30,
		},
		Queue:   Queues{AutoCreate: true, Defaults: every, Declared: []Queue{def}},
		Notices: defaultNotices,
		Admin:   Admin{Listen: "127.0.0.1:8082", Socket: dir + "/.pogod/pogod-admin.sock", IdleTimeout: time.Minute},
		Cluster: Cluster{
			WorkerTimeout: time.Minute, CompareEvery: 24 * time.Hour, Listen: "127.0.0.1:8083", Advertise: "127.0.0.1:8083",
		},
		Websocket: Websocket{
			Listen: "127.0.0.1:8081", OnWeb: true, Ping: 30 * time.Second, MaxEventBytes: 256 << 10,
			MaxPendingBytes: 64 << 20, MaxHTTPEventBytes: 10 << 10, MaxVisitorConnections: 1000,
			MaxBatchEvents: 10_000, MaxEventChannels: 100_000,
			MaxVisitorSubscriptions: 20_000, MaxVisitorBytes: 8 << 20,
			History: 2 * time.Minute, MaxHistoryEvents: 1000, MaxHistoryBytes: 1 << 20,
		},
	}
	want.WorkDir, want.project = dir, dir
	want.Web.OwnFiles = c.Web.OwnFiles // TestOwnFiles checks them
	if !reflect.DeepEqual(c, want) {
		t.Errorf("got\n%+v\nwant\n%+v", c, want)
	}
}

func TestWorkerWithoutFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.MkdirAll(dir+"/shop", 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(dir+"/shop/queue-worker.php", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	c, err := Load(Options{Dir: dir, App: "shop", Env: vars{}.lookup})
	if err != nil {
		t.Fatal(err)
	}
	want := []Worker{{
		Host: Host{
			Name: "default", Script: dir + "/shop/queue-worker.php", Processes: 4, Env: map[string]string{},
			Ini: map[string]string{},
		},
		Queues: []string{"default"},
	}}
	if !reflect.DeepEqual(c.Workers, want) {
		t.Errorf("%+v", c.Workers)
	}
	if len(c.Pools) != 0 {
		t.Errorf("%+v", c.Pools)
	}
	if err := os.WriteFile(dir+"/shop/dispatch-worker.php", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if c, err = Load(Options{Dir: dir, App: "shop", Env: vars{}.lookup}); err != nil {
		t.Fatal(err)
	}
	p := []Pool{{
		Host: Host{
			Name: "default", Script: dir + "/shop/dispatch-worker.php", Processes: 4, Env: map[string]string{},
			Ini: map[string]string{},
		},
		MaxWait: 30 * time.Second, Timeout: 5 * time.Minute, FinishTasks: true,
	}}
	if !reflect.DeepEqual(c.Pools, p) {
		t.Errorf("%+v", c.Pools)
	}

	// With a file there is no such guess.
	if err := os.WriteFile(dir+"/shop/pogod.toml", []byte("[node]\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	c, err = Load(Options{Dir: dir, File: "shop/pogod.toml", Env: vars{}.lookup})
	if err != nil || len(c.Workers) != 0 || len(c.Pools) != 0 {
		t.Error(c, err)
	}
	if c.File != dir+"/shop/pogod.toml" || c.PHP.App != dir+"/shop" || c.Node.DataDir != dir+"/shop/.pogod" {
		t.Errorf("%+v", c)
	}
}

// This test is long because it has a whole file and all its values.
func TestFile(t *testing.T) {
	t.Parallel()
	c := parsed(t, `
# Queues first: the defaults that come below go for them all the same.
[queue.mail]
max_messages = 1_000
[queue]
auto_create = true
max_attempts = 0
max_crashes = 5
backoff = []
max_bytes = 0x10000
visibility_timeout = "1h30m"
[queue."größe.1"]
backoff = ["500ms"]
max_attempts = 7
max_crashes = 0
max_payload_bytes = 15728640
[node]
data_dir = "../data"
socket = "run/p.sock"
log_level = "debug"
log_format = "json"
shutdown_timeout = "0s"
push_timeout = "1m"
min_free_bytes = 1_000_000
[php]
app = "current"
memory_limit = -1
extension_dir = "ext"
kill_grace = "1m30s"
watch = false
[php.ini]
opcache.enable_cli = true
opcache.jit.debug = 0
"date.timezone" = "Europe/Berlin"
precision = 1_4
[web]
access_log = "log/access"
trusted_proxies = ["10.0.0.0/8", "192.0.2.7", "fd00::/8"]
tls = { cert = "tls/web.crt", key = "/etc/web.key" }
listen = "0.0.0.0:0"
root = "."
index = "sub/app.php"
worker = "bin/worker.php"
processes = 1
[admin]
listen = "0.0.0.0:9000"
tls = { cert = "tls/admin.crt", key = "/etc/admin.key" }
[[admin.tokens]]
name = "prometheus"
role = "read"
hash = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
[[admin.tokens]]
name = "ops"
role = "admin"
hash = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
[cluster]
listen = "[::]:8083"
advertise = "node1.example:8083"
join = ["node2.example:8083", "[fd00::3]:9083"]
[[worker]]
[[worker]]
name = "slow"
script = "/opt/slow.php"
queues = ["imports", "mail"]
processes = 1024
env = { A = "", "b c" = "ü" }
max_jobs = 500
memory_limit = "1G"
ini = { "date.timezone" = "UTC", precision = 5 }
[[pool]]
[[pool]]
name = "cpu"
script = "jobs/cpu.php"
processes = 0
max_wait = "1m"
env = { B = "c" }
memory_limit = -1
ini = { precision = 5 }
`, nil)
	def := Queue{
		MaxPayloadBytes: 1 << 20, VisibilityTimeout: 90 * time.Minute, MaxCrashes: 5,
		Backoff: []time.Duration{}, MaxBytes: 65536, TimeoutChosen: true,
	}
	def.MaxCompleted, def.MaxCompletedBytes, def.MaxIdempotencyKeys = 25_000, 32<<20, 1_000_000
	def.RetainCompleted = 168 * time.Hour
	named := func(name string) Queue { q := def; q.Name = name; return q }
	mail := named("mail")
	mail.MaxMessages = 1000
	size := named("größe.1")
	size.MaxAttempts, size.MaxCrashes, size.MaxPayloadBytes = 7, 0, 15<<20
	size.Backoff = []time.Duration{500 * time.Millisecond}
	want := &Config{
		File: "/srv/app/pogod.toml",
		Node: Node{
			DataDir: "/srv/data", Socket: "/srv/app/run/p.sock", Mode: ModeProduction,
			LogLevel: "debug", LogFormat: "json",
			PushTimeout: time.Minute, MinFreeBytes: 1_000_000,
		},
		PHP: PHP{
			App: "/srv/app/current", MemoryLimit: "-1", ExtensionDir: "/srv/app/ext", KillGrace: 90 * time.Second,
			IdleTimeout: 30 * time.Second, HangTimeout: 5 * time.Minute, Fork: true, Ini: map[string]string{
				"opcache.enable_cli": "1",
				"opcache.jit.debug":  "0", "date.timezone": "Europe/Berlin", "precision": "14",
			},
		},
		Web: Web{
			Enabled: true,
			HTTPS:   HTTPS{Listen: ":443", Plain: ":80", Directory: letsEncrypt},
			Listen:  "0.0.0.0:0", Root: "/srv/app/current", Index: "sub/app.php",
			Worker: "/srv/app/current/bin/worker.php", Processes: 1, AccessLog: "/srv/app/log/access",
			TrustedProxies: []string{"10.0.0.0/8", "192.0.2.7", "fd00::/8"},
			TLS:            TLS{"/srv/app/tls/web.crt", "/etc/web.key"}, FinishTimeout: 30 * time.Second,
			Timeout:  5 * time.Minute,
			Env:      map[string]string{},
			Scripts:  []string{"*.php"},
			Compress: true, IndexHTML: true, AccelRedirect: map[string]string{}, MaxVisitorBytes: 2 << 30,
		},
		Queue: Queues{
			AutoCreate: true, Defaults: def, Declared: []Queue{named("default"), size, named("imports"), mail},
			Order: []string{"mail", "größe.1"},
		},
		Workers: []Worker{
			{
				Host: Host{
					Name: "default", Script: "/srv/app/current/queue-worker.php", Processes: 4,
					Env: map[string]string{}, Ini: map[string]string{},
				},
				Queues: []string{"default"},
			},
			{
				Host: Host{
					Name: "slow", Script: "/opt/slow.php", Processes: 1024, Env: map[string]string{"A": "", "b c": "ü"},
					MemoryLimit: "1G", Ini: map[string]string{"date.timezone": "UTC", "precision": "5"},
				},
				Queues: []string{"imports", "mail"}, MaxJobs: 500,
			},
		},
		Pools: []Pool{
			{
				Host: Host{
					Name: "default", Script: "/srv/app/current/dispatch-worker.php", Processes: 4,
					Env: map[string]string{}, Ini: map[string]string{},
				},
				MaxWait: 30 * time.Second, Timeout: 5 * time.Minute, FinishTasks: true,
			},
			{
				Host: Host{
					Name: "cpu", Script: "/srv/app/current/jobs/cpu.php", Env: map[string]string{"B": "c"},
					MemoryLimit: "-1", Ini: map[string]string{"precision": "5"},
				},
				MaxWait: time.Minute, Timeout: 5 * time.Minute, FinishTasks: true,
			},
		},
		Websocket: Websocket{
			Listen: "127.0.0.1:8081", OnWeb: true, Ping: 30 * time.Second, MaxEventBytes: 256 << 10,
			MaxPendingBytes: 64 << 20, MaxHTTPEventBytes: 10 << 10, MaxVisitorConnections: 1000,
			MaxBatchEvents: 10_000, MaxEventChannels: 100_000,
			MaxVisitorSubscriptions: 20_000, MaxVisitorBytes: 8 << 20,
			History: 2 * time.Minute, MaxHistoryEvents: 1000, MaxHistoryBytes: 1 << 20,
		},
		Notices: defaultNotices,
		Admin: Admin{
			Listen: "0.0.0.0:9000", Socket: "/srv/app/run/p-admin.sock", IdleTimeout: time.Minute,
			TLS: TLS{"/srv/app/tls/admin.crt", "/etc/admin.key"}, Tokens: []AdminToken{
				{"prometheus", "read", "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"},
				{"ops", "admin", "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"},
			},
		},
		Cluster: Cluster{
			Listen: "[::]:8083", Advertise: "node1.example:8083", WorkerTimeout: time.Minute, CompareEvery: 24 * time.Hour,
			Join: []string{"node2.example:8083", "[fd00::3]:9083"},
		},
	}
	want.Files = c.Files // TestAReloadHasTheNewDigests checks them
	want.Web.OwnFiles = c.Web.OwnFiles

	want.WorkDir, want.project, want.dataChosen = "/srv/app", "/srv/app", true
	// "größe.1" sorts behind "default" and before "imports".
	if !reflect.DeepEqual(c, want) {
		t.Errorf("got\n%+v\nwant\n%+v", c, want)
	}
	if q, ok := c.Queue.Lookup("mail"); !ok || q.MaxMessages != 1000 {
		t.Error(q, ok)
	}
	if q, ok := c.Queue.Lookup("nobody"); ok {
		t.Error(q)
	}
}

func TestDevelopmentProcesses(t *testing.T) {
	t.Parallel()
	// The mode is below the worker, and still counts.
	c := parsed(t, "[[worker]]\n[node]\nmode = \"development\"\n", nil)
	if c.Workers[0].Processes != 2 || c.Queue.AutoCreate {
		t.Errorf("%+v", c)
	}
}

func TestInert(t *testing.T) {
	t.Parallel()
	c := parsed(t, `[queue]
retain_completed = "168h"
[queue.mail]
retain_completed = "1h"
[[schedule]]
name = "a"
cron = "* * * * *"
overlap = "skip"
retries = 2
[[worker]]
processes = 1
[[worker]]
name = "b"
processes = 2
[[pool]]
memory_limit = "1G"
[[websocket.app]]
id = "chat"
key = "k"
secret = "s"
webhook_events = []
[websocket]
history = "1m"
[cluster]
join = ["node1:8083"]
[php]
extension_dir = "x"
`, nil)
	if len(c.Inert) > 0 {
		t.Errorf("these are said to have no effect: %q", c.Inert)
	}
}

// An address that is all of a machine's is none that another node could connect to.
func TestAdvertise(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ listen, advertise, want string }{ // want: what is advertised, or an error in brackets
		{"127.0.0.1:8083", "", "127.0.0.1:8083"},
		{"10.0.0.1:0", "", "10.0.0.1:0"}, // of the port that is taken
		{"10.0.0.1:0", "nat.example:80", "nat.example:80"},
		{"0.0.0.0:8083", "node1:8083", "node1:8083"},
		{"0.0.0.0:8083", "", "(set [cluster] advertise to)"},
		{":8083", "", "(set [cluster] advertise to)"},
		{"[::]:8083", "", "(set [cluster] advertise to)"},
		{"[::ffff:0.0.0.0]:8083", "", "(set [cluster] advertise to)"},
		{"0.0.0.0:0", "", "(set [cluster] advertise to)"},
		{"0.0.0.0:8083", "0.0.0.0:8083", "([cluster] advertise must be an address that other nodes connect to)"},
		{"10.0.0.1:8083", "[::]:8083", "([cluster] advertise must be an address that other nodes connect to)"},
		{"10.0.0.1:8083", "10.0.0.1:0", "([cluster] advertise must be an address that other nodes connect to)"},
		{"10.0.0.1:8083", "node1", "([cluster] advertise must be an address that other nodes connect to)"},
		{"10.0.0.1:8083", "node1:80831", "([cluster] advertise must have a port)"},
	} {
		text := fmt.Sprintf("[cluster]\nlisten = %q\n", c.listen)
		if c.advertise != "" {
			text += fmt.Sprintf("advertise = %q\n", c.advertise)
		}
		got, err := build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(text)})
		if want, bad := strings.CutPrefix(c.want, "("); bad {
			if err == nil || !strings.Contains(err.Error(), strings.TrimSuffix(want, ")")) {
				t.Errorf("%q: %v", c, err)
			}
		} else if err != nil || got.Cluster.Advertise != c.want {
			t.Errorf("%q: %+v %v", c, got, err)
		}
	}

	// What the default would take is free for others: without a cluster nobody listens there.
	if c := parsed(t, "[web]\nlisten = \"127.0.0.1:8083\"\n", nil); c.Cluster.Listen != c.Web.Listen {
		t.Error(c.Cluster)
	}
}

func TestUnreadable(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if _, err := Load(Options{Dir: dir, File: "pogod.toml"}); !errors.Is(err, fs.ErrNotExist) {
		t.Error(err)
	}
	if _, err := Load(Options{Dir: dir, File: "."}); err == nil || errors.Is(err, ErrInvalid) {
		t.Error(err)
	}
	if err := os.WriteFile(dir+"/big", make([]byte, maxFile+1), 0o644); err != nil {
		t.Fatal(err)
	}
	_, err := Load(Options{Dir: dir, File: "big"})
	if err == nil || !strings.Contains(err.Error(), "larger than 1 MiB") {
		t.Error(err)
	}
}

func TestAPatternDeclaresNothingAndSkipsSomeQueues(t *testing.T) {
	t.Parallel()
	c := parsed(t, "[queue.t-a]\nfailed_to = 't-dead'\n[queue.t-parked]\nparked = true\n"+
		"[[worker]]\nprocesses = 0\nqueues = ['t-*', 't*t']\n", nil)

	_, hasPattern := c.Queue.Lookup("t-*")
	if _, hasName := c.Queue.Lookup("t*t"); hasPattern || !hasName {
		t.Errorf("%+v are declared", c.Queue.Declared)
	}
	for name, want := range map[string]bool{
		"t-a": false, "t-new": false, "t-dead": true, "t-parked": true, WebhookQueue: true, NoticeQueue: true,
	} {
		if c.Queue.IsSetAside(name) != want {
			t.Errorf("%s is set aside: %t", name, !want)
		}
	}
}

func TestByteOrderMark(t *testing.T) {
	t.Parallel()
	if c := parsed(t, "\xEF\xBB\xBF[web]\r\nprocesses = 3\r\n", nil); c.Web.Processes != 3 {
		t.Error(c.Web)
	}
}

func TestAccessLogDefault(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                               AccessOff,
		"[node]\nmode = \"development\"": AccessLog,
		"[node]\nmode = \"development\"\n[web]\naccess_log = \"off\"": AccessOff,
		"[web]\naccess_log = \"log\"":                                 AccessLog,
		"[web]\naccess_log = \"a.log\"":                               "/srv/app/a.log",
		"[web]\naccess_log = \"/var/a\"":                              "/var/a",
	} {
		if got := parsed(t, text, nil).Web.AccessLog; got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
