package faults_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestCostOfNumberedPushes lets a million pages push once each to one node. Rounds of as many pushes without a number
// come in between. No push may be refused. It prints figures and judges none.
func TestCostOfNumberedPushes(t *testing.T) {
	measurement(t)
	const rounds, pushes = 25, 40_000
	n := nodesForRemote(t, 1, "").Nodes[0]

	var ratios []float64
	for range rounds {
		plain := costOfPushes(n, pushes, func() string { return "" })
		numbered := costOfPushes(n, pushes, func() string { return fmt.Sprintf("%032x 1", rand.Uint64()) })
		ratios = append(ratios, numbered.Seconds()/plain.Seconds())
		t.Logf("the node's time for a push: %s, and with a number %s", plain, numbered)
	}

	slices.Sort(ratios)
	t.Logf("with a number / without: %.3f (%.3f to %.3f)", ratios[rounds/2], ratios[0], ratios[rounds-1])
}

// costOfPushes returns the node's processor time for one push from 32 connections, and empties the queue.
func costOfPushes(n *harness.Node, pushes int, number func() string) time.Duration {
	const connections = 32
	body := jsonObject{"payload": fmt.Sprintf("%*d", costPayload, 0)}
	before := harness.ProcessorTime(n.T, n.Cmd.Process.Pid)

	var callers sync.WaitGroup
	for range connections {
		callers.Go(func() {
			k := &remoteCaller{ctx: n.T.Context(), nodes: []*harness.Node{n}, via: atPort}
			defer k.close()
			push := posting(body, "queues", harness.QueueRemote, "jobs")
			for range pushes / connections {
				push.call = number()
				if a := k.try(push, harness.ReadyWithin); !a.accepted() {
					n.T.Errorf("a push was answered %s", a)
					return
				}
			}
		})
	}
	callers.Wait()

	spent := harness.ProcessorTime(n.T, n.Cmd.Process.Pid) - before
	n.Run("queue", "clear", harness.QueueRemote, "--yes")
	return spent / time.Duration(pushes)
}
