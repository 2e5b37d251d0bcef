package memory

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
)

// LimitHeap sets Go's soft limit for a node that may use limit bytes, unless the operator has set GOMEMLIMIT. It
// sets it again after each collection, until life ends.
func LimitHeap(life context.Context, limit int64) {
	if os.Getenv("GOMEMLIMIT") != "" || life.Err() != nil {
		return
	}

	if soft := softLimit(limit, needed()); soft != lastSoftLimit.Swap(soft) {
		debug.SetMemoryLimit(soft) // this stops all goroutines for a moment
	}

	garbage := new(*int)
	runtime.AddCleanup(garbage, func(limit int64) { LimitHeap(life, limit) }, limit)
}

var lastSoftLimit atomic.Int64

// softLimit leaves little room for garbage, because PHP shares the limit. It follows what is needed: below that, Go
// would collect without a pause. It has coarse steps, so that it seldom changes.
func softLimit(limit, needed int64) int64 {
	step := limit / 64
	room := max(limit/16, needed/4, leastRoom)
	return (needed + room) / step * step
}

// leastRoom keeps collections rare under a load of small jobs.
const leastRoom = 24 << 20

// needed returns the bytes that no collection could have freed.
func needed() (sum int64) {
	samples := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/stacks:bytes"},
		{Name: "/memory/classes/metadata/other:bytes"},
	}
	metrics.Read(samples)
	for _, s := range samples {
		sum += int64(s.Value.Uint64())
	}
	return sum
}
