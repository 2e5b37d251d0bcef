package faults_test

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/api"
)

// withWorkerNode forms a cluster of three voters and a worker node, which holds one job.
func withWorkerNode(t *testing.T, timeout string) (c, voters *harness.Cluster, w *harness.Node) {
	t.Helper()
	return withWorkerNodeOf(t, harness.Build(t, ""), timeout)
}

func withWorkerNodeOf(t *testing.T, bin, timeout string) (c, voters *harness.Cluster, w *harness.Node) {
	t.Helper()
	c = emptyNodes(t, 1)
	c.Nodes[0].Bin = bin
	harness.Check(c.T, c.Nodes[0].Configure())
	w = emptyNode(c, 3, "w", credential(c.Nodes[0], "pool"))
	c.Nodes = append(c.Nodes, w)
	for _, n := range c.Nodes {
		n.Bin = bin
		n.Cluster += "worker_timeout = '" + timeout + "'\n"
		n.Start()
	}
	pushAndCount(c, 1)
	return c, &harness.Cluster{T: t, Nodes: c.Nodes[:3]}, w
}

// TestRemovedWorkerNodeReturnsWithoutItsDataFile has it need a data file from members that no longer know it.
func TestRemovedWorkerNodeReturnsWithoutItsDataFile(t *testing.T) {
	t.Parallel()
	c, voters, w := withWorkerNode(t, "3s")
	w.Kill()
	harness.Check(c.T, os.Remove(w.Dir+"/state.db"))
	voters.Whole()
	w.Start()
	w.Serving()
}

// TestWorkerNodeKeepsTheOnlyCopy rolls the disks of all voters back, as "moved" imitates. Only the worker node has the
// later jobs.
func TestWorkerNodeKeepsTheOnlyCopy(t *testing.T) {
	t.Parallel()
	keepsTheOnlyCopy(t, harness.Build(t, ""))
}

// keepsTheOnlyCopy runs that pogod until the rollback, and then today's.
func keepsTheOnlyCopy(t *testing.T, former string) {
	t.Helper()
	c, voters, w := withWorkerNodeOf(t, former, "1m")
	all := func(do func(n *harness.Node)) {
		for _, n := range voters.Nodes {
			do(n)
		}
	}
	all((*harness.Node).Kill)
	all(func(n *harness.Node) { copied(t, n.Dir, n.Home+"/kept") })
	all((*harness.Node).Start)
	for jobs := 2; jobs <= 10; jobs++ {
		pushAndCount(c, jobs)
	}
	harness.Pause(t.Context(), time.Second)

	term := c.Term()
	w.Kill()
	all((*harness.Node).Kill)
	for _, n := range c.Nodes {
		n.Bin = harness.Build(t, "")
	}
	all(func(n *harness.Node) {
		copied(t, n.Home+"/kept", n.Dir)
		n.Run("cluster", "moved")
		n.Start()
	})
	all((*harness.Node).Serving)
	harness.Eventually(t, "the term grows", func() bool {
		_, _ = c.Nodes[0].Try("cluster", "transfer") // it is declined while the others lag
		return voters.Term() > term+1
	})
	k := c.Nodes[0].Caller(link.RoleTool, "test")
	for range 100 {
		k.MustPush(harness.QueueNow, "elsewhere")
	}

	w.Start()
	w.Logged(t, "has data that its cluster may lack") // after it has joined anew
	w.Serving()
	line := w.AwaitVerdict("copies_kept", api.Warning)
	kept, _ := filepath.Glob(w.Dir + "/left-*/state.db")
	if len(kept) == 0 {
		t.Errorf("it has deleted the only copy, and has %d of 10 jobs", w.Figures(harness.QueueLater).Pending)
	}

	for _, file := range kept {
		harness.Check(t, os.RemoveAll(filepath.Dir(file)))
	}
	w.AwaitCleared("copies_kept", line)
}

// TestNewWorkerNodeRevivesNoSchedule starts one from the former file, as an autoscaler does during a deployment.
func TestNewWorkerNodeRevivesNoSchedule(t *testing.T) {
	t.Parallel()
	c, billing := emptyNodes(t, 1), harness.Schedule("billing", "every = '1s'\ncommand = 'true'")
	for _, n := range c.Nodes {
		n.PHP += billing
		n.Start()
	}
	pushAndCount(c, 1)
	first := c.Nodes[0]
	reloadWithout := func() {
		for _, n := range c.Nodes {
			_, _, err := n.Reconfigured(t, func(text string) string { return strings.Replace(text, billing, "", 1) })
			harness.Check(c.T, err)
		}
	}
	reloadWithout()
	harness.Eventually(t, "the schedule is gone", func() bool { return len(first.Schedules(t)) == 0 })

	w := emptyNode(c, 3, "w", credential(first, "pool"))
	w.PHP += billing
	w.Up()
	harness.Pause(t.Context(), 2*time.Second)
	w.Stop()
	reloadWithout()
	if len(first.Schedules(t)) > 0 {
		t.Errorf("the schedule is in no member's file, and is back with the runs %+v", first.History(t, "billing"))
	}
}

// TestWorkerNodeStopsWhileItRejoins sends SIGTERM while a removed worker node waits for a slow page.
func TestWorkerNodeStopsWhileItRejoins(t *testing.T) {
	t.Parallel()
	bin, app := harness.PHPBuild(t), t.TempDir()
	c, _, w := withWorkerNode(t, "1m")
	harness.Check(c.T, os.Mkdir(app+"/public", 0o700))
	harness.WriteFile(t, app+"/public/index.php", []byte(`<?php sleep(4);`))
	harness.WriteFile(t, app+"/queue-worker.php", []byte(`<?php while (frankenphp_handle_request(fn () => 0));`))
	w.Stop()
	w.Bin, w.PHP = bin, fmt.Sprintf("[php]\napp = %q\n[web]\nprocesses = 1\nlisten = '127.0.0.1:23001'\n", app)
	w.Up()
	harness.Check(c.T, w.Within(func() error {
		conn, err := net.Dial("tcp", "127.0.0.1:23001")
		if err == nil {
			t.Cleanup(func() { _ = conn.Close() })
			_, err = fmt.Fprint(conn, "GET / HTTP/1.0\r\n\r\n")
		}
		return err
	}))

	c.Nodes[0].Run("cluster", "leave", "--force", w.ID())
	w.Logged(t, "restarts, to join as a new one")
	harness.Check(c.T, w.Cmd.Process.Signal(syscall.SIGTERM))
	select {
	case <-w.Exited:
		w.Cmd = nil
	case <-time.After(15 * time.Second):
		ready, err := w.Get(t.Context(), "/readyz")
		t.Errorf("it still runs 15 s after SIGTERM: %s, %v", ready, err)
	}
}

// TestOldCopyOfAWorkerNodeRejoinsWhileItWaitsForData puts a snapshot of its disk back, as "moved" imitates.
func TestOldCopyOfAWorkerNodeRejoinsWhileItWaitsForData(t *testing.T) {
	t.Parallel()
	c, _, w := withWorkerNode(t, "1m")
	former := w.ID()
	w.Kill()
	copied(t, w.Dir, w.Home+"/kept")
	for jobs := 2; jobs <= 3; jobs++ {
		w.Start()
		pushAndCount(c, jobs)
		w.Kill()
	}

	copied(t, w.Home+"/kept", w.Dir)
	w.Run("cluster", "moved")
	harness.Check(c.T, os.Remove(w.Dir+"/state.db"))
	w.Start()
	w.Logged(t, "restarts, to join as a new one")
	w.Serving()
	if w.ID() == former {
		t.Error("it has kept its id")
	}
}
