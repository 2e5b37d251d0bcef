package node_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

func runNow(t *testing.T, n *harness.Node, name string) harness.RunDoc {
	t.Helper()
	return n.EndOf(t, name, n.Run("cron", "run", name))
}

// TestCommandsOnSchedule has runs that fail, hang and outlive their node. The history must show that, and no client may
// get at the runs.
func TestCommandsOnSchedule(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Settings = `shutdown_timeout = "100ms"`
	n.PHP = fmt.Sprintf("[php]\napp = %q\n", n.Home) +
		harness.Schedule("says",
			"cron = '@yearly'\nenv = { A = 'b' }\ncommand = 'echo $A $POGO_SCHEDULE $POGO_SCHEDULED_AT'") +
		harness.Schedule("fails", harness.ByHand+"retries = 2\nbackoff = []\ncommand = 'echo no >&2; exit 3'") +
		harness.Schedule("deaf",
			harness.ByHand+"timeout = '500ms'\ncommand = 'trap \"\" TERM; flock deaf sleep 600; :'") +
		harness.Schedule("long", harness.ByHand+"command = 'test -e long || flock long sleep 600'") +
		harness.Schedule("pushes", harness.ByHand+"priority = 7\nretries = 1\ntags = ['t']\nunique_key = 'k'")
	n.Up()

	for name, want := range map[string]string{
		"fails": "failed 3 after 3: exit code 3 | no\n", "deaf": "failed null after 1: timed out after 500ms | ",
	} {
		if got := runNow(t, n, name).String(); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
	harness.Eventually(t, "the children of a command end with it",
		func() bool { return !harness.Locked(filepath.Join(n.Home, "deaf")) })

	job := strings.TrimSpace(n.Run("cron", "run", "pushes"))
	out := n.Run("queue", "show", "default", job, "--json")
	if !strings.Contains(out, `"priority":7,"tags":["t"],"max_attempts":2`) {
		t.Error(out)
	}
	if said := n.Refused("cron", "run", "pushes"); !strings.Contains(said, job+" has its unique key") {
		t.Error(said)
	}

	testBackfillAndRename(t, n)
	for _, request := range []link.Builder{
		link.Request(nil, link.Push).String("schedule/says").String("$(id)").Int(0),
		link.Request(nil, link.Reserve).String("schedule/says").Int(0),
		link.Request(nil, link.Next).String("schedule/says"),
	} {
		if code, body := n.Caller(link.RolePHP, "").Call(request); code == 1 {
			t.Errorf("a client gets at the runs: %s", body)
		}
	}

	job = n.Run("cron", "run", "long")
	harness.Eventually(t, "it runs", func() bool { return harness.Locked(filepath.Join(n.Home, "long")) })
	n.Stop()
	n.Up()
	const cutOff = "failed null after 1: the node was shut down while it ran | " // the shell may print a word
	if got := n.EndOf(t, "long", job).String(); !strings.HasPrefix(got, cutOff) {
		t.Error(got)
	}
}

func testBackfillAndRename(t *testing.T, n *harness.Node) {
	jobs := strings.Fields(n.Run("cron", "backfill", "says",
		"--from", "2020-01-01T00:00:00Z", "--to", "2022-01-01T00:00:00Z"))
	if len(jobs) != 3 {
		t.Fatal(jobs)
	}
	n.EndOf(t, "says", jobs[2])

	rename := strings.NewReplacer(`name = "says"`, "name = 'tells'\nid = 'says'")
	if _, _, err := n.Reconfigured(t, rename.Replace); err != nil {
		t.Fatal(err)
	}
	for i, job := range jobs {
		r := n.EndOf(t, "tells", job)
		if r.Output != fmt.Sprintf("b says %d-01-01T00:00:00Z\n", 2020+i) || r.Node != n.ID() {
			t.Error(r)
		}
	}
	if r := runNow(t, n, "tells"); r.Output != "b tells "+r.Slot+"\n" {
		t.Error(r)
	}
}

func TestARunAtMostOnce(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = fmt.Sprintf("[php]\napp = %q\n", n.Home) +
		harness.Schedule("a", harness.ByHand+"command = 'test -e lock || flock lock sleep 600'")
	n.Up()

	begun, waiting := n.Run("cron", "run", "a"), n.Run("cron", "run", "a")
	harness.Eventually(t, "the first one runs", func() bool { return harness.Locked(filepath.Join(n.Home, "lock")) })
	n.Kill()
	n.Up()

	const why = "the node that ran it was lost"
	if got := n.EndOf(t, "a", begun); got.String() != "failed null after 1: "+why+" | " || got.CutOff != why {
		t.Errorf("the run that had begun: %q, cut off by %q", got, got.CutOff)
	}
	if got := n.EndOf(t, "a", waiting); got.Outcome != "ok" || got.CutOff != "" {
		t.Errorf("the run that had not begun: %q, cut off by %q", got, got.CutOff)
	}
	if got := n.Run("cron", "history", "a"); !strings.Contains(got, "cut off: "+why) {
		t.Errorf("the history says %s", got)
	}
}
