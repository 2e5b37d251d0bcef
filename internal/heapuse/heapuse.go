// Package heapuse lets tests count bytes of the heap. It counts those of the whole process, so such a test must not be
// parallel.
package heapuse

import "runtime"

// Allocated returns how many bytes are allocated while f runs.
func Allocated(f func()) int {
	before := stats().TotalAlloc
	f()
	return int(stats().TotalAlloc - before)
}

// Live returns how many bytes are reachable.
func Live() int {
	runtime.GC()
	runtime.GC() // a sync.Pool keeps its content for one more
	return int(stats().HeapAlloc)
}

func stats() (s runtime.MemStats) {
	runtime.ReadMemStats(&s)
	return s
}
