package config

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/internal/parse"
)

// wantValid checks what users of a Config rely on.
func wantValid(t *testing.T, c *Config) {
	t.Helper()
	paths := []string{c.Node.DataDir, c.Node.Socket, c.Admin.Socket, c.PHP.App, c.Web.Root}
	queues := []string{defaultName}
	for _, w := range c.Workers {
		paths, queues = append(paths, w.Script), append(queues, w.Queues...)
	}
	for _, p := range c.Pools {
		paths = append(paths, p.Script)
	}
	for _, d := range c.Daemons {
		paths = append(paths, d.Directory)
	}
	for _, s := range c.Schedules {
		if !s.Runs() {
			queues = append(queues, s.Queue)
		}
	}

	for _, path := range paths {
		if !filepath.IsAbs(path) {
			t.Errorf("%q is not absolute", path)
		}
	}
	for _, name := range queues {
		if _, ok := c.Queue.Lookup(name); !ok && !strings.HasSuffix(name, "*") {
			t.Errorf("the queue %q is not declared", name)
		}
	}
	for i, q := range c.Queue.Declared {
		if parse.CheckName(q.Name) != nil || i > 0 && q.Name <= c.Queue.Declared[i-1].Name {
			t.Errorf("the queue %q has a bad name, or is out of order", q.Name)
		}
	}

	for _, table := range c.tables() {
		wantRulesKept(t, table)
	}
}

// wantRulesKept decodes each value of a table again, also the defaults, into an empty table of its kind.
func wantRulesKept(t *testing.T, full table) {
	t.Helper()
	all := schema()
	empty := all[slices.IndexFunc(all, func(e table) bool {
		return e.header == full.header || full.isQueue() && e.header == "[queue]" ||
			strings.HasPrefix(full.header, "[budget.") && e.section() == "budget"
	})]

	for _, k := range full.keys {
		value := TOML(k.shown())
		if value == `""` || k.name == "every" && value == `"0s"` || k.name == "advertise" { // that may have port 0
			continue
		}
		d := &decoder{doc: &document{data: []byte(k.name + " = " + value)}, sources: map[place]source{}}
		root, err := parseTOML(d.doc)
		if err == nil {
			err = cmp.Or(d.expand(root), d.table(empty, root))
		}
		if err != nil {
			t.Error(err)
		}
	}
}

func TestBadValues(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		`node.socket = "/` + strings.Repeat("s", 107) + `"`,
		`node.mode = ""`,
		`node.push_timeout = "0s"`,
		`node.min_free_bytes = -1`,
		`php.ini."a\nb" = "1"`,
		`web.root = "/etc"`,
		`web.processes = 0`,
		`web.worker = "/etc/worker.php"`,
		`admin.listen = ":1"`,
		`admin.socket = ".pogod/pogod.sock"`,
		`admin.group = "a b"`,
		`cluster.listen = "0.0.0.0:1"`,
		`cluster.advertise = ""`,
		`cluster.join = [":8083"]`,
		`node.feature_level = 5`,
		`queue.max_payload_bytes = 15728641`,
		`queue.a.max_attempts = -1`,
		`queue.a.max_crashes = 1_000_001`,
		`queue.a.backoff = ["-1ns"]`,
		`worker = [{ queues = [] }]`,
		`worker = [{ env."a=b" = "" }]`,
		`pool = [{ max_wait = "0s" }]`,
		`pool = [{ name = "" }]`,
		`pool = [{}, {}]`,
		`pool = [{ memory_limit = "1X" }]`,
		`pool = [{ ini.post_max_size = "1M" }]`,
	} {
		_, err := build(Options{File: "f", Dir: "/srv", Env: vars{}.lookup}, &document{name: "f", data: []byte(text)})
		if !errors.Is(err, ErrInvalid) || strings.Contains(err.Error(), "not TOML") {
			t.Errorf("%s: %v", text, err)
		}
	}
}
