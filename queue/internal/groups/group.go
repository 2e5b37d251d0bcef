package groups

import (
	"encoding/binary"
	"fmt"

	"pogod/internal/tagged"
	"pogod/queue/internal/rate"
)

// Group is what a queue knows of the jobs with one option Group. Only its Set changes it.
type Group struct {
	name      string
	ready     uint64
	reserved  uint64
	parked    uint64     // delayed jobs that keep their places
	turn      uint64     // the lowest goes first
	meter     rate.Meter // of Limits.Rate
	heldUntil int64      // steady time

	// As of when it was last stored.
	offered uint64 // how many of its jobs may be reserved, at least
	line    string // its key in linesBucket; "": only the end of one of its jobs can let it go on

	number    uint64
	isTouched bool // it is in Set.touched
}

// fields has the tags of a stored group. Append-only.
func (g *Group) fields() tagged.Fields {
	pace, started := g.meter.Stored()
	return tagged.Fields{
		1: &g.name, 2: &g.ready, 3: &g.reserved, 4: &g.parked, 5: &g.turn, 6: pace, 7: &g.heldUntil,
		8: &g.offered, 9: &g.line, 10: started,
	}
}

func (g *Group) encode() []byte {
	return g.fields().Append(make([]byte, 0, 64+len(g.name)+len(g.line)))
}

func decodeGroup(key, value []byte) (*Group, error) {
	g := &Group{number: binary.BigEndian.Uint64(key)}
	if err := g.fields().Decode(value); err != nil {
		return nil, fmt.Errorf("a stored group: %w", err)
	}
	return g, nil
}

func (g *Group) jobKey(readyKey []byte) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(readyKey)), g.number), readyKey...)
}

func (g *Group) empty() bool { return g.ready+g.reserved+g.parked == 0 }

// room is how many more of its jobs may be reserved at a time. An ordered group also waits for a head that is delayed.
func (g *Group) room(l *Limits) uint64 {
	if l.ordered() {
		return rate.Room(1, g.reserved+g.parked)
	}
	return rate.Room(l.Concurrency, g.reserved)
}
