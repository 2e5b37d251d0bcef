package faults_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// copied copies a data directory, as a backup of the disk or its return does.
func copied(t *testing.T, from, to string) {
	t.Helper()
	if err := os.RemoveAll(to); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("cp", "-a", from, to).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

// forgetful is a cluster of three in which two have accepted jobs while the other one was
// down. All are down at the end, and one of the two has an older copy of its directory.
type forgetful struct {
	*harness.Cluster
	has, away, old *harness.Node

	term uint64 // at the last push
}

// inForgetful is how many jobs there are then.
const inForgetful = 50

func newForgetful(t *testing.T) forgetful {
	t.Helper()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	f := forgetful{Cluster: c, has: c.Nodes[0], away: c.Nodes[1], old: c.Nodes[2]}
	kept := filepath.Join(t.TempDir(), "kept")

	f.old.Stop()
	copied(t, f.old.Dir, kept)
	f.away.Stop() // and so it does not know that the other one was started again
	f.old.Up()
	f.has.Serving()
	k := f.has.Caller(link.RoleTool, "test")
	for range inForgetful {
		k.MustPush(harness.QueueNow, "accepted")
	}
	f.term = c.Term()

	f.old.Stop()
	f.has.Stop()
	copied(t, kept, f.old.Dir)
	return f
}

// all fails the test unless a node has all that was accepted.
func (f forgetful) all(n *harness.Node) {
	f.T.Helper()
	doc, err := n.Document(f.T.Context(), "?consistent=1")
	if err != nil || doc.Queue(harness.QueueNow).Pending != inForgetful {
		f.T.Errorf("%+v %v", doc.Queue(harness.QueueNow), err)
	}
}

// TestAnOlderCopyOfADataDirectoryIsRefused: together with the node that was away it would be a
// majority that knows nothing of the jobs.
func TestAnOlderCopyOfADataDirectoryIsRefused(t *testing.T) {
	t.Parallel()
	f := newForgetful(t)
	f.away.Start()
	for range 2 { // whatever supervises it starts it again
		f.old.Start()
		refuses(f.old, "may be an older copy of the node's data directory")
	}
	if found, code := harness.Doctor(t, f.old.Command("doctor")); code != 1 ||
		!strings.Contains(found, "problem: data directory: this may be an older copy") {
		t.Errorf("%d: %s", code, found)
	}
	if f.Leads() >= 0 {
		t.Error("there is a leader")
	}

	f.has.Start()
	for _, n := range []*harness.Node{f.has, f.away} {
		n.Serving()
		f.all(n)
	}

	wipe(f.Cluster, 2)
	f.old.Start()
	f.Whole()
	f.all(f.old)
	requireSameState(f.Cluster)
}

// TestMembersFindAnOlderCopy: that it is one cannot be seen on its disk, as when a snapshot of
// the whole disk was put back.
func TestMembersFindAnOlderCopy(t *testing.T) {
	t.Parallel()
	f := newForgetful(t)
	f.old.Run("cluster", "moved")

	f.has.Start()
	f.old.Start()
	refuses(f.old, "another member has seen a later state of the node")
	if f.Leads() >= 0 {
		t.Error("it has voted")
	}
	// insisted on, it and the one that was away would lose the jobs
	if out := f.old.Refused("cluster", "moved"); strings.Contains(out, "moved`") {
		t.Error(out)
	}
	f.old.Start()
	refuses(f.old, "another member has seen a later state of the node")

	f.away.Start()
	for _, n := range []*harness.Node{f.has, f.away} {
		n.Serving()
		f.all(n)
	}
}

// TestTheOnlyCopyIsKept: the others go on without accepted jobs, because somebody has insisted
// on an older copy. The node that has them does not give them up, and they can be had.
func TestTheOnlyCopyIsKept(t *testing.T) {
	t.Parallel()
	f := newForgetful(t)
	if out := f.old.Run("cluster", "moved"); !strings.Contains(out, "now accepts") {
		t.Error(out)
	}
	f.away.Start()
	f.old.Start()
	f.away.Serving()
	harness.Until(t, func() bool { // else the one that comes back would lead, and they would end
		_ = f.away.Within(f.away.Command("cluster", "transfer").Run) // it is declined while the other one lags
		return f.Cluster.Term() >= f.term+3
	}, func() string { return "the term does not grow" })
	k := f.away.Caller(link.RoleTool, "test")
	for range 2 * inForgetful {
		k.MustPush(harness.QueueLater, "elsewhere")
	}

	for range 2 {
		f.has.Start()
		refuses(f.has, "which may be the only copy of these jobs")
	}
	if out := f.has.Refused("cluster", "moved"); !strings.Contains(out, "pogod cluster recover") {
		t.Error(out)
	}
	if out := f.has.Run("cluster", "recover", "--yes"); !strings.Contains(out,
		"leave them and their data as they are") {
		t.Error(out)
	}
	f.has.Up()
	f.all(f.has)
}

// TestACopyCannotBeToldWithoutBirthTimes: then it is not refused, and pogod doctor says so.
func TestACopyCannotBeToldWithoutBirthTimes(t *testing.T) {
	t.Parallel()
	d := harness.NewDisk(t, "-I", "128")
	n := harness.NewNode(t, harness.Build(t, ""), d.Data())
	d.Users = n.Kill
	n.Enter(harness.NewLAN(t, 1), 0)
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	n.Run("cluster", "init")
	n.Up()
	n.Stop()
	const says = "keeps no birth times of files"
	if found, _ := harness.Doctor(t, n.Command("doctor")); !strings.Contains(found, says) {
		t.Error(found)
	}

	kept := filepath.Join(t.TempDir(), "kept")
	copied(t, n.Dir, kept)
	n.Up()
	n.Stop()
	copied(t, kept, n.Dir)
	n.Up()
	n.Stop()
}
