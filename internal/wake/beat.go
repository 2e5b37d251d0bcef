package wake

import (
	"context"
	"time"
)

// OnBeat waits for the clock's next multiple of every. It returns false if ctx ends first. Loops that wait so wake
// together, while each ticker would wake an idle process at a moment of its own.
func OnBeat(ctx context.Context, every time.Duration) bool {
	now := time.Now()
	next := now.Truncate(every).Add(every)
	return Wait(ctx, time.After(next.Sub(now)))
}
