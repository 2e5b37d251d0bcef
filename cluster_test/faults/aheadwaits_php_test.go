//go:build php

package faults_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
)

// aheadLateBy is how much work_ahead may delay a job, or a pause.
const aheadLateBy = 100 * time.Millisecond

// TestWaitsOfWorkAhead measures what work_ahead delays, by the clocks of PHP workers. It is skipped without
// POGOD_MEASURE. On three nodes, the long job takes a node's only process. POGOD_LONG_JOBS says how often, 3 without.
func TestWaitsOfWorkAhead(t *testing.T) {
	if os.Getenv("POGOD_MEASURE") == "" {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
	for _, size := range []struct{ nodes, processes int }{{1, 2}, {3, 1}} {
		t.Run(fmt.Sprintf("nodes=%d,processes=%d", size.nodes, size.processes), func(t *testing.T) {
			record := filepath.Join(t.TempDir(), "runs")
			c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, size.nodes)}
			for host := range size.nodes {
				c.Add(harness.PHPBuild(t), host, func(n *harness.Node) {
					runMeasured(n, harness.Limits{}, size.processes, record)
					n.PHP += "work_ahead = true\n"
				})
			}
			c.Whole()
			reaches(c.Nodes[0], currentLevel)

			measureBehindLongJob(c.Nodes[0], record, size.nodes*size.processes)
			measurePauses(c, record)
		})
	}
}

// measureBehindLongJob puts the long job near the end of a backlog, so that the other processes run out of work while
// jobs are still reserved behind it.
func measureBehindLongJob(n *harness.Node, record string, processes int) {
	t, k := n.T, n.Caller(link.RolePHP, "")
	var waits []time.Duration
	var is harness.QueueStatus
	for range harness.EnvInt(t, "POGOD_LONG_JOBS", 3) {
		n.Done("pause", measured)
		pushMeasured(n, 500+testseed.N(100), "short 1", noGroup)
		k.MustPush(measured, "long 10000")
		pushMeasured(n, 20, "short 1", noGroup)
		n.Done("resume", measured)
		harness.Eventually(t, "all jobs end", func() bool { is = n.Figures(measured); return is.Waiting() == 0 })

		runs := takeRuns(t, record)
		long := slices.IndexFunc(runs, func(r phpRun) bool { return r.word == "long" })
		waits = append(waits, timeFree(runs, runs[long].start, processes))
	}

	t.Logf("wait beside a free process: max=%s all=%v given-back=%d", slices.Max(waits), waits,
		is.ReservedTotal-is.Acked)
	if slices.Max(waits) > aheadLateBy {
		t.Errorf("want at most %s", aheadLateBy)
	}
}

// timeFree adds up the times in which some process ran no job, from a moment until the last job started. That job was
// ready all the while, so no job has waited longer beside a free process.
func timeFree(runs []phpRun, from time.Duration, processes int) (free time.Duration) {
	const step = 100 * time.Microsecond
	for at := from; at < runs[len(runs)-1].start; at += step {
		busy := 0
		for _, r := range runs {
			if r.start <= at && at < r.end {
				busy++
			}
		}
		if busy < processes {
			free += step
		}
	}
	return free
}

// measurePauses pauses a queue with a backlog, through each node in turn.
func measurePauses(c *harness.Cluster, record string) {
	const pauses = 21
	t := c.T
	var late []time.Duration
	for i := range pauses {
		n := c.Nodes[i%len(c.Nodes)]
		k := n.Caller(link.RolePHP, "")
		pushMeasured(n, 2000, "short 1", noGroup)
		n.Done("resume", measured)
		harness.Pause(t.Context(), 150*time.Millisecond+testseed.N(50*time.Millisecond))

		called := wallClock()
		if code, body := k.Call(link.Request(nil, link.Pause).String(measured)); code != 1 {
			t.Fatalf("the pause was answered %d %s", code, body)
		}
		var is harness.QueueStatus
		harness.Eventually(t, "no job is reserved", func() bool { is = n.Figures(measured); return is.Reserved == 0 })
		runs := takeRuns(t, record)
		if is.Pending == 0 || len(runs) == 0 {
			t.Fatalf("the pause met no backlog at work: %+v", is)
		}
		late = append(late, max(0, runs[len(runs)-1].start-called).Round(time.Microsecond))
	}

	slices.Sort(late)
	t.Logf("from the call of a pause to the last start: max=%s median=%s", late[pauses-1], late[pauses/2])
	if late[pauses-1] > aheadLateBy {
		t.Errorf("want at most %s", aheadLateBy)
	}
}

func noGroup(int) string { return "" }

// takeRuns reads the record and empties it. No job may be running.
func takeRuns(t *testing.T, record string) []phpRun {
	runs := readRuns(t, record)
	if err := os.Truncate(record, 0); err != nil {
		t.Fatal(err)
	}
	return runs
}
