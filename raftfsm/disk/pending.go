package disk

import (
	"cmp"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
)

// HangsAfter is how many checks may find the same operation pending.
const HangsAfter = 10

const (
	longWrite    = 500 * time.Millisecond
	inARowWithin = time.Second // an idle node writes once in that time
)

// Pending counts the disk operations that have started (given) and returned (back). Its callers take turns.
type Pending struct {
	given, back atomic.Uint64
	since       atomic.Int64 // by Mono: when the present operation had its turn
	lastLong    atomic.Pointer[timed]
	progress    atomic.Pointer[func() int64] // see DoMany
	clock       clock.Clock                  // nil: the system's

	seen         uint64 // the value of back at the last check
	seenProgress int64
	looks        int // checks since either has changed
}

// Do calls f, which writes to the disk.
func (d *Pending) Do(f func() error) error {
	if d.Idle() {
		d.since.Store(int64(d.now()))
	}
	d.given.Add(1)
	defer d.end()
	return f()
}

// DoMany is Do for an f that writes many times. However long it takes, it does not hang while progress changes.
func (d *Pending) DoMany(f func() error, progress func() int64) error {
	d.progress.Store(&progress)
	defer d.progress.Store(nil)
	return d.Do(f)
}

func (d *Pending) end() {
	now := d.now()
	began := time.Duration(d.since.Swap(int64(now))) // another may have been waiting
	if now-began >= longWrite {
		d.lastLong.Store(&timed{now, now - began})
	}
	d.back.Add(1)
}

func (d *Pending) now() time.Duration { return cmp.Or(d.clock, clock.System()).Mono() }

// InARow returns the time of the present operation and of one just before it, if both are long. Otherwise it is 0.
func (d *Pending) InARow() time.Duration {
	last := d.lastLong.Load() // before the age, or one operation could count twice
	age := d.Age()
	if last == nil || age < longWrite || d.now()-age-last.end > inARowWithin {
		return 0
	}
	return last.took + age
}

// LastLong returns the time of the last long operation, or 0 if there was none recently.
func (d *Pending) LastLong() time.Duration {
	if last := d.lastLong.Load(); last != nil && d.now()-last.end < recently {
		return last.took
	}
	return 0
}

// Age returns how long the present operation has taken so far, or 0 if there is none.
func (d *Pending) Age() time.Duration {
	now := d.now()
	if d.Idle() {
		return 0
	}
	return max(now-time.Duration(d.since.Load()), 0)
}

// Idle reports whether all operations have returned.
func (d *Pending) Idle() bool { return d.back.Load() == d.given.Load() }

// Hangs makes one check, and reports whether the disk hangs. Only one goroutine calls it.
func (d *Pending) Hangs() bool {
	var progress int64
	if read := d.progress.Load(); read != nil {
		progress = (*read)()
	}

	back := d.back.Load()
	if back != d.seen || progress != d.seenProgress || back == d.given.Load() {
		d.seen, d.seenProgress = back, progress
		d.looks = 0
		return false
	}
	d.looks++
	return d.looks > HangsAfter
}
