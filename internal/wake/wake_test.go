package wake

import (
	"context"
	"testing"
)

func TestTwoSignalsWakeOnce(t *testing.T) {
	t.Parallel()
	c := make(chan struct{}, 1)
	Signal(c)
	Signal(c)

	ctx, cancel := context.WithCancel(t.Context())
	if !Wait(ctx, c) {
		t.Error("the signal was lost")
	}
	cancel()
	if Wait(ctx, c) {
		t.Error("woken twice")
	}
}
