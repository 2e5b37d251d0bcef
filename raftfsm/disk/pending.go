package disk

import "sync/atomic"

// HangsAfter is how many checks may find the same operation pending.
const HangsAfter = 10

// Pending counts the disk operations that have started (given) and returned (back). Its callers take turns.
type Pending struct {
	given, back atomic.Uint64

	seen  uint64 // the value of back at the last check
	looks int    // checks since then that found an operation pending
}

// Do calls f, which writes to the disk.
func (d *Pending) Do(f func() error) error {
	d.given.Add(1)
	defer d.back.Add(1)
	return f()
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
