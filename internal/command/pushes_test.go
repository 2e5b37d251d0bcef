package command

import (
	"bytes"
	"errors"
	"maps"
	"reflect"
	"slices"
	"testing"

	"pogod/internal/tagged"
)

// stepWith encodes a KeepStep without the checks of Append.
func stepWith(pushes []byte) []byte {
	return tagged.Item([]byte{byte(KeepStep)}, tagged.Bytes(nil, tagPushes, pushes))
}

func pushOfMany(jobs int) *Command {
	return &Command{Op: PushMany, Queue: "q", Items: bytes.Repeat(tagged.Item(nil, "j"), jobs)}
}

type refusedPushes struct {
	pushes []byte
	want   error
}

// badPushes are those that no step may carry, with the error for each.
func badPushes(t testing.TB) map[string]refusedPushes {
	t.Helper()
	one := encode(t, &Command{Op: Push, Queue: "q"})
	pushWith := func(fields []byte) []byte { return tagged.Item([]byte{byte(Push)}, fields) }
	return map[string]refusedPushes{
		"a step in a step":        {stepWith(one), ErrMalformed},
		"pushes in a push":        {pushWith(tagged.Bytes(nil, tagPushes, one)), ErrUnknown},
		"an ack after a push":     {slices.Concat(one, encode(t, &Command{Op: Ack})), ErrMalformed},
		"a command of the leader": {encode(t, &Command{Op: Tick}), ErrMalformed},
		"an unknown command":      {[]byte{200, 0}, ErrMalformed},
		"half a push":             {one[:len(one)-1], ErrMalformed},
		"an unknown option":       {pushWith(tagged.Bytes(nil, tagOptions, tagged.Uint(nil, 60, 1))), ErrUnknown},
		"a negative delay":        {pushWith(tagged.Uint(nil, tagDelay, 1<<63)), ErrMalformed},
		"too many pushes":         {bytes.Repeat(one, MaxRecords+1), ErrMalformed},
		"too many empty pushes":   {bytes.Repeat(encode(t, pushOfMany(0)), MaxRecords+1), ErrMalformed},
		"too many jobs":           {slices.Concat(encode(t, pushOfMany(MaxRecords)), one), ErrMalformed},
	}
}

// The state machine decodes the pushes again, and an error there would stop every node.
func TestBadPushesOfAStepNeverReachTheLog(t *testing.T) {
	t.Parallel()
	for name, c := range badPushes(t) {
		written, appended := (&Command{Op: KeepStep, Pushes: c.pushes}).Append(nil)
		_, decoded := new(Command).Decode(stepWith(c.pushes))
		_, checked := CheckBatch(AppendBatch(nil, Batch{Session: 1, Number: 1, Commands: stepWith(c.pushes)}))
		refused := errors.Is(appended, c.want) && errors.Is(decoded, c.want) && errors.Is(checked, c.want)
		if !refused || len(written) > 0 {
			t.Errorf("%s: Append: %v; Decode: %v; CheckBatch: %v; want %v", name, appended, decoded, checked, c.want)
		}
	}
}

func TestThePushesOfAStepAreReadAndCounted(t *testing.T) {
	t.Parallel()
	tags := (&Options{Tags: []string{"a", "b"}}).Encode()
	want := []Command{{Op: Push, Queue: "mail", Payload: []byte("p"), Options: tags}, *pushOfMany(MaxRecords - 1)}
	step := Command{Op: KeepStep, Pushes: slices.Concat(encode(t, &want[0]), encode(t, &want[1]))}

	if got, err := DecodePushes(step.Pushes); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%d pushes, %v", len(got), err)
	}
	if got := step.FirstPush(); !reflect.DeepEqual(got, &want[0]) {
		t.Errorf("the first is %+v", got)
	}
	if got, want := step.Records(), 1+MaxRecords+2; got != want {
		t.Errorf("%d records, want %d: the step, its jobs and their tags", got, want)
	}
	if plain := (&Command{Op: KeepStep}); plain.Records() != 1 || plain.FirstPush() != nil {
		t.Errorf("a step without pushes has %d records, and the push %+v", plain.Records(), plain.FirstPush())
	}
}

func TestALevelHoldsBackWhatItLacksInThePushesOfAStep(t *testing.T) {
	t.Parallel()
	plain := encode(t, &Command{Op: Push, Queue: "q"})
	for name, c := range map[string]struct {
		push  *Command
		lacks func(f *Features)
	}{
		"a command": {pushOfMany(2), func(f *Features) { delete(f.Commands, PushMany) }},
		"a field":   {&Command{Op: Push, Delay: 1}, func(f *Features) { f.Commands[Push] &^= bits(tagDelay) }},
		"an option": {
			&Command{Op: Push, Options: (&Options{Group: "g"}).Encode()},
			func(f *Features) { f.Options &^= bits(optionGroup) },
		},
	} {
		older := *At(3)
		older.Commands = maps.Clone(older.Commands)
		c.lacks(&older)

		both := stepWith(slices.Concat(plain, encode(t, c.push)))
		if !older.Allow(stepWith(plain)) || older.Allow(both) || !At(3).Allow(both) {
			t.Errorf("%s: without it %v, with it %v, at its level %v",
				name, older.Allow(stepWith(plain)), older.Allow(both), At(3).Allow(both))
		}
	}
}

func TestStepsNeedLevel3(t *testing.T) {
	t.Parallel()
	for _, c := range []Command{
		{Op: KeepStep},
		{Op: Sleep},
		{Op: WaitFor},
		{Op: Signal},
		{Op: RetryFailed, FromStart: true},
		{Op: RetryMany, FromStart: true},
	} {
		if encoded := encode(t, &c); At(2).Allow(encoded) || !At(3).Allow(encoded) {
			t.Errorf("%s: at level 2: %v, at level 3: %v", opNames[c.Op], At(2).Allow(encoded), At(3).Allow(encoded))
		}
	}
}

func TestASleepAndAWaitEndTheirAttempts(t *testing.T) {
	t.Parallel()
	for op, want := range map[Op]uint64{Sleep: 1, WaitFor: 1, KeepStep: 0, Signal: 0} {
		batch := AppendBatch(nil, Batch{Session: 1, Number: 1, Commands: encode(t, &Command{Op: op, Queue: "q"})})
		if got := Ending(batch, "q"); got != want {
			t.Errorf("%s ends %d attempts, want %d", opNames[op], got, want)
		}
	}
}
