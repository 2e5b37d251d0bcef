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
	restarted.marks.all = h.marks.all
	restarted.Mark(Start)
	if before, _ := restarted.PreviousReload(); before.Unix() != h.LastReload().Unix() {
		t.Errorf("after a restart, the reload before was at %s", before)
	}
}

func TestAReloadIsDatedFromWhenTheLastEntryWasApplied(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.jobs(1, "mail", "Send")
	n.clock.Advance(900 * time.Millisecond)
	n.Collect()
	n.clock.Advance(50 * time.Millisecond)

	n.Mark(Reload)
	if got, want := n.LastReload(), n.clock.Now(); !got.Equal(want) {
		t.Errorf("a reload at %s is dated %s", want, got)
	}
}

func TestAReloadIsLaterThanEveryEntryBeforeIt(t *testing.T) {
	t.Parallel()
	for _, ahead := range []time.Duration{0, time.Hour, -time.Hour} {
		n := newNode()
		n.ahead = ahead
		n.jobs(1, "mail", "Send")

		n.Mark(Reload)
		if after := n.LastReload().Sub(noon.Add(ahead)); after != time.Millisecond {
			t.Errorf("with cluster time ahead by %s, the reload is dated %s after the entry", ahead, after)
		}
	}
}

func TestAStartIsDatedAgainWhenTheNodeHasCaughtUp(t *testing.T) {
	t.Parallel()
	for name, beforeTheStart := range map[string]func(*node){
		"its clock is ahead": func(n *node) { n.ahead = -time.Hour },
		"it applies an old entry": func(n *node) {
			n.ahead = -time.Hour
			n.jobs(1, "mail", "Send")
			n.Collect()
			n.ahead = 0
		},
	} {
		n := newNode()
		beforeTheStart(n)
		n.Mark(Start)
		want := noon.Add(n.ahead)

		for range 2 {
			n.clock.Advance(time.Minute)
			n.jobs(1, "mail", "Send")
			n.Sample(nil)
			if got := n.LastReload(); !got.Equal(want) || n.marks.all[0].At != want.Unix() {
				t.Errorf("%s: a start at %s is dated %s, with the marks %v", name, want, got, n.marks.all)
			}
			n.ahead += time.Minute // a later leap of cluster time does not move the start
		}
	}
}

func TestAStartIsNotDatedBeforeAnOutage(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.Mark(Start)
	n.clock.Advance(time.Hour)
	n.Collect()

	n.ahead = -time.Hour // cluster time has stood still
	n.jobs(1, "mail", "Send")
	n.Sample(nil)
	if got := n.LastReload(); !got.Equal(noon) {
		t.Errorf("a start at %s is dated %s", noon, got)
	}
}

func TestAReloadIsDatedAgainWhenTheNodeHasCaughtUp(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.ahead = -time.Hour
	n.jobs(1, "mail", "Send")
	n.Mark(Start)
	n.Mark(Reload)

	n.ahead = 0
	n.jobs(1, "mail", "Send")
	n.Sample(nil)
	if got := n.LastReload(); !got.Equal(noon) {
		t.Errorf("a reload at %s is dated %s", noon, got)
	}
	if got, _ := n.PreviousReload(); !got.Equal(noon) || n.marks.all[0].At != noon.Unix() {
		t.Errorf("the start before it is dated %s, with the marks %v", got, n.marks.all)
	}
}
