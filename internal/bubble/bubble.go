// Package bubble has a clock and a listener for tests that run in a bubble of testing/synctest.
//
// In a bubble, waiting takes no real time, and no time passes while a goroutine has work. So a busy machine causes no
// time-out. Time also stands still while a goroutine waits for a socket or a mutex.
package bubble

import (
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/clock"
)

// Test is synctest.Test for code whose goroutines may still sleep after it was closed, as those of raft do.
func Test(t *testing.T, test func(*testing.T)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Minute) }) // time stops after the last clean-up
		test(t)
	})
}

// booted is an hour before the time at which every bubble begins.
var booted = time.Date(1999, 12, 31, 23, 0, 0, 0, time.UTC)

// Clock follows the time of a bubble. clock.System does not, because it asks the kernel for Boot.
type Clock struct {
	// Skew is added to Now. It is constant, because a time in a bubble has no monotonic reading.
	Skew time.Duration
}

// Now implements clock.Clock.
func (c Clock) Now() time.Time { return time.Now().Add(c.Skew) }

// Boot implements clock.Clock.
func (Clock) Boot() time.Duration { return time.Since(booted) }

// Mono implements clock.Clock.
func (Clock) Mono() time.Duration { return time.Since(booted) }

// AfterFunc implements clock.Clock.
func (Clock) AfterFunc(d time.Duration, f func()) clock.Timer { return time.AfterFunc(d, f) }

// Listener accepts connections in memory. They have no buffer, so a write waits for its reader.
type Listener struct {
	dialed chan net.Conn // no buffer: Dial waits for Accept
	closed chan struct{}
	once   sync.Once
}

// Listen returns a Listener for the caller's bubble.
func Listen() *Listener { return &Listener{dialed: make(chan net.Conn), closed: make(chan struct{})} }

// Dial returns a connection once it is accepted, or net.ErrClosed.
func (l *Listener) Dial() (net.Conn, error) {
	client, server := net.Pipe()
	select {
	case l.dialed <- server:
		return client, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Accept implements net.Listener.
func (l *Listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.dialed:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *Listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// Addr implements net.Listener.
func (*Listener) Addr() net.Addr { return &net.TCPAddr{} }
