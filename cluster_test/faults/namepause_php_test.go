//go:build php

package faults_test

import (
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// One job of each process may be held up between its deadline's check and the ledger. Each job has one try, so it
// fails if the pause has cost it an attempt.
func TestNoJobOfATrayBeginsLongAfterThePauseOfItsName(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		l, n := oneTryTrays(t, queue, 1)
		hasAtLeast(n, asideLevel)
		k := ownerAt(n)
		wild := k.must(pushingNamed(queue, "Wild", "sleep 2000", 1000, "wild")).IDs
		calm := k.must(pushingNamed(queue, "Calm", "sleep 0", 100, "calm")).IDs
		l.pushed = slices.Concat(wild, calm)
		l.begin()

		harness.Eventually(t, "a tray is open", func() bool {
			began := l.noted("began")
			return len(began) > 50 && began[len(began)-1].Ahead
		})
		k.must(posting(jsonObject{"name": "Wild"}, "queues", queue, "pause"))
		deadline := time.Now().Add(100 * time.Millisecond).UnixMicro()

		var is harness.QueueStatus
		harness.Eventually(t, "the other jobs have run", func() bool {
			is = n.Figures(queue)
			return is.Pending+is.Reserved == 0
		})
		began := l.noted("began")
		if is.Delayed == 0 || len(began) != len(l.pushed)-is.Delayed {
			t.Errorf("%d jobs have begun, and the rest should be set aside: %+v", len(began), is)
		}
		late := slices.DeleteFunc(began, func(note trayNote) bool {
			return note.At <= deadline || slices.Contains(calm, note.Job)
		})
		if len(late) > 1 {
			t.Errorf("these began late: %+v", late)
		}

		k.must(posting(jsonObject{"name": "Wild"}, "queues", queue, "resume"))
		l.requireSound()
	})
}
