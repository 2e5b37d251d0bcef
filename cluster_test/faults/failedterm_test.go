package faults_test

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// A leader that stops hands over, and must store the new term. If its disk refuses that, raft answers no entry any
// more, and the node must not wait for those that it was still given.
func TestALeaderStopsAlthoughItCannotStoreTheNextTerm(t *testing.T) {
	t.Parallel()
	c, disks := onFaultyDisks(t)
	i := c.Leader()

	// Jobs expire all the while, so the leader has a Tick to write while it waits for its disk.
	k := c.Nodes[i].Caller(link.RoleTool, "test")
	for tenths := 20; tenths > 0; tenths-- {
		push := link.Request(nil, link.PushWith).String(harness.QueuePHP).String("x")
		if code, _, err := k.C.Call(push.String(fmt.Sprintf(`{"expires":%g}`, float64(tenths)/10))); code != 1 {
			t.Fatal(code, err)
		}
	}

	disks[i].Strike(harness.DiskFault{Files: "wal-meta.db", Sync: syscall.ENOSPC, Delay: 500 * time.Millisecond})
	terminate(c.Nodes[i])
	if err := c.Nodes[i].Ended(); err == nil {
		t.Error("the node has exited with 0")
	}
	c.Nodes[i].Logged(t, "did not stop cleanly", "write term or vote")
}
