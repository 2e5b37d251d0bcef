package faults_test

import (
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// An incident is told once, although its leader dies. The next leader says that it is over.
func TestNoticesOutliveTheLeader(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.PHP = "[queue.stalled]\n[notices]\nwebhook_url = 'http://127.0.0.1:9000/hush'\n" +
			"queue_waits = { stalled = '200ms' }\nover_after = '400ms'\n"
	})

	webhook := c.HearNotices()
	posted := func(n *harness.Node, notices int, open string) {
		t.Helper()
		harness.Eventually(t, "the notices are posted, and "+open, func() bool {
			doc, err := n.Document(t.Context(), "")
			_, list := n.Ask("GET", "/api/v1/notices", "")
			return err == nil && doc.Queue("pogod-notices").Acked == notices && strings.Contains(list, open)
		})
	}

	c.Nodes[0].Caller(link.RoleTool, "").MustPush("stalled", "x")
	for _, n := range c.Nodes {
		posted(n, 1, `{"configured":true,"open":[{"kind":"wait","subject":"stalled"`)
	}

	leader := c.Leader()
	c.Nodes[leader].Kill()
	survivor := c.Nodes[(leader+1)%3]
	survivor.Insist("queue", "pause", "stalled")
	posted(survivor, 2, `"open":[]`)

	webhook.Await(t, "wait", "stalled", "open", "over")
	if heard := webhook.Heard(); len(heard) != 2 || heard[0].ID != heard[1].ID {
		t.Error(heard)
	}
	if log := string(harness.ReadFile(t, survivor.LogPath())); strings.Contains(log, "hush") {
		t.Error(log)
	}
}
