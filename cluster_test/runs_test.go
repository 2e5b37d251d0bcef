package cluster_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pogod/internal/link"
)

// byHand is the time of a schedule that only tests run.
const byHand = "at = '2001-01-01 00:00'\n"

type runDoc struct {
	Slot, Job, Outcome, Node, Reason, Output string
	Attempts                                 int
	ExitCode                                 json.RawMessage `json:"exit_code"`
	CutOff                                   string          `json:"cut_off"`
}

func (r runDoc) String() string {
	return fmt.Sprintf("%s %s after %d: %s | %s", r.Outcome, r.ExitCode, r.Attempts, r.Reason, r.Output)
}

func (n *node) history(t *testing.T, name string) []runDoc {
	t.Helper()
	status, body := n.ask("GET", "/api/v1/schedules/"+name+"/history", "")
	var doc struct{ Runs []runDoc }
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		t.Fatalf("%d %v: %s", status, err, body)
	}
	return doc.Runs
}

// endOf waits for the end of a run.
func (n *node) endOf(t *testing.T, name, job string) (r runDoc) {
	t.Helper()
	until(t, func() bool {
		return slices.ContainsFunc(n.history(t, name), func(one runDoc) bool {
			r = one
			return r.Job == strings.TrimSpace(job) && r.Outcome != "waiting" && r.Outcome != "running"
		})
	}, func() string { return fmt.Sprint(name, " does not end: ", n.history(t, name)) })
	return r
}

func (n *node) runNow(t *testing.T, name string) runDoc {
	t.Helper()
	return n.endOf(t, name, n.run("cron", "run", name))
}

// locked reports whether a process has the lock of a file.
func locked(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return syscall.Flock(int(f.Fd()), syscall.LOCK_SH|syscall.LOCK_NB) != nil
}

func TestCommandsOnSchedule(t *testing.T) {
	notTwice(t)
	t.Parallel()
	n := newNode(t, build(t, ""), "")
	n.settings = `shutdown_timeout = "100ms"`
	n.php = fmt.Sprintf("[php]\napp = %q\n", n.home) +
		schedule("says", "cron = '@yearly'\nenv = { A = 'b' }\ncommand = 'echo $A $POGO_SCHEDULE $POGO_SCHEDULED_AT'") +
		schedule("fails", byHand+"retries = 2\nbackoff = []\ncommand = 'echo no >&2; exit 3'") +
		schedule("deaf", byHand+"timeout = '500ms'\ncommand = 'trap \"\" TERM; flock deaf sleep 600; :'") +
		schedule("long", byHand+"command = 'test -e long || flock long sleep 600'") +
		schedule("pushes", byHand+"priority = 7\nretries = 1\ntags = ['t']\nunique_key = 'k'")
	n.up()

	for name, want := range map[string]string{
		"fails": "failed 3 after 3: exit code 3 | no\n", "deaf": "failed null after 1: timed out after 500ms | ",
	} {
		if got := n.runNow(t, name).String(); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
	eventually(t, "the children of a command end with it",
		func() bool { return !locked(filepath.Join(n.home, "deaf")) })

	job := strings.TrimSpace(n.run("cron", "run", "pushes"))
	out := n.run("queue", "show", "default", job, "--json")
	if !strings.Contains(out, `"priority":7,"tags":["t"],"max_attempts":2`) {
		t.Error(out)
	}
	if said := n.refused("cron", "run", "pushes"); !strings.Contains(said, job+" has its unique key") {
		t.Error(said)
	}

	testBackfillAndRename(t, n)
	for _, request := range []link.Builder{
		link.Request(nil, link.Push).String("schedule/says").String("$(id)").Int(0),
		link.Request(nil, link.Reserve).String("schedule/says").Int(0),
		link.Request(nil, link.Next).String("schedule/says"),
	} {
		if code, body := n.caller(link.RolePHP, "").call(request); code == 1 {
			t.Errorf("a client gets at the runs: %s", body)
		}
	}

	job = n.run("cron", "run", "long")
	eventually(t, "it runs", func() bool { return locked(filepath.Join(n.home, "long")) })
	n.stop()
	n.up()
	if got := n.endOf(t, "long", job).String(); got != "ok 0 after 2: the node was shut down while it ran | " {
		t.Error(got)
	}
}

func testBackfillAndRename(t *testing.T, n *node) {
	jobs := strings.Fields(n.run("cron", "backfill", "says",
		"--from", "2020-01-01T00:00:00Z", "--to", "2022-01-01T00:00:00Z"))
	if len(jobs) != 3 {
		t.Fatal(jobs)
	}
	n.endOf(t, "says", jobs[2])

	rename := strings.NewReplacer(`name = "says"`, "name = 'tells'\nid = 'says'")
	if _, _, err := n.reconfigured(t, rename.Replace); err != nil {
		t.Fatal(err)
	}
	for i, job := range jobs {
		r := n.endOf(t, "tells", job)
		if r.Output != fmt.Sprintf("b says %d-01-01T00:00:00Z\n", 2020+i) || r.Node != n.id() {
			t.Error(r)
		}
	}
	if r := n.runNow(t, "tells"); r.Output != "b tells "+r.Slot+"\n" {
		t.Error(r)
	}
}

// Two of three nodes can run a command, each its own. The one that does is killed.
func TestARunWhoseNodeIsKilled(t *testing.T) {
	notTwice(t)
	t.Parallel()
	dir, nth := t.TempDir(), 0
	c := newCluster(t, build(t, ""), func(n *node) {
		line := fmt.Sprintf("cd %s; echo node %d; ", dir, nth) +
			"if test -e lock; then flock -n lock true; else flock lock sleep 600; fi; exit"
		n.php = schedule("a", fmt.Sprintf("%scommand = %q\nprocesses = %d", byHand, line, min(nth, 1)))
		nth++
	})
	idle := c.nodes[0]
	job := idle.run("cron", "run", "a")
	eventually(t, "it runs", func() bool {
		return locked(filepath.Join(dir, "lock")) && idle.history(t, "a")[0].Outcome == "running"
	})

	first := slices.IndexFunc(c.nodes, func(n *node) bool { return n.id() == idle.history(t, "a")[0].Node })
	if first < 1 {
		t.Fatalf("node %d runs it", first)
	}
	c.nodes[first].kill()
	want := fmt.Sprintf("ok 0 after 2: the node that ran it was lost | node %d\n", 3-first)
	if got := idle.endOf(t, "a", job).String(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestARunAtMostOnce(t *testing.T) {
	notTwice(t)
	t.Parallel()
	n := newNode(t, build(t, ""), "")
	n.php = fmt.Sprintf("[php]\napp = %q\n", n.home) +
		schedule("a", byHand+"at_most_once = true\ncommand = 'test -e lock || flock lock sleep 600'")
	n.up()

	begun, waiting := n.run("cron", "run", "a"), n.run("cron", "run", "a")
	eventually(t, "the first one runs", func() bool { return locked(filepath.Join(n.home, "lock")) })
	n.kill()
	n.up()

	const why = "the node that ran it was lost"
	if got := n.endOf(t, "a", begun); got.String() != "failed null after 1: "+why+" | " || got.CutOff != why {
		t.Errorf("the run that had begun: %q, cut off by %q", got, got.CutOff)
	}
	if got := n.endOf(t, "a", waiting); got.Outcome != "ok" || got.CutOff != "" {
		t.Errorf("the run that had not begun: %q, cut off by %q", got, got.CutOff)
	}
	if got := n.run("cron", "history", "a"); !strings.Contains(got, "cut off: "+why) {
		t.Errorf("the history says %s", got)
	}
}
