//go:build php

package faults_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestClusterKillLeader kills the leader again and again under load, with PHP workers on
// all nodes. No push on the others may fail, none may be doubled, and every accepted job
// is settled in the end. How long pushes wait for an election is told and not judged.
// POGOD_CRASH_ROUNDS says how often, 5 times without.
func TestClusterKillLeader(t *testing.T) {
	var records []string
	c := harness.NewCluster(t, harness.PHPBuild(t), func(n *harness.Node) { records = append(records, runPHP(n)) })
	l := c.StartLoad(harness.LoadSpec{
		Seed: harness.NewSeed(t), Producers: harness.Producers, Consumers: 60, PHP: 70, Plain: true,
		Outstanding: harness.Outstanding, Rate: pushRate,
	})
	term := c.Term()
	for round := range harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 5) {
		if line, err := l.Ask("loaded", nil); err != nil || line != "loaded" {
			t.Fatal(line, err)
		}
		harness.Pause(t.Context(), time.Second) // of load between two kills
		leader := c.Leader()
		if err := l.Tell("burst"); err != nil {
			t.Fatal(err)
		}
		harness.Pause(t.Context(), harness.BurstFor/2)
		if err := l.Tell(fmt.Sprint("fault ", round+1, " ", harness.FaultKill, " ", leader)); err != nil {
			t.Fatal(err)
		}
		if err := c.Killed(l, leader, round+1); err != nil {
			t.Fatal(err)
		}
		c.Leader() // another one, before the first is back
		c.Nodes[leader].Start()
		c.Whole()
		if err := l.Tell(fmt.Sprint("heal ", round+1)); err != nil {
			t.Fatal(err)
		}
	}
	handled := 0
	var stalls []time.Duration
	r, err := c.Judge(l, func(h *harness.History) (err error) {
		handled, err = readPHP(h, records...)
		stalls = stallsOf(t, h)
		return err
	})
	r.Elections = c.Term() - term
	r.Consistent(t, err)
	t.Logf("deliveries to PHP: %d", handled)
	if handled == 0 || len(stalls) == 0 {
		t.Fatal("PHP has handled nothing, or no push was under way at a kill")
	}
	slices.Sort(stalls)
	t.Logf("%d pushes waited for an election: p50 %s, p99 %s, the longest %s", len(stalls),
		stalls[len(stalls)/2].Round(time.Millisecond), stalls[len(stalls)*99/100].Round(time.Millisecond),
		stalls[len(stalls)-1].Round(time.Millisecond))
}

// stallsOf returns how long the pushes on the nodes that lived have taken, of those that were
// sent before the first one was accepted after a kill and answered after it. They must
// have been accepted.
func stallsOf(t *testing.T, h *harness.History) (took []time.Duration) {
	t.Helper()
	byAnswer := make([]*harness.PushSeen, 0, len(h.Pushes))
	for _, p := range h.Pushes {
		if p.Answered {
			byAnswer = append(byAnswer, p)
		}
	}
	slices.SortFunc(byAnswer, func(a, b *harness.PushSeen) int { return cmp.Compare(a.EndAt, b.EndAt) })
	var gaps []time.Duration
	for i, f := range h.Faults {
		if f.What != harness.EvFault {
			continue
		}
		end := h.At
		if i+2 < len(h.Faults) {
			end = h.Faults[i+2].At // behind the end of this one, the next one
		}
		// The first accepted after the longest silence before the next kill.
		last, gap, again := f.At, time.Duration(0), f.At
		for _, p := range byAnswer {
			if p.Code != 1 || p.EndAt < f.At || p.EndAt > end {
				continue
			}
			if d := harness.Micros(p.EndAt - last); d > gap {
				gap, again = d, p.EndAt
			}
			last = p.EndAt
		}
		gaps = append(gaps, gap.Round(time.Millisecond))
		for _, p := range byAnswer {
			if p.At > again || p.EndAt < again || fmt.Sprint(p.Node) == f.Where {
				continue
			}
			took = append(took, harness.Micros(p.EndAt-p.At))
			if want, ok := harness.Refusal[p.Plan]; p.Code != 1 && (!ok || want != p.Code) {
				t.Errorf("push %d on node %d was answered %d in the election after node %s was killed",
					p.N, p.Node, p.Code, f.Where)
			}
		}
	}
	t.Logf("the longest time without an accepted push at each kill: %v", gaps)
	return took
}
