package cluster_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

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
	*cluster
	has, away, old *node

	term uint64 // at the last push
}

// inForgetful is how many jobs there are then.
const inForgetful = 50

func newForgetful(t *testing.T) forgetful {
	t.Helper()
	c := newCluster(t, build(t, ""), nil)
	f := forgetful{cluster: c, has: c.nodes[0], away: c.nodes[1], old: c.nodes[2]}
	kept := filepath.Join(t.TempDir(), "kept")

	f.old.stop()
	copied(t, f.old.dir, kept)
	f.away.stop() // and so it does not know that the other one was started again
	f.old.up()
	f.has.serving()
	k := f.has.caller(link.RoleTool, "test")
	for range inForgetful {
		k.mustPush(queueNow, "accepted")
	}
	f.term = c.term()

	f.old.stop()
	f.has.stop()
	copied(t, kept, f.old.dir)
	return f
}

// all fails the test unless a node has all that was accepted.
func (f forgetful) all(n *node) {
	f.t.Helper()
	doc, err := n.document(f.t.Context(), "?consistent=1")
	if err != nil || doc.queue(queueNow).Pending != inForgetful {
		f.t.Errorf("%+v %v", doc.queue(queueNow), err)
	}
}

// TestAnOlderCopyOfADataDirectoryIsRefused: together with the node that was away it would be a
// majority that knows nothing of the jobs.
func TestAnOlderCopyOfADataDirectoryIsRefused(t *testing.T) {
	notTwice(t)
	t.Parallel()
	f := newForgetful(t)
	f.away.start()
	for range 2 { // whatever supervises it starts it again
		f.old.start()
		f.old.refuses("may be an older copy of the node's data directory")
	}
	if found, code := doctor(t, f.old.command("doctor")); code != 1 ||
		!strings.Contains(found, "problem: data directory: this may be an older copy") {
		t.Errorf("%d: %s", code, found)
	}
	if f.leads() >= 0 {
		t.Error("there is a leader")
	}

	f.has.start()
	for _, n := range []*node{f.has, f.away} {
		n.serving()
		f.all(n)
	}

	f.wipe(2)
	f.old.start()
	f.whole()
	f.all(f.old)
	f.same()
}

// TestMembersFindAnOlderCopy: that it is one cannot be seen on its disk, as when a snapshot of
// the whole disk was put back.
func TestMembersFindAnOlderCopy(t *testing.T) {
	notTwice(t)
	t.Parallel()
	f := newForgetful(t)
	f.old.run("cluster", "moved")

	f.has.start()
	f.old.start()
	f.old.refuses("another member has seen a later state of the node")
	if f.leads() >= 0 {
		t.Error("it has voted")
	}
	// insisted on, it and the one that was away would lose the jobs
	if out := f.old.refused("cluster", "moved"); strings.Contains(out, "moved`") {
		t.Error(out)
	}
	f.old.start()
	f.old.refuses("another member has seen a later state of the node")

	f.away.start()
	for _, n := range []*node{f.has, f.away} {
		n.serving()
		f.all(n)
	}
}

// TestTheOnlyCopyIsKept: the others go on without accepted jobs, because somebody has insisted
// on an older copy. The node that has them does not give them up, and they can be had.
func TestTheOnlyCopyIsKept(t *testing.T) {
	notTwice(t)
	t.Parallel()
	f := newForgetful(t)
	if out := f.old.run("cluster", "moved"); !strings.Contains(out, "now accepts") {
		t.Error(out)
	}
	f.away.start()
	f.old.start()
	f.away.serving()
	until(t, func() bool { // else the one that comes back would lead, and they would end
		_ = f.away.within(f.away.command("cluster", "transfer").Run) // it is declined while the other one lags
		return f.cluster.term() >= f.term+3
	}, func() string { return "the term does not grow" })
	k := f.away.caller(link.RoleTool, "test")
	for range 2 * inForgetful {
		k.mustPush(queueLater, "elsewhere")
	}

	for range 2 {
		f.has.start()
		f.has.refuses("which may be the only copy of these jobs")
	}
	if out := f.has.refused("cluster", "moved"); !strings.Contains(out, "pogod cluster recover") {
		t.Error(out)
	}
	if out := f.has.run("cluster", "recover", "--yes"); !strings.Contains(out,
		"leave them and their data as they are") {
		t.Error(out)
	}
	f.has.up()
	f.all(f.has)
}

// TestACopyCannotBeToldWithoutBirthTimes: then it is not refused, and pogod doctor says so.
func TestACopyCannotBeToldWithoutBirthTimes(t *testing.T) {
	notTwice(t)
	t.Parallel()
	d := newDisk(t, "-I", "128")
	n := newNode(t, build(t, ""), d.data())
	d.users = n.kill
	n.enter(newLAN(t, 1), 0)
	if err := n.configure(); err != nil {
		t.Fatal(err)
	}
	n.run("cluster", "init")
	n.up()
	n.stop()
	const says = "keeps no birth times of files"
	if found, _ := doctor(t, n.command("doctor")); !strings.Contains(found, says) {
		t.Error(found)
	}

	kept := filepath.Join(t.TempDir(), "kept")
	copied(t, n.dir, kept)
	n.up()
	n.stop()
	copied(t, kept, n.dir)
	n.up()
	n.stop()
}
