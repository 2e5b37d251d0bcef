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
	since       atomic.Int64 // by Mono: when the present operation had its turn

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
	defer d.resetAge() // another may have been waiting
	return f()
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
