package cluster_test

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"pogod/internal/command"
)

// newerEnv makes of a node that was built with the patches one of a later version: it has a changed
// rule, and asks each second for one more command and one more field on Push. Without it the same is the older one.
const newerEnv = "POGOD_SEEDED_LEVEL=next"

// queueProbed gets the jobs that such a node pushes by itself. The record of the load lacks them.
const queueProbed = "probed"

// level returns the feature level of the cluster, as a node sees it.
func (n *node) level() int {
	n.t.Helper()
	doc, err := n.document(n.t.Context(), "")
	if err != nil {
		n.t.Fatal(err)
	}
	return doc.Raft.Level
}

// logs reports whether the node's log has a line with these texts.
func (n *node) logs(texts ...string) bool {
	n.t.Helper()
	b := readFile(n.t, n.logPath())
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
func (n *node) onProbes(verb string, args ...string) string {
	n.t.Helper()
	var out []byte
	if err := n.within(func() (err error) {
		out, err = n.command(append([]string{"queue", verb, queueProbed}, args...)...).CombinedOutput()
		return err
	}); err != nil {
		n.t.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

// pushProbe pushes a job there, and returns its number.
func (n *node) pushProbe() uint64 {
	n.t.Helper()
	out := n.onProbes("push", "x")
	id, ok := command.ParseJobID(regexp.MustCompile(`\d+-\d+`).FindString(out))
	if !ok {
		n.t.Fatal(out)
	}
	return id.Seq
}

// TestVersionsSideBySide replaces three nodes by a newer version, one after the other, the
// last one under load, or, with POGOD_ROLLS set, all of them. Its command, field and rule are held
// back until the last one knows them, and used then. Nothing is lost, and there is no way back: an older
// version starts no more, and cannot join.
func TestVersionsSideBySide(t *testing.T) {
	notTwice(t)
	t.Parallel()
	bin := build(t, "seeded")
	c := newCluster(t, bin, func(n *node) { n.settings = "[queue." + queueProbed + "]\n" })
	for _, n := range c.nodes {
		eventually(t, "the level is today's", func() bool { return n.level() == 2 })
	}

	var l *loader
	probes := []string{"probed with a command of a newer level", "probed with a field of a newer level"}
	for i, n := range c.nodes {
		newer := func() {
			n.env = append(n.env, newerEnv)
			n.start()
		}
		if l == nil && (i == 2 || os.Getenv("POGOD_ROLLS") != "") {
			l = c.usualLoad(pushRate)
		}
		if l != nil {
			c.restarted(l, i, i+1, newer)
		} else {
			n.stop()
			newer()
			c.whole()
		}

		if i == 2 {
			break
		}
		for _, probed := range probes {
			eventually(t, "the newer one has asked", func() bool { return n.logs(probed) })
			if n.level() != 2 || n.logs(probed, "done=true") ||
				!n.logs(probed, "not all nodes of the cluster support this yet") {
				t.Fatalf("with %d newer nodes of three the level is %d, or it was not held back: %s",
					i+1, n.level(), probed)
			}
		}
		if !strings.Contains(string(must(n.get(t.Context(), "/readyz"))),
			"knows feature level 3, but the cluster stays at 2 until all members") {
			t.Errorf("node %d does not say that something is held back", i)
		}

		// Under the changed rule, the newer nodes would number this job differently.
		n.pushProbe()
		c.same()
	}

	for i, n := range c.nodes {
		for _, probed := range probes {
			eventually(t, "it is used", func() bool { return n.level() == 3 && n.logs(probed, "done=true") })
		}
		if !strings.Contains(string(must(n.get(t.Context(), "/status"))), `"known_level":3`) {
			t.Errorf("node %d does not tell what it knows", i)
		}
	}
	if jobs := c.nodes[0].onProbes("peek"); !strings.Contains(jobs, "from a newer field") {
		t.Errorf("no job was made from the newer field: %s", jobs)
	}
	c.nodes[0].onProbes("clear", "--yes")
	c.unharmed(l)
	if first, second := c.nodes[0].pushProbe(), c.nodes[0].pushProbe(); second != first+2 {
		t.Errorf("the changed rule does not apply: jobs %d and %d", first, second)
	}

	testDowngradeIsRefused(t, c, c.nodes[1])
	testOlderVersionCannotJoin(t, c, c.nodes[1])
}

func testDowngradeIsRefused(t *testing.T, c *cluster, n *node) {
	n.stop()
	n.env = nil
	n.start()
	n.refuses("a newer pogod has used this data: the cluster has feature level 3, and this version knows up to 2; " +
		"start the newer pogod again")

	n.env = []string{newerEnv}
	n.start()
	c.whole()
	c.same()

	file := t.TempDir() + "/b"
	n.backup(file)
	n.env = nil
	n.refusedCommand("a newer pogod has used this data", "restore", file, "--data", t.TempDir())
}

func testOlderVersionCannotJoin(t *testing.T, c *cluster, n *node) {
	n.kill()
	if err := os.RemoveAll(n.dir); err != nil {
		t.Fatal(err)
	}

	token := tokenOf(c.nodes[0])
	n.env = nil
	var out []byte
	err := n.within(func() (err error) {
		out, err = n.command("cluster", "join", c.nodes[0].addr, token).CombinedOutput()
		return err
	})
	if err == nil || !strings.Contains(string(out), "its pogod knows feature level 2 and the cluster has level 3: "+
		"run the newer pogod there") {
		t.Errorf("%v: %s", err, out)
	}
}

func must(b []byte, err error) []byte {
	if err != nil {
		return []byte(err.Error())
	}
	return b
}
