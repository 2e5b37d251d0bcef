package wshub

import (
	"runtime"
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

// It counts allocations, so it is not parallel.
func TestLongBatchIsRefusedBeforeItIsDecoded(t *testing.T) {
	_, api := newCaller(t, Config{})
	body := `{"batch":[` + strings.Repeat("{},", 500_000) + `{}]}`

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	api.expect(400, "1 to 10000 events", "POST", "/apps/shop/batch_events", body)
	runtime.ReadMemStats(&after)
	if used := after.TotalAlloc - before.TotalAlloc; used > 20*uint64(len(body)) {
		t.Errorf("a body of %d bytes took %d MiB", len(body), used>>20)
	}
}
