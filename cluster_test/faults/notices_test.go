package faults_test

import (
	"encoding/json"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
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

	all := hearNotices(c)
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

	heard := all()
	if len(heard) == 0 || !slices.Equal(heard,
		[]heardNotice{{heard[0].ID, "wait", "stalled", "open"}, {heard[0].ID, "wait", "stalled", "over"}}) {
		t.Error(heard)
	}
	if log := string(harness.ReadFile(t, survivor.LogPath())); strings.Contains(log, "hush") {
		t.Error(log)
	}
}

type heardNotice struct{ ID, Kind, Subject, State string }

// hearNotices listens at port 9000 of every node, and returns a function that lists what was posted there.
func hearNotices(c *harness.Cluster) func() []heardNotice {
	var mu sync.Mutex
	var heard []heardNotice
	receiver := &http.Server{Handler: http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		var n heardNotice
		if json.NewDecoder(r.Body).Decode(&n) == nil && !slices.Contains(heard, n) { // a post may be repeated
			heard = append(heard, n)
		}
	})}
	c.T.Cleanup(func() { receiver.Close() })
	for _, n := range c.Nodes {
		harness.Check(c.T, n.Within(func() error {
			ln, err := net.Listen("tcp", "127.0.0.1:9000")
			if err == nil {
				go func() { _ = receiver.Serve(ln) }() // ended by Close
			}
			return err
		}))
	}

	return func() []heardNotice {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(heard)
	}
}
