package disk

import (
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

// A disk that is throttled in bytes syncs quickly, and yet takes seconds for a large append. That is no stall.

const (
	leastSpeed    = 128 << 10 // bytes a second; an append that is slower has stalled
	largeFrom     = leastSpeed
	rememberedFor = 5 * time.Minute
)

// LargeAppends follows how long large appends take. One runs at a time.
type LargeAppends struct {
	Clock clock.Clock

	running atomic.Int64 // bytes
	ended   atomic.Int64 // by Mono: the last long one
	longest atomic.Pointer[timed]
}

// Time calls an append of any size.
func (l *LargeAppends) Time(bytes int, write func() error) error {
	if bytes < largeFrom {
		return write()
	}
	l.running.Store(int64(bytes))
	defer l.running.Store(0)

	begin := l.Clock.Mono()
	err := write()
	end := l.Clock.Mono()
	if end-begin >= longWrite {
		l.ended.Store(int64(end))
	}
	if end-begin >= l.Longest()*3/4 { // a similar one renews the memory
		l.longest.Store(&timed{end, end - begin})
	}
	return err
}

// Allowance returns the longest time that the size of the running append can explain, or 0 if no large one runs.
func (l *LargeAppends) Allowance() time.Duration {
	return time.Duration(l.running.Load()) * time.Second / leastSpeed
}

// RanWithin reports whether one runs, or a long one has ended within a row of writes that has taken so long.
func (l *LargeAppends) RanWithin(row time.Duration) bool {
	if l.running.Load() > 0 {
		return true
	}
	ended := time.Duration(l.ended.Load())
	return ended > 0 && l.Clock.Mono()-ended <= row+inARowWithin
}

// Longest returns about the longest time that one has taken in the last minutes.
func (l *LargeAppends) Longest() time.Duration {
	if last := l.longest.Load(); last != nil && l.Clock.Mono()-last.end < rememberedFor {
		return last.took
	}
	return 0
}
