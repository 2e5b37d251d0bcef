package faults_test

import (
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestTwoClustersInOneJoinAreTold(t *testing.T) {
	harness.NotTwice(t)
	t.Parallel()
	c := emptyNodes(t, 1)
	for _, n := range c.Nodes[:2] {
		c.LAN.Must(n.Configure())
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
	}
}

func TestDoctorAtAWaitingNodeWithoutItsSecret(t *testing.T) {
	harness.NotTwice(t)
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
