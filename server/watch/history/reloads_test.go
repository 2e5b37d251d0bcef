package history

import (
	"testing"
	"time"

	"pogod/internal/clock"
)

func TestTheLastTwoReloadsAreKnown(t *testing.T) {
	t.Parallel()
	c := clock.NewFake(time.UnixMilli(1_700_000_000_250))
	h := New(c)
	h.Mark(Start)
	started := h.LastReload()
	if _, known := h.PreviousReload(); known {
		t.Error("a new node has a reload before its start")
	}

	c.Advance(time.Minute)
	h.Mark(Reload)
	if before, _ := h.PreviousReload(); !before.Equal(started) || !h.LastReload().Equal(started.Add(time.Minute)) {
		t.Errorf("started at %s, reloaded at %s and at %s", started, before, h.LastReload())
	}

	restarted := New(c)
	restarted.marks = h.marks
	restarted.Mark(Start)
	if before, _ := restarted.PreviousReload(); before.Unix() != h.LastReload().Unix() {
		t.Errorf("after a restart, the reload before was at %s", before)
	}
}
