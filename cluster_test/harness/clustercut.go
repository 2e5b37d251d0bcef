package harness

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// SlowDisk is a Disk behind a FaultyDisk. What waits for a delayed sync is not on the Disk yet, so a cut drops it.
type SlowDisk struct {
	*FaultyDisk
	disk *Disk
}

// NewSlowDisk mounts one without a fault.
func NewSlowDisk(t *testing.T) *SlowDisk {
	t.Helper()
	disk := NewDisk(t)
	d := &SlowDisk{newFaultyDisk(t, disk.mount), disk}
	t.Cleanup(d.awaitClosed)
	return d
}

// awaitClosed heals the disk, and waits until the files of a dead process are closed. FUSE does that in the background,
// and never after an unmount, which would leave the Disk busy.
func (d *SlowDisk) awaitClosed() {
	d.t.Helper()
	d.Heal()
	isOnDisk := func(fd string) bool {
		file, err := os.Readlink(fd)
		return err == nil && strings.HasPrefix(file, d.behind)
	}

	ctx, cancel := context.WithTimeout(context.Background(), unmountWithin) // the test's has ended before a clean-up
	defer cancel()
	for {
		fds, _ := filepath.Glob("/proc/self/fd/*") // the pattern is well-formed
		if !slices.ContainsFunc(fds, isOnDisk) {
			return
		}
		if !Pause(ctx, PollPause) {
			d.t.Errorf("files of %s are still open after %s", d.behind, unmountWithin)
			return
		}
	}
}

// restore mounts the disk as it is after the power came back; nobody uses it.
func (d *SlowDisk) restore() {
	d.t.Helper()
	d.awaitClosed()
	d.Unmount()
	d.disk.Restore()
	d.Mount()
}

// CutPower ends these nodes at once, and drops what their disks have not synced. disks has one for each node of the
// cluster. It returns how many pushes were outstanding on those nodes.
//
// The kills come first, so that no node sees a sync succeed that the cut has interrupted; see Disk.CutUnder. The cuts
// do not wait for the processes to end, because their syncs would finish meanwhile.
func (c *Cluster) CutPower(l *Loader, disks []*SlowDisk, round int, nodes ...int) (pushes int, err error) {
	c.T.Helper()
	for _, i := range nodes {
		if err := c.Nodes[i].Cmd.Process.Kill(); err != nil {
			return 0, errors.Join(fmt.Errorf("node %d: %w", i, err), c.Exited())
		}
	}
	for _, i := range nodes {
		disks[i].disk.cut()
	}

	for _, i := range nodes {
		c.Nodes[i].Kill()
		lost, err := l.killed(i, round)
		if err != nil {
			return 0, err
		}
		pushes += lost
		disks[i].restore()
	}
	return pushes, nil
}
