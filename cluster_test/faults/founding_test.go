package faults_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

const foundingSecret = "POGOD_CLUSTER_SECRET=0123456789abcdef0123456789abcdef"

// emptyNodes prepares three voters with the same [cluster], on a network with further hosts.
func emptyNodes(t *testing.T, further int) *harness.Cluster {
	t.Helper()
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, 3+further)}
	for i := range 3 {
		c.Nodes = append(c.Nodes, emptyNode(c, i, fmt.Sprint("n", i), foundingSecret))
	}
	return c
}

func emptyNode(c *harness.Cluster, host int, name, env string) *harness.Node {
	n := harness.NewNode(c.T, harness.Build(c.T, ""), "")
	n.Enter(c.LAN, host)
	n.Addr, n.Env, n.Settings = "0.0.0.0:8083", []string{env}, fmt.Sprintf("name = %q\n", name)
	n.Cluster = foundingKeys(c.LAN)
	return n
}

func foundingKeys(lan *harness.LAN) string {
	return "bootstrap_expect = 3\njoin = ['" + strings.Join(lan.Addrs[:3], ":8083', '") + ":8083']\n"
}

// quickSuccession lets an empty node take the name of a voter that has been gone for 2 s.
func quickSuccession(nodes ...*harness.Node) {
	for _, n := range nodes {
		n.Bin, n.Env = harness.Build(n.T, "seeded"), append(n.Env, "POGOD_SEEDED_QUICK_SUCCESSION=1")
	}
}

// credential returns the variable for a worker node.
func credential(voter *harness.Node, name string) string {
	return "POGOD_CLUSTER_CREDENTIAL=" + voter.Run("cluster", "credential", name)
}

// authorities returns how many different ones the nodes have, which is the number of their clusters.
func authorities(nodes ...*harness.Node) int {
	all := map[string]bool{}
	for _, n := range nodes {
		if b, err := os.ReadFile(filepath.Join(n.Dir, "cluster/ca.pem")); err == nil {
			all[string(b)] = true
		}
	}
	return len(all)
}

func wipeDisk(n *harness.Node) {
	n.Kill()
	if err := os.RemoveAll(n.Dir); err != nil {
		n.T.Fatal(err)
	}
}

// pushAndCount pushes one job, and waits until every node holds so many.
func pushAndCount(c *harness.Cluster, want int) {
	c.T.Helper()
	c.Whole()
	c.Nodes[len(c.Nodes)-1].Caller(link.RoleTool, "test").MustPush(harness.QueueLater, "kept")
	for _, n := range c.Nodes {
		harness.Eventually(c.T, fmt.Sprint(want, " jobs"), func() bool {
			return n.Figures(harness.QueueLater).Pending == want
		})
	}
	if n := authorities(c.Nodes...); n != 1 {
		c.T.Fatalf("%d clusters", n)
	}
}

// TestClusterFormsItself starts three empty nodes at random times, amid partitions and kills. Then it wipes one, and
// then two.
func TestClusterFormsItself(t *testing.T) {
	t.Parallel()
	seed := harness.NewSeed(t)
	for round := range harness.EnvInt(t, "POGOD_FOUNDINGS", 1) {
		t.Run(fmt.Sprint(round), func(t *testing.T) {
			t.Parallel()
			c, r := emptyNodes(t, 1), rand.New(rand.NewPCG(seed, uint64(round)))
			quickSuccession(c.Nodes...)
			startAmidFaults(c, r)
			pushAndCount(c, 1)

			order := r.Perm(3)
			moved, second, survivor := c.Nodes[order[0]], c.Nodes[order[1]], c.Nodes[order[2]]
			wipeDisk(moved)
			moved.Space = c.LAN.Hosts[3]
			moved.Start()
			pushAndCount(c, 2)

			wipeDisk(moved)
			wipeDisk(second)
			moved.Space = c.LAN.Hosts[order[0]]
			moved.Start()
			second.Start()
			second.Logged(t, "is gone, so the cluster has no majority", "pogod cluster recover")
			for _, n := range []*harness.Node{second, survivor} {
				harness.Eventually(t, "its status says so", func() bool {
					return strings.Contains(n.Run("status"), "is gone, so the cluster has no majority")
				})
			}

			survivor.Kill()
			survivor.Run("cluster", "recover", "--yes")
			if n := authorities(moved, second); n != 0 {
				t.Fatalf("the wiped nodes have %d clusters", n)
			}
			survivor.Start()
			pushAndCount(c, 3)
		})
	}
}

func startAmidFaults(c *harness.Cluster, r *rand.Rand) {
	var cuts []harness.Way
	steps := []int{0, 1, 2, 3, 3, 4, 4, 5, 5} // 0 to 2 start that node
	r.Shuffle(len(steps), func(i, k int) { steps[i], steps[k] = steps[k], steps[i] })
	for _, step := range append(steps, 3+r.IntN(3), 3+r.IntN(3), 3+r.IntN(3)) {
		switch hosts := r.Perm(3); {
		case step < 3:
			c.Nodes[step].Start()
		case step == 3:
			cuts = append(cuts, harness.Way{From: hosts[0], To: hosts[1]})
			c.LAN.Cut(cuts[len(cuts)-1])
		case step == 4 && len(cuts) > 0:
			c.LAN.Heal(cuts[0])
			cuts = cuts[1:]
		case step == 5 && c.Nodes[hosts[0]].Cmd != nil:
			c.Nodes[hosts[0]].Kill()
			c.Nodes[hosts[0]].Start()
		}
		harness.Pause(c.T.Context(), time.Duration(r.IntN(500))*time.Millisecond)
	}
	for _, way := range cuts {
		c.LAN.Heal(way)
	}
}

// TestClusterAroundANodeWithJobs has a single node become the first voter, and a worker node that comes and goes.
func TestClusterAroundANodeWithJobs(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 1)
	first, voters := c.Nodes[0], c.Nodes
	first.Addr, first.Env = c.LAN.Addrs[0]+":8083", nil
	first.Cluster = ""
	first.Up()
	first.Caller(link.RoleTool, "test").MustPush(harness.QueueLater, "its own")
	first.Stop()

	first.Env, first.Cluster = []string{foundingSecret}, foundingKeys(c.LAN)
	harness.Check(c.T, first.Configure())
	if said := first.Refused("serve"); !strings.Contains(said, "is not emptied") {
		t.Fatal(said)
	}
	first.Run("cluster", "init")
	w := emptyNode(c, 3, "w", foundingSecret+"x")
	c.Nodes = append(slices.Clip(voters), w)
	for _, n := range c.Nodes {
		n.Cluster += "worker_timeout = '3s'\n"
		n.Start()
	}
	w.Logged(t, "has another [cluster] secret")
	if w.Stop(); authorities(w) != 0 {
		t.Fatal("a wrong secret has joined")
	}

	w.Env = []string{credential(first, "pool")}
	w.Start()
	pushAndCount(c, 2)
	if said := w.Refused("cluster", "token"); !strings.Contains(said, "ask a voter") {
		t.Error(said)
	}
	testWorkerNodeRejoins(t, c, w)
}

func testWorkerNodeRejoins(t *testing.T, c *harness.Cluster, w *harness.Node) {
	voters, id := &harness.Cluster{T: t, Nodes: c.Nodes[:3]}, w.ID()
	returns := func(jobs, copies int) {
		t.Helper()
		harness.Eventually(t, "it has a new id", func() bool {
			doc, err := w.Document(t.Context(), "")
			return err == nil && doc.Node.ID != id
		})
		pushAndCount(c, jobs)
		id = w.ID()
		harness.Eventually(t, "it keeps only the copies without proof", func() bool {
			kept, _ := filepath.Glob(w.Dir + "/left-*/state.db")
			return len(kept) == copies
		})
	}

	w.Stop()
	if _, err := os.Stat(w.Dir + "/cluster/left.json"); err != nil {
		t.Errorf("it has not left at its stop: %v", err)
	}
	w.Start()
	returns(3, 0)
	w.Logged(t, "the data file was received")

	harness.Check(c.T, w.Freeze())
	voters.Whole()
	harness.Check(c.T, w.Cmd.Process.Signal(syscall.SIGCONT))
	returns(4, 0)

	c.Nodes[0].Kill()
	wipeDisk(c.Nodes[1])
	wipeDisk(c.Nodes[2])
	c.Nodes[0].Run("cluster", "recover", "--yes")
	for _, n := range voters.Nodes {
		n.Start()
	}
	returns(5, 1)

	w.Logged(t, "has data that its cluster may lack")
	kept, _ := filepath.Glob(w.Dir + "/left-*")
	if said := w.Run("cluster", "recover", "--dry-run", "--data", kept[0]); strings.Contains(said, "not the log") {
		t.Error(said)
	}
}
