package wshub

import (
	"sync/atomic"
	"time"
)

// position is a place in a channel's events: see "History" in DESIGN.md.
type position struct {
	epoch  uint64 // a random id, which changes whenever events may have been lost; 0: none is known
	serial uint64 // rises with each event, through all epochs
}

func newEpoch() uint64 { return newID() | 1 }

// serialClock gives serials: microseconds since 1970, according to the node whose clock is furthest ahead. It never
// goes back, even if the system's clock does.
type serialClock struct {
	start   time.Time
	atStart atomic.Uint64
}

func newSerialClock(now time.Time) *serialClock {
	c := &serialClock{start: time.Now()}
	c.atStart.Store(uint64(max(now.UnixMicro(), 1)))
	return c
}

func (c *serialClock) elapsed() uint64 { return uint64(time.Since(c.start).Microseconds()) }

func (c *serialClock) now() uint64 { return c.atStart.Load() + c.elapsed() }

// advance moves the clock beyond a serial that another node has reached.
func (c *serialClock) advance(serial uint64) {
	for {
		atStart, elapsed := c.atStart.Load(), c.elapsed()
		if atStart+elapsed > serial || c.atStart.CompareAndSwap(atStart, serial+1-elapsed) {
			return
		}
	}
}
