package faults_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/raftfsm"
	"pogod/server/api"
)

// A backup that a schedule has made holds that very run, which would start again.
func TestAPausedRestoreSaysWhatItUndoesAndRunsNothing(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	schedules := backupSchedule(dir, t.TempDir()) + "retries = 1\n" + // so the run that has made the backup is repeated
		harness.Schedule("tick", "every = '1s'\nqueue = 'ticks'")
	newNode := func() *harness.Node {
		n := harness.NewNode(t, harness.Build(t, ""), "")
		declareStepQueues(n)
		n.PHP += schedules
		return n
	}

	old := newNode()
	old.Up()
	steps := keepSteps(old)
	old.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "runs later")
	v := visitForSteps(old)
	hasty := v.take(v.must(pushingOnce(harness.QueueSteps, "hurries", "hasty", 0)).ID)
	v.suspend(hasty.suspending(link.WaitFor, "paid", time.Hour))
	old.Done("pause", harness.QueueLater)
	if r := old.EndOf(t, "backup", old.Run("cron", "run", "backup")); r.Outcome != "ok" {
		t.Fatal(r)
	}
	old.Kill()
	file := backupsIn(dir)[0]

	n := newNode()
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	type counts struct {
		WithSteps int `json:"with_steps"`
		Awaiting  int `json:"awaiting_signals"`
		TimedOut  int `json:"timed_out_waits"`
	}
	var doc struct{ Contents counts }
	out := n.Run("restore", file, "--dry-run", "--json")
	if err := json.Unmarshal([]byte(out), &doc); err != nil || doc.Contents != (counts{3, 2, 0}) {
		t.Errorf("%s: %v", out, err)
	}

	out = n.Run("restore", file)
	effects, _, _ := strings.Cut(out, "restored entry")
	for _, want := range []string{
		"all that has happened since 20", "all later steps of 3 jobs", "that 2 jobs would wait for", steps.waiter, "go 1",
		"the unfinished runs of schedules: backup",
		"already in the backup, queues: " + harness.QueueLater,
	} {
		if !strings.Contains(effects, want) {
			t.Errorf("%q does not come before the restore:\n%s", want, out)
		}
	}

	if soon, later := timedOutIn(n, 23*time.Hour), timedOutIn(n, 25*time.Hour); soon != 0 || later != 1 {
		t.Errorf("%d waits time out within 23 hours, and %d within 25", soon, later)
	}

	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	n.Up()
	n.Stop() // the pause outlasts a restart
	n.Up()
	if slices.ContainsFunc(n.Schedules(t), func(s harness.ScheduleDoc) bool { return !s.Paused }) {
		t.Errorf("%+v", n.Schedules(t))
	}
	advice := func() string {
		doc, err := n.Document(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		notes := doc.Notes
		if i := slices.IndexFunc(notes, func(note string) bool { return strings.Contains(note, "restore") }); i >= 0 {
			_, commands, _ := strings.Cut(notes[i], "then run ")
			return commands
		}
		return ""
	}
	if got := advice(); got != `"pogod queue resume --all" and "pogod cron resume --all"` {
		t.Errorf("the status advises %q", got)
	}
	n.AwaitVerdict("restore_paused", api.Warning)
	resumed := n.Run("queue", "resume", "--all")
	if got := advice(); got != `"pogod cron resume --all"` {
		t.Errorf("with only the schedules paused, the status advises %q", got)
	}
	for _, name := range []string{harness.QueueNow, harness.QueueSteps, "ticks"} {
		if !strings.Contains(resumed, fmt.Sprintln(name, "is resumed")) {
			t.Errorf("%s was not paused:\n%s", name, resumed)
		}
	}
	steps.areOn(n)
	v = visitForSteps(n)
	v.must(receiver{queue: harness.QueueSteps, key: "hasty"}.signalling("paid", "true"))
	if a := v.must(v.take(hasty.Job.String()).suspending(link.WaitFor, "paid", time.Hour)); a.Result != "true" {
		t.Errorf("%+v", a)
	}
	run := n.History(t, "backup")[0]
	if run.Outcome != "waiting" || len(backupsIn(dir)) > 0 {
		t.Errorf("the schedule is paused, but its run is %s", run)
	}

	if out := n.Run("cron", "resume", "--all"); out != "backup is resumed\ntick is resumed\n" {
		t.Error(out)
	}
	if r := n.EndOf(t, "backup", run.Job); r.Outcome != "ok" {
		t.Error(r)
	}

	after := advice()
	n.Done("pause", harness.QueueNow)
	n.Stop()
	n.Up()
	if later := advice(); after+later != "" {
		t.Errorf("after the pause has ended, the status advises %q, and at another pause %q", after, later)
	}
}

// timedOutIn counts the waits of a stopped node that will have passed after a time.
func timedOutIn(n *harness.Node, d time.Duration) (waits uint64) {
	n.T.Helper()
	path := filepath.Join(n.T.TempDir(), "copy")
	harness.WriteFile(n.T, path, harness.ReadFile(n.T, filepath.Join(n.Dir, "state.db")))
	in, err := raftfsm.ReadContents(path, clock.NewFake(time.Now().Add(d)), 0)
	if err != nil {
		n.T.Fatal(err)
	}

	for _, q := range in.Queues {
		waits += q.TimedOut
	}
	return waits
}
