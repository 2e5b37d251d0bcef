package wshub

import (
	"sync/atomic"
	"time"
)

// Position is a place in a channel's events: see "History" in DESIGN.md.
type Position struct {
	Epoch  uint64 // a random id, which changes whenever events may have been lost; 0: none is known
	Serial uint64 // rises with each event, through all epochs
}

// NewEpoch returns a random epoch, which is never 0.
func NewEpoch() uint64 { return newID() | 1 }

// SerialClock gives serials: microseconds since 1970, according to the node whose clock is furthest ahead. It never
// goes back, even if the system's clock does.
type SerialClock struct {
	start   time.Time
	atStart atomic.Uint64
}

func newSerialClock(now time.Time) *SerialClock {
	c := &SerialClock{start: time.Now()}
	c.atStart.Store(uint64(max(now.UnixMicro(), 1)))
	return c
}

func (c *SerialClock) elapsed() uint64 { return uint64(time.Since(c.start).Microseconds()) }

// Now is the serial of this moment.
func (c *SerialClock) Now() uint64 { return c.atStart.Load() + c.elapsed() }

// Advance moves the clock beyond a serial that another node has reached.
func (c *SerialClock) Advance(serial uint64) {
	for {
		atStart, elapsed := c.atStart.Load(), c.elapsed()
		if atStart+elapsed > serial || c.atStart.CompareAndSwap(atStart, serial+1-elapsed) {
			return
		}
	}
}
