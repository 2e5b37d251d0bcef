package faults_test

import (
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestQueueCommandsWithoutAQuorum asks a node whose two others are dead: each change says
// that it was not done, or that it may be.
func TestQueueCommandsWithoutAQuorum(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) { n.Settings = "push_timeout = \"2s\"\n" })
	leader := c.Leader()
	n := c.Nodes[leader]
	c.Nodes[(leader+1)%3].Kill()
	c.Nodes[(leader+2)%3].Kill()
	count := map[int]int{}
	for _, r := range [][3]string{
		{"POST", "now/jobs", `{"payload":"a"}`},
		{"POST", "now/jobs", `{"payload":"b"}`},
		{"POST", "now/failed/1-1/retry", ""},
		{"DELETE", "now/failed/1-1", ""},
		{"DELETE", "now/failed", ""},
	} {
		status, body := n.Ask(r[0], "/api/v1/queues/"+r[1], r[2])
		count[status]++
		switch {
		case status == 503 && strings.Contains(body, "nothing was changed"):
		case status == 504 && strings.Contains(body, "check the queue before you try again"):
		default:
			t.Errorf("%s %s: %d %s", r[0], r[1], status, body)
		}
	}
	t.Logf("answers: %v", count)
	if code, out, errs := n.QueueCommand("", "push", harness.QueueNow, "c"); code != 1 ||
		out != "" || !strings.Contains(errs, "answers 50") {
		t.Errorf("%d %s%s", code, out, errs)
	}
}
