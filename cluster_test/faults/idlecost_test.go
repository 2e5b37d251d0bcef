package faults_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestCostOfAPastBacklog counts what the leader of three writes, before and after a backlog of POGOD_BACKLOG_MB.
func TestCostOfAPastBacklog(t *testing.T) {
	megabytes := harness.EnvInt(t, "POGOD_BACKLOG_MB", 0)
	if megabytes == 0 {
		t.Skip("a measurement: set POGOD_BACKLOG_MB=1000")
	}
	c := harness.NewLoopbackCluster(t, harness.Build(t, ""), nil)
	n := c.Nodes[c.Leader()]
	idleBefore, busyBefore := writeRates(n)

	filler := n.Caller(link.RoleTool, "")
	for range 2 * megabytes {
		filler.MustPush(harness.QueuePHP, strings.Repeat("x", 500_000))
	}
	n.Done("clear", harness.QueuePHP, "--yes")
	idle, busy := writeRates(n)

	t.Logf("KB a second before and after: idle %.0f and %.0f, at ten jobs a second %.0f and %.0f",
		idleBefore/1000, idle/1000, busyBefore/1000, busy/1000)
	if idle > 30_000 || busy > 2*busyBefore {
		t.Error("the node writes too much after the backlog")
	}
}

// writeRates returns the bytes that a node writes in a second: without jobs, and with ten a second.
func writeRates(n *harness.Node) (idle, busy float64) {
	time.Sleep(20 * time.Second) // for the commit of the last change
	idle = procRate(n, "io", "wchar", func() { time.Sleep(30 * time.Second) })

	pusher, worker := n.Caller(link.RoleTool, ""), n.Caller(link.RoleWorker, harness.WorkerExt)
	busy = procRate(n, "io", "wchar", func() {
		ticks := time.Tick(100 * time.Millisecond)
		for range 600 {
			<-ticks
			pusher.MustPush(harness.QueueNow, "job")
			worker.Ack(worker.Next())
		}
	})
	return idle, busy
}

// A busy machine also makes threads wait for each other, so the quietest second counts.
func TestAnIdleNodeSeldomWakes(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()

	window := time.Second
	if harness.EnvInt(t, "POGOD_MEASURE", 0) != 0 {
		window = 20 * time.Second
	}
	harness.Eventually(t, "its threads wake under 80 times a second", func() bool {
		wakes := procRate(n, "task/*/status", "voluntary_ctxt_switches", func() { time.Sleep(window) })
		t.Logf("%.0f wakes a second", wakes)
		return wakes < 80
	})
}

// procRate returns by how much a counter in the node's files of /proc grows in a second.
func procRate(n *harness.Node, files, counter string, during func()) float64 {
	read := func() (sum float64) {
		paths, _ := filepath.Glob(fmt.Sprintf("/proc/%d/%s", n.Cmd.Process.Pid, files))
		for _, path := range paths {
			text, _ := os.ReadFile(path) // a thread may have ended
			_, rest, _ := strings.Cut(string(text), "\n"+counter+":")
			var value float64
			_, _ = fmt.Sscan(rest, &value)
			sum += value
		}
		if sum == 0 {
			n.T.Fatalf("the node has no %s", counter)
		}
		return sum
	}

	before, begin := read(), time.Now()
	during()
	return (read() - before) / time.Since(begin).Seconds()
}
