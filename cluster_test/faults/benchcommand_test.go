package faults_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/server/admin/admintest"
	"pogod/server/api"
	"pogod/server/cli/bench"
)

const strictDefaults = `
[queue]
auto_create = false
max_messages = 2
max_payload_bytes = 10
concurrency = 1
rate = "1/h"
failed_to = "dead"

[queue.dead]
failed_to = ""
`

// benchQueue returns a queue of "pogod bench" that the node has, or nil. The node must have nothing to say about it.
func benchQueue(n *harness.Node) *api.Queue {
	n.T.Helper()
	var s api.Status
	if err := json.Unmarshal(harness.Must(n.Get(n.T.Context(), "/status?consistent=1")), &s); err != nil {
		n.T.Fatal(err)
	}
	if strings.Contains(strings.Join(s.Notes, " "), "pogod-bench") || len(s.Times) > 0 {
		n.T.Fatalf("notes %q, times %v", s.Notes, s.Times)
	}
	if i := slices.IndexFunc(s.Queues, func(q api.Queue) bool { return queue.IsBench(q.Queue) }); i >= 0 {
		return &s.Queues[i]
	}
	return nil
}

// longBench starts a run that does not end by itself, and waits until it works.
func longBench(n *harness.Node) (cmd *exec.Cmd, endsWith func(text string)) {
	n.T.Helper()
	var said strings.Builder
	cmd = n.Command("bench", "--for", "1h")
	cmd.Stderr = &said
	if err := cmd.Start(); err != nil {
		n.T.Fatal(err)
	}
	n.T.Cleanup(func() { _ = cmd.Process.Kill() }) // it has usually ended
	harness.Eventually(n.T, "bench works", func() bool { q := benchQueue(n); return q != nil && q.Acked > 0 })

	return cmd, func(text string) {
		n.T.Helper()
		if err := cmd.Wait(); err == nil || !strings.Contains(said.String(), text) {
			n.T.Errorf("%v: %s", err, &said)
		}
	}
}

func TestBenchLeavesANodeAsItWas(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = strictDefaults
	n.Up()
	n.Caller(link.RoleTool, "").MustPush(harness.QueueNow, "mine")
	before := n.Run("queue", "ls", "--json")

	// One run outlasts a reload, and another run that fills its queue.
	first, endsWith := longBench(n)
	n.Run("config", "reload")
	if out := n.Run("bench", "--for", "300ms", "--size", "1MiB"); !strings.Contains(out, "\nCycles ") {
		t.Error(out)
	}
	if err := first.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	endsWith("interrupted")

	_, endsWith = longBench(n)
	n.Ask("DELETE", admintest.QueuePath(benchQueue(n).Queue), "")
	endsWith("failed with code") // which one depends on the call that comes next

	if after := n.Run("queue", "ls", "--json"); after != before {
		t.Errorf("before: %s\nafter: %s", before, after)
	}
	if names := n.Run("names", "--json"); strings.Contains(names, "pogod-bench") {
		t.Error(names)
	}
}

func TestBenchOnAFollower(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) { n.PHP = strictDefaults })

	var r bench.Result
	out := c.Nodes[(c.Leader()+1)%3].Run("bench", "--for", "200ms", "--json")
	if err := json.Unmarshal([]byte(out), &r); err != nil || r.ToHandler.Count == 0 {
		t.Fatalf("%v: %s", err, out)
	}
	for _, l := range []bench.Load{r.Pushes, r.Cycles} {
		ownFigures := slices.ContainsFunc(l.Members, func(m bench.Member) bool { return m.Self && m.Cores > 0 })
		if l.Count == 0 || l.Verdict.Reason == "" || len(l.Members) != 3 || !ownFigures {
			t.Error(out)
		}
	}

	for _, n := range c.Nodes {
		if q := benchQueue(n); q != nil {
			t.Errorf("%s is left", q.Queue)
		}
	}
}
