// Package timerslack lets the kernel end the sleeps of the node's threads a little late, and keeps that from its
// children.
//
// Go's runtime has a thread that wakes every 20 microseconds while anything runs, and its idle threads nap as briefly.
// With Linux's usual timer slack, those wake-ups take a tenth of a node's processor time. Waiting for a socket or for
// the disk is not affected.
package timerslack

import (
	"runtime"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// wide is how late a timer may be. Go's own timers have about this precision.
const wide = time.Millisecond

// usual is the slack that this process was started with, in nanoseconds; 0: it was not widened.
var usual atomic.Int64

// Widen sets the slack of all threads, and new ones inherit it. From then on, start every process through Usual.
//
// It changes nothing in a program with C, or where Go has only one processor. There, the thread that sleeps longer is
// the one that lets other goroutines run during a sync.
func Widen() {
	before := ofThread()
	if runtime.GOMAXPROCS(0) == 1 || before == 0 || before >= wide {
		return
	}

	usual.Store(int64(before))
	_, _, _ = syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(wide), 0) // only for speed
}

// Usual calls start, which starts a process or replaces this one. That process gets the slack from before Widen, so
// PHP's usleep stays as exact as anywhere else.
func Usual(start func() error) error {
	before := time.Duration(usual.Load())
	if before == 0 {
		return start()
	}

	runtime.LockOSThread() // a process inherits from the thread that starts it
	defer runtime.UnlockOSThread()
	defer setOfThread(ofThread())
	setOfThread(before)
	return start()
}

// ofThread returns the slack of the calling thread, or 0 if it has none or the kernel does not tell.
func ofThread() time.Duration {
	nanoseconds, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
	if err != nil {
		return 0
	}
	return time.Duration(nanoseconds)
}

func setOfThread(d time.Duration) {
	_ = unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(d), 0, 0, 0) // where this fails, it has failed for Widen too
}
