package faults_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// churnDead is how many dead worker nodes may be listed at a time.
const churnDead = 5

// churn is a cluster whose worker nodes are replaced. The first nodes are the voters.
type churn struct {
	*harness.Cluster
	load   *harness.Loader
	probes *churnProbes
	left   []string // the ids of the nodes that were stopped
	kills  int
}

// TestWorkerNodesComeAndGo replaces disposable nodes with empty ones under load, and then revokes a credential.
// With POGOD_CHURN_SECONDS there are twelve of them, and one is replaced every five seconds.
func TestWorkerNodesComeAndGo(t *testing.T) {
	t.Parallel()
	workers, rounds, every := 3, 3, time.Second
	if seconds := harness.EnvInt(t, "POGOD_CHURN_SECONDS", 0); seconds > 0 {
		workers, rounds, every = 12, max(rounds, seconds/5), 5*time.Second
	}

	c := newChurn(t, workers)
	c.load = c.StartLoad(harness.LoadSpec{
		Seed: harness.NewSeed(t), Producers: 2 * len(c.Nodes), Consumers: 4 * len(c.Nodes), Plain: true, Rate: 100,
	})
	c.probes = startChurnProbes(c.Cluster)

	pace := time.Tick(every)
	for round := 1; round <= rounds; round++ {
		<-pace
		c.replace(voters+round%workers, round)
		c.checkLists(round)
	}

	c.reloadVoters("worker_timeout", `"15s"`, `"3s"`) // not sooner: a new node may need longer on a busy machine
	c.Whole()
	c.probes.judge(c.kills)
	r, err := c.Judge(c.load, func(h *harness.History) error {
		if failed := h.FailedOnSpared(); len(failed) > 0 {
			t.Errorf("%d calls have failed on nodes that were left alone, such as %s", len(failed), failed[0])
		}
		return nil
	})
	r.Consistent(t, err)
	c.checkFarewells()
	c.revoke()
}

// newChurn lets a cluster form. The last worker node has the credential "kept", and the others have "old".
func newChurn(t *testing.T, workers int) *churn {
	bin := harness.Build(t, "")
	c := &churn{Cluster: &harness.Cluster{T: t, LAN: harness.NewLAN(t, voters+workers), Workers: workers}}

	for i := range c.LAN.Hosts {
		n := harness.NewNode(t, bin, "")
		n.Enter(c.LAN, i)
		n.Settings, n.Cluster, n.PHP = fmt.Sprintf("name = \"node-%d\"\n", i), foundingKeys(c.LAN), hubApp
		switch {
		case i < voters:
			n.Env = []string{foundingSecret}
			n.Cluster += "worker_timeout = \"15s\"\nrevoked = []\n"
		case i < len(c.LAN.Hosts)-1:
			n.Env = []string{credential(c.Nodes[0], "old")}
		default:
			n.Env = []string{credential(c.Nodes[0], "kept")}
		}
		n.Start()
		c.Nodes = append(c.Nodes, n)
	}

	c.Whole()
	hubsMeet(c.Cluster)
	return c
}

// replace ends a worker node, and starts an empty one. One in four is stopped, and the others are killed. Every second
// new one has the address and the name of the old one.
func (c *churn) replace(i, round int) {
	n := c.Nodes[i]
	c.probes.stop[i]()
	if round%4 == 3 {
		c.left = append(c.left, n.ID())
		harness.Check(c.T, c.load.Tell(fmt.Sprint("fault ", round, " ", harness.FaultLeave, " ", i)))
		n.Stop()
	} else {
		c.kills++ // the new node has another id, so the old session lives on for a while, as after a wipe
		harness.Check(c.T, c.load.Tell(fmt.Sprint("fault ", round, " ", harness.FaultWipe, " ", i)))
	}
	harness.Check(c.T, c.Killed(c.load, i, round))
	harness.Check(c.T, os.RemoveAll(n.Dir))

	if round%2 == 0 {
		c.LAN.Move(i, fmt.Sprint("10.83.0.", 50+round%200))
		n.Enter(c.LAN, i)
		n.Settings = fmt.Sprintf("name = \"new-%d\"\n", round)
	}
	n.Up()
	harness.Check(c.T, c.load.Tell(fmt.Sprint("heal ", round)))
	c.probes.start(i)
}

// checkLists checks that dead nodes do not pile up.
func (c *churn) checkLists(round int) {
	harness.Check(c.T, c.Exited())
	for i, n := range c.Nodes[:voters] {
		doc, err := n.Document(c.T.Context(), "")
		harness.Check(c.T, err)
		if len(doc.Raft.Members) > len(c.Nodes)+churnDead {
			c.T.Errorf("in round %d, node %d has the members %+v", round, i, doc.Raft.Members)
		}
	}
}

// checkFarewells checks that no hub has taken a stop for a death.
func (c *churn) checkFarewells() {
	hubsMeet(c.Cluster)
	for _, n := range c.Nodes[:voters] {
		for line := range strings.Lines(string(harness.ReadFile(c.T, n.LogPath()))) {
			named := func(id string) bool { return strings.Contains(line, id) }
			if strings.Contains(line, "lost the connection to the hub") && slices.ContainsFunc(c.left, named) {
				c.T.Error("of a node that was stopped:", line)
			}
		}
	}
}

func (c *churn) reloadVoters(key, from, to string) {
	for _, n := range c.Nodes[:voters] {
		applied, _, err := n.Reconfigured(c.T, strings.NewReplacer(key+" = "+from, key+" = "+to).Replace)
		if err != nil || !strings.Contains(applied, key) {
			c.T.Fatal(applied, err)
		}
	}
}

// revoke revokes the credential "old". Its nodes are removed, a new one is refused, and the other node stays.
func (c *churn) revoke() {
	t, old, kept := c.T, c.Nodes[voters], c.Nodes[len(c.Nodes)-1]
	id := kept.ID()
	c.reloadVoters("revoked", "[]", `["old"]`)
	c.Nodes = append(c.Nodes[:voters], kept)
	c.Whole()
	hubsMeet(c.Cluster)

	old.Kill()
	n := harness.NewNode(t, old.Bin, "")
	n.Enter(c.LAN, voters)
	n.Env, n.Cluster = old.Env, old.Cluster
	n.Start()
	n.Logged(t, "is revoked")
	c.Whole()
	if kept.ID() != id {
		t.Error("the node with another credential was removed too")
	}
}
