package client_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestAJobThatReturnsToItsPlaceHidesNoWait(t *testing.T) {
	t.Parallel()
	for _, how := range []command.Command{
		{Op: command.Postpone}, {Op: command.Release, Cause: command.Interrupted},
	} {
		c := newChain(t, queue.Definition{})
		pushedAt := c.Push("q", "returns").Millis
		c.Push("q", "waits")
		c.Now += 3_600_000

		back := queuetest.Settle(how.Op, c.next())
		back.Cause = how.Cause
		c.Apply(back)
		if st := c.Stats("q"); st.Gauges.Ready != 2 || st.WaitingSince.UnixMilli() != pushedAt {
			t.Errorf("%v: %d are ready, for %d ms", how.Op, st.Gauges.Ready, c.Now-st.WaitingSince.UnixMilli())
		}
	}
}
