package node

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/config"
	"pogod/server/config/configtest"
	"pogod/server/config/definitions"
	"pogod/server/node/processes"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
	"pogod/workers/tasks"
)

// derived is all that a node makes of a configuration and can make anew while it runs.
func derived(t *testing.T, c *config.Config) string {
	t.Helper()
	plan := &processes.Plan{HasPHP: true}
	all, err := json.Marshal(struct {
		Sets        []hosts.Set
		Fork        bool
		Pools       []workers.Worker
		Tasks       []tasks.TaskPool
		Daemons     []daemons.Spec
		Definitions queue.Definitions
		Grace       time.Duration
		Watch       bool
		Node        config.Node
		Tokens      []config.AdminToken
		Notices     config.Notices
		Parked      bool
		HTTPS       config.HTTPS
		Cluster     config.Cluster
		OnWorker    []workers.Worker
		ByName      bool
	}{
		plan.Sets(c), c.PHP.Fork, plan.Workers(c), plan.TaskPools(c), plan.Daemons(c), definitions.Of(c),
		c.PHP.KillGrace, c.PHP.Watch, c.Node, c.Admin.Tokens, c.Notices, c.Queue.IsParked("default"),
		c.Web.HTTPS, c.Cluster, (&processes.Plan{HasPHP: true, IsWorker: true}).Workers(c), c.Admin.MetricsByName,
	})
	if err != nil {
		t.Fatal(err)
	}
	return string(all)
}

// samples has a value for each key that is not its default.
var samples = map[string]string{
	"[node] include": `"app.toml"`,

	"[node] mode": `"development"`, "[node] log_level": `"warn"`, "[node] log_format": `"json"`,
	"[cluster] revoked": `["old"]`, "[cluster] worker_timeout": `"7s"`, "[cluster] compare_every": `"1h"`,
	"[node] shutdown_timeout": `"7s"`, "[node] push_timeout": `"7s"`, "[node] min_free_bytes": `7`,
	"[php] app": `"sub"`, "[php] memory_limit": `"77M"`, "[php] extension_dir": `"e"`, "[php] kill_grace": `"7s"`,
	"[php] watch": `false`, "[php] fork": `false`, "[php] ini": `{ precision = 7 }`,
	"[web] worker": `"w.php"`, "[web] root": `"pub"`, "[web] index": `"i.php"`, "[web] processes": `77`,
	"[web] access_log": `"log"`, "[web] finish_timeout": `"7s"`, "[web] env": `{ A = "7" }`,
	"[web] timeout":  `"7s"`,
	"[web] scripts":  `["index.php"]`,
	"[web] compress": `false`, "[web] index_html": `false`, "[web] max_visitor_bytes": `7`,
	"[web] accel_redirect": `{ "/a/" = "files" }`, "[web] forwarded_prefix": `true`,
	"[web] forwarded_host":  `true`,
	"[web] trusted_proxies": `["10.0.0.0/8"]`,
	"[web] tls":             `{ cert = "c", key = "k" }`,
	"[queue] auto_create":   `true`,
	"[queue] max_attempts":  `7`, "[queue] max_crashes": `7`, "[queue] max_messages": `7`,
	"[queue] max_failed":    `7`,
	"[queue] parked":        `true`,
	"[queue] retain_failed": `"7h"`, "[queue] max_bytes": `7`, "[queue] max_payload_bytes": `7`,
	"[queue] failed_to": `"q"`, "[queue] max_completed": `7`, "[queue] max_idempotency_keys": `7`,
	"[queue] max_completed_bytes": `7`, "[queue] retain_completed": `"7s"`,
	"[queue] concurrency": `7`, "[queue] group_concurrency": `7`, "[queue] rate": `"7/s"`, "[queue] group_rate": `"7/m"`,
	"[queue] visibility_timeout": `"7s"`, "[queue] backoff": `["7s"]`,
	"[[worker]] name": `"w"`, "[[worker]] script": `"w.php"`, "[[worker]] queues": `["q"]`,
	"[web] max_processes": `1000`, "[[worker]] max_processes": `7`, "[[pool]] max_processes": `7`,
	"[php] idle_timeout": `"7s"`, "[php] hang_timeout": `"7s"`,
	"[[worker]] budget": `"other"`, "[budget.NAME] max_processes": `7`,
	"[php] slow_page": `"7s"`, "[php] slow_job": `"7s"`,
	"[[worker]] processes": `7`, "[[worker]] env": `{ A = "7" }`,
	"[[worker]] work_ahead": `true`,
	"[[worker]] max_jobs":   `7`, "[[worker]] memory_limit": `"77M"`, "[[worker]] ini": `{ precision = 7 }`,
	"[[pool]] name": `"p"`, "[[pool]] script": `"p.php"`, "[[pool]] processes": `7`, "[[pool]] max_wait": `"7s"`,
	"[[pool]] finish_tasks": `false`, "[[pool]] timeout": `"7s"`,
	"[[pool]] env":            `{ A = "7" }`,
	"[admin] tokens":          `[{ name = "a", role = "read", hash = "sha256:` + strings.Repeat("7", 64) + `" }]`,
	"[admin] metrics_by_name": `true`,
	"[[pool]] memory_limit":   `"77M"`, "[[pool]] ini": `{ precision = 7 }`,
	"[[schedule]] name": `"s"`, "[[schedule]] cron": `"@hourly"`, "[[schedule]] every": `"7s"`,
	"[[schedule]] at": `"2077-07-07 07:07"`, "[[schedule]] timezone": `"Europe/Lisbon"`,
	"[[schedule]] queue": `"q"`, "[[schedule]] payload": `"7"`, "[[schedule]] catch_up": `"all"`,
	"[[schedule]] catch_up_window": `"7s"`,
	"[[schedule]] id":              `"i"`, "[[schedule]] exclude": `["07-07"]`, "[[schedule]] jitter": `"7s"`,
	"[[schedule]] script": `"s.php"`, "[[schedule]] worker": `"w.php"`, "[[schedule]] command": `"true"`,
	"[[schedule]] processes": `7`, "[[schedule]] env": `{ A = "7" }`, "[[schedule]] overlap": `"skip"`,
	"[[schedule]] timeout": `"7s"`, "[[schedule]] retries": `7`, "[[schedule]] backoff": `["7s"]`,
	"[[schedule]] max_crashes": `7`, "[[schedule]] expires": `"7s"`, "[[schedule]] priority": `7`,
	"[[schedule]] unique_key": `"k"`, "[[schedule]] unique_for": `"7s"`, "[[schedule]] tags": `["t"]`,
	"[[schedule]] at_most_once": `true`, "[[schedule]] voters_only": `true`, "[[schedule]] max_processes": `7`,

	"[[daemon]] name": `"d"`, "[[daemon]] command": `"false"`, "[[daemon]] directory": `"sub"`,
	"[[daemon]] env": `{ A = "7" }`, "[[daemon]] stop_signal": `"INT"`, "[[daemon]] stop_timeout": `"7s"`,
	"[[daemon]] stdin_open": `true`,

	"[web] domains": "['shop.example']\nacme_directory = 'https://127.0.0.1:7'", "[web] acme_root": `"r"`,
	"[web] acme_email": `"a@shop.example"`, "[web] acme_directory": `"https://127.0.0.1:7"`,

	"[notices] webhook_url": `"http://127.0.0.1:7"`, "[notices] secret": `"7"`, "[notices] wait": `"7s"`,
	"[notices] queue_waits": `{ q = "7s" }`, "[notices] failures": `7`, "[notices] failures_within": `"7s"`,
	"[notices] over_after": `"7s"`, "[notices] dashboard_url": `"http://127.0.0.1:7"`, "[notices] page_failures": `7`,
	"[notices] outbox_wait": `"7s"`, "[notices] backup_age": `"7s"`, "[notices] remote_silence": `"7s"`,
	"[notices] slow_disks": `false`,
}

// Every key that counts without a restart is in what a reload gives to the running node, and
// none that needs one is.
func TestKeysReachWhatTheyChange(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(dir+"/app.toml", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	needs := map[string]string{ // another key beside it
		"[[schedule]] max_processes": "worker = 'w.php'\noverlap = 'allow'\n",
		"[[schedule]] processes":     "command = 'true'\n", "[[schedule]] env": "command = 'true'\n",
		"[[schedule]] unique_for": "unique_key = 'k'\n", "[[schedule]] voters_only": "command = 'true'\n",
	}
	tables := []string{
		"[node]", "[php]", "[web]", "[queue]", "[[worker]]", "[[pool]]", "[[schedule]]", "[notices]", "[admin]",
		"[cluster]", "[[daemon]]", "[budget.other]", "[budget.NAME]",
	}
	text := func(key, beside string) string {
		var b strings.Builder
		for _, table := range tables {
			b.WriteString(table + "\n")
			if table == "[queue]" && key != "[queue] max_completed_bytes" { // retain_completed needs it
				b.WriteString("max_completed_bytes = 1\n")
			}
			if name, ok := strings.CutPrefix(key, table+" "); ok {
				b.WriteString(name + " = " + samples[key] + "\n")
			}
			if strings.HasPrefix(table, "[budget.") && key != table+" max_processes" {
				b.WriteString("max_processes = 9\n")
			}
			if table == "[[worker]]" && key != table+" budget" {
				b.WriteString("budget = 'NAME'\n")
			}
			for _, required := range []string{"name", "command"} {
				if table == "[[daemon]]" && key != table+" "+required {
					b.WriteString(required + " = \"true\"\n")
				}
			}
			if table == "[[schedule]]" { // which must have a name, and say when
				b.WriteString(beside)
				if key != table+" name" {
					b.WriteString("name = \"a\"\n")
				}
				if !slices.Contains([]string{table + " cron", table + " every", table + " at"}, key) {
					b.WriteString("cron = \"@daily\"\n")
				}
			}
		}
		return b.String()
	}
	for _, k := range config.Keys() {
		key := k.Table + " " + k.Name
		if k.Effect == config.Restart || k.Table == "[[web.rule]]" { // see TestRulesReachTheFront
			continue
		}
		if _, ok := samples[key]; !ok {
			t.Errorf("%s counts at a reload, and has no sample here", key)
			continue
		}
		base := derived(t, configtest.Load(t, dir, text("", needs[key])))
		if derived(t, configtest.Load(t, dir, text(key, needs[key]))) == base {
			t.Errorf("%s changes nothing", key)
		}
	}
}

// The keys of a rule depend on each other, so each has a pair of rules that differ only in it.
func TestRulesReachTheFront(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const deny, labelled = "deny = true\n", "headers = { A = '1' }\n"
	samples := map[string][2]string{
		"name": {deny, "'a'"}, "host": {deny, "'a'"}, "path": {deny, "'/a'"}, "regex": {deny, "'a'"},
		"method": {deny, "'PUT'"}, "except": {deny, "'/a'"}, "except_routes": {deny, "'/a'"},
		"headers": {deny, "{ A = '1' }"}, "deny": {labelled, "404"}, "php": {labelled, "false"},
		"redirect": {labelled, "'/a'"}, "status": {labelled, "204"}, "rewrite": {labelled, "'/a'"},
		"auth": {labelled, "'users'"}, "allow": {labelled, "'::1'"}, "if_missing": {"rewrite = '/a'\n", "true"},
		"realm": {"auth = 'users'\n", "'a'"}, "satisfy": {"auth = 'users'\nallow = '::1'\n", "'any'"},
	}
	for _, k := range config.Keys() {
		if k.Table != "[[web.rule]]" {
			continue
		}
		without := k.Table + "\n" + samples[k.Name][0]
		with := without + k.Name + " = " + samples[k.Name][1]
		if derived(t, configtest.Load(t, dir, with)) == derived(t, configtest.Load(t, dir, without)) {
			t.Errorf("%s changes nothing", k.Name)
		}
	}
}

func TestLoggingIsSwitched(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	log, l := newLogger(&b, "warn", "text")
	child := log.With("who", "child").WithGroup("g")
	child.Info("unseen")
	l.set("debug", "json")
	child.Debug("seen", "n", 1)
	l.set("info", "text")
	child.Debug("unseen")
	child.Info("text")
	lines := strings.Split(strings.TrimSpace(b.String()), "\n")
	var record map[string]any
	if len(lines) != 2 || json.Unmarshal([]byte(lines[0]), &record) != nil ||
		record["msg"] != "seen" || record["who"] != "child" ||
		fmt.Sprint(record["g"]) != "map[n:1]" || !strings.Contains(lines[1], "level=INFO msg=text who=child") {
		t.Error(b.String())
	}
}

// startNode starts a node in this process, whose log the test shuts down.
func startNode(t *testing.T, dir, text string) (n *node, rewrite func(text string)) {
	t.Helper()
	return startLogging(t, dir, text, slog.DiscardHandler)
}

// startLogging is startNode with a handler for what the node logs.
func startLogging(t *testing.T, dir, text string, to slog.Handler) (n *node, rewrite func(text string)) {
	t.Helper()
	head := fmt.Sprintf("[admin]\nlisten = \"127.0.0.1:0\"\n[node]\nsocket = %q\n", filepath.Join(dir, "s"))
	file := configtest.Load(t, dir, head+text).File
	return startWith(t, config.Options{File: file}, to), func(text string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(head+text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// startWith starts a node in this process, with the configuration that o names.
func startWith(t *testing.T, o config.Options, to slog.Handler) *node {
	t.Helper()
	o.Env = func(string) (string, bool) { return "", false }
	cfg, err := config.Load(o)
	if err != nil {
		t.Fatal(err)
	}

	n := newNode(Build{}, cfg, func() (*config.Config, error) { return config.Load(o) }, slog.New(to), &logging{})
	if err := n.start(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { // without a log nothing can be closed well, see serve
		n.daemons.Drain(context.Background())()
		n.cancel()
		n.background.Wait()
		n.link.Close()
		n.runners.Close()
		n.tasks.Close()
		if err := errors.Join(n.admin.close(context.Background()), n.dir.Close()); err != nil {
			t.Error(err)
		}
	})
	return n
}

// short makes a directory whose path leaves room for a socket's.
func short(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "p")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

// The push time-out of the new configuration is that of a push which finds no leader.
func TestReconfiguredPushTimeout(t *testing.T) {
	t.Parallel()
	n, rewrite := startNode(t, short(t), "push_timeout = \"10m\"\n")
	rewrite("push_timeout = \"100ms\"\n")
	done, err := n.reloader.Reconfigure(t.Context(), false)
	if err != nil || fmt.Sprint(done.Applied) != "[[node] push_timeout]" {
		t.Fatal(done, err)
	}
	if err := n.group.Raft.Shutdown().Error(); err != nil {
		t.Fatal(err)
	}
	if _, err := n.queue.Push(t.Context(), "default", []byte("x"), 0); !errors.Is(err, command.ErrNotAccepted) &&
		!errors.Is(err, command.ErrOutcomeUnknown) {
		t.Error(err)
	}
}
