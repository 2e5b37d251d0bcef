package faults_test

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestCostOfABackup times pushes to a node with a million jobs, by turns without and during a regular backup.
func TestCostOfABackup(t *testing.T) {
	if harness.EnvInt(t, "POGOD_MEASURE", 0) == 0 {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.Up()

	payload := strings.Repeat("x", 256)
	filler := n.Caller(link.RoleTool, "")
	filler.MustPush("default", payload) // the answer to a batch would not show a refusal in its code
	for range 1000 {
		if code, body := filler.Call(harness.PushEachRequest("default", slices.Repeat([]string{payload}, 1000))); code != 1 {
			t.Fatalf("a push was answered %d %s", code, body)
		}
	}

	var ratios []float64
	for range 5 {
		idle := p99OfPushes(n, payload, func() { time.Sleep(2 * time.Second) })
		busy := p99OfPushes(n, payload, func() { n.Run("backup", "--dir", filepath.Join(n.Home, "b"), "--keep", "1") })
		t.Logf("p99 without a backup %s, during one %s", idle, busy)
		ratios = append(ratios, float64(busy)/float64(idle))
	}
	slices.Sort(ratios)
	t.Logf("ratio %.2f (%.2f to %.2f)", ratios[2], ratios[0], ratios[4])
}

// p99OfPushes lets 16 connections push for as long as during takes.
func p99OfPushes(n *harness.Node, payload string, during func()) time.Duration {
	ctx, stop := context.WithCancel(n.T.Context())
	defer stop()

	times := make([][]time.Duration, 16)
	var pushing sync.WaitGroup
	for i := range times {
		k := n.Caller(link.RoleTool, "")
		pushing.Go(func() {
			for ctx.Err() == nil && !n.T.Failed() {
				answer := k.Push("default", payload)
				if answer.Code != 1 {
					n.T.Errorf("a push was answered %+v", answer)
				}
				times[i] = append(times[i], answer.Took)
			}
		})
	}
	during()
	stop()
	pushing.Wait()

	all := slices.Concat(times...)
	slices.Sort(all)
	return all[len(all)*99/100]
}
