package config

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestEachKeyIsDescribedOnce(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, k := range Keys() {
		name := k.Table + " " + k.Name
		if seen[name] {
			t.Errorf("%s is there twice", name)
		}
		seen[name] = true
		if k.Type == "" || k.Default == "" || k.Default == `""` || k.Meaning == "" ||
			strings.ContainsAny(k.Meaning+k.Bounds+k.Default, "|\n") {
			t.Errorf("%+v", k)
		}
	}
}

// Every variable that Keys names goes over the file, and is checked.
func TestEnvironment(t *testing.T) {
	t.Parallel()
	values := map[string]string{
		"string or integer": "64M", "duration": "5s", "integer": "2", "boolean": "true",
		"feature_level": "6",
		"data_dir":      "env/d", "mode": "development", "log_level": "warn", "log_format": "json", "app": "env",
		"extension_dir": "env/e",
		"listen":        "127.0.0.1:7", "root": "r", "index": "i.php", "worker": "w.php",
		"access_log": "env/a", "advertise": "n:7",
		"https_listen": "127.0.0.1:7", "plain_listen": "127.0.0.1:7", "acme_email": "a@shop.example",
		"acme_directory": "https://127.0.0.1:7", "acme_root": "env/r",
		"name": "n7", "socket": "env/s", "group": "adm", "failed_to": "dead", "rate": "7/s", "group_rate": "7/m",
		"webhook_url": "http://127.0.0.1:7", "dashboard_url": "http://127.0.0.1:7", "secret": someSecret,
		"credential": someCredential, "memory_bytes": "67108864", "idle_timeout": "45s",
	}
	n := 0
	for _, k := range Keys() {
		if k.Env == "" {
			continue
		}
		n++
		value, ok := values[k.Name]
		if !ok {
			value = values[k.Type]
		}
		o := Options{File: "conf/f", Dir: "/srv", Env: vars{k.Env: value, "POGOD_SOCKET": "/elsewhere"}.lookup}
		d, err := decode(o, &document{
			name: "conf/f",
			data: []byte("[queue]\nmax_attempts = 9\nmax_crashes = 9\n[queue.mail]\n[admin]\nsocket = \"/run/p/a\"\n" +
				"[node]\nsocket = \"/run/p/s\"\n"),
		})
		if err != nil {
			t.Errorf("%s=%s: %v", k.Env, value, err)
			continue
		}
		i := slices.IndexFunc(d.settings(), func(s Setting) bool { return s.Table == k.Table && s.Key == k.Name })
		s := d.settings()[i]
		got := fmt.Sprint(s.Value)
		if s.Redacted {
			got = fmt.Sprint(d.fixed[k.Table].key(k.Name).get())
		}
		if s.Where != k.Env || s.From != FromEnvironment ||
			got != value && got != "/srv/"+value && got != "/srv/conf/"+value {
			t.Errorf("%s=%s: %+v", k.Env, value, s)
		}
		if strings.HasPrefix(value, "env") && got != "/srv/"+value {
			t.Errorf("%s is not relative to the working directory: %s", k.Env, got)
		}
		if k.Table == "[queue]" && k.Name == "max_attempts" && d.cfg.Queue.Declared[1].MaxAttempts != 2 {
			t.Errorf("[queue.mail] has not taken the environment's default: %+v", d.cfg.Queue.Declared)
		}
		if d.cfg.Node.Socket == "/elsewhere" {
			t.Error("POGOD_SOCKET, which is for PHP, moved the node's own")
		}
	}
	if n < 25 {
		t.Errorf("only %d variables", n)
	}

	for name, want := range map[string]string{
		"POGOD_WEB_PROCESSES=two": `the environment's POGOD_WEB_PROCESSES must be an integer, not "two"`,
		"POGOD_WEB_PROCESSES=0":   "the environment's POGOD_WEB_PROCESSES must be 1 to 1024, not 0",
		"POGOD_PHP_WATCH=2": `the environment's POGOD_PHP_WATCH must be true or false ` +
			`(or 1 or 0, yes or no, on or off), not "2"`,
		"POGOD_PUSH_TIMEOUT=5": `the environment's POGOD_PUSH_TIMEOUT must be a duration, such as "90s", ` +
			`"1h 30m" or "7d", not "5": a number has no unit: add ms, s, m, h, d or w`,
		"POGOD_QUEUE_MAX_PAYLOAD_BYTES=": "",
	} {
		k, v, _ := strings.Cut(name, "=")
		_, err := build(Options{Dir: "/srv", Env: vars{k: v}.lookup}, nil)
		if (err == nil) != (want == "") || err != nil && err.Error() != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestVariables(t *testing.T) {
	t.Parallel()
	env := vars{"HOST": "db1", "EMPTY": "", "SECRET": `a"b${HOST}`, "_N1": "500"}
	c := parsed(t, `
[node]
data_dir = "/data/${HOST}"
[php]
ini = { "date.timezone" = "${HOST}/x", "user.a" = "$${HOST} $x $" }
[[worker]]
queues = ["a-${HOST}", 'b${EMPTY}']
env = { DSN = "mysql://${HOST}:${SECRET}@x", N = "${_N1}" }
`, env)
	if c.Node.DataDir != "/data/db1" || c.PHP.Ini["date.timezone"] != "db1/x" ||
		c.PHP.Ini["user.a"] != "${HOST} $x $" ||
		!slices.Equal(c.Workers[0].Queues, []string{"a-db1", "b"}) ||
		!maps.Equal(c.Workers[0].Env, map[string]string{"DSN": `mysql://db1:a"b${HOST}@x`, "N": "500"}) {
		t.Errorf("%+v", c)
	}
}

func TestDefaultsOfVariables(t *testing.T) {
	t.Parallel()
	c := parsed(t, `
[[worker]]
processes = "${NONE:-7}"
env = { A = "${SET:-x}", B = "${EMPTY:-a:-b}", C = "<${NONE:-}>", D = "$${NONE:-x}" }
`, vars{"SET": "set", "EMPTY": ""})
	want := map[string]string{"A": "set", "B": "a:-b", "C": "<>", "D": "${NONE:-x}"}
	if w := c.Workers[0]; w.Processes != 7 || !maps.Equal(w.Env, want) {
		t.Errorf("%+v", w)
	}
}

// A command that needs no secrets does not ask for their variables.
func TestUnset(t *testing.T) {
	t.Parallel()
	text := "[admin]\nlisten = \"${A}\"\n[[worker]]\nenv = { P = \"x${SECRET}\" }\n"
	o := Options{File: "f", Dir: "/srv", Unset: true, Env: vars{"A": "127.0.0.1:9"}.lookup}
	c, err := build(o, &document{name: "f", data: []byte(text)})
	if err != nil || c.Admin.Listen != "127.0.0.1:9" || c.Workers[0].Env["P"] != "x${SECRET}" {
		t.Errorf("%+v %v", c, err)
	}
	o.Env = vars{}.lookup
	if _, err := build(o, &document{name: "f", data: []byte(text)}); !errors.Is(err, ErrInvalid) {
		t.Error("an address that is not known was taken:", err)
	}
}

// What Explain redacts, and that the rest of what it says is the configuration.
func TestExplain(t *testing.T) {
	t.Parallel()
	env := vars{"X": "hidden", "POGOD_LOG_LEVEL": "warn"}
	text := "[queue]\nmax_attempts = 7\n[queue.\"a.b\"]\nmax_crashes = 1\n[[worker]]\n[[worker]]\nname = \"w\"\n" +
		"env = { A = \"1\", API_KEY = \"hidden\", B = \"p${X}\", C = \"redis://u:hidden@h/0\", " +
		"D = \"http://h/a@b\" }\n" +
		"ini = { a.b.c = \"${X}\", a.d = \"x\" }\n[php]\nfork = false\n"
	d, err := decode(Options{File: "f", Dir: "/srv", Data: "flag", Env: env.lookup},
		&document{name: "f", data: []byte(text)})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, s := range d.settings() {
		if s.From != FromDefault {
			got = append(got, fmt.Sprintf("%s %d %s = %s (%s %s %v)",
				s.Table, s.Entry, s.Key, TOML(s.Value), s.From, s.Where, s.Redacted))
		}
		if strings.Contains(fmt.Sprint(s.Value), "hidden") {
			t.Errorf("a secret is shown: %+v", s)
		}
	}
	want := []string{
		`[node] 0 data_dir = "/srv/flag" (flag --data false)`,
		`[node] 0 log_level = "warn" (environment POGOD_LOG_LEVEL false)`,
		`[php] 0 fork = false (file f:11 false)`,
		`[queue] 0 max_attempts = 7 (file f:2 false)`,
		`[queue.a.b] 0 max_attempts = 7 (file f:2 false)`,
		`[queue.a.b] 0 max_crashes = 1 (file f:4 false)`,
		`[queue.default] 0 max_attempts = 7 (file f:2 false)`,
		`[[worker]] 2 env = { A = "1", API_KEY = "(redacted)", B = "(redacted)", C = "(redacted)", ` +
			`D = "http://h/a@b" } (file f:8 true)`,
		`[[worker]] 2 ini = { "a.b.c" = "(redacted)", "a.d" = "x" } (file f:9 true)`,
		`[[worker]] 2 name = "w" (file f:7 false)`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if d.cfg.Workers[1].Env["API_KEY"] != "hidden" {
		t.Error("the configuration itself was redacted")
	}
}
