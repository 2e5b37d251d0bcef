package faults_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

// Two of three nodes can run a command, each its own. The one that does is killed.
func TestARunWhoseNodeIsKilled(t *testing.T) {
	t.Parallel()
	dir, nth := t.TempDir(), 0
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		line := fmt.Sprintf("cd %s; echo node %d; ", dir, nth) +
			"if test -e lock; then flock -n lock true; else flock lock sleep 600; fi; exit"
		n.PHP = harness.Schedule("a",
			fmt.Sprintf("%sretries = 1\ncommand = %q\nprocesses = %d", harness.ByHand, line, min(nth, 1)))
		nth++
	})
	idle := c.Nodes[0]
	job := idle.Run("cron", "run", "a")
	harness.Eventually(t, "it runs", func() bool {
		return harness.Locked(filepath.Join(dir, "lock")) && idle.History(t, "a")[0].Outcome == "running"
	})

	first := slices.IndexFunc(c.Nodes, func(n *harness.Node) bool { return n.ID() == idle.History(t, "a")[0].Node })
	if first < 1 {
		t.Fatalf("node %d runs it", first)
	}
	c.Nodes[first].Kill()
	want := fmt.Sprintf("ok 0 after 2: the node that ran it was lost | node %d\n", 3-first)
	if got := idle.EndOf(t, "a", job).String(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
