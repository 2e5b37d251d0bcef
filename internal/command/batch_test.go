package command

import (
	"bytes"
	"errors"
	"testing"
)

// ofNode are the commands that a node's batch may have, encoded.
func ofNode(t testing.TB) (b []byte) {
	t.Helper()
	for _, c := range full {
		if c.Op >= Push {
			b = append(b, encode(t, &c)...)
		}
	}
	return b
}

func TestCheckBatchRefusesEveryFlippedBit(t *testing.T) {
	t.Parallel()
	good := AppendBatch(nil, Batch{Session: 300, Number: 2, Watermark: 1, Commands: ofNode(t)})
	b, err := CheckBatch(good)
	if err != nil || !At(MaxLevel()).Allow(b.Commands) || b.Session != 300 || b.Number != 2 {
		t.Fatalf("%+v, %v", b, err)
	}
	for i := range good {
		for bit := range 8 {
			p := bytes.Clone(good)
			p[i] ^= 1 << bit
			if _, err := CheckBatch(p); !errors.Is(err, ErrDamaged) {
				t.Errorf("bit %d of byte %d changed: %v", bit, i, err)
			}
		}
	}
}

// What was never good is told from what was damaged: to send that again helps.
func TestCheckBatchRefusesWhatNodesWouldStopAt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		commands []byte
		want     error
	}{
		"an unknown command":        {append(ofNode(t), 200, 0), ErrUnknown},
		"an unknown field":          {[]byte{byte(Tick) + 12, 2, 31 << 1, 1}, ErrUnknown},
		"half a command":            {ofNode(t)[:len(ofNode(t))-1], ErrMalformed},
		"a command of the leader":   {encode(t, &full[1]), ErrMalformed},
		"more than the log takes":   {make([]byte, maxBatch), ErrTooLarge},
		"a cause that is not known": {[]byte{byte(Release), 2, tagCause << 1, byte(lastCause) + 1}, ErrMalformed},
	} {
		_, err := CheckBatch(AppendBatch(nil, Batch{Session: 1, Number: 1, Commands: c.commands}))
		if !errors.Is(err, c.want) || errors.Is(err, ErrDamaged) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := CheckBatch(nil); !errors.Is(err, ErrMalformed) {
		t.Error("nothing:", err)
	}
}

// The largest command travels alone, and fits.
func TestTheLargestBatch(t *testing.T) {
	t.Parallel()
	c := Command{Op: Push, Payload: make([]byte, MaxCommand-5)}
	if _, err := CheckBatch(AppendBatch(nil,
		Batch{Session: 1 << 63, Number: 1 << 63, Watermark: 1 << 62, Commands: encode(t, &c)})); err != nil {
		t.Error(err)
	}
}

func TestCheckBatchAllocatesNothing(t *testing.T) {
	var plain []byte
	for _, c := range full {
		c.Options, c.Pushes = nil, nil // these are checked by decoding them
		if c.Op >= Push {
			plain = append(plain, encode(t, &c)...)
		}
	}
	p := AppendBatch(nil, Batch{Session: 300, Number: 2, Watermark: 1, Commands: plain})
	if n := testing.AllocsPerRun(100, func() {
		if _, err := CheckBatch(p); err != nil {
			t.Fatal(err)
		}
	}); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func BenchmarkCheckBatch(b *testing.B) {
	var commands []byte
	for range 64 {
		commands = append(commands, encode(b, &Command{Op: Push, Queue: "default", Payload: make([]byte, 256)})...)
	}
	p := AppendBatch(nil, Batch{Session: 300, Number: 2, Watermark: 1, Commands: commands})
	b.SetBytes(int64(len(p)))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := CheckBatch(p); err != nil {
			b.Fatal(err)
		}
	}
}
