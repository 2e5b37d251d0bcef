package faults_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// smallDisk is a file system in memory, whose room a test takes and gives back.
type smallDisk struct {
	t    *testing.T
	path string
}

// Sizes of a small disk, for nodes with a short log.
const (
	smallDiskBytes = 96 << 20
	smallFloor     = 32 << 20
)

// newSmallDisk mounts one. The test is skipped when that needs more rights than there are.
func newSmallDisk(t *testing.T) *smallDisk {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("needs root, to mount a small file system")
	}
	d := &smallDisk{t, t.TempDir()}
	if err := unix.Mount("tmpfs", d.path, "tmpfs", 0, fmt.Sprint("size=", smallDiskBytes)); err != nil {
		t.Skip("needs the right to mount a tmpfs: ", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(d.path, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return d
}

// data is a directory on the disk.
func (d *smallDisk) data() string { return filepath.Join(d.path, "data") }

// fill takes room until no more than leave is free. It takes it in steps: a request that fails because a node was
// quicker gives back all that it had got.
func (d *smallDisk) fill(leave int64) {
	d.t.Helper()
	f, err := os.OpenFile(filepath.Join(d.path, "filler"), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		d.t.Fatal(err)
	}
	defer f.Close()

	for {
		var disk unix.Statfs_t
		var filler unix.Stat_t
		if err := errors.Join(unix.Statfs(d.path, &disk), unix.Fstat(int(f.Fd()), &filler)); err != nil {
			d.t.Fatal(err)
		}
		step := min(int64(disk.Bavail)*disk.Bsize-leave, 256<<10)
		if step <= 0 {
			return
		}
		err := unix.Fallocate(int(f.Fd()), 0, filler.Size, step)
		if err != nil && !errors.Is(err, unix.ENOSPC) && !errors.Is(err, unix.EINTR) {
			d.t.Fatal(err)
		}
	}
}

// empty gives back what fill took.
func (d *smallDisk) empty() {
	d.t.Helper()
	if err := os.Remove(filepath.Join(d.path, "filler")); err != nil {
		d.t.Fatal(err)
	}
}

// onSmallDisks makes three nodes with a short log, each on a small disk, with this floor
// of free space in bytes.
func onSmallDisks(t *testing.T, floor int) (c *harness.Cluster, disks []*smallDisk) {
	t.Helper()
	c = harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		d := newSmallDisk(t)
		disks = append(disks, d)
		n.Dir, n.Env, n.Settings = d.data(), []string{shortLog}, fmt.Sprint("min_free_bytes = ", floor)
		t.Cleanup(n.Kill) // before the disk goes
	})
	return c, disks
}

// lowOnSpace reports whether a node says that its disk is below the floor, and how.
func lowOnSpace(n *harness.Node) (low bool, note string) {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	if i := slices.IndexFunc(doc.Notes, func(s string) bool { return strings.Contains(s, "min_free_bytes") }); i >= 0 {
		note = doc.Notes[i]
	}
	return doc.Storage.Low, note
}

// TestPushesAreRefusedBelowTheFloorOfFreeSpace fills disks up to their floor under load, that
// of the leader and of whoever may be elected: pushes are refused on every node, what is there
// is worked off, and pushes come back with the room. Then it fills a follower's, which says
// so, and nothing else changes.
func TestPushesAreRefusedBelowTheFloorOfFreeSpace(t *testing.T) {
	t.Parallel()
	c, disks := onSmallDisks(t, smallFloor)
	l := c.UsualLoad(pushRate)
	leader := c.Leader()
	other := (leader + 1) % 3
	harness.Until(t, func() bool { return enqueued(c.Nodes[leader]) > 2*pushRate },
		func() string { return "the load does not run" })
	for i, d := range disks {
		d.fill(smallFloor - 1<<20)
		harness.Until(t, func() bool { low, _ := lowOnSpace(c.Nodes[i]); return low }, func() string {
			return fmt.Sprintf("node %d does not see it", i)
		})
	}

	// Leaders hand over until they have heard that all disks are low. A push that meets a hand-over may be in a
	// log already, so it cannot be refused.
	harness.Eventually(t, "one node stays the leader", func() bool {
		term := c.Term()
		return harness.Pause(t.Context(), 2*time.Second) && c.Term() == term
	})
	for _, i := range []int{leader, other} {
		a := c.Nodes[i].Caller(link.RoleTool, "test").Push(harness.QueueNow, "too much")
		for _, want := range []string{"not accepted", "/data has ", "MiB free", "min_free_bytes is 32.0 MiB"} {
			if a.Code != 5 || !strings.Contains(a.Message, want) {
				t.Errorf("node %d: a push was answered %+v, without %q", i, a, want)
			}
		}
	}
	harness.Until(t, func() bool {
		_, note := lowOnSpace(c.Nodes[c.Leader()])
		return strings.HasSuffix(note, noteRefuses)
	}, func() string { return "the leader does not say that it refuses" })
	harness.Until(t, func() bool {
		ready, err := c.Nodes[c.Leader()].Get(t.Context(), "/readyz")
		return err == nil && strings.Contains(string(ready), noteRefuses)
	}, func() string { return "nor does its readyz" })
	if _, err := c.Nodes[leader].Drained(); err != nil { // which takes acks, releases, fails and ticks
		t.Error(err)
	}
	before := enqueued(c.Nodes[leader])
	for _, d := range disks {
		d.empty()
	}
	harness.Until(t, func() bool { return enqueued(c.Nodes[leader]) > before }, func() string {
		return "no push is accepted though there is room"
	})

	leader = c.Leader()
	other = (leader + 1) % 3
	disks[other].fill(smallFloor - 1<<20)
	harness.Until(t, func() bool { low, _ := lowOnSpace(c.Nodes[other]); return low },
		func() string { return "the follower does not see it" })
	before = enqueued(c.Nodes[leader])
	harness.Until(t, func() bool {
		_, note := lowOnSpace(c.Nodes[other])
		return c.Leader() == other || strings.HasSuffix(note, noteLow) &&
			enqueued(c.Nodes[leader]) > before+pushRate/10
	}, func() string { return "the follower does not say so, or pushes stop for its disk" })
	disks[other].empty()
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
}

// TestALeaderWithLittleRoomHandsOver fills the leader's disk nearly down to its floor under
// load: another node leads before a push is refused.
func TestALeaderWithLittleRoomHandsOver(t *testing.T) {
	t.Parallel()
	c, disks := onSmallDisks(t, smallFloor)
	l := c.UsualLoad(pushRate)
	former := c.Leader()
	harness.Until(t, func() bool { return enqueued(c.Nodes[former]) > pushRate },
		func() string { return "the load does not run" })
	disks[former].fill(smallFloor + smallFloor/8)
	harness.Until(t, func() bool { now := c.Leads(); return now >= 0 && now != former },
		func() string { return "the leader does not hand over" })
	before := enqueued(c.Nodes[former])
	harness.Until(t, func() bool { return enqueued(c.Nodes[former]) > before+pushRate },
		func() string { return "pushes stop" })
	// it may win an election, and must then hand over again
	harness.Until(t, func() bool { return c.Leader() != former },
		func() string { return "the node with little room leads again, and stays the leader" })
	disks[former].empty()
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
	if r.Withdrawn+r.Answered5 > 0 {
		t.Errorf("%d pushes were refused, and %d of unknown outcome", r.Withdrawn, r.Answered5)
	}
}

// What notes say of a disk with little room.
const (
	noteRefuses = "pushes are refused as failed (5) until there is more space"
	noteLow     = "if this node were the leader, pushes would be refused"
)

// enqueued is how many pushes were ever accepted.
func enqueued(n *harness.Node) (all int) {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	for _, q := range doc.Queues {
		all += q.Enqueued
	}
	return all
}
