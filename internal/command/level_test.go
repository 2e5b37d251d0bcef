package command

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"testing"

	"pogod/internal/tagged"
)

// released has a digest of the row of each released level.
var released = map[uint64]string{
	1: "87abf1a302bafbd1", 2: "fe54e8dcad89a8ae", 3: "a2b8e31123366fa0", 4: "982ec42c08a59283", 5: "0f6cdefb2d31ca6f",
	6: "326968e323d8d6a8",
}

// A member of a released version knows exactly its row, so an addition belongs to the newest level.
func TestReleasedLevelsNeverChange(t *testing.T) {
	t.Parallel()
	for level, want := range released {
		f := levels[level-1]
		row := fmt.Sprint(f.Commands, f.Causes, f.Options, f.Rules, f.Definitions, f.QueueSettings, f.ScheduleSettings,
			f.PeerFrames, f.HubPackets, f.HubFields)
		if got := fmt.Sprintf("%.8x", sha256.Sum256([]byte(row))); got != want {
			t.Errorf("level %d has changed, to %s: %s", level, got, row)
		}
	}
}

func TestEveryCommandCauseAndOptionHasALevel(t *testing.T) {
	t.Parallel()
	all := At(MaxLevel())
	for op := range names {
		if _, ok := all.Commands[op]; !ok {
			t.Errorf("command %d has no level", op)
		}
	}
	if all.Causes != span(0, uint(lastCause)) {
		t.Errorf("the causes %b have a level, and the last is %d", all.Causes, lastCause)
	}
	for tag := range uint64(64) {
		_, err := DecodeOptions(tagged.Uint(nil, tag, 1))
		if known := !errors.Is(err, ErrUnknown); known != all.Options.Has(tag) {
			t.Errorf("option %d is known: %v, and has a level: %v", tag, known, !known)
		}
	}
}

func TestALevelHoldsBackWhatItLacks(t *testing.T) {
	t.Parallel()
	tags := (&Options{Tags: []string{"t"}}).Encode()
	for name, c := range map[string]struct {
		command Command
		lacks   func(f *Features)
	}{
		"a command": {Command{Op: Pause, Queue: "q"}, func(f *Features) { delete(f.Commands, Pause) }},
		"a field":   {Command{Op: Push, Queue: "q", Delay: 1}, func(f *Features) { f.Commands[Push] &^= bits(tagDelay) }},
		"an option": {Command{Op: Push, Queue: "q", Options: tags}, func(f *Features) { f.Options &^= bits(10) }},
		"a cause":   {Command{Op: Release, Cause: Crashed}, func(f *Features) { f.Causes &^= bits(int(Crashed)) }},
	} {
		older := *At(1)
		older.Commands = maps.Clone(older.Commands)
		c.lacks(&older)

		plain, err1 := (&Command{Op: Push, Queue: "q", Options: (&Options{UniqueKey: "k"}).Encode()}).Append(nil)
		both, err2 := c.command.Append(plain)
		if err := errors.Join(err1, err2); err != nil {
			t.Fatal(err)
		}
		if !older.Allow(plain) || older.Allow(both) || !At(1).Allow(both) {
			t.Errorf("%s: without it %v, with it %v, at its level %v",
				name, older.Allow(plain), older.Allow(both), At(1).Allow(both))
		}
	}
}

// A row whose push lost its key on the way to an older member would be pushed twice.
func TestOutboxesNeedLevel3(t *testing.T) {
	t.Parallel()
	all := []Command{rowPush, {Op: SweepOutbox}, {Op: ForgetReceipts}, {Op: RemoveOutbox}}
	for level := uint64(1); level <= MaxLevel(); level++ {
		f, want := At(level), level >= 3
		for _, c := range all {
			if f.Allow(encode(t, &c)) != want {
				t.Errorf("level %d allows %s: %v", level, opNames[c.Op], !want)
			}
		}
	}
}

func TestPausesByNameAndReplacingPushesNeedLevel7(t *testing.T) {
	t.Parallel()
	step := Command{Op: KeepStep, Pushes: encode(t, &controlling[2])}
	for _, c := range append([]Command{step}, controlling...) {
		if encoded := encode(t, &c); At(6).Allow(encoded) || !At(7).Allow(encoded) {
			t.Errorf("level 6 allows %s, or level 7 does not", opNames[c.Op])
		}
	}
}

func TestALevelHasAllOfTheLowerOnes(t *testing.T) {
	t.Parallel()
	all := accumulate([]Features{
		{Commands: map[Op]Set{Push: bits(1)}, Options: bits(1)},
		{Commands: map[Op]Set{Push: bits(2), Ack: 0}, Options: bits(2), Rules: bits(FormatMarked)},
	})
	first, second := all[0], all[1]
	if len(first.Commands) != 1 || first.Commands[Push] != bits(1) || first.Follows(FormatMarked) {
		t.Errorf("%+v", first)
	}
	if len(second.Commands) != 2 || second.Commands[Push] != bits(1, 2) || second.Options != bits(1, 2) ||
		!second.Follows(FormatMarked) {
		t.Errorf("%+v", second)
	}
}
