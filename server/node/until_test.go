package node

import (
	"testing"
	"time"
)

// until polls a condition for which the node has no signal.
func until(t *testing.T, what string, done func() bool) {
	t.Helper()
	for late := time.Now().Add(time.Minute); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(late) {
			t.Fatal("not in time:", what)
		}
	}
}
