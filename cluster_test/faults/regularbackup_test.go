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
	"pogod/internal/link"
)

// backingUp is a node whose schedule keeps two backups, and copies each to a second directory.
type backingUp struct {
	*harness.Node
	dir, away string
}

// rarely is a schedule that only fires by hand.
const rarely = "at = '2099-01-01 00:00'\n"

func backupSchedule(dir, away string) string {
	line := fmt.Sprintf(`pogod backup --dir "%s" --keep 2 --copy 'cat {{file}} | dd status=none of=%s/{{name}}'`, dir, away)
	return harness.Schedule("backup", fmt.Sprintf("%scommand = %q\nvoters_only = true", rarely, line))
}

func newBackingUp(n *harness.Node, dir string) *backingUp {
	b := &backingUp{Node: n, dir: dir, away: n.T.TempDir()}
	n.PHP = backupSchedule(dir, b.away) + "[notices]\nover_after = '200ms'\n"
	n.Up()
	hasAtLeast(n, 4)
	return b
}

// run makes a backup in a later second than all before it, because the name has the second.
func (b *backingUp) run() harness.RunDoc {
	b.T.Helper()
	began := time.Now().Unix()
	harness.Eventually(b.T, "a new second begins", func() bool { return time.Now().Unix() > began })
	return b.EndOf(b.T, "backup", b.Run("cron", "run", "backup"))
}

func (b *backingUp) succeed() {
	b.T.Helper()
	if r := b.run(); r.Outcome != "ok" {
		b.T.Fatal(r)
	}
	b.awaitNotices(`"open":[]`)
}

// fail expects a run to fail, to be noticed, and to leave the older backups and the pushes alone.
func (b *backingUp) fail(says string) {
	b.T.Helper()
	files, last := backupsIn(b.dir), b.last()
	if r := b.run(); r.Outcome != "failed" || !strings.Contains(r.Output, says) {
		b.T.Fatalf("%s, without %q", r, says)
	}

	b.awaitNotices(`"kind":"schedule_failed","subject":"backup"`)
	if now := backupsIn(b.dir); !slices.Equal(now, files) {
		b.T.Errorf("the backups were %q, and are %q", files, now)
	}
	if now := b.last(); now.File != last.File {
		b.T.Errorf("%s counts as the last good backup", now.File)
	}
	if left, _ := filepath.Glob(filepath.Join(b.dir, ".partial*")); len(left) > 0 {
		b.T.Errorf("%q is left", left)
	}
	b.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "goes on")
}

func (b *backingUp) awaitNotices(want string) {
	b.T.Helper()
	var list string
	harness.Until(b.T, func() bool {
		_, list = b.Ask("GET", "/api/v1/notices", "")
		return strings.Contains(list, want)
	}, func() string { return list + " lacks " + want })
}

type lastBackup struct {
	File, Node      string
	Copied, Overdue bool
}

func (b *backingUp) last() lastBackup { return lastBackupOf(b.Node) }

func lastBackupOf(n *harness.Node) lastBackup {
	n.T.Helper()
	var doc struct{ Backup lastBackup }
	if _, body := n.Ask("GET", "/status?consistent=1", ""); json.Unmarshal([]byte(body), &doc) != nil {
		n.T.Fatal(body)
	}
	return doc.Backup
}

// backupsIn lists the backups of all series in a directory, the oldest first.
func backupsIn(dir string) []string {
	all, _ := filepath.Glob(filepath.Join(dir, "pogod-*.backup"))
	return all
}

func TestRegularBackupsKeepTheNewest(t *testing.T) {
	t.Parallel()
	b := newBackingUp(harness.NewNode(t, harness.Build(t, ""), ""), filepath.Join(t.TempDir(), "my backups"))
	for range 3 {
		b.succeed()
	}
	own, copies := backupsIn(b.dir), backupsIn(b.away)
	if len(own) != 2 || len(copies) != 3 || filepath.Base(own[0]) != filepath.Base(copies[1]) {
		t.Fatalf("kept %q, copied %q", own, copies)
	}
	want := lastBackup{File: own[1], Node: b.ID(), Copied: true}
	if b.last() != want {
		t.Errorf("%+v, want %+v", b.last(), want)
	}

	// Only the first part of the pipeline fails.
	good := b.PHP
	b.Stop()
	b.PHP = strings.Replace(good, "cat {{file}}", "cat {{file}}.missing", 1)
	b.Up()
	b.fail("--copy has failed with exit status 1 (cat: ")
	b.fail("--copy has failed")
	if aside, _ := filepath.Glob(filepath.Join(b.dir, "not-copied-*")); len(aside) != 1 {
		t.Errorf("set aside: %q", aside)
	}

	// A node that has lost its data deletes none of the backups that it had.
	b.Stop()
	if err := os.RemoveAll(b.Dir); err != nil {
		t.Fatal(err)
	}
	b.PHP, b.Snapshot = good, 0
	b.Up()
	for range 3 {
		b.succeed()
	}
	if now := backupsIn(b.dir); len(now) != 4 || !slices.Equal(now[:2], own) {
		t.Errorf("the backups were %q, and are %q", own, now)
	}
}

func TestAnOldBackupIsSeen(t *testing.T) {
	t.Parallel()
	b := newBackingUp(harness.NewNode(t, harness.Build(t, ""), ""), t.TempDir())
	report := func(body string) {
		t.Helper()
		if status, answer := b.Ask("POST", "/api/v1/cluster/backup/last", body); status != 200 {
			t.Fatal(status, answer)
		}
	}

	// Whoever makes backups only by hand is not reminded.
	const twoDaysOld = `{"node":"a","file":"/old","bytes":1,"age_ms":172800000}`
	report(twoDaysOld)
	if last := b.last(); last.File != "/old" || last.Overdue {
		t.Errorf("%+v", last)
	}

	b.succeed()
	report(twoDaysOld)
	b.awaitNotices(`"kind":"backup_overdue"`)
	_, metrics := b.Ask("GET", "/metrics", "")
	doctor, _ := harness.Doctor(t, b.Command("doctor"))
	for want, in := range map[string]string{
		"pogod_cluster_backup_overdue 1": metrics, "pogod_cluster_backup_age_seconds 172": metrics,
		"the last good backup is 48h": doctor, "2d ago, overdue; /old": b.Run("status"),
	} {
		if !strings.Contains(in, want) {
			t.Errorf("%q is not in\n%s", want, in)
		}
	}

	file := filepath.Join(t.TempDir(), "by hand")
	backup(b.Node, file)
	b.awaitNotices(`"open":[]`)
	if last := b.last(); last.File != file || last.Copied {
		t.Errorf("%+v", last)
	}
}

func TestABackupLeavesRoomForPushes(t *testing.T) {
	t.Parallel()
	const floor = 8 << 20
	d := newSmallDisk(t)
	n := harness.NewNode(t, harness.Build(t, ""), filepath.Join(t.TempDir(), "data"))
	n.Settings = fmt.Sprint("min_free_bytes = ", floor)
	b := newBackingUp(n, filepath.Join(d.path, "backups"))
	b.succeed()
	b.succeed()

	d.fill(2 * floor)
	b.fail("too little free space")
	d.fill(0)
	b.fail("too little free space")
}

func TestADamagedBackupIsNotKept(t *testing.T) {
	t.Parallel()
	b := newBackingUp(harness.NewNode(t, harness.Build(t, ""), ""), t.TempDir())

	// The large job has pages of its own, which no other push reads.
	payload := strings.Repeat("precious", 20_000)
	b.Done("push", harness.QueueLater, payload[:100_000], "--delay", "1h")
	b.succeed()
	b.succeed()

	path := filepath.Join(b.Dir, "state.db")
	data, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer data.Close()
	at := strings.Index(string(harness.ReadFile(t, path)), payload[:90_000])
	if _, err := data.WriteAt([]byte("X"), int64(at)+50_000); err != nil || at < 0 {
		t.Fatal(at, err)
	}
	b.fail("is damaged, and nothing was kept")
}

// The run waits for a voter, although a worker node has the schedule and is idle. All nodes show its backup.
func TestOnlyVotersMakeBackups(t *testing.T) {
	t.Parallel()
	bin, schedule := harness.Build(t, ""), backupSchedule(t.TempDir(), t.TempDir())
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, 2)}
	voter := c.Add(bin, 0, func(n *harness.Node) { n.PHP = schedule + "processes = 0\n" })
	worker := c.Add(bin, 1, func(n *harness.Node) { n.PHP = schedule }, "--worker")
	hasAtLeast(worker, 4)

	job := worker.Run("cron", "run", "backup")
	_, _, err := voter.Reconfigured(t, func(text string) string { return strings.TrimSuffix(text, "processes = 0\n") })
	if err != nil {
		t.Fatal(err)
	}
	if r := voter.EndOf(t, "backup", job); r.Outcome != "ok" || r.Node != voter.ID() {
		t.Fatalf("on node %s: %s", r.Node, r)
	}
	if last := lastBackupOf(worker); last.Node != voter.ID() {
		t.Errorf("the worker node shows %+v", last)
	}
	requireSameState(c)
}

func TestABackupGetsToEachPlaceOrFails(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), filepath.Join(t.TempDir(), "data"))
	n.Up()
	work := t.TempDir()
	run := func(args ...string) error {
		cmd := n.Command(append([]string{"backup"}, args...)...)
		cmd.Dir = work
		out, err := cmd.CombinedOutput()
		t.Logf("%q: %s", args, out)
		return err
	}
	has := func(pattern string) bool {
		found, _ := filepath.Glob(filepath.Join(work, pattern))
		return len(found) == 1
	}

	if err := run("--dir", "{{data_dir}}-backups"); err != nil || len(backupsIn(n.Dir+"-backups")) != 1 {
		t.Error("beside the data:", err)
	}
	if err := run("--dir", "s3://bucket"); err == nil || !has("s3:/bucket/not-copied-*") {
		t.Error("to a URL:", err)
	}
	err := run("--dir", "b", "--copy", "cp {{file}} first", "--copy", "false", "--copy", "cp {{file}} last")
	if err == nil || !has("first") || !has("last") || !has("b/not-copied-*") {
		t.Error("with three copies:", err)
	}
}
