package node_test

import (
	"context"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// plainNode is a node whose configuration is the test's own.
func plainNode(t *testing.T) *harness.Node {
	t.Helper()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()
	return n
}

func inNode(line string) func(string) string {
	return func(text string) string { return strings.Replace(text, "[node]\n", "[node]\n"+line+"\n", 1) }
}

// TestReconfigure changes the configuration of a running node: what can count at once does,
// the rest is named until the node is started again, and what is wrong changes nothing.
func TestReconfigure(t *testing.T) {
	t.Parallel()
	n := plainNode(t)
	pid := n.Cmd.Process.Pid

	// Nothing has changed.
	if applied, restart, err := n.Reconfigured(t, func(s string) string { return s }); applied+restart != "" ||
		err != nil {
		t.Error(applied, restart, err)
	}

	testReloadOfQueues(t, n)
	testInvalidReload(t, n)
	testReloadThatNeedsARestart(t, n)
	testReloadOfNodeKeys(t, n)
	if n.Cmd.Process.Pid != pid {
		t.Error("it is another process")
	}

	began := time.Now()
	n.Stop()
	n.Logged(t, "shutting down", "within=7s")
	t.Logf("it left after %s", time.Since(began).Round(time.Millisecond))
}

// A queue is added, changed and removed. Pushes to an undeclared queue are refused.
func testReloadOfQueues(t *testing.T, n *harness.Node) {
	if code := n.Post(t, "fresh", "x"); code != http.StatusNotFound {
		t.Errorf("a push to a queue that is not declared: %d", code)
	}
	applied, restart, err := n.Reconfigured(t, func(s string) string {
		return s + "\n[queue.fresh]\nmax_payload_bytes = 10\n"
	})
	if applied != "[queue.fresh]" || restart != "" || err != nil {
		t.Error(applied, restart, err)
	}
	if small, large := n.Post(t, "fresh", "x"), n.Post(t, "fresh", strings.Repeat("x", 11)); small != http.StatusOK ||
		large != http.StatusRequestEntityTooLarge {
		t.Errorf("pushes answer %d and %d", small, large)
	}

	if applied, _, err = n.Reconfigured(t, func(s string) string {
		return strings.Replace(s, "max_payload_bytes = 10\n", "max_payload_bytes = 20\n", 1)
	}); applied != "[queue.fresh] max_payload_bytes" || err != nil {
		t.Error(applied, err)
	}
	if code := n.Post(t, "fresh", strings.Repeat("x", 11)); code != http.StatusOK {
		t.Errorf("a push answers %d", code)
	}

	// One that goes keeps its jobs and takes no pushes.
	if applied, _, err = n.Reconfigured(t, func(s string) string {
		return strings.Replace(s, "\n[queue.fresh]\nmax_payload_bytes = 20\n", "", 1)
	}); applied != "[queue.fresh]" || err != nil {
		t.Error(applied, err)
	}
	doc, err := n.Document(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	if code, q := n.Post(t, "fresh", "x"), doc.Queue("fresh"); code != http.StatusNotFound || q.Pending != 2 {
		t.Errorf("a push answers %d, %+v", code, q)
	}

	if applied, _, err = n.Reconfigured(t, func(s string) string {
		return s + "\n[queue]\nauto_create = true\n"
	}); err != nil || applied != "[queue] auto_create" {
		t.Error(applied, err)
	}
	if code := n.Post(t, "made-by-a-push", "x"); code != http.StatusOK {
		t.Errorf("a push answers %d", code)
	}
}

// An invalid file changes nothing, and one line says why.
func testInvalidReload(t *testing.T, n *harness.Node) {
	good := harness.ReadFile(t, n.Config())
	for wrong, want := range map[string]string{
		"log_levels = \"debug\"": `unknown key "log_levels" in [node]: did you mean "log_level"?`,
		"push_timeout = \"1ms\"": "[node] push_timeout must be 100ms to 10m, not 1ms",
	} {
		_, _, err := n.Reconfigured(t, inNode(wrong))
		if err == nil || strings.Count(err.Error(), "\n") != 1 || !strings.Contains(err.Error(),
			"the configuration was not reloaded, the old one stays in effect") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", wrong, err)
		}
		n.Logged(t, "level=ERROR", "the configuration was not reloaded, the old one stays in effect",
			strings.ReplaceAll(want, `"`, `\"`))
		harness.WriteFile(t, n.Config(), good)
	}
}

// What needs a restart is named, in status too, until it is changed back.
func testReloadThatNeedsARestart(t *testing.T, n *harness.Node) {
	admin := n.Admin
	moved := func(s string) string {
		return strings.Replace(strings.Replace(s, admin, "127.0.0.1:1", 1), "[node]\n",
			"[node]\nlog_format = \"json\"\n", 1) + "\n[cluster]\njoin = [\"other:8083\"]\n"
	}
	text := harness.ReadFile(t, n.Config())
	harness.WriteFile(t, n.Config(), []byte(moved(string(text))))

	out, err := exec.Command(n.Bin, "config", "reload", "--admin", n.Own()).CombinedOutput()
	want := "applied       [node] log_format\nneeds restart [admin] listen\nneeds restart [cluster] join\n"
	if err != nil || string(out) != want {
		t.Errorf("%v\n%swant\n%s", err, out, want)
	}
	var record struct{ Msg, Applied string }
	line := n.Logged(t, `"needs_restart":"[admin] listen, [cluster] join"`)
	if err := json.Unmarshal([]byte(line), &record); err != nil ||
		record.Msg != "the configuration was reloaded" || record.Applied != "[node] log_format" {
		t.Error(line, err)
	}
	out, err = exec.Command(n.Bin, "status", "--admin", n.Own()).CombinedOutput()
	if err != nil || !strings.Contains(string(out), " [admin] listen, [cluster] join changed in the configuration") {
		t.Errorf("%v\n%s", err, out)
	}

	// SIGHUP reloads too.
	harness.WriteFile(t, n.Config(), text)
	if err := n.Cmd.Process.Signal(syscall.SIGHUP); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), harness.ReadyWithin)
	defer cancel()
	for {
		body, err := n.Get(ctx, "/status")
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(body), `"restart_for":[]`) {
			break
		}
		if !harness.Pause(ctx, harness.PollPause) {
			t.Fatalf("%s", body)
		}
	}
}

// Mode and log level apply at once. The new shutdown_timeout shows when the node stops.
func testReloadOfNodeKeys(t *testing.T, n *harness.Node) {
	change := strings.NewReplacer(harness.ShortStop,
		"mode = \"development\"\nlog_level = \"error\"\nshutdown_timeout = \"7s\"")
	if applied, _, err := n.Reconfigured(t, change.Replace); err != nil ||
		applied != "[node] log_level, [node] mode, [node] shutdown_timeout, [web] access_log, "+
			"[[worker]] \"ext\" processes, [[worker]] \"ext-late\" processes" {
		t.Error(applied, err)
	}
	body, err := n.Get(t.Context(), "/status")
	if err != nil || !strings.Contains(string(body), `"mode":"development"`) {
		t.Errorf("%s %v", body, err)
	}

	before := harness.ReadFile(t, n.LogPath())
	if _, _, err = n.Reconfigured(t, func(s string) string { return s }); err != nil {
		t.Error(err)
	}
	after, err := os.ReadFile(n.LogPath())
	if err != nil || len(after) != len(before) {
		t.Errorf("the log takes more than errors: %s %v", after[len(before):], err)
	}
	if _, _, err = n.Reconfigured(t,
		func(s string) string { return strings.Replace(s, "log_level = \"error\"\n", "", 1) }); err != nil {
		t.Error(err)
	}
}
