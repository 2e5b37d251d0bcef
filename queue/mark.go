package queue

import (
	"fmt"

	"pogod/internal/command"
)

// Mark is a moment in the state's history, the same on every node.
type Mark struct {
	Counter uint64 // the state's counter
	Time    int64  // cluster time, unix milliseconds
}

// String returns the form that clients are given.
func (m Mark) String() string { return fmt.Sprintf("%d-%d", m.Time, m.Counter) }

// ParseMark reads what String returned; ok is false for anything else.
func ParseMark(text string) (m Mark, ok bool) {
	id, ok := command.ParseJobID(text) // it has the same form
	return Mark{id.Seq, id.Millis}, ok
}

// CoversPlace reports whether a job and its place among those of its state are no later than the mark.
func (m Mark) CoversPlace(r Record) bool {
	switch {
	case r.State == IsReserved:
		return r.Lease <= m.Counter
	case r.State.Ended():
		return r.Place() <= m.Counter
	case r.State == IsReady && r.Place() > m.Counter:
		return false
	}
	return r.ID.Seq <= m.Counter
}

// Covers reports whether a job has been in its state since the mark, or longer. readBy is a cluster time that is not
// before the state from which the job was read.
func (m Mark) Covers(r Record, readBy int64) bool {
	if covers := m.CoversPlace(r); !covers || r.State == IsReserved || r.State.Ended() {
		return covers
	}

	// The place of a delayed job is a time to come, and an interrupted job returns to its old place.
	var ended int64
	if n := len(r.History); n > 0 {
		ended = r.History[n-1].EndedAt
	}
	setBack := ended > readBy // cluster time was, after that attempt
	return ended <= m.Time || setBack
}
