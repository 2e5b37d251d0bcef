package faults_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// A backup that a schedule has made holds that very run, which would start again.
func TestAPausedRestoreSaysWhatItUndoesAndRunsNothing(t *testing.T) {
	harness.NotTwice(t)
	t.Parallel()
	dir := t.TempDir()
	schedules := backupSchedule(dir, t.TempDir()) + harness.Schedule("tick", "every = '1s'\nqueue = 'ticks'")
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
	var doc struct {
		Contents struct {
			WithSteps int `json:"with_steps"`
			Awaiting  int `json:"awaiting_signals"`
		}
	}
	out := n.Run("restore", file, "--dry-run", "--json")
	if err := json.Unmarshal([]byte(out), &doc); err != nil || doc.Contents.WithSteps != 2 || doc.Contents.Awaiting != 1 {
		t.Errorf("%s: %v", out, err)
	}

	out = n.Run("restore", file, "--paused")
	effects, _, _ := strings.Cut(out, "restored entry")
	for _, want := range []string{
		"all that has happened since 20", "all later steps of 2 jobs", "which 1 job would wait for", steps.waiter, "go 1",
		"already in the backup, queues: " + harness.QueueLater,
	} {
		if !strings.Contains(effects, want) {
			t.Errorf("%q does not come before the restore:\n%s", want, out)
		}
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
	resumed := n.Run("queue", "resume", "--all")
	for _, name := range []string{harness.QueueNow, harness.QueueSteps, "ticks"} {
		if !strings.Contains(resumed, fmt.Sprintln(name, "is resumed")) {
			t.Errorf("%s was not paused:\n%s", name, resumed)
		}
	}
	steps.areOn(n)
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
}
