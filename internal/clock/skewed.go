package clock

import (
	"sync/atomic"
	"time"
	"unsafe"
)

// Skewed is the machine's clock with an offset on the wall clock, for tests. As when a real clock
// is set, the offset does not affect Now's monotonic reading, Boot, Mono or timers.
type Skewed struct {
	system
	seconds atomic.Int64
}

// Set sets the offset of the wall clock to d, truncated to whole seconds.
func (c *Skewed) Set(d time.Duration) { c.seconds.Store(int64(d / time.Second)) }

// Now returns the time, wall clock and monotonic reading.
func (c *Skewed) Now() time.Time {
	t := time.Now()
	// Package time cannot change the wall clock without the monotonic reading: Add moves both. In a
	// Time with a monotonic reading, the first word holds the wall clock's seconds, above 30 bits
	// of nanoseconds. TestSkewedSetsTheWallClockAlone fails if that layout changes.
	*(*uint64)(unsafe.Pointer(&t)) += uint64(c.seconds.Load()) << 30
	return t
}
