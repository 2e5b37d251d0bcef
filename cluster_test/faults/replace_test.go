package faults_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestClusterReplacingANode brings a fourth voter in and lets the first node, which leads,
// leave, under load on the first three: nothing that was accepted is lost, no push fails but
// one that comes to the node that leaves, and no job is delivered again for it. The node
// that has left does not start again, and comes back as a new one.
func TestClusterReplacingANode(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "")
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, 4)}
	for i := range 3 {
		c.Add(bin, i, nil)
	}
	c.Whole()
	first, second := c.Nodes[0], c.Nodes[1]
	l := c.UsualLoad(pushRate)
	c.Add(bin, 3, nil)
	c.Whole()
	former := first.ID()
	for _, to := range []string{second.ID(), former} {
		if got := second.Run("cluster", "transfer", to); strings.TrimSpace(got) != to {
			t.Errorf("%q leads, not the node that was named, %s", got, to)
		}
	}
	for _, refused := range []struct{ args, want string }{
		{"leave --yes " + former, "leads: run `pogod cluster leave` on it"},
		{"leave --yes " + c.Nodes[3].ID(), "is up: run `pogod cluster leave` on it"},
		{"leave --yes 0123456789abcdef", "is not a member"},
		{"transfer 0123456789abcdef", "is not a member"},
	} {
		if got := second.Refused(append([]string{"cluster"},
			strings.Fields(refused.args)...)...); !strings.Contains(got, refused.want) {
			t.Errorf("%s: %q", refused.args, got)
		}
	}
	if err := l.Tell(fmt.Sprint("fault 1 ", harness.FaultLeave, " 0")); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	if got := first.Run("cluster", "leave", "--yes"); got != "this node has left the cluster\n" {
		t.Error(got)
	}
	t.Logf("the leader left within %s", time.Since(began).Round(time.Millisecond))
	if err := first.Ended(); err != nil {
		t.Error(err)
	}
	if line, err := l.Ask("killed 0 1", nil); err != nil || !strings.HasPrefix(line, "cut ") {
		t.Fatal(line, err)
	}
	c.Nodes = c.Nodes[1:]
	c.Whole()
	if got := first.Refused("serve"); !strings.Contains(got, "has left its cluster") {
		t.Error(got)
	}
	second.Lets(first)
	first.Start()
	c.Nodes = append([]*harness.Node{first}, c.Nodes...)
	c.Whole()
	if now := first.ID(); now == former {
		t.Error("it came back as the node that has left")
	}
	if err := l.Tell("heal 1"); err != nil {
		t.Fatal(err)
	}
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
	unhurt(t, r)
}

// TestClusterRemovingADeadNode removes a node that was killed, by its id. When it is started
// again the others tell it, and it ends.
func TestClusterRemovingADeadNode(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	dead := c.Nodes[2]
	id := dead.ID()
	dead.Kill()
	c.Nodes = c.Nodes[:2]
	harness.Eventually(t, "it is seen to be down", func() bool {
		doc, err := c.Nodes[0].Document(t.Context(), "")
		return err == nil && slices.ContainsFunc(doc.Raft.Members, func(m harness.Member) bool {
			return m.ID == id && !m.Up
		})
	})
	if got := c.Nodes[0].Run("cluster", "leave", "--yes", id); got != "node "+id+" was removed from the cluster\n" {
		t.Error(got)
	}
	c.Whole()
	dead.Start()
	refuses(dead, "this node has left its cluster: it was removed by another node")
	if got := dead.Refused("serve"); !strings.Contains(got, "has left its cluster") {
		t.Error(got)
	}
	c.Nodes[1].Run("cluster", "leave", "--yes", id) // twice is once
}
