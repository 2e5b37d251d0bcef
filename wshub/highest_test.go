package wshub

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// The hub's memory under the highest limits, which pogod:install writes for an application of Reverb.

func TestAnswersAreBoundedBetweenTicks(t *testing.T) {
	t.Parallel()
	const budget = 4 << 20
	h, addr := newHub(t, Config{MaxVisitorBytes: 1 << 40, MaxPendingBytes: budget, Clock: clock.NewFake(time.Now())})
	must(t, publish(h, "cache-a", pusher.Quote(strings.Repeat("x", 200_000))))

	c := connect(t, addr) // it reads no more
	for range 300 {
		c.Send(pusher.Subscribe("cache-a", ""))
		c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"cache-a"}}`)
	}
	eventually(t, "it is closed, or too much waits", func() bool {
		s := h.Status()
		return s.Slow > 0 || s.Pending > 3*budget
	})
	if s := h.Status(); s.Pending > 3*budget {
		t.Errorf("%d bytes wait", s.Pending)
	}
}
