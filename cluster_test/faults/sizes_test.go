package faults_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/cli/bench"
)

// TestSizesOfClusters runs "pogod bench" on the leader of clusters of several sizes, which take turns.
func TestSizesOfClusters(t *testing.T) {
	if harness.EnvInt(t, "POGOD_MEASURE", 0) == 0 {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
	sizes, rounds := []int{1, 3, 6, 15}, map[int][]bench.Result{}
	for range 3 {
		for _, size := range sizes {
			t.Run(fmt.Sprint(size), func(t *testing.T) {
				var r bench.Result
				out := leaderOfSize(t, size).Run("bench", "--callers", "64", "--for", "2s", "--json")
				if err := json.Unmarshal([]byte(out), &r); err != nil {
					t.Fatal(err, out)
				}
				rounds[size] = append(rounds[size], r)
			})
		}
	}

	for _, size := range sizes {
		figures := map[string][]float64{}
		for _, r := range rounds[size] {
			add := func(name string, v float64) { figures[name] = append(figures[name], v) }
			add("pushes/s", r.Pushes.PerSecond)
			add("cycles/s", r.Cycles.PerSecond)
			add("us to handler", r.ToHandler.MedianMS*1e3)
			for _, m := range r.Cycles.Members {
				if perCycle := m.NodeCores / r.Cycles.PerSecond * 1e6; m.Leader {
					add("leader's us/cycle", perCycle)
					add("% busy", m.Busy*100)
				} else {
					add("another's us/cycle", perCycle)
				}
			}
		}
		for name, all := range figures {
			slices.Sort(all)
			t.Logf("%2d nodes, %s: %.0f (%.0f to %.0f)", size, name, all[len(all)/2], all[0], all[len(all)-1])
		}
	}
}

// leaderOfSize starts a single node, or three voters and as many worker nodes as the size needs.
func leaderOfSize(t *testing.T, size int) *harness.Node {
	if size == 1 {
		n := harness.NewNode(t, harness.Build(t, ""), "")
		n.Up()
		return n
	}

	c := emptyNodes(t, size-3)
	harness.Check(c.T, c.Nodes[0].Configure())
	credential := "POGOD_CLUSTER_CREDENTIAL=" + c.Nodes[0].Run("cluster", "credential", "pool")
	for host := 3; host < size; host++ {
		c.Nodes = append(c.Nodes, emptyNode(c, host, fmt.Sprint("w", host), credential))
	}
	for _, n := range c.Nodes {
		n.Start()
	}
	c.Whole()
	return c.Nodes[c.Leader()]
}
