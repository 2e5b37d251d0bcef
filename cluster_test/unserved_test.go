package cluster_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/internal/link"
)

const (
	unservedBegins = "no worker takes the jobs"
	unservedEnds   = "jobs no longer wait without a worker"
)

// reportsUnserved waits until the node reports just these queues.
func (n *node) reportsUnserved(t *testing.T, want ...string) {
	t.Helper()
	eventually(t, fmt.Sprintf("the unserved queues are %q", want), func() bool {
		var doc struct{ Unserved []string }
		body, err := n.get(t.Context(), "/status")
		return err == nil && json.Unmarshal(body, &doc) == nil && slices.Equal(doc.Unserved, want)
	})
}

// waitsFor has a script wait for a job of the queue, and keep that job.
func (n *node) waitsFor(queue string) {
	n.t.Helper()
	request := link.Request(nil, link.Reserve).String(queue).Int(readyWithin.Milliseconds())
	if code, body := n.caller(link.RoleTool, "").call(request); code != 1 || string(body) == "null" {
		n.t.Fatalf("no job of %s: %d %s", queue, code, body)
	}
}

// The queue that nobody serves gets its job last. So when it is reported, the others would have been too.
func TestAQueueWithoutAWorkerIsReported(t *testing.T) {
	notTwice(t)
	t.Parallel()
	c := newCluster(t, build(t, ""), func(n *node) {
		n.php = "[queue.busy]\n[queue.paused]\n[queue.later_on]\n[queue.forgotten]\n"
	})
	k := c.nodes[0].caller(link.RoleTool, "")
	k.mustPush("busy", "taken")
	c.nodes[2].waitsFor("busy")
	k.mustPush("busy", "waits")
	c.nodes[0].run("queue", "pause", "paused")
	k.mustPush("paused", "x")
	c.nodes[0].run("queue", "push", "later_on", "x", "--delay", "1h")
	k.mustPush("forgotten", "1")

	for _, n := range c.nodes {
		n.reportsUnserved(t, "forgotten")
	}
	n := c.nodes[1]
	k.mustPush("forgotten", "2")
	metrics, _ := n.get(t.Context(), "/metrics")
	found, _ := doctor(t, n.command("doctor"))
	for _, c := range [][2]string{
		{n.run("status"), `add queues = ["forgotten"] to a [[worker]]`},
		{found, unservedBegins + " of queue forgotten."},
		{string(metrics), `pogod_cluster_queue_unserved{queue="forgotten"} 1`},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("no %q in\n%s", c[1], c[0])
		}
	}

	c.nodes[2].waitsFor("forgotten") // the other job still waits
	n.reportsUnserved(t)
	n.logged(t, unservedEnds, "forgotten")
	if log := string(readFile(t, n.logPath())); strings.Count(log, unservedBegins+" of queue forgotten.") != 1 {
		t.Error(log)
	}
}
