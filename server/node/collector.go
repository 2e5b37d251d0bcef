package node

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"pogod/internal/wake"
)

// A node keeps only a few megabytes, so under load Go would collect garbage dozens of times a second. The heap gets
// room for the garbage of collectEvery, but only while there is that much.
const (
	collectEvery = 125 * time.Millisecond
	mostRoom     = 32 << 20 // bytes
	paceEvery    = 500 * time.Millisecond
)

// paceCollector adjusts the collector until life ends, unless the operator has set GOGC.
func paceCollector(life context.Context) {
	if os.Getenv("GOGC") != "" {
		return
	}

	samples := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"}}
	metrics.Read(samples)
	for percent := 100; wake.OnBeat(life, paceEvery); {
		before := samples[0].Value.Uint64()
		metrics.Read(samples)
		if p := growthPercent(samples[0].Value.Uint64()-before, samples[1].Value.Uint64()); p != percent {
			percent = p
			debug.SetGCPercent(p)
		}
	}
}

// growthPercent is GOGC for a heap of live bytes, after so many were allocated within paceEvery. It has coarse steps,
// because each change stops all goroutines for a moment.
func growthPercent(allocated, live uint64) int {
	const leastHeap, step = 4 << 20, 50 // Go counts a smaller heap as this
	room := min(allocated/uint64(paceEvery/collectEvery), mostRoom)
	return max(int(100*room/max(live, leastHeap))/step*step, 100)
}
