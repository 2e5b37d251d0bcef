package faults_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

const noticeSlowDisks = "POGOD_NOTICES_SLOW_DISKS=true"

// onFaultyDisks makes three nodes, each on a disk that can have faults.
func onFaultyDisks(t *testing.T) (c *harness.Cluster, disks []*harness.FaultyDisk) {
	t.Helper()
	c = harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.Env = append(n.Env, noticeSlowDisks)
		disks = append(disks, onFaultyDisk(n))
	})
	return c, disks
}

// onFaultyDisk gives a node that was not started yet such a disk.
func onFaultyDisk(n *harness.Node) *harness.FaultyDisk {
	n.T.Helper()
	d := harness.NewFaultyDisk(n.T)
	n.Dir = d.Data()
	n.T.Cleanup(n.Kill) // before the disk goes
	return d
}

// hasFailed waits until a node says that its disk failed, and returns what it says.
func hasFailed(n *harness.Node) string {
	n.T.Helper()
	text := ""
	harness.Until(n.T, func() bool {
		doc, err := n.Document(n.T.Context(), "")
		if err == nil {
			text = doc.Storage.Failure
		}
		return text != ""
	}, func() string { return "the node does not say that its disk failed" })
	return text
}

// TestADiskThatFailsStopsTheNodeUntilItCanBeWritten has writes and syncs of the log and of
// the data file fail, on a node alone, and on the leader and on a follower of three under
// load. The node refuses with a reason and shows what it has; when the disk works again it is
// back by itself, as the same process, and nothing that was accepted is lost.
func TestADiskThatFailsStopsTheNodeUntilItCanBeWritten(t *testing.T) {
	t.Parallel()
	t.Run("three nodes", testFailingDiskInACluster)
	t.Run("a node alone", testFailingDiskOfASingleNode)
}

func testFailingDiskInACluster(t *testing.T) {
	t.Parallel()
	c, disks := onFaultyDisks(t)
	l := c.UsualLoad(pushRate)

	number := 0
	for nth, f := range diskFaults {
		for _, who := range []string{"leader", "follower"} {
			i := c.Leader()
			if who == "follower" {
				i = (i + 1) % 3
				if nth%2 == 1 {
					continue // much the same as the one before
				}
			}

			number++
			t.Logf("%s of the %s, node %d", f.name, who, i)
			before := enqueued(c.Nodes[i])
			if err := l.Tell(fmt.Sprint("fault ", number, " ", harness.FaultDisk, " ", i)); err != nil {
				t.Fatal(err)
			}
			outlives(c.Nodes[i], disks[i], f.DiskFault, nil, func() {
				harness.Until(t, func() bool { now := c.Leads(); return now >= 0 && now != i },
					func() string { return "no other node leads" })
				other := c.Nodes[(i+1)%3]
				harness.Until(t, func() bool { return enqueued(other) > before },
					func() string { return "the others accept nothing" })
			})
			if err := l.Tell(fmt.Sprint("heal ", number)); err != nil {
				t.Fatal(err)
			}
			c.Whole()
		}
	}

	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
}

func testFailingDiskOfASingleNode(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	d := onFaultyDisk(n)
	m := harness.NewManager(t, n)
	n.Start()
	m.Await("READY=1", "STATUS=serving")

	accepted := 0
	for _, f := range diskFaults {
		k := n.Caller(link.RoleTool, "test")
		k.MustPush(harness.QueuePHP, "before")
		accepted++
		outlives(n, d, f.DiskFault, k, func() {
			doc, err := n.Document(t.Context(), "")
			if err != nil || doc.Queue(harness.QueuePHP).Enqueued < accepted {
				t.Errorf("%s: it shows %+v %v", f.name, doc.Queue(harness.QueuePHP), err)
			}
			if out, err := n.Get(t.Context(), "/api/v1/queues/"+harness.QueuePHP+"/jobs"); err != nil ||
				!strings.Contains(string(out), "before") {
				t.Errorf("%s: its jobs are %s %v", f.name, out, err)
			}
		})

		m.Await("STATUS=not ready: .*the disk failed.*")
		m.Await("READY=1", "STATUS=serving")
		doc, err := n.Document(t.Context(), "")
		if got := doc.Queue(harness.QueuePHP).Enqueued; err != nil || got < accepted || got > accepted+1 {
			t.Errorf("%s: %d pushes are there, and %d were accepted: %v", f.name, got, accepted, err)
		}
		accepted = doc.Queue(harness.QueuePHP).Enqueued // that of unknown outcome may be there
	}
	n.Stop()
}

// The data file then lacks the steps of its last moments, and a handler would run those again.
func TestNoStepsAreListedAfterACommitHasFailed(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	declareRemoteQueues(n)
	d := onFaultyDisk(n)
	n.Start()
	n.Serving()
	listing := startRemoteJob(n, "job", longTimeout).calling("steps", nil)

	fault := harness.DiskFault{Files: "data/state.db", Sync: syscall.EIO}
	outlives(n, d, fault, n.Caller(link.RoleTool, "test"), func() {
		if a := remoteCallerAt(n).try(listing, harness.ReadyWithin); a.isFinal() {
			t.Errorf("the list of steps was answered %s", a)
		}
	})
	remoteCallerAt(n).must(listing)
}

// TestAnotherNodeLeadsWhenTheLeadersDiskHangs has the syncs of the leader's disk take longer than
// they may. Another node leads, the others go on, and the node is back when its disk answers.
func TestAnotherNodeLeadsWhenTheLeadersDiskHangs(t *testing.T) {
	t.Parallel()
	c, disks := onFaultyDisks(t)
	i := c.Leader()
	other := c.Nodes[(i+1)%3]
	outlives(c.Nodes[i], disks[i], harness.DiskFault{Delay: 20 * time.Second}, nil, func() {
		harness.Until(t, func() bool { now := c.Leads(); return now >= 0 && now != i },
			func() string { return "no other node leads" })
		other.Caller(link.RoleTool, "test").MustPush(harness.QueuePHP, "meanwhile")
		awaitDiskNotice(other)
	})
	harness.Until(t, func() bool {
		doc, err := c.Nodes[i].Document(t.Context(), "")
		return err == nil && doc.Queue(harness.QueuePHP).Pending == 1
	}, func() string { return "it does not follow" })
}

// diskFaults are what a disk may refuse.
var diskFaults = []struct {
	name string
	harness.DiskFault
}{
	{"EIO on fsync of the log", harness.DiskFault{Files: "data/log/", Sync: syscall.EIO}},
	{"EIO on write of the log", harness.DiskFault{Files: "data/log/", Write: syscall.EIO}},
	{"EIO on fsync of the data file", harness.DiskFault{Files: "data/state.db", Sync: syscall.EIO}},
	{"ENOSPC of all", harness.DiskFault{Write: syscall.ENOSPC}},
}

// outlives has a node's disk fail until it has noticed, and waits until it is back. k pushes
// into the fault, where no load does. meanwhile is called before the disk works again.
func outlives(n *harness.Node, d *harness.FaultyDisk, f harness.DiskFault, k *harness.Caller, meanwhile func()) {
	n.T.Helper()
	pid := n.Cmd.Process.Pid
	d.Strike(f)
	if k != nil {
		k.Push(harness.QueuePHP, "into the fault") // of unknown outcome, or accepted
	}
	text := hasFailed(n)
	for _, want := range []string{"the disk failed", "restarts by itself"} {
		if !strings.Contains(text, want) {
			n.T.Errorf("its status says %q, without %q", text, want)
		}
	}
	if _, err := n.Get(n.T.Context(), "/readyz"); err == nil ||
		!strings.Contains(err.Error(), "503") || !strings.Contains(err.Error(), "the disk failed") {
		n.T.Errorf("readyz says %v", err)
	}
	if a := n.Caller(link.RoleTool, "test").Push(harness.QueuePHP, "refused"); a.Code != 5 ||
		!strings.HasPrefix(a.Message, "not accepted: the disk failed") {
		n.T.Errorf("a push was answered %+v", a)
	}
	meanwhile()
	d.Heal()
	n.Serving()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil || doc.Node.PID != pid || doc.Storage.Failure != "" {
		n.T.Errorf("it came back as %+v %v, and was process %d", doc, err, pid)
	}
}

// TestAStartThatTheDiskRefusesIsTriedAgain has the disk fail again when the process that took
// the place of another one starts: no supervisor knows of it. It tells why it waits, and is back
// by itself. The first start of all ends with the reason instead.
func TestAStartThatTheDiskRefusesIsTriedAgain(t *testing.T) {
	t.Parallel()
	for _, f := range diskFaults {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			n := harness.NewNode(t, harness.Build(t, ""), "")
			d := onFaultyDisk(n)
			n.Up()
			n.Caller(link.RoleTool, "test").MustPush(harness.QueuePHP, "before")
			n.Stop()

			d.Strike(f.DiskFault)
			if f.Files != "data/state.db" { // which is synced when the node serves already
				n.Start()
				if <-n.Exited; n.Err == nil || !logs(n, diskSays(f.DiskFault)) {
					t.Errorf("a first start ended with %v, and without the reason", n.Err)
				}
			}
			n.Env = []string{"POGOD_RESTARTED=1"}
			n.Start()
			pid := n.Cmd.Process.Pid
			text := hasFailed(n)
			for _, want := range []string{"the disk failed", diskSays(f.DiskFault), "restarts by itself"} {
				if !strings.Contains(text, want) {
					t.Errorf("its status says %q, without %q", text, want)
				}
			}
			if _, err := n.Get(t.Context(), "/readyz"); err == nil ||
				!strings.Contains(err.Error(), "503") || !strings.Contains(err.Error(), "the disk failed") {
				t.Errorf("readyz says %v", err)
			}
			d.Heal()
			n.Serving()
			doc, err := n.Document(t.Context(), "")
			if err != nil || doc.Node.PID != pid || doc.Storage.Failure != "" ||
				doc.Queue(harness.QueuePHP).Pending != 1 {
				t.Errorf("it came back as %+v %v, and was process %d", doc, err, pid)
			}
			n.Stop()
		})
	}
}

// diskSays is the kernel's text for it.
func diskSays(f harness.DiskFault) string { return cmp.Or(f.Sync, f.Write).Error() }

// TestTheEndOfTheLogIsRewrittenAfterASyncThatFailed loses what the page cache shows: the sync
// of an entry failed, and it never reached the disk. The node goes on from what it reads, by
// itself or after it was killed, and accepts more. Then the page cache is gone.
func TestTheEndOfTheLogIsRewrittenAfterASyncThatFailed(t *testing.T) {
	t.Parallel()
	lost := harness.DiskFault{Files: "data/log/", Sync: syscall.EIO, Lose: true}
	for name, survive := range map[string]func(n *harness.Node, d *harness.FaultyDisk){
		"by itself": func(n *harness.Node, d *harness.FaultyDisk) {
			outlives(n, d, lost, nil, func() {})
		},
		"killed": func(n *harness.Node, d *harness.FaultyDisk) {
			n.Kill()
			d.Heal()
			n.Up()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n, d := withAPushIn(t, lost)
			survive(n, d)
			n.Caller(link.RoleTool, "test").MustPush(harness.QueuePHP, "second")
			doc, err := n.Document(t.Context(), "")
			if err != nil || doc.Queue(harness.QueuePHP).Pending != 3 { // the second one's outcome was unknown
				t.Errorf("%+v %v: what was to be lost was not in the page cache, so this shows nothing",
					doc.Queue(harness.QueuePHP), err)
			}
			n.Kill()
			d.Unmount()
			d.Mount()
			n.Up()
			if again, err := n.Document(t.Context(), ""); err != nil || again.Queue(harness.QueuePHP).Pending != 3 {
				t.Errorf("%+v %v", again.Queue(harness.QueuePHP), err)
			}
			n.Stop()
		})
	}
}

// withAPushIn returns a node whose second push has met the fault. If one of the leader's own entries meets it first,
// that push is never written, and it takes another node.
func withAPushIn(t *testing.T, fault harness.DiskFault) (*harness.Node, *harness.FaultyDisk) {
	t.Helper()
	const payload = "into the fault"
	for range 10 {
		n := harness.NewNode(t, harness.Build(t, "seeded"), "")
		n.Env = []string{shortLog}
		d := onFaultyDisk(n)
		n.Up()
		k := n.Caller(link.RoleTool, "test")
		k.MustPush(harness.QueuePHP, "first")

		segments, err := filepath.Glob(filepath.Join(n.Dir, "log", "*.wal"))
		if err != nil || len(segments) != 1 {
			t.Fatal(segments, err)
		}
		cached := func() string {
			all, err := os.ReadFile(segments[0])
			if err != nil {
				t.Fatal(err)
			}
			return string(all)
		}
		cached() // its pages are now in the cache

		d.Strike(fault)
		k.Push(harness.QueuePHP, payload)
		hasFailed(n)
		if strings.Contains(cached(), payload) {
			return n, d
		}
		t.Log("another entry has met the fault first")
		n.Kill()
		d.Heal()
	}
	t.Fatal("no push has met the fault")
	return nil, nil
}

// TestAFullDiskStopsTheNodeUntilThereIsRoom fills the disk of the leader, and of a follower, to
// the last byte, without a floor that would have kept pushes away. It is back by itself when
// there is room for the log, and not before.
func TestAFullDiskStopsTheNodeUntilThereIsRoom(t *testing.T) {
	t.Parallel()
	c, disks := onSmallDisks(t, 0)
	l := c.UsualLoad(pushRate)
	for number := range 2 {
		i := (c.Leader() + number) % 3
		n := c.Nodes[i]
		pid := n.Cmd.Process.Pid
		if err := l.Tell(fmt.Sprint("fault ", number, " ", harness.FaultDisk, " ", i)); err != nil {
			t.Fatal(err)
		}

		var failure string
		harness.Until(t, func() bool {
			disks[i].fill(0) // also what the node has freed meanwhile, by cutting its log
			doc, err := n.Document(t.Context(), "")
			if err == nil {
				failure = doc.Storage.Failure
			}
			return strings.Contains(failure, "the last attempt to write to it")
		}, func() string { return fmt.Sprintf("it does not fail and try to write, but says %q", failure) })
		if cause, _, _ := strings.Cut(failure, "the last"); !strings.Contains(cause, "no space left on device") {
			t.Errorf("it says %q", failure)
		}

		disks[i].empty()
		n.Serving()
		if doc, err := n.Document(t.Context(), ""); err != nil || doc.Node.PID != pid {
			t.Errorf("it came back as %+v %v, and was process %d", doc.Node, err, pid)
		}
		if err := l.Tell(fmt.Sprint("heal ", number)); err != nil {
			t.Fatal(err)
		}
		c.Whole()
		reached := applied(c.Nodes[c.Leader()])
		// one that lags writes no log
		harness.Until(t, func() bool { return applied(n) >= reached }, func() string { return "it does not catch up" })
	}
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
}
