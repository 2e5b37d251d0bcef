package faults_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/admin/admintest"
)

const (
	unservedBegins = "no worker takes the jobs"
	unservedEnds   = "no longer wait without a worker"
)

// reportsUnserved waits until the node reports just these queues.
func reportsUnserved(t *testing.T, n *harness.Node, want ...string) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("the unserved queues are %q", want), func() bool {
		var doc struct{ Unserved []string }
		body, err := n.Get(t.Context(), "/status")
		return err == nil && json.Unmarshal(body, &doc) == nil && slices.Equal(doc.Unserved, want)
	})
}

// waitsFor has a script wait for a job of the queue, and keep that job.
func waitsFor(n *harness.Node, queue string) {
	n.T.Helper()
	request := link.Request(nil, link.Reserve).String(queue).Int(harness.ReadyWithin.Milliseconds())
	if code, body := n.Caller(link.RoleTool, "").Call(request); code != 1 || string(body) == "null" {
		n.T.Fatalf("no job of %s: %d %s", queue, code, body)
	}
}

// The queue that nobody serves gets its job last. So when it is reported, the others would have been too.
func TestAQueueWithoutAWorkerIsReported(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.PHP = "[queue.busy]\n[queue.paused]\n[queue.later_on]\n[queue.forgotten]\n[queue.kept]\nparked = true\n"
	})
	k := c.Nodes[0].Caller(link.RoleTool, "")
	k.MustPush("busy", "taken")
	waitsFor(c.Nodes[2], "busy")
	k.MustPush("busy", "waits")
	c.Nodes[0].Run("queue", "pause", "paused")
	k.MustPush("paused", "x")
	c.Nodes[0].Run("queue", "push", "later_on", "x", "--delay", "1h")
	k.MustPush("kept", "x")
	k.MustPush("forgotten", "1")

	for _, n := range c.Nodes {
		reportsUnserved(t, n, "forgotten")
	}
	n := c.Nodes[1]
	k.MustPush("forgotten", "2")
	metrics, _ := n.Get(t.Context(), "/metrics")
	found, _ := harness.Doctor(t, n.Command("doctor"))
	for _, c := range [][2]string{
		{n.Run("status"), `add queues = ["forgotten"] to a [[worker]]`},
		{found, unservedBegins + " of queue forgotten\n"},
		{string(metrics), `pogod_cluster_queue_unserved{queue="forgotten"} 1`},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("no %q in\n%s", c[1], c[0])
		}
	}

	for path, part := range map[string]string{
		"/metrics":                  `oldest_pending_timestamp_seconds{queue="kept"}`,
		admintest.QueuePath("kept"): `"oldest_pending_at":"`,
	} {
		if body, err := n.Get(t.Context(), path); err != nil || strings.Contains(string(body), part) {
			t.Errorf("%s has the wait of a parked queue: %v", path, err)
		}
	}
	waitsFor(n, "kept")

	n.Logged(t, unservedBegins, "forgotten")
	waitsFor(c.Nodes[2], "forgotten") // the other job still waits
	reportsUnserved(t, n)
	n.Logged(t, unservedEnds, "forgotten")
	if log := string(harness.ReadFile(t, n.LogPath())); strings.Count(log, unservedBegins+" of queue forgotten:") != 1 {
		t.Error(log)
	}
}
