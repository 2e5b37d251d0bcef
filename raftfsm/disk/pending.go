package disk

import (
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

// HangsAfter is how many checks may find the same operation pending.
const HangsAfter = 10

// Pending counts the disk operations that have started (given) and returned (back). Its callers take turns.
type Pending struct {
	given, back atomic.Uint64
	since       atomic.Int64          // by Mono: when the present operation had its turn, plus what it is allowed
	lastLong    atomic.Pointer[timed] // the last operation that came near to a stall

	seen  uint64 // the value of back at the last check
	looks int    // checks since then that found an operation pending
}

// Do calls f, which writes to the disk.
func (d *Pending) Do(f func() error) error {
	if d.Idle() {
		d.resetAge()
	}
	d.given.Add(1)
	defer d.back.Add(1)
	defer d.finish()
	return f()
}

func (d *Pending) finish() {
	if took := d.Age(); took >= StallsAfter/2 && took >= d.LastLong()*3/4 {
		d.lastLong.Store(&timed{clock.System().Mono(), took})
	}
	d.resetAge() // another may have been waiting
}

// leastRate is how many bytes a throttled disk is expected to write in a second.
const leastRate = 4 << 20

// Allow takes the time for writing so many bytes off the Age of the present operation.
func (d *Pending) Allow(bytes int) { d.since.Add(int64(bytes) * int64(time.Second) / leastRate) }

// longFor is how long LastLong remembers. It spans an election, and the next leader's try at the same entry.
const longFor = 15 * time.Second

// LastLong returns the final Age of an operation that has just taken a second or more, or 0. A much shorter one does
// not replace it.
func (d *Pending) LastLong() time.Duration {
	if last := d.lastLong.Load(); last != nil && clock.System().Mono()-last.end < longFor {
		return last.took
	}
	return 0
}

func (d *Pending) resetAge() { d.since.Store(int64(clock.System().Mono())) }

// Age returns how long the present operation has taken so far, or 0 if there is none.
func (d *Pending) Age() time.Duration {
	now := clock.System().Mono()
	if d.Idle() {
		return 0
	}
	return max(now-time.Duration(d.since.Load()), 0)
}

// Idle reports whether all operations have returned.
func (d *Pending) Idle() bool { return d.back.Load() == d.given.Load() }

// Hangs makes one check, and reports whether the disk hangs. Only one goroutine calls it.
func (d *Pending) Hangs() bool {
	back := d.back.Load()
	if back != d.seen || back == d.given.Load() {
		d.seen, d.looks = back, 0
		return false
	}
	d.looks++
	return d.looks > HangsAfter
}
