package faults_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"pogod/cluster_test/harness"
)

// TestQueuesOfFilesThatChange has an operator change queues in the files of three nodes, one
// after the other: each node asks for what is new in its own, and takes nothing back that
// the others have.
func TestQueuesOfFilesThatChange(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	a, b, old := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	add := func(text string) func(string) string { return func(s string) string { return s + text } }
	change := func(n *harness.Node, edit func(string) string) {
		t.Helper()
		if _, _, err := n.Reconfigured(t, edit); err != nil {
			t.Fatal(err)
		}
	}
	takes := func(what, queue, payload string, want int) {
		t.Helper()
		for i, n := range c.Nodes {
			harness.Until(t, func() bool { return n.Post(t, queue, payload) == want }, func() string {
				return what + ": node " + string(rune('0'+i)) + " does not answer a push to " + queue + " as it should"
			})
		}
	}
	same := func(s string) string { return s }

	// A queue is new on two nodes, and the third is reloaded for its code.
	change(a, add("\n[queue.sms]\n"))
	change(b, add("\n[queue.sms]\n"))
	change(old, same)
	takes("after a reload of a node whose file is older", "sms", "a", http.StatusOK)
	if out := old.Run("config", "reload"); !strings.Contains(out,
		"[queue.sms] of the cluster differ from this node's configuration") {
		t.Errorf("nobody is told that the files differ: %s", out)
	}

	// Two nodes change the same queue at once, each another value.
	large := strings.Repeat("x", 100)
	var both sync.WaitGroup
	both.Go(func() { change(a, add("max_payload_bytes = 50\n")) }) // ended by the reload
	both.Go(func() { change(b, add("max_messages = 1000000\n")) })
	both.Wait()
	takes("after two changes at once", "sms", large, http.StatusRequestEntityTooLarge)
	change(b, same)
	takes("after a reload of a node that changed something else", "sms", large, http.StatusRequestEntityTooLarge)

	// A reload that is refused has not read the file: the next one asks for what was in it.
	if _, _, err := old.Reconfigured(t, add("\n[queue.fax]\nmax_attempt = 1\n")); err == nil {
		t.Error("a wrong file was taken")
	}
	takes("after a refused reload", "fax", "a", http.StatusNotFound)
	change(old, func(s string) string { return strings.Replace(s, "max_attempt = 1", "max_attempts = 1", 1) })
	takes("after the second", "fax", "a", http.StatusOK)

	// A node's file changes while it is down: it had one queue, and has another.
	old.Stop()
	old.PHP += "\n[queue.telex]\n"
	old.Start()
	c.Whole()
	takes("after a start with another file", "telex", "a", http.StatusOK)
	takes("after a start without what its file had", "fax", "a", http.StatusNotFound)
	takes("after a start of a node that never had it", "sms", "a", http.StatusOK)

	// One node's file is to be right, whatever the others have.
	if said := old.Run("config", "reload", "--queues"); !strings.Contains(said, "applied       [queue.sms]") {
		t.Error(said)
	}
	takes("after a reload of all queues", "sms", "a", http.StatusNotFound)
	takes("after a reload of all queues", "telex", "a", http.StatusOK)
}
