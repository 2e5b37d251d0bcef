package faults_test

import (
	"context"
	"errors"
	"fmt"
	"syscall"

	"pogod/cluster_test/harness"
)

// diskFailures are the ways in which a write can fail, with what the node must then say.
var diskFailures = []diskFailure{
	{"full", harness.DiskFault{Write: syscall.ENOSPC}, syscall.ENOSPC.Error()},
	{"sync-fails", harness.DiskFault{Sync: syscall.EIO}, syscall.EIO.Error()},
	{"write-hangs", harness.DiskFault{WriteHangs: true}, "has not returned"},
	{"sync-hangs", harness.DiskFault{SyncHangs: true}, "has not returned"},
}

type diskFailure struct {
	name  string
	fault harness.DiskFault
	said  string
}

func (f diskFailure) hangs() bool { return f.fault.WriteHangs || f.fault.SyncHangs }

// terminate sends SIGTERM, and does not wait.
func terminate(n *harness.Node) {
	n.T.Helper()
	if err := n.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		n.T.Fatal(err)
	}
}

// stopOnFailingDisk stops a node whose disk has just begun to fail, and starts it again when that is over.
func (s *siege) stopOnFailingDisk(ctx context.Context, o *ongoing) error {
	n, disk := s.c.Nodes[o.node], s.disks[o.node]
	failure := diskFailures[o.pick/4%len(diskFailures)]
	fault := failure.fault
	fault.Files = []string{"", "data/log/", "data/state.db"}[o.pick/16%3]

	kind := harness.FaultDisk
	if failure.hangs() {
		kind = harness.FaultHang
	}
	number, err := s.note(kind, fmt.Sprint(o.node))
	if err != nil {
		return err
	}

	disk.Strike(fault)
	terminate(n)
	if n.Ended() == nil {
		return fmt.Errorf("node %d has exited with 0 after %+v: %s", o.node, fault, n.LastLine())
	}
	disk.Heal()

	harness.Pause(ctx, o.lasts)
	n.Start()
	return errors.Join(n.Ready(), s.heal(number))
}
