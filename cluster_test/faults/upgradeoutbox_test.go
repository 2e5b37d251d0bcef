//go:build upgrade

package faults_test

import (
	"encoding/json"
	"strings"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue/outbox"
)

// twoPushes go to a queue that a load works off, and that each release knows.
var twoPushes = []map[string]string{
	{"queue": harness.QueueRanked, "payload": "in company"}, {"queue": harness.QueueRanked, "payload": "in company"},
}

func pushingTwoRows() link.Builder {
	return outboxCall("push", map[string]any{"round": 0, "keys": []string{"a", "b"}, "pushes": twoPushes})
}

// twoJobsOf makes a call that must push two jobs, and returns their ids.
func twoJobsOf(n *harness.Node, request link.Builder) [2]string {
	n.T.Helper()
	client := n.Caller(link.RolePHP, "")
	defer client.C.Close()

	var answer outbox.Results
	code, body := client.Call(request)
	if json.Unmarshal([]byte(body), &answer) != nil || !answer.OK || len(answer.Results) != 2 {
		n.T.Fatalf("%q was answered %d %s", request, code, body)
	}
	return [2]string{answer.Results[0].ID, answer.Results[1].ID}
}

// refusesOutboxes checks a node of this version before the level has risen. Several pushes in one commit need no level.
func refusesOutboxes(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	defer v.close()
	for _, request := range []link.Builder{
		outboxCall("look", nil), pushingTwoRows(), outboxCall("sweep", map[string]any{"sweeper": "early"}),
		outboxCall("receipts", nil), outboxCall("forget", map[string]any{"up_to": 1}),
	} {
		a := v.ask(request)
		if a.Code != command.Failure || !a.HeldBack || !strings.Contains(a.Message, "an outbox needs feature level 3") {
			n.T.Errorf("before the level has risen, %q was answered %+v", request, a)
		}
	}

	ids := twoJobsOf(n, harness.PushEachRequest(harness.QueueRanked, []string{"in company", "in company"}))
	if ids[0] == ids[1] {
		n.T.Errorf("two pushes have made the jobs %q", ids)
	}
}

// pushesRowsOnce pushes the same rows through each node, once the level has risen.
func pushesRowsOnce(c *harness.Cluster) {
	c.T.Helper()
	first := twoJobsOf(c.Nodes[0], pushingTwoRows())
	for _, n := range c.Nodes {
		if again := twoJobsOf(n, pushingTwoRows()); again != first {
			c.T.Errorf("two rows have made the jobs %q, and then %q", first, again)
		}
	}
}
