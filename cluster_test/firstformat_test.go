package cluster_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// firstCluster is three nodes of the first release, which have accepted a job. current is today's pogod.
func firstCluster(t *testing.T) (c *cluster, current string) {
	t.Helper()
	c = newCluster(t, filepath.Join(released(t, firstRelease), "pogod"), (*node).askOverTCP)
	c.nodes[0].run("queue", "push", queueNow, "first")
	return c, build(t, "")
}

// memberIDs returns the members that a node knows.
func (n *node) memberIDs() (ids []string) {
	n.t.Helper()
	doc, err := n.document(n.t.Context(), "")
	if err != nil {
		n.t.Fatal(err)
	}
	for _, m := range doc.Raft.Members {
		ids = append(ids, m.ID)
	}
	return ids
}

// says waits until a node's answer to /readyz has that text.
func (n *node) says(text string) {
	n.t.Helper()
	var said string
	until(n.t, func() bool {
		said = string(must(n.get(n.t.Context(), "/readyz")))
		return strings.Contains(said, text)
	}, func() string { return said })
}

// hasPayloads checks the ready jobs of a node.
func (n *node) hasPayloads(want ...string) {
	n.t.Helper()
	var page struct{ Jobs []struct{ Payload string } }
	if err := json.Unmarshal([]byte(n.run("queue", "peek", queueNow, "--json")), &page); err != nil {
		n.t.Fatal(err)
	}
	var got []string
	for _, j := range page.Jobs {
		got = append(got, j.Payload)
	}
	if !slices.Equal(got, want) {
		n.t.Errorf("the jobs are %q, not %q", got, want)
	}
}

// goBack does what docs/upgrading.md says, after a migration.
func (n *node) goBack(release string) {
	n.t.Helper()
	n.kill()
	for _, name := range []string{"state.db", "snapshot.json", "log", "migrated.json"} {
		os.RemoveAll(filepath.Join(n.dir, name))
		os.Rename(filepath.Join(n.dir, "format-1", name), filepath.Join(n.dir, name)) //nolint:errcheck // if it is there
	}
	n.bin = release
	n.start()
}

// A newer node changes nothing in a cluster of the first release. Once all are newer, the newest log counts.
func TestANewerNodeAmongThoseOfTheFirstFormat(t *testing.T) {
	notTwice(t)
	t.Parallel()
	c, current := firstCluster(t)
	a, b, early := c.nodes[0], c.nodes[1], c.nodes[2]
	members := a.memberIDs()

	// It would take the place of the member at its address.
	early.stop()
	early.bin = current
	said := early.refused("cluster", "join", a.addr, tokenOf(a), "--data", t.TempDir())
	if !strings.Contains(said, "nothing has changed: it runs a pogod of the first data format") {
		t.Error(said)
	}
	early.refusedCommand("only the one with the newest log may be migrated", "migrate")

	early.start()
	early.says("it runs an earlier pogod")
	a.serving()
	a.run("queue", "push", queueNow, "second")
	if now := a.memberIDs(); !slices.Equal(now, members) {
		t.Fatalf("the members are %v, not %v", now, members)
	}

	for _, n := range []*node{a, b} {
		n.kill()
		n.bin = current
	}
	a.start()
	early.says("connection refused") // a majority is not enough
	b.start()
	c.whole()
	c.same()
	early.hasPayloads("first", "second")
	if now := early.memberIDs(); !slices.Equal(now, members) || !early.logs("this node receives its data file") {
		t.Errorf("the members are %v, were %v, or the one that lagged has migrated", now, members)
	}
}

// Two members go back after the migration, and accept a job. They neither harm the third nor give up that job.
func TestMembersThatWentBackToTheFirstFormat(t *testing.T) {
	notTwice(t)
	t.Parallel()
	c, current := firstCluster(t)
	a, b, stays, release := c.nodes[0], c.nodes[1], c.nodes[2], c.nodes[0].bin
	for _, n := range c.nodes {
		n.kill()
	}
	for _, n := range c.nodes {
		n.bin = current
		n.start()
	}
	c.whole()

	a.kill()
	b.goBack(release)
	a.goBack(release)
	a.serving()
	a.run("queue", "push", queueNow, "second")
	eventually(t, "the newer one says why", func() bool { return stays.logs("a pogod of the first data format") })
	if _, err := stays.document(t.Context(), ""); err != nil || stays.logs("older copy") {
		t.Fatal("the newer node took a request of raft for an opening number:", err)
	}

	a.kill()
	b.kill()
	a.bin = current
	a.start()
	a.refuses("this node may have jobs that the migrated cluster lacks")

	if said := a.run("cluster", "recover", "--dry-run"); !strings.Contains(said, "would recover") {
		t.Error(said)
	}
	a.run("cluster", "recover", "--yes")
	a.up()
	a.hasPayloads("first", "second")
	stays.kill()
	if err := os.RemoveAll(stays.dir); err != nil {
		t.Fatal(err)
	}
	rejoin(t, stays, a)
	stays.up()
	entry := a.applied()
	eventually(t, "it has the data file", func() bool { return stays.applied() >= entry })
	stays.hasPayloads("first", "second")
}

// The request to join does not tell the first release from the second, so it is refused at level 1 too.
func TestANodeOfTheFirstFormatCannotJoin(t *testing.T) {
	notTwice(t)
	t.Parallel()
	release := filepath.Join(released(t, firstRelease), "pogod")
	c := newCluster(t, build(t, ""), func(n *node) { n.env = []string{holdLevel} })
	a, old := c.nodes[0], c.nodes[2]
	members := a.memberIDs()

	old.kill()
	old.bin, old.env = release, nil
	said := old.refused("cluster", "join", a.addr, tokenOf(a), "--data", t.TempDir())
	if !strings.Contains(said, "join with the newer pogod") || !slices.Equal(a.memberIDs(), members) {
		t.Errorf("%s; the members are %v, and were %v", said, a.memberIDs(), members)
	}
}

func TestANodeOfTheFirstFormatThatLostItsLog(t *testing.T) {
	notTwice(t)
	t.Parallel()
	n := newReleasedNode(t, firstRelease, filepath.Join(released(t, firstRelease), "pogod"))
	n.up()
	n.run("queue", "push", queueNow, "first")
	n.stop()
	if err := os.RemoveAll(filepath.Join(n.dir, "log")); err != nil {
		t.Fatal(err)
	}

	n.bin = build(t, "")
	n.refusedCommand("pogod cluster recover", "migrate", "--dry-run")
	n.start()
	n.refuses("`pogod cluster recover` keeps the remaining data")
	if said := n.run("cluster", "recover", "--yes"); !strings.Contains(said, "may be missing") {
		t.Error(said)
	}
	n.up()
	n.hasPayloads("first")
}
