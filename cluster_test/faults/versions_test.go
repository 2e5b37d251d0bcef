package faults_test

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/server/api"
)

// newerEnv makes of a node that was built with the patches one of a later version: it has a changed
// rule, and asks each second for one more command and one more field on Push. Without it the same is the older one.
const newerEnv = "POGOD_SEEDED_LEVEL=next"

// The feature levels that this version knows, and the later one of newerEnv.
var (
	currentLevel = int(command.MaxLevel())
	nextLevel    = currentLevel + 1
)

// dataRefusal is what a pogod says of the data of a cluster whose level it does not know.
func dataRefusal(known, level int) string {
	return fmt.Sprintf("a newer pogod has used this data: the cluster has feature level %d, "+
		"and this version knows up to %d; start the newer pogod again", level, known)
}

// joinRefusal is what it is told when it tries to join that cluster.
func joinRefusal(known, level int) string {
	return fmt.Sprintf("its pogod knows feature level %d and the cluster needs level %d: run the newer pogod there",
		known, level)
}

// levelOf returns the feature level of the cluster, as a node sees it.
func levelOf(n *harness.Node) int {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	return doc.Raft.Level
}

// logs reports whether the node's log has a line with these texts.
func logs(n *harness.Node, texts ...string) bool {
	n.T.Helper()
	b := harness.ReadFile(n.T, n.LogPath())
	for line := range bytes.Lines(b) {
		found := true
		for _, text := range texts {
			found = found && bytes.Contains(line, []byte(text))
		}
		if found {
			return true
		}
	}
	return false
}

// onProbes runs a command of "pogod queue" for the queue of the probes.
func onProbes(n *harness.Node, verb string, args ...string) string {
	n.T.Helper()
	var out []byte
	if err := n.Within(func() (err error) {
		out, err = n.Command(append([]string{"queue", verb, harness.QueueProbed}, args...)...).CombinedOutput()
		return err
	}); err != nil {
		n.T.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

// pushProbe pushes a job there, and returns its number.
func pushProbe(n *harness.Node) uint64 {
	n.T.Helper()
	out := onProbes(n, "push", "x")
	id, ok := command.ParseJobID(regexp.MustCompile(`\d+-\d+`).FindString(out))
	if !ok {
		n.T.Fatal(out)
	}
	return id.Seq
}

// TestVersionsSideBySide replaces three nodes by a newer version, one after the other, the
// last one under load, or, with POGOD_ROLLS set, all of them. Its command, field and rule are held
// back until the last one knows them, and used then. Nothing is lost, and there is no way back: an older
// version starts no more, and cannot join.
func TestVersionsSideBySide(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "seeded")
	c := harness.NewCluster(t, bin, func(n *harness.Node) { n.PHP = "[queue." + harness.QueueProbed + "]\n" })
	for _, n := range c.Nodes {
		harness.Eventually(t, "the level is today's", func() bool { return levelOf(n) == currentLevel })
	}

	var l *harness.Loader
	var heldBack string
	probes := []string{"probed with a command of a newer level", "probed with a field of a newer level"}
	for i, n := range c.Nodes {
		newer := func() {
			n.Env = append(n.Env, newerEnv)
			n.Start()
		}
		if l == nil && (i == 2 || os.Getenv("POGOD_ROLLS") != "") {
			l = c.UsualLoad(pushRate)
		}
		if l != nil {
			restarted(c, l, i, i+1, newer)
		} else {
			n.Stop()
			newer()
			c.Whole()
		}

		if i == 2 {
			break
		}
		for _, probed := range probes {
			harness.Eventually(t, "the newer one has asked", func() bool { return logs(n, probed) })
			if levelOf(n) != currentLevel || logs(n, probed, "done=true") ||
				!logs(n, probed, "not all nodes of the cluster support this yet") {
				t.Fatalf("with %d newer nodes of three the level is %d, or it was not held back: %s",
					i+1, levelOf(n), probed)
			}
		}
		held := fmt.Sprintf("knows feature level %d, but the cluster stays at %d until all members",
			nextLevel, currentLevel)
		if !strings.Contains(string(harness.Must(n.Get(t.Context(), "/readyz"))), held) {
			t.Errorf("node %d does not say that something is held back", i)
		}
		heldBack = n.AwaitVerdict("feature_level", api.Warning)

		// Under the changed rule, the newer nodes would number this job differently.
		pushProbe(n)
		requireSameState(c)
	}

	for i, n := range c.Nodes {
		for _, probed := range probes {
			harness.Eventually(t, "it is used", func() bool {
				return levelOf(n) == nextLevel && logs(n, probed, "done=true")
			})
		}
		n.AwaitCleared("feature_level", heldBack)
		known := fmt.Sprint(`"known_level":`, nextLevel)
		if !strings.Contains(string(harness.Must(n.Get(t.Context(), "/status"))), known) {
			t.Errorf("node %d does not tell what it knows", i)
		}
	}
	if jobs := onProbes(c.Nodes[0], "peek"); !strings.Contains(jobs, "from a newer field") {
		t.Errorf("no job was made from the newer field: %s", jobs)
	}
	onProbes(c.Nodes[0], "clear", "--yes")
	unharmed(c, l)
	if first, second := pushProbe(c.Nodes[0]), pushProbe(c.Nodes[0]); second != first+2 {
		t.Errorf("the changed rule does not apply: jobs %d and %d", first, second)
	}

	testDowngradeIsRefused(t, c, c.Nodes[1])
	testOlderVersionCannotJoin(t, c, c.Nodes[1])
}

func testDowngradeIsRefused(t *testing.T, c *harness.Cluster, n *harness.Node) {
	n.Stop()
	n.Env = nil
	n.Start()
	refuses(n, dataRefusal(currentLevel, nextLevel))

	n.Env = []string{newerEnv}
	n.Start()
	c.Whole()
	requireSameState(c)

	file := t.TempDir() + "/b"
	backup(n, file)
	n.Env = nil
	refusedCommand(n, "a newer pogod has used this data", "restore", file, "--data", t.TempDir())
}

func testOlderVersionCannotJoin(t *testing.T, c *harness.Cluster, n *harness.Node) {
	n.Kill()
	if err := os.RemoveAll(n.Dir); err != nil {
		t.Fatal(err)
	}

	token := tokenOf(c.Nodes[0])
	n.Env = nil
	var out []byte
	err := n.Within(func() (err error) {
		out, err = n.Command("cluster", "join", c.Nodes[0].Addr, token).CombinedOutput()
		return err
	})
	if err == nil || !strings.Contains(string(out), joinRefusal(currentLevel, nextLevel)) {
		t.Errorf("%v: %s", err, out)
	}
}
