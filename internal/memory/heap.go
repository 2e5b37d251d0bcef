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

	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(samples)
	needed := int64(samples[0].Value.Uint64() + samples[1].Value.Uint64())
	if soft := softLimit(limit, needed); soft != lastSoftLimit.Swap(soft) {
		debug.SetMemoryLimit(soft) // this stops all goroutines for a moment
	}

	garbage := new(*int)
	runtime.AddCleanup(garbage, func(limit int64) { LimitHeap(life, limit) }, limit)
}

var lastSoftLimit atomic.Int64

// softLimit leaves half of the limit to PHP and to the cache of files. A node that needs more, as for many WebSockets,
// gets more: below what is needed, Go would collect without a pause.
func softLimit(limit, needed int64) int64 { return max(limit/2, needed+needed/4) }
