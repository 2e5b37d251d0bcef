//go:build !race

package raftfsm_test

import (
	"bytes"
	"cmp"
	"testing"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/raftfsm"
)

// FuzzApply changes the bytes of generated logs, of each level. Whatever a leader would let into the log stops no
// replica, and the twins agree on it.
func FuzzApply(f *testing.F) {
	for seed := range seedsOf(2) {
		f.Add(encodeSteps(fuzzSeed(f, seed)))
	}

	f.Fuzz(func(t *testing.T, encoded []byte) {
		w := newTwins(t)
		defer w.close()

		var log []step
		for _, s := range decodeSteps(encoded) {
			s.level = w.steady.fsm.Level()
			if !admit(&s) {
				continue
			}
			found := w.take(&s)
			log = append(log, s)
			if found != nil {
				t.Fatalf("%s\n%s", describeSteps(log), found)
			}
		}
	})
}

// fuzzSeed is a short log, because the fuzzer is slow with long inputs.
func fuzzSeed(t testing.TB, seed uint64) []step {
	p := newPlan(seed)
	p.entries = p.entries[:30]
	return generate(t, p).log
}

func TestTheSeedsOfFuzzApplyArriveWholeAtEachLevel(t *testing.T) {
	t.Parallel()
	reached := map[uint64]bool{}
	for seed := range seedsOf(1) {
		log := fuzzSeed(t, seed)
		decoded := decodeSteps(encodeSteps(log))
		if len(decoded) != len(log) {
			t.Fatalf("seed %d: %d steps of %d arrive", seed, len(decoded), len(log))
		}

		for i, s := range decoded {
			s.level = log[i].level
			reached[s.level] = true
			if !admit(&s) || !bytes.Equal(command.AppendEntry(nil, s.entry()), command.AppendEntry(nil, log[i].entry())) {
				t.Errorf("seed %d: step %d is refused or changed", seed, i)
			}
		}
	}
	if uint64(len(reached)) != command.MaxLevel() {
		t.Error("they reach the levels", reached)
	}
}

// fields has no checksums, which nearly every change would break.
func (s *step) fields() tagged.Fields {
	return tagged.Fields{
		1: &s.restores, 2: &s.luck, 3: &s.term, 4: &s.time, 5: (*uint8)(&s.lag), 6: &s.leader,
		7: &s.batch.Session, 8: &s.batch.Number, 9: &s.batch.Watermark, 10: &s.batch.Commands,
	}
}

func encodeSteps(log []step) (encoded []byte) {
	for _, s := range log {
		encoded = tagged.Item(encoded, s.fields().Append(nil))
	}
	return encoded
}

// decodeSteps leaves out what it cannot read.
func decodeSteps(encoded []byte) (log []step) {
	_ = tagged.Each(encoded, func(item []byte) error {
		var s step
		if s.fields().Decode(item) == nil {
			log = append(log, s)
		}
		return nil
	})
	return log
}

// lastTime is later than any clock that a leader believes, in unix milliseconds.
const lastTime = 1 << 48

// admit reports whether a leader could write a step at its level. It gives changed definitions their hash.
func admit(s *step) bool {
	f := command.At(s.level)
	if s.time < 0 || s.time > lastTime || s.lag > command.EndsLag {
		return false
	}
	if s.lag != command.NoLag && !f.Follows(command.LagsNoted) {
		return false
	}
	if _, err := command.CheckBatch(command.AppendBatch(nil, s.batch)); err != nil || !f.Allow(s.batch.Commands) {
		return false
	}

	rest := s.leader
	s.leader = nil
	for len(rest) > 0 {
		var c command.Command
		var err error
		rest, err = c.Decode(rest)
		if err != nil || !admitOwn(&c, f) {
			return false
		}
		s.leader = append(s.leader, encodeWithin(c, f)...)
	}
	return true
}

// admitOwn is admit for one command of the leader's own.
func admitOwn(c *command.Command, f *command.Features) bool {
	switch c.Op {
	case command.SetLevel:
		return c.Number <= command.MaxLevel()
	case command.SetTime:
		return c.Time <= lastTime
	case command.Define:
		d, err := queue.DecodeDefinitions(c.Definitions)
		d = raftfsm.DefinitionsWithin(d, f)
		c.Definitions, c.Hash = d.Encode()
		return cmp.Or(err, queue.CheckDefinitions(c.Definitions, c.Hash), cron.Check(d.Schedules)) == nil
	}
	return c.Op < command.Push
}
