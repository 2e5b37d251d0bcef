// Package timeline remembers how cluster time has jumped, so that durations keep their length. It owns no bucket: its
// fields are stored with the state's settings.
//
// Steady time does not jump when cluster time is set. Rates, holds and pauses run on it, because they say how long.
//
// Cluster time may also lag while the clocks of a majority do not agree, and it leaps when they do. A delay or an
// expiry that began during the lag must move with that leap, or it would end early. One that began before the lag must
// not. There may be millions of them, so a leap rewrites nothing. The timeline has the values of the state's counter
// between which the lag lasted. When the stored time of a job in such a range comes, the job is stored again with a
// later time.
package timeline

import (
	"slices"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// maxLeaps is how many leaps are kept apart. Beyond that the two oldest become one, which can only make a job late.
const maxLeaps = 64

// Timeline has the jumps since the state began. Times are in milliseconds.
type Timeline struct {
	moved int64  // the sum of all Moves
	from  uint64 // the first value of the counter in the present lag; 0: time does not lag
	term  uint64 // of the last entry in the present lag
	leaps []leap // oldest first

	isUnstored bool
}

// leap moves what began while the counter was in a range.
type leap struct {
	from, to uint64
	millis   int64
}

// Move is called when cluster time is set forward or back.
func (t *Timeline) Move(millis int64) { t.moved, t.isUnstored = t.moved+millis, true }

// Moved returns how far cluster time is ahead of steady time.
func (t *Timeline) Moved() int64 { return t.moved }

// Steady converts cluster time to steady time.
func (t *Timeline) Steady(now int64) int64 { return now - t.moved }

// ClusterTime undoes Steady. 0 stays 0.
func (t *Timeline) ClusterTime(steady int64) int64 {
	if steady == 0 {
		return 0
	}
	return steady + t.moved
}

// BeginEntry takes the lag of an entry, before its commands. gained is how far its time is past the last entry's.
func (t *Timeline) BeginEntry(lag command.Lag, term, counter uint64, gained int64) {
	if lag == command.NoLag || term != t.term {
		// Nobody has measured how much of the gain is time that has passed. To be never early, none of it is.
		t.Leap(counter, gained)
	}
	if lag == command.NoLag || (t.from > 0 && term == t.term) {
		return
	}

	if t.from == 0 {
		t.from = counter + 1
	}
	t.term, t.isUnstored = term, true
}

// EndEntry takes the lag of an entry, after its commands.
func (t *Timeline) EndEntry(lag command.Lag) {
	if t.from > 0 && lag != command.MayLag {
		t.from, t.term = 0, 0
		t.isUnstored = true
	}
}

// Leap is called when cluster time is set forward. That moves what began in the present lag, up to this counter.
func (t *Timeline) Leap(counter uint64, millis int64) {
	if millis <= 0 || !t.LagsSince(counter) {
		return
	}

	t.leaps, t.isUnstored = append(t.leaps, leap{t.from, counter, millis}), true
	if len(t.leaps) > maxLeaps {
		t.leaps[1].from = t.leaps[0].from
		t.leaps[1].millis += t.leaps[0].millis
		t.leaps = slices.Delete(t.leaps, 0, 1)
	}
}

// Lags reports whether cluster time lags now.
func (t *Timeline) Lags() bool { return t.from > 0 }

// LagsSince reports whether a value of the counter is from the present lag.
func (t *Timeline) LagsSince(counter uint64) bool { return t.from > 0 && counter >= t.from }

// HasLeapt reports whether Shift may be other than 0.
func (t *Timeline) HasLeapt() bool { return len(t.leaps) > 0 }

// Shift returns by how much the leaps have moved something that began at a value of the counter.
func (t *Timeline) Shift(counter uint64) (millis int64) {
	for _, leap := range t.leaps {
		if leap.from <= counter && counter <= leap.to {
			millis += leap.millis
		}
	}
	return millis
}

// TakeUnstored reports whether the timeline has changed since the last call.
func (t *Timeline) TakeUnstored() (was bool) {
	was, t.isUnstored = t.isUnstored, false
	return was
}

// Stored points to the numbers that the state's settings have of the timeline, beside its leaps.
func (t *Timeline) Stored() (moved *int64, lagFrom, lagTerm *uint64) {
	return &t.moved, &t.from, &t.term
}

// EncodeLeaps returns their stored form.
func (t *Timeline) EncodeLeaps() (b []byte) {
	for _, leap := range t.leaps {
		b = tagged.Item(b, leap.fields().Append(nil))
	}
	return b
}

// DecodeLeaps reads what EncodeLeaps returned.
func (t *Timeline) DecodeLeaps(b []byte) error {
	return tagged.Each(b, func(item []byte) error {
		t.leaps = append(t.leaps, leap{})
		return t.leaps[len(t.leaps)-1].fields().Decode(item)
	})
}

// fields has the tags of a stored leap. Append-only.
func (l *leap) fields() tagged.Fields { return tagged.Fields{1: &l.from, 2: &l.to, 3: &l.millis} }
