//go:build php && samples

package faults_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

var (
	stopRoles     = []string{"single", "leader", "follower"}
	progressWrite = stopWrite{
		name: "progress", files: "data/progress", phases: []string{draining}, unsynced: true, optional: true,
	}
	stopWrites = []stopWrite{
		logWrite, dataWrite, historyWrite, outputWrite, progressWrite,
		{name: "all", phases: everyPhase},
		{name: "stable-store", files: "wal-meta.db", phases: []string{closing, departing}},
		{name: "compaction", files: "wal-meta.db", phases: []string{draining}, ofGrowth: true},
		{name: "snapshot", files: "snapshot.json", phases: []string{draining}, ofGrowth: true, optional: true},
		{name: "left-mark", files: "left.json", phases: []string{departing}},
	}
)

// stopsAtOnce bounds the cells that run beside each other. Most of their time is a wait.
const stopsAtOnce = 6

// canHappen reports whether the node makes that write in that phase.
func (c stopCell) canHappen() bool {
	isSync := c.failure.fault.Sync != 0 || c.failure.fault.SyncHangs
	switch {
	case isSync && c.write.unsynced, c.role == "single" && c.phase == departing:
		return false
	case c.write.name == progressWrite.name && c.role != "single":
		return false
	}
	return slices.Contains(c.write.phases, c.phase)
}

// TestStops crosses each phase of a stop with each kind of write and each way to fail. The node must exit in time, say
// why, leave no process, and have all jobs at its next start. It runs a sample, and make test-stops runs all cells.
func TestStops(t *testing.T) {
	var rows [][]stopCell // by phase and write; a row has a cell for each role and failure that can happen
	for _, phase := range everyPhase {
		for _, write := range stopWrites {
			var row []stopCell
			for _, role := range stopRoles {
				for _, failure := range diskFailures {
					row = append(row, stopCell{role: role, phase: phase, write: write, failure: failure})
				}
			}
			if row = slices.DeleteFunc(row, func(c stopCell) bool { return !c.canHappen() }); len(row) > 0 {
				rows = append(rows, row)
			}
		}
	}

	columns := len(stopRoles) * len(diskFailures)
	sample := harness.NewSample(t, len(rows), columns)
	var cells sync.WaitGroup
	defer cells.Wait()

	running := make(chan struct{}, stopsAtOnce)
	for i, row := range rows {
		for k, c := range row {
			isChosen := false
			for column := k; column < columns; column += len(row) { // a short row repeats
				isChosen = isChosen || sample.Has(i, column)
			}
			if !isChosen {
				continue
			}
			running <- struct{}{}
			cells.Go(func() { // ended with its cell
				defer func() { <-running }()
				t.Run(c.name(), c.run)
			})
		}
	}
}

// A leader hands over before it begins to leave, and raft does not answer that while it waits for a write.
func TestALeaveEndsAlthoughTheLeadersDiskHangs(t *testing.T) {
	c, disks := onFaultyDisks(t)
	i := c.Leader()
	defer disks[i].Heal()

	disks[i].Strike(harness.DiskFault{Files: logWrite.files, SyncHangs: true})
	harness.Eventually(t, "a sync hangs", func() bool { return disks[i].Struck.Load() > 0 })
	leave := c.Nodes[i].Command("cluster", "leave", "--yes")
	if err := leave.Start(); err != nil {
		t.Fatal(err)
	}

	late := time.AfterFunc(stopEndsWithin, func() { _ = leave.Process.Kill() }) // Wait then returns
	_ = leave.Wait()                                                            // it may leave, or be refused
	if !late.Stop() {
		t.Errorf("the command has not ended within %s", stopEndsWithin)
	}
}
