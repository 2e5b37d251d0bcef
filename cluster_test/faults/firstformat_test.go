//go:build upgrade

package faults_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// firstCluster is three nodes of the first release, which have accepted a job. current is today's pogod.
func firstCluster(t *testing.T) (c *harness.Cluster, current string) {
	t.Helper()
	c = harness.NewCluster(t, filepath.Join(harness.Released(t, harness.FirstRelease), "pogod"), askOverTCP)
	c.Nodes[0].Run("queue", "push", harness.QueueNow, "first")
	return c, harness.Build(t, "")
}

// memberIDs returns the members that a node knows.
func memberIDs(n *harness.Node) (ids []string) {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	for _, m := range doc.Raft.Members {
		ids = append(ids, m.ID)
	}
	return ids
}

// says waits until a node's answer to /readyz has that text.
func says(n *harness.Node, text string) {
	n.T.Helper()
	var said string
	harness.Until(n.T, func() bool {
		said = string(harness.Must(n.Get(n.T.Context(), "/readyz")))
		return strings.Contains(said, text)
	}, func() string { return said })
}

// hasPayloads checks the ready jobs of a node.
func hasPayloads(n *harness.Node, want ...string) {
	n.T.Helper()
	var page struct{ Jobs []struct{ Payload string } }
	if err := json.Unmarshal([]byte(n.Run("queue", "peek", harness.QueueNow, "--json")), &page); err != nil {
		n.T.Fatal(err)
	}
	var got []string
	for _, j := range page.Jobs {
		got = append(got, j.Payload)
	}
	if !slices.Equal(got, want) {
		n.T.Errorf("the jobs are %q, not %q", got, want)
	}
}

// goBack does what docs/release-notes.md says, after a migration.
func goBack(n *harness.Node, release string) {
	n.T.Helper()
	n.Kill()
	for _, name := range []string{"state.db", "snapshot.json", "log", "migrated.json"} {
		os.RemoveAll(filepath.Join(n.Dir, name))
		os.Rename(filepath.Join(n.Dir, "format-1", name), filepath.Join(n.Dir, name)) //nolint:errcheck // if it is there
	}
	n.Bin = release
	n.Start()
}

// A newer node changes nothing in a cluster of the first release. Once all are newer, the newest log counts.
func TestANewerNodeAmongThoseOfTheFirstFormat(t *testing.T) {
	t.Parallel()
	c, current := firstCluster(t)
	a, b, early := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	members := memberIDs(a)

	// It would take the place of the member at its address.
	early.Stop()
	early.Bin = current
	said := early.Refused("cluster", "join", a.Addr, tokenOf(a), "--data", t.TempDir())
	if !strings.Contains(said, "nothing has changed: it runs a pogod of the first data format") {
		t.Error(said)
	}
	refusedCommand(early, "only the one with the newest log may be migrated", "migrate")

	early.Start()
	says(early, "it runs an earlier pogod")
	a.Serving()
	a.Run("queue", "push", harness.QueueNow, "second")
	if now := memberIDs(a); !slices.Equal(now, members) {
		t.Fatalf("the members are %v, not %v", now, members)
	}

	for _, n := range []*harness.Node{a, b} {
		n.Kill()
		n.Bin = current
	}
	a.Start()
	says(early, "connection refused") // a majority is not enough
	b.Start()
	c.Whole()
	requireSameState(c)
	hasPayloads(early, "first", "second")
	if now := memberIDs(early); !slices.Equal(now, members) || !logs(early, "this node receives its data file") {
		t.Errorf("the members are %v, were %v, or the one that lagged has migrated", now, members)
	}
}

// Two members go back after the migration, and accept a job. They neither harm the third nor give up that job.
func TestMembersThatWentBackToTheFirstFormat(t *testing.T) {
	t.Parallel()
	c, current := firstCluster(t)
	a, b, stays, release := c.Nodes[0], c.Nodes[1], c.Nodes[2], c.Nodes[0].Bin
	for _, n := range c.Nodes {
		n.Kill()
	}
	for _, n := range c.Nodes {
		n.Bin = current
		n.Start()
	}
	c.Whole()

	a.Kill()
	goBack(b, release)
	goBack(a, release)
	a.Serving()
	a.Run("queue", "push", harness.QueueNow, "second")
	harness.Eventually(t, "the newer one says why", func() bool {
		return logs(stays, "a pogod of the first data format")
	})
	if _, err := stays.Document(t.Context(), ""); err != nil || logs(stays, "older copy") {
		t.Fatal("the newer node took a request of raft for an opening number:", err)
	}

	a.Kill()
	b.Kill()
	a.Bin = current
	a.Start()
	refuses(a, "this node may have jobs that the migrated cluster lacks")

	if said := a.Run("cluster", "recover", "--dry-run"); !strings.Contains(said, "would recover") {
		t.Error(said)
	}
	a.Run("cluster", "recover", "--yes")
	a.Up()
	hasPayloads(a, "first", "second")
	stays.Kill()
	if err := os.RemoveAll(stays.Dir); err != nil {
		t.Fatal(err)
	}
	rejoin(t, stays, a)
	stays.Up()
	entry := applied(a)
	harness.Eventually(t, "it has the data file", func() bool { return applied(stays) >= entry })
	hasPayloads(stays, "first", "second")
}

func TestANodeOfTheFirstFormatCannotJoin(t *testing.T) {
	t.Parallel()
	release := filepath.Join(harness.Released(t, harness.FirstRelease), "pogod")
	c := harness.NewCluster(t, harness.Build(t, ""), func(*harness.Node) {})
	a, old := c.Nodes[0], c.Nodes[2]
	members := memberIDs(a)

	old.Kill()
	old.Bin = release
	said := old.Refused("cluster", "join", a.Addr, tokenOf(a), "--data", t.TempDir())
	if !strings.Contains(said, joinRefusal(firstLevel, currentLevel)) || !slices.Equal(memberIDs(a), members) {
		t.Errorf("%s; the members are %v, and were %v", said, memberIDs(a), members)
	}
}

func TestANodeOfTheFirstFormatThatLostItsLog(t *testing.T) {
	t.Parallel()
	n := newReleasedNode(t, harness.FirstRelease, filepath.Join(harness.Released(t, harness.FirstRelease), "pogod"))
	n.Up()
	n.Run("queue", "push", harness.QueueNow, "first")
	n.Stop()
	if err := os.RemoveAll(filepath.Join(n.Dir, "log")); err != nil {
		t.Fatal(err)
	}

	n.Bin = harness.Build(t, "")
	refusedCommand(n.Node, "pogod cluster recover", "migrate", "--dry-run")
	n.Start()
	refuses(n.Node, "`pogod cluster recover` keeps the remaining data")
	if said := n.Run("cluster", "recover", "--yes"); !strings.Contains(said, "may be missing") {
		t.Error(said)
	}
	n.Up()
	hasPayloads(n.Node, "first")
}
