//go:build !race

package raftfsm_test

import (
	"testing"

	"pogod/queue"
)

// POGOD_GROWTH_DAYS=n lets so many days pass. It is not parallel, because it measures the heap.
func TestTheStateStopsGrowingInSteadyChurn(t *testing.T) {
	days, isSet := numberIn(t, "POGOD_GROWTH_DAYS")
	if !isSet {
		days = 2 * daysToSettle
	}

	c := newChurn(t)
	c.passDays(daysToSettle)
	settled, settledHeap := c.sizes(), liveHeap()
	c.passDays(int(days))
	final, finalHeap := c.sizes(), liveHeap()
	c.must(c.fsm.Inspect((*queue.State).Check))

	// What is never deleted would have grown threefold.
	for what, size := range final {
		most := settled[what]*5/4 + jobsARound
		if what == "bytes of pages" { // bbolt chooses free pages at random, and some records need several in a row
			most = settled[what] * 2
		}
		if size > most {
			t.Errorf("%s: %d after %d days, and %d after %d more", what, settled[what], daysToSettle, size, days)
		}
	}
	const heapNoise = 256 << 10
	if finalHeap > settledHeap+heapNoise {
		t.Errorf("the heap has grown from %d to %d bytes", settledHeap, finalHeap)
	}
	t.Logf("%d names: the pages went from %d to %d bytes, and the heap from %d to %d",
		c.names, settled["bytes of pages"], final["bytes of pages"], settledHeap, finalHeap)
}
