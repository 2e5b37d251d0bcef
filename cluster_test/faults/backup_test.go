package faults_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// saved is what pogod backup --json and restore --json say.
type saved struct {
	Index   uint64
	Cluster string
	Node    string
	Format  int
	Size    int64
}

// backup saves a node to a file.
func backup(n *harness.Node, file string) (doc saved) {
	n.T.Helper()
	if err := json.Unmarshal([]byte(n.Run("backup", file, "--json")), &doc); err != nil {
		n.T.Fatal(err)
	}
	return doc
}

// TestBackupAndRestore saves a follower under load, and begins a new cluster of three with
// that: jobs of every state are there, on all nodes, and go on. So are locks and values, and
// steps, sleeps, signals and children. The job of a remote worker is ready again.
// POGOD_BACKUP_JOBS says how many jobs there are, 2,000 without.
func TestBackupAndRestore(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "b")
	jobs := harness.EnvInt(t, "POGOD_BACKUP_JOBS", 2000)
	old := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		declareStepQueues(n)
		declareRemoteQueues(n)
		declareFamilyQueues(n)
	})
	leads := old.Leader()
	lead, follower := old.Nodes[leads], old.Nodes[(leads+1)%3]

	keys, steps := keepKeys(follower), keepSteps(follower)
	family := keepFamily(follower)
	remote := startRemoteJob(follower, "saved", longTimeout)
	worker := lead.Caller(link.RoleWorker, harness.WorkerExt)
	lead.Done("push", harness.QueueLater, "to fail")
	worker.FailNext("to fail", "it broke")
	lead.Done("push", harness.QueueLater, "delayed", "--delay", "1h")
	pushOnAll(old, jobs)
	lead.Done("pause", harness.QueueNow)
	lead.Done("push", harness.QueueLater, "runs") // its time is limited
	running := worker.Next()
	before := follower.Figures(harness.QueueLater)
	if before.Reserved != 1 || before.Delayed != 1 || before.Failed != 1 {
		t.Fatalf("%+v", before)
	}

	doc, first, during := backupUnderLoad(old, leads, follower, file, jobs)
	if st, err := os.Stat(file); err != nil || st.Mode() != 0o600 ||
		doc.Index == 0 || doc.Cluster == "" || doc.Format != 2 {
		t.Fatalf("%+v %v", doc, err)
	}
	unsaved := startRemoteJobFarAhead(lead)
	for _, n := range old.Nodes {
		n.Kill()
	}

	began := time.Now()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		declareStepQueues(n)
		declareRemoteQueues(n)
		declareFamilyQueues(n)
		if n.Addr != old.Nodes[0].Addr {
			return
		}
		if err := n.Configure(); err != nil {
			t.Fatal(err)
		}
		var again saved
		if err := json.Unmarshal([]byte(n.Run("restore", file, "--paused=false", "--json")), &again); err != nil || again != doc {
			t.Errorf("%+v, and it was saved as %+v: %v", again, doc, err)
		}
		t.Logf("jobs=%d restore-ms=%d", jobs, time.Since(began).Milliseconds())
	})

	for i, n := range c.Nodes {
		now, later := n.Figures(harness.QueueNow), n.Figures(harness.QueueLater)
		if now.Pending < jobs+first || now.Pending > jobs+first+during ||
			later.Pending != 1 || later.Delayed != 1 || later.Failed != 1 || later.Reserved != 0 {
			t.Errorf("node %d: %+v %+v", i, now, later)
		}
		if st, err := n.Document(t.Context(), ""); err != nil || i > 0 && st.Storage.Received == 0 {
			t.Errorf("node %d joined without a stream: %+v %v", i, st, err)
		}
		keys.areOn(n)
		steps.areOn(n)
		family.isOn(n)
	}
	remote.isRestoredOn(c.Nodes[1], unsaved)
	steps.endOn(c.Nodes[0])
	family.endOn(c.Nodes[2])
	testRestoredClusterWorks(t, c, running)
}

// backupUnderLoad saves a follower while jobs are pushed at the leader, and logs the latencies.
// It also returns how many jobs were pushed before the backup, and how many during it.
func backupUnderLoad(c *harness.Cluster, leads int, follower *harness.Node, file string, jobs int) (saved, int, int) {
	t := c.T
	t.Helper()
	first := pushesFor(c, leads, time.Second)

	ctx, stop := context.WithCancel(t.Context())
	var during []time.Duration
	var pushing sync.WaitGroup
	pushing.Go(func() { during = pushesUntil(ctx, c, leads) }) // ended by stop
	began := time.Now()
	doc := backup(follower, file)
	took := time.Since(began)
	stop()
	pushing.Wait()

	t.Logf("jobs=%d backup-bytes=%d backup-ms=%d pushes-before=%d p50-before-us=%d p99-before-us=%d pushes-during=%d "+
		"p50-during-us=%d p99-during-us=%d max-during-us=%d",
		jobs, doc.Size, took.Milliseconds(), len(first), quantile(first, .5), quantile(first, .99),
		len(during), quantile(during, .5), quantile(during, .99), quantile(during, 1))
	return doc, len(first), len(during)
}

// testRestoredClusterWorks is given a delivery that was running at the time of the backup.
func testRestoredClusterWorks(t *testing.T, c *harness.Cluster, running *harness.Delivery) {
	n := c.Nodes[1]
	due := regexp.MustCompile(`in 5\dm`)
	if out := n.Done("peek", harness.QueueLater, "--state", "delayed"); !due.MatchString(out) {
		t.Errorf("the delayed job: %s", out)
	}
	k := n.Caller(link.RoleWorker, harness.WorkerExt)
	if code, _ := k.Call(link.Request(nil, link.Ack).String(harness.QueueLater).String(running.ID)); code != 5 {
		t.Errorf("a lease of before the backup was answered %d", code)
	}

	had := n.Figures(harness.QueueNow).Pending
	for i := range 100 { // none of them may be skipped as one that the file has
		k.MustPush(harness.QueueNow, fmt.Sprint("after ", i))
	}
	for i, n := range c.Nodes {
		if now := n.Figures(harness.QueueNow); now.Pending != had+100 {
			t.Errorf("node %d has %d jobs of %d", i, now.Pending, had+100)
		}
	}
	requireSameState(c)

	n.Stop()
	n.Start()
	c.Whole()
	requireSameState(c)
}

// pushOnAll pushes jobs on all nodes at once.
func pushOnAll(c *harness.Cluster, jobs int) {
	c.T.Helper()
	const callers = 60
	done := make(chan bool, callers)
	for i := range callers {
		k := c.Nodes[i%len(c.Nodes)].Caller(link.RoleTool, "test")
		go func() { // ended by the answers
			ok := true
			for j := i; j < jobs; j += callers {
				ok = ok && k.Push(harness.QueueNow, strings.Repeat(fmt.Sprint(j%10), 300)).Code == 1
			}
			done <- ok
		}()
	}
	for range callers {
		if !<-done {
			c.T.Error("a push failed")
		}
	}
}

// refusedCommand runs a command of pogod that must fail with this in its one line, and
// nothing on standard output.
func refusedCommand(n *harness.Node, want string, args ...string) {
	n.T.Helper()
	errs := harness.TurnedAway(n.T, n.Command(args...))
	if !strings.Contains(errs, want) || strings.Count(errs, "\n") != 1 {
		n.T.Errorf("pogod %q says %q, without %q", args, errs, want)
	}
}

// backUpOneJob returns a running node with one job, a node that has never started, and a backup of the first.
func backUpOneJob(t *testing.T) (n, fresh *harness.Node, file string) {
	t.Helper()
	n = harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()
	n.Done("push", harness.QueueNow, "kept")
	file = filepath.Join(t.TempDir(), "b")
	backup(n, file)

	fresh = harness.NewNode(t, harness.Build(t, ""), "")
	if err := fresh.Configure(); err != nil {
		t.Fatal(err)
	}
	return n, fresh, file
}

func restoresOneJob(fresh *harness.Node, file string) {
	fresh.T.Helper()
	fresh.Run("restore", file, "--paused=false")
	fresh.Up()
	if q := fresh.Figures(harness.QueueNow); q.Pending != 1 {
		fresh.T.Errorf("%+v", q)
	}
}

// TestRestoreRefusals restores what cannot be, and where it cannot be: nothing is changed.
func TestRestoreRefusals(t *testing.T) {
	t.Parallel()
	n, fresh, file := backUpOneJob(t)
	refusedCommand(n, "already holds a node's data", "restore", file)
	n.Stop()
	before := harness.Contents(t, n.Dir)
	refusedCommand(n, "restored into an empty data directory: name another one with --data", "restore", file)
	harness.Unchanged(t, before, harness.Contents(t, n.Dir))

	b := harness.ReadFile(t, file)
	spoilt := filepath.Join(t.TempDir(), "spoilt")
	for name, c := range map[string]struct {
		spoil func(b []byte) []byte
		want  string
	}{
		"flipped": {func(b []byte) []byte { b[len(b)/2] ^= 8; return b }, "the backup is damaged or incomplete"},
		"cut off": {func(b []byte) []byte { return b[:len(b)-4096] }, "the backup is damaged or incomplete"},
		"newer":   {func(b []byte) []byte { b[len("pogod backup")] = 9; return b }, "a newer pogod made the backup"},
		"another": {func([]byte) []byte { return []byte("#!/bin/sh\nexit 0 # and so on\n") }, "this is not a backup"},
	} {
		harness.WriteFile(t, spoilt, c.spoil(append([]byte{}, b...)))
		refusedCommand(fresh, c.want, "restore", spoilt)
		if _, err := os.Lstat(fresh.Dir); err == nil {
			t.Errorf("%s: the data directory was made", name)
		}
	}
	if out := fresh.Run("restore", file, "--dry-run"); !strings.Contains(out, "it can be restored there") {
		t.Error(out)
	}
	if _, err := os.Lstat(fresh.Dir); err == nil {
		t.Error("a dry run made the data directory")
	}
	restoresOneJob(fresh, file)
	fresh.Stop()
}

func TestNoNodeStartsEmptyOnARestoreThatWasCutOff(t *testing.T) {
	t.Parallel()
	n, fresh, file := backUpOneJob(t)
	n.Stop()

	// As in "pogod restore | head": SIGPIPE ends it when it says what it repeats and loses.
	cut := fresh.Command("restore", file)
	cut.Stdout = brokenOutput(t)
	if cut.Run() == nil {
		t.Fatal("the restore was not cut off")
	}

	const says = "a restore was cut off"
	if doctor, _ := harness.Doctor(t, fresh.Command("doctor")); !strings.Contains(doctor, says) {
		t.Fatal(doctor)
	}
	refusedCommand(fresh, says, "serve")

	restoresOneJob(fresh, file)
}

// brokenOutput is no pipe, whose other end the child of another test could hold open for a moment.
func brokenOutput(t *testing.T) *os.File {
	t.Helper()
	ends, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	f := os.NewFile(uintptr(ends[0]), "broken")
	t.Cleanup(func() { _ = f.Close() })
	if err := errors.Join(syscall.Shutdown(ends[0], syscall.SHUT_WR), syscall.Close(ends[1])); err != nil {
		t.Fatal(err)
	}
	return f
}

// TestClusterRecover loses two of three nodes for good. The third one goes on alone, with all
// that it has, and the others come back as new nodes. Started on their old data they do it no
// harm.
func TestClusterRecover(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	pushOnAll(c, 300)
	n, back, ghost := c.Nodes[2], c.Nodes[0], c.Nodes[1]
	n.Done("push", harness.QueueLater, "delayed", "--delay", "1h")
	keys := keepKeys(n)
	before := n.Figures(harness.QueueNow) // and so the node has applied it all
	refusedCommand(n, "belongs to the running pogod", "cluster", "recover", "--yes")

	back.Kill()
	ghost.Kill()
	testLostMajorityIsReported(t, n)

	n.Kill()
	testRecoverNeedsConsent(t, n)
	if out := n.Run("cluster", "recover", "--yes"); !strings.Contains(out, "never start them again on their data") {
		t.Error(out)
	}
	n.Up()
	if q := n.Figures(harness.QueueNow); q.Pending != before.Pending || n.Figures(harness.QueueLater).Delayed != 1 {
		t.Errorf("%+v, and before %+v", q, before)
	}
	n.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "after")
	keys.areOn(n)

	// What must not be done: both others on their old data. They go on as the cluster that
	// was, and cannot reach this one.
	for _, old := range []*harness.Node{back, ghost} {
		old.Start()
	}
	for _, old := range []*harness.Node{back, ghost} {
		old.Serving()
	}
	for range 20 {
		back.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "elsewhere")
	}
	if doc, err := n.Document(t.Context(), "?consistent=1"); err != nil ||
		doc.Raft.State != "Leader" || doc.Queue(harness.QueueNow).Pending != before.Pending+1 {
		t.Errorf("%+v %v", doc, err)
	}

	for _, old := range []*harness.Node{back, ghost} {
		old.Kill()
		if err := os.RemoveAll(old.Dir); err != nil {
			t.Fatal(err)
		}
	}
	back.Snapshot = 0
	rejoin(t, back, n)
	back.Up()
	ghost.Snapshot = 0
	rejoin(t, ghost, n)
	ghost.Start()
	c.Whole()
	for i, m := range c.Nodes {
		if q := m.Figures(harness.QueueNow); q.Pending != before.Pending+1 {
			t.Errorf("node %d: %+v", i, q)
		}
		keys.areOn(m)
	}
	requireSameState(c)
}

func testLostMajorityIsReported(t *testing.T, n *harness.Node) {
	n.Logged(t, "level=ERROR", "no leader is known: 1 of 3 voters can be reached, but 2 are needed",
		"pogod cluster recover")
	if err := n.Within(func() error {
		found, _ := harness.Doctor(t, n.Command("doctor"))
		if !strings.Contains(found, "1 of 3 voters can be reached") ||
			!strings.Contains(found, `"pogod cluster recover"`) {
			t.Errorf("with two of three nodes gone doctor says\n%s", found)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
}

func testRecoverNeedsConsent(t *testing.T, n *harness.Node) {
	was := harness.Contents(t, n.Dir, "/lock")
	if out := n.Run("cluster", "recover", "--dry-run"); !strings.Contains(out, "would recover node") ||
		!strings.Contains(out, "left behind: ") {
		t.Error(out)
	}
	if out, err := n.Command("cluster", "recover").CombinedOutput(); err == nil ||
		!strings.Contains(string(out), "nothing was changed: if this is what you want, run it again with --yes") {
		t.Errorf("%v %s", err, out)
	}
	harness.Unchanged(t, was, harness.Contents(t, n.Dir, "/lock"))
}

// rejoin brings a node in anew.
func rejoin(t *testing.T, n, at *harness.Node) {
	t.Helper()
	n.Run("cluster", "join", at.Addr, tokenOf(at))
}

// tokenOf asks a node for a token.
func tokenOf(n *harness.Node) string {
	n.T.Helper()
	return regexp.MustCompile(`pogod1_\S+`).FindString(n.Run("cluster", "token"))
}

// TestCompact makes the data file of a node small again from which most jobs are gone.
func TestCompact(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()
	k := n.Caller(link.RoleTool, "test")
	for range 40 {
		k.MustPush(harness.QueuePHP, strings.Repeat("x", 500_000))
	}
	// one that is cleared before its commit never gets there
	harness.Eventually(t, "the jobs are in the file", func() bool {
		st, err := os.Stat(filepath.Join(n.Dir, "state.db"))
		return err == nil && st.Size() >= 20_000_000
	})
	n.Done("clear", harness.QueuePHP, "--yes")
	k.MustPush(harness.QueueNow, "stays")
	refusedCommand(n, "belongs to the running pogod", "compact")
	n.Stop()
	var doc struct {
		Before int64 `json:"before_bytes"`
		After  int64 `json:"after_bytes"`
	}
	out := n.Run("compact", "--json")
	st, err := os.Stat(filepath.Join(n.Dir, "state.db"))
	if err := errors.Join(err, json.Unmarshal([]byte(out), &doc)); err != nil ||
		doc.Before < 20_000_000 || doc.After != st.Size() || doc.After > 1_000_000 {
		t.Errorf("%s, and the file has %d bytes: %v", out, st.Size(), err)
	}
	n.Up()
	if q := n.Figures(harness.QueueNow); q.Pending != 1 {
		t.Errorf("%+v", q)
	}
	n.Stop()
	before := harness.Contents(t, n.Dir)
	refusedCommand(n, "there is nothing to compact", "compact", "--data", filepath.Join(n.Home, "elsewhere"))
	harness.Unchanged(t, before, harness.Contents(t, n.Dir))
}
