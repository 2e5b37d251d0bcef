package timeline

import (
	"testing"

	"pogod/internal/command"
)

func TestALeapMovesOnlyWhatBeganInItsLag(t *testing.T) {
	t.Parallel()
	var tl Timeline
	tl.Leap(5, 1000)
	tl.BeginEntry(command.MayLag, 1, 10, 0)
	tl.BeginEntry(command.NoLag, 1, 20, 700)
	tl.EndEntry(command.NoLag)
	if !tl.TakeUnstored() || tl.TakeUnstored() || tl.Lags() {
		t.Errorf("%+v", tl)
	}

	var loaded Timeline
	if err := loaded.DecodeLeaps(tl.EncodeLeaps()); err != nil {
		t.Fatal(err)
	}
	for counter, want := range map[uint64]int64{5: 0, 10: 0, 11: 700, 20: 700, 21: 0} {
		if got := loaded.Shift(counter); got != want {
			t.Errorf("what began at %d moves by %d ms, want %d", counter, got, want)
		}
	}
}

func TestMergedLeapsMakeNothingEarly(t *testing.T) {
	t.Parallel()
	var tl Timeline
	const lags = maxLeaps + 10
	for counter := range uint64(lags) {
		tl.BeginEntry(command.MayLag, 1, counter, 0)
		tl.Leap(counter+1, 100)
		tl.EndEntry(command.NoLag)
	}
	for counter := range uint64(lags) {
		if got := tl.Shift(counter + 1); got < 100 || len(tl.leaps) != maxLeaps {
			t.Fatalf("what began at %d moves by %d ms, with %d leaps", counter+1, got, len(tl.leaps))
		}
	}
}

func TestSteadyTimeDoesNotJump(t *testing.T) {
	t.Parallel()
	var tl Timeline
	before := tl.Steady(5000)
	if tl.Move(-2000); tl.Steady(3000) != before || tl.ClusterTime(before) != 3000 || tl.ClusterTime(0) != 0 {
		t.Errorf("%+v", tl)
	}
}
