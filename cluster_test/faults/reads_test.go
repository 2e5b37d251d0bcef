package faults_test

import (
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

func TestReadsNeedNoEntryAndADeposedLeaderGivesNone(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	applied := func() uint64 {
		doc, err := c.Nodes[0].Document(t.Context(), "")
		if err != nil {
			t.Fatal(err)
		}
		return doc.Raft.Applied
	}
	var clients []*keyClient
	for i, n := range c.Nodes {
		reaches(n, currentLevel)
		clients = append(clients, newKeyClient(c, i))
		defer clients[i].Close()
	}
	count := harness.KeyCall{Verb: harness.Increment, Key: counterName(0), By: 1}
	read := harness.KeyCall{Verb: harness.ReadCount, Key: counterName(0)}

	// Idle nodes write an entry each second, and a slow proof ends in one.
	const reads = 100
	for _, k := range clients {
		count.By *= 2
		clients[(k.node+1)%3].insist(count)
		harness.Eventually(t, "most reads write nothing", func() bool {
			before := applied()
			for range reads {
				k.call(read)
			}
			return applied()-before < reads/4
		})
	}

	alone := ongoing{strike: strike{kind: harness.FaultAlone}, node: c.Leader()}
	alone.chooseWays()
	for _, w := range alone.ways {
		c.LAN.Cut(w)
	}
	count.By *= 2
	clients[(alone.node+1)%3].insist(count)
	clients[(alone.node+2)%3].insist(read)
	if stale := clients[alone.node].call(read); stale.Decided() {
		t.Errorf("the former leader has answered: %v", stale)
	}

	if all := harness.CheckKeys(slices.Concat(clients[0].calls, clients[1].calls, clients[2].calls)); len(all) > 0 {
		t.Error(all)
	}
}
