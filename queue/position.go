package queue

import (
	"cmp"
	"encoding/binary"
	"fmt"

	"pogod/internal/command"
)

// Position is where a job stands among those of its state, and where a page of them ended. Zero is both the beginning
// and the end.
type Position struct{ Place, Seq uint64 }

// rankShift is the bit position of a ready job's rank in a Position. It is above the rest of its key's place.
const rankShift = 59

// String returns the cursor that clients are given.
func (p Position) String() string { return fmt.Sprintf("%d-%d", p.Place, p.Seq) }

// Compare orders two positions.
func (p Position) Compare(other Position) int {
	return cmp.Or(cmp.Compare(p.Place, other.Place), cmp.Compare(p.Seq, other.Seq))
}

// ParsePosition reads what String returned; ok is false for anything else.
func ParsePosition(cursor string) (p Position, ok bool) {
	id, ok := command.ParseJobID(cursor) // it has the same form
	return Position{uint64(id.Millis), id.Seq}, ok
}

// Position returns where the job stands.
func (r Record) Position() Position {
	switch r.State {
	case IsReserved:
		return Position{Place: r.Lease}
	case IsReady:
		return Position{uint64(r.key[0])<<rankShift | binary.BigEndian.Uint64(r.key[1:]), r.ID.Seq}
	}
	return Position{r.Place(), r.ID.Seq}
}

// Key returns the Walker.Key of a job at this position.
func (p Position) Key(state JobState) []byte {
	if state == IsReady {
		return recordKey(state, byte(p.Place>>rankShift), p.Place&(1<<rankShift-1), p.Seq)
	}
	return recordKey(state, 0, p.Place, p.Seq)
}
