//go:build upgrade

package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// belowFloor is the newest release that cannot work with this version.
var belowFloor = oldReleases[1]

// clusterBelowFloor is three nodes of that release, which have accepted a job. current is today's pogod.
func clusterBelowFloor(t *testing.T) (c *harness.Cluster, current string) {
	t.Helper()
	c = harness.NewCluster(t, belowFloor.pogod(t), func(*harness.Node) {})
	for _, n := range c.Nodes {
		reaches(n, belowFloor.level)
	}
	c.Nodes[0].Run("queue", "push", harness.QueueNow, "first")
	requireSameState(c)
	return c, harness.Build(t, "")
}

// refusesMember waits until a node has said why it does not work with another.
func refusesMember(n *harness.Node) {
	n.T.Helper()
	harness.Eventually(n.T, "it refuses the older member", func() bool {
		return logs(n, joinRefusal(belowFloor.level, command.Floor))
	})
}

func TestAMemberBelowTheFloorKeepsItsData(t *testing.T) {
	t.Parallel()
	c, current := clusterBelowFloor(t)
	a, b, old := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	for _, n := range c.Nodes {
		n.Stop()
	}
	old.Start()
	says(old, "no leader")
	last, files := lastEntry(old), harness.Contents(t, old.Dir+"/log")

	for _, n := range []*harness.Node{a, b} {
		n.Bin = current
		n.Start()
	}
	for _, n := range []*harness.Node{a, b} {
		n.Serving()
		reaches(n, command.Floor)
		refusesMember(n)
	}
	a.Run("queue", "push", harness.QueueNow, "second")
	makeLeader(c, 1-c.Leader()) // a new leader tries each member at once

	if now := lastEntry(old); now != last || levelOf(old) != belowFloor.level {
		t.Errorf("its log ended at %d, and now ends at %d, with level %d", last, now, levelOf(old))
	}
	harness.Unchanged(t, files, harness.Contents(t, old.Dir+"/log"))

	old.Stop()
	old.Bin = current
	old.Start()
	c.Whole()
	reaches(old, currentLevel)
	requireSameState(c)
	hasPayloads(old, "first", "second")
}

func TestANewNodeAmongThoseBelowTheFloorWaits(t *testing.T) {
	t.Parallel()
	c, current := clusterBelowFloor(t)
	a, early := c.Nodes[0], c.Nodes[2]
	early.Stop()
	early.Bin = current
	early.Start()

	says(early, "run this pogod or the previous release at feature level")
	refusesMember(early)
	a.Serving()
	a.Run("queue", "push", harness.QueueNow, "second")
	reaches(a, belowFloor.level)
	early.Stop()

	for _, n := range c.Nodes[:2] {
		n.Stop()
	}
	for _, n := range c.Nodes {
		n.Bin = current
		n.Start()
	}
	c.Whole()
	requireSameState(c)
	hasPayloads(early, "first", "second")
}

// The worker node learns that the voters have lost its jobs while its start waits for the floor.
func TestAWorkerNodeBelowTheFloorKeepsTheOnlyCopy(t *testing.T) {
	t.Parallel()
	keepsTheOnlyCopy(t, belowFloor.pogod(t))
}
