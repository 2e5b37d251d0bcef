// Package clock is the only source of time for packages that must be testable to the millisecond:
// code that needs the time gets a Clock. The state machines get none, because they read the time
// from the log.
package clock

import (
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// Clock tells the time and wakes its callers.
type Clock interface {
	// Now returns the time, wall clock and monotonic reading.
	Now() time.Time
	// Boot returns the time since the machine booted (CLOCK_BOOTTIME). It is never set. Unlike
	// Now's monotonic reading, it keeps running while the machine is suspended.
	Boot() time.Duration
	// Mono returns only Now's monotonic reading, as the time since a fixed moment in this process.
	// It is never set, and stops while the machine is suspended.
	Mono() time.Duration
	// AfterFunc calls f in its own goroutine after d.
	AfterFunc(d time.Duration, f func()) Timer
}

// Timer is a pending AfterFunc.
type Timer interface {
	// Stop prevents the call. It returns false if it is too late for that.
	Stop() bool
	// Reset schedules the call for d from now, whether or not it is pending.
	Reset(d time.Duration) bool
}

// Sleep waits for d on c. It returns false if stop is closed, or gets a signal, first.
func Sleep(c Clock, d time.Duration, stop <-chan struct{}) bool {
	over := make(chan struct{})
	defer c.AfterFunc(d, func() { close(over) }).Stop()
	select {
	case <-over:
		return true
	case <-stop:
		return false
	}
}

type system struct{}

func (system) Now() time.Time                            { return time.Now() }
func (system) Mono() time.Duration                       { return time.Since(born) }
func (system) AfterFunc(d time.Duration, f func()) Timer { return time.AfterFunc(d, f) }

// born is where Mono counts from.
var born = time.Now()

func (system) Boot() time.Duration {
	var ts unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_BOOTTIME, &ts) // fails only for an unknown clock
	return time.Duration(ts.Nano())
}

// Fake is a Clock for tests that moves only by Advance, Stall and Step. Advance makes its calls one after the other,
// in the order of their times.
type Fake struct {
	mu     sync.Mutex // guards the rest
	now    time.Time
	booted time.Time // moves with now when that is set back
	timers []*fakeTimer
}

// NewFake returns a Fake that is set to t.
func NewFake(t time.Time) *Fake { return &Fake{now: t, booted: t} }

type fakeTimer struct {
	c       *Fake
	at      time.Time
	f       func()
	pending bool
}

// Now returns the fake time.
func (c *Fake) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

// Boot returns how far the clock has moved forward in total.
func (c *Fake) Boot() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now.Sub(c.booted)
}

// Mono is Boot: this machine is never suspended.
func (c *Fake) Mono() time.Duration { return c.Boot() }

// AfterFunc registers f to be called by Advance.
func (c *Fake) AfterFunc(d time.Duration, f func()) Timer {
	c.mu.Lock()
	defer c.mu.Unlock()
	t := &fakeTimer{c: c, at: c.now.Add(d), f: f, pending: true}
	c.timers = append(c.timers, t)
	return t
}

func (t *fakeTimer) Stop() bool {
	t.c.mu.Lock()
	defer t.c.mu.Unlock()
	was := t.pending
	t.pending = false
	return was
}

func (t *fakeTimer) Reset(d time.Duration) bool {
	t.c.mu.Lock()
	defer t.c.mu.Unlock()
	was := t.pending
	t.at, t.pending = t.c.now.Add(d), true
	if !slices.Contains(t.c.timers, t) {
		t.c.timers = append(t.c.timers, t)
	}
	return was
}

// Step moves only the wall clock by d, forward or back. No time passes.
func (c *Fake) Step(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now, c.booted = c.now.Add(d), c.booted.Add(d)
	for _, t := range c.timers {
		t.at = t.at.Add(d)
	}
}

// Stall moves the clock forward by d in one step, as for a paused process, and then makes the calls that are due. With
// Advance, a goroutine that a call wakes may see the times in between.
func (c *Fake) Stall(d time.Duration) {
	c.mu.Lock()
	c.now = c.now.Add(d)
	c.runUntil(c.now)
	c.mu.Unlock()
}

// Advance moves the clock by d (a negative d sets it back) and makes the calls
// that came due.
func (c *Fake) Advance(d time.Duration) {
	c.mu.Lock()
	if d < 0 {
		c.booted = c.booted.Add(d)
	}
	c.runUntil(c.now.Add(d))
	c.mu.Unlock()
}

// runUntil makes the calls that are due by then. mu is held, but not during a call.
func (c *Fake) runUntil(end time.Time) {
	for {
		c.timers = slices.DeleteFunc(c.timers, func(t *fakeTimer) bool { return !t.pending })
		if len(c.timers) == 0 {
			break
		}
		next := slices.MinFunc(c.timers, func(a, b *fakeTimer) int { return a.at.Compare(b.at) })
		if next.at.After(end) {
			break
		}

		next.pending = false
		if next.at.After(c.now) {
			c.now = next.at
		}
		c.mu.Unlock()
		next.f()
		c.mu.Lock()
	}
	c.now = end
}
