// Package await lets a test wait for what gives no signal, and cannot run in a bubble because it uses sockets.
package await

import (
	"testing"
	"time"
)

// patience only ends a test that hangs.
const patience = time.Minute

// Until returns when done reports true, or fails the test. Call it from the test's goroutine.
func Until(t testing.TB, what string, done func() bool) {
	t.Helper()
	for begin := time.Now(); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Since(begin) > patience {
			t.Fatalf("not within %s: %s", patience, what)
		}
	}
}
