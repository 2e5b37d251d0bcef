package queuejson

import (
	"testing"

	"pogod/queue"
)

func TestTheBacklogHasTheJobsThatWantAWorker(t *testing.T) {
	t.Parallel()
	jobs := queue.Gauges{Ready: 1, Reserved: 2, Delayed: 4, Failed: 8}
	for name, c := range map[string]struct {
		stats queue.Stats
		want  uint64
	}{
		"open":   {queue.Stats{Gauges: jobs}, 3},
		"paused": {queue.Stats{Gauges: jobs, Paused: true}, 2},
		"held":   {queue.Stats{Gauges: jobs, HeldUntil: 1}, 2},
	} {
		if got := OfQueue(&c.stats, true).Backlog; got != c.want {
			t.Errorf("%s: %d, want %d", name, got, c.want)
		}
	}
}
