package faults_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/api"
)

const oddReplica = bugEnv + "=odd-replica"

// newOddCluster starts the nodes n0 to n2. The first few have a bug, which a push of "odd" sets off.
func newOddCluster(t *testing.T, odd int, prepare func(n *harness.Node)) *harness.Cluster {
	i := 0
	return harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.Settings = fmt.Sprintf("name = 'n%d'\n", i)
		if i < odd {
			n.Env = []string{oddReplica}
		}
		i++
		prepare(n)
	})
}

// The leader differs, which is the worst case: it has answered with ids that the others lack.
func TestANodeThatDiffersIsFoundToldOfAndRepaired(t *testing.T) {
	t.Parallel()
	c := newOddCluster(t, 1, func(n *harness.Node) {
		n.PHP = "[notices]\nwebhook_url = 'http://127.0.0.1:9000/'\nover_after = '400ms'\n"
	})
	webhook := c.HearNotices()
	odd, sound := c.Nodes[0], c.Nodes[1]
	makeLeader(c, 0)
	requireAllAgree(sound)

	pid := odd.Cmd.Process.Pid
	for _, payload := range []string{"before", "odd", "after"} {
		sound.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, payload)
	}
	const problem = `the state of node n0 differs from the others in "jobs"`
	if said, err := odd.Try("cluster", "compare"); err == nil || !strings.Contains(said, problem) {
		t.Fatalf("pogod cluster compare: %v\n%s", err, said)
	}

	harness.Eventually(t, "the other nodes have the result", func() bool { return statusOf(sound).Comparison.Problem != "" })
	for path, want := range map[string]string{
		"/status":          `"verdict":"differs"`,
		"/api/v1/overview": `"the state of node n0 differs`,
		"/metrics":         "\npogod_cluster_states_differing 1\n",
	} {
		if _, body := sound.Ask("GET", path, ""); !strings.Contains(body, want) {
			t.Errorf("%s lacks %s:\n%s", path, want, body)
		}
	}
	if said, err := sound.Try("doctor"); err == nil || !strings.Contains(said, problem) {
		t.Errorf("pogod doctor: %v\n%s", err, said)
	}
	webhook.Await(t, "state_differs", "n0", "open")

	kept := awaitRepair(odd)
	c.Whole()
	if found := requireAllAgree(odd); found.Problem != "" || found.Differences == 0 || statusOf(odd).Node.PID != pid {
		t.Errorf("after the repair: %+v", found)
	}
	if got := payloadsOn(odd); !slices.Equal(got, []string{"before", "odd", "after"}) {
		t.Errorf("the repaired node has %q", got)
	}
	keeps := odd.AwaitVerdict("data_file_kept", api.Warning)
	if notes := statusOf(odd).Notes; len(notes) != 2 || !strings.Contains(notes[0], kept) { // and it has no backup
		t.Errorf("the notes of the repaired node: %q", notes)
	}
	harness.Eventually(t, "the others tell of the kept file", func() bool {
		return strings.Contains(strings.Join(statusOf(sound).Notes, "\n"), "is kept on node n0")
	})

	// The steps of the command's help show what only that file has.
	alone := harness.NewNode(t, odd.Bin, "")
	if err := os.Rename(kept, alone.Dir); err != nil {
		t.Fatal(err)
	}
	if err := alone.Configure(); err != nil {
		t.Fatal(err)
	}
	alone.Run("cluster", "recover", "--yes")
	alone.Up()
	if got := payloadsOn(alone); !slices.Equal(got, []string{"before", filepath.Join(odd.Dir, "state.db"), "after"}) {
		t.Errorf("the kept file has %q", got)
	}
	odd.AwaitCleared("data_file_kept", keeps)
	if notes := statusOf(odd).Notes; len(notes) > 1 {
		t.Errorf("without the kept file: %q", notes)
	}
}

// Nobody asks for these comparisons.
func TestWithoutAMajorityTheOperatorDecides(t *testing.T) {
	t.Parallel()
	c := newOddCluster(t, 2, func(n *harness.Node) { n.Cluster = "compare_every = '1s'\n" })
	right := c.Nodes[2]
	right.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "odd")

	harness.Eventually(t, "the difference is found twice", func() bool {
		found := statusOf(right).Comparison
		return found.Differences >= 2 && verdicts(&found)["undecided"] == 3
	})
	var line string
	for i, n := range c.Nodes {
		doc := statusOf(n)
		if len(doc.Storage.Kept) > 0 || !strings.Contains(strings.Join(doc.Notes, "\n"), "--trust") {
			t.Errorf("node %d has kept %v, and says %q", i, doc.Storage.Kept, doc.Notes)
		}
		line = n.AwaitVerdict("state_differs", api.Broken)
	}

	if said := right.Refused("cluster", "compare", "--trust", "n7"); !strings.Contains(said, "0 voters") {
		t.Error(said)
	}
	if said, _ := c.Nodes[0].Try("cluster", "compare", "--trust", "n2"); !strings.Contains(said, "differs from the others") {
		t.Fatal(said)
	}
	awaitRepair(c.Nodes[0])
	awaitRepair(c.Nodes[1])
	c.Whole()

	harness.Eventually(t, "the difference is over", func() bool {
		found := statusOf(right).Comparison
		return verdicts(&found)["agrees"] == 3
	})
	for i, n := range c.Nodes {
		if got := payloadsOn(n); !slices.Equal(got, []string{"odd"}) {
			t.Errorf("node %d has %q", i, got)
		}
		n.AwaitCleared("state_differs", line)
	}
	if kept := statusOf(right).Storage.Kept; len(kept) > 0 {
		t.Errorf("the trusted node has replaced its file: %v", kept)
	}

	makeLeader(c, 2)
	c.Nodes[0].Kill()
	if said, err := right.Try("cluster", "compare"); err == nil || !strings.Contains(said, "nothing is known of node n0") {
		t.Errorf("with a voter down: %v\n%s", err, said)
	}
}

func statusOf(n *harness.Node) *harness.StatusDoc {
	n.T.Helper()
	doc, err := n.Document(n.T.Context(), "")
	if err != nil {
		n.T.Fatal(err)
	}
	return doc
}

// awaitRepair waits until a node serves with another data file, and returns the folder of its old one.
func awaitRepair(n *harness.Node) (kept string) {
	n.T.Helper()
	harness.Eventually(n.T, "the node has fetched a data file", func() bool {
		doc, err := n.Document(n.T.Context(), "")
		if err != nil || doc.Storage.Received == 0 || len(doc.Storage.Kept) != 1 {
			return false
		}
		kept = doc.Storage.Kept[0]
		return true
	})
	return kept
}

// payloadsOn returns those of the ready jobs in a node's own state.
func payloadsOn(n *harness.Node) (payloads []string) {
	n.T.Helper()
	var page struct{ Jobs []struct{ Payload string } }
	if err := json.Unmarshal([]byte(n.Run("queue", "peek", harness.QueueNow, "--json")), &page); err != nil {
		n.T.Fatal(err)
	}
	for _, j := range page.Jobs {
		payloads = append(payloads, j.Payload)
	}
	return payloads
}
