package faults_test

import (
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

func TestTwoClustersInOneJoinAreTold(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 1)
	for _, n := range c.Nodes[:2] {
		harness.Check(c.T, n.Configure())
		if said := n.Run("cluster", "init"); !strings.Contains(said, "join by themselves") {
			t.Error(said)
		}
		n.Up()
	}

	for _, n := range c.Nodes[:2] {
		n.Logged(t, "WARN", "is in another cluster")
		harness.Eventually(t, "its status says so", func() bool {
			return strings.Contains(n.Run("status"), "is in another cluster")
		})
		n.AwaitVerdict("cluster_split", api.Warning)
	}
}

// The node has a leader and misses nobody, and the name's first address is its own.
func TestTwoClustersBehindOneNameAreTold(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 1)
	dns, publish := startNameServer(c, voters)
	publish(c.LAN.Addrs[:2])
	for _, n := range c.Nodes[:2] {
		n.Bin = harness.Build(t, "seeded")
		n.Env = append(n.Env, "POGOD_SEEDED_DNS="+dns)
		n.Cluster = "join = ['voters.test:8083']\n"
		harness.Check(c.T, n.Configure())
		n.Run("cluster", "init")
	}

	// A node searches when it starts, and then only once a minute.
	for _, n := range []*harness.Node{c.Nodes[1], c.Nodes[0]} {
		n.Up()
	}
	want := "the node at " + c.LAN.Addrs[1] + ":8083 of [cluster] join is in another cluster"
	c.Nodes[0].Logged(t, "WARN", want)
	if said := c.Nodes[0].Run("status"); !strings.Contains(said, want) {
		t.Error(said)
	}
}

func TestANodeThatExpectsOthersDoesNotStartAlone(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = "[cluster]\nbootstrap_expect = 3\n"
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	if said := n.Refused("serve"); !strings.Contains(said, "bootstrap_expect needs [cluster] secret") {
		t.Error(said)
	}
}

func TestDoctorAtAMemberWithoutItsSecret(t *testing.T) {
	t.Parallel()
	c := emptyNodes(t, 1)
	n := c.Nodes[0]
	harness.Check(c.T, n.Configure())
	n.Run("cluster", "init")
	n.Up()

	n.Env = nil
	said, _ := n.Command("doctor").CombinedOutput()
	if text := string(said); !strings.Contains(text, "is ready") || strings.Contains(text, "bootstrap_expect") {
		t.Error(text)
	}
}

func TestDoctorAtAWaitingNodeWithoutItsSecret(t *testing.T) {
	t.Parallel()
	n := emptyNodes(t, 1).Nodes[0]
	n.Start()
	n.Logged(t, "is in no cluster yet")

	n.Env = nil
	said, _ := n.Command("doctor").CombinedOutput()
	if text := string(said); !strings.Contains(text, "is in no cluster yet") ||
		strings.Contains(text, "bootstrap_expect") || strings.Contains(text, "cannot connect") {
		t.Error(text)
	}
}
