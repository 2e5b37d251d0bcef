package tasks

import (
	"testing"
	"time"

	"go.uber.org/goleak"

	"pogod/internal/clock"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// patience bounds a wait for a signal in a test that fails.
const patience = 20 * time.Second

// spyClock is a clock.Spy that fails the test.
type spyClock struct{ *clock.Spy }

func newSpyClock() *spyClock {
	return &spyClock{clock.NewSpy(time.UnixMilli(1_763_849_472_123))}
}

// await waits until a timer of d was set.
func (c *spyClock) await(t *testing.T, d time.Duration) {
	t.Helper()
	if !c.Await(d, patience) {
		t.Fatalf("no timer of %s was set", d)
	}
}
