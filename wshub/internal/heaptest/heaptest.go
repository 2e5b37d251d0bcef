// Package heaptest measures the heap, for the tests of the hub and of the mesh.
package heaptest

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"testing"
	"time"
)

// Check calls f on n goroutines at once. It fails the test if a collection meanwhile finds that the heap has grown by
// over mostMiB. The test must not be parallel.
func Check(t *testing.T, mostMiB int64, n int, f func()) {
	t.Helper()
	defer debug.SetGCPercent(debug.SetGCPercent(10))
	runtime.GC()
	runtime.GC() // the second empties the pools
	before := live()

	var calls sync.WaitGroup
	for range n {
		calls.Go(f)
	}
	done := make(chan struct{})
	go func() { calls.Wait(); close(done) }() // ends with the calls

	grown := mostUntil(done) - before
	runtime.KeepAlive(f) // what it sends was there before
	if t.Logf("the heap grew by %d MiB", grown>>20); grown > mostMiB<<20 {
		t.Errorf("that is over %d MiB", mostMiB)
	}
}

func mostUntil(done <-chan struct{}) (most int64) {
	for ticks := time.Tick(time.Millisecond); ; {
		select {
		case <-ticks:
			most = max(most, live())
		case <-done:
			return max(most, live())
		}
	}
}

func live() int64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}
