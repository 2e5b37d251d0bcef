package traffic

import (
	"errors"
	"sync"
	"time"

	"pogod/internal/tagged"
)

// Counter counts the pages of a front until they are sent to its node. The zero value is ready, and it is safe for
// concurrent use.
type Counter struct {
	mu      sync.Mutex // guards the rest
	tallies []*tally   // one for each generation: more than one only around a reload
	failed  uint64
}

type tally struct {
	generation uint64
	table      Table
	errors     Errors
}

// Count counts a page that a generation of PHP hosts has answered, or should have. 0 is the current generation.
func (c *Counter) Count(p *Page, generation uint64, took time.Duration) {
	route, failed := p.route(), p.failed()
	var message string
	if failed {
		message = messageOf(p.Error)
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	t := c.tallyOf(generation)
	t.table.of(route).add(took, failed)
	if failed {
		c.failed++
		t.errors.Add(Error{At: time.Now(), Route: route, Status: p.Status, Message: message})
	}
}

func (c *Counter) tallyOf(generation uint64) *tally {
	for _, t := range c.tallies {
		if t.generation == generation {
			return t
		}
	}
	t := &tally{generation: generation}
	c.tallies = append(c.tallies, t)
	return t
}

// Failed returns how many pages have ever failed.
func (c *Counter) Failed() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.failed
}

// Take returns what was counted since its last call, as encoded Tallies.
func (c *Counter) Take() (encoded [][]byte) {
	c.mu.Lock()
	taken := c.tallies
	c.tallies = nil
	c.mu.Unlock()

	for _, t := range taken {
		packed := packedTally{t.generation, string(t.table.Pack()), t.errors.Pack()}
		encoded = append(encoded, packed.fields().Append(nil))
	}
	return encoded
}

// Tally is what a front has counted for one generation in about a second.
type Tally struct {
	Generation uint64
	Table      Packed
	Errors     Errors // dated by the front's clock
}

type packedTally struct {
	generation    uint64
	table, errors string
}

// The tags are append-only.
func (t *packedTally) fields() tagged.Fields {
	return tagged.Fields{1: &t.generation, 2: &t.table, 3: &t.errors}
}

// DecodeTally reads one result of Take. It fails with tagged.ErrMalformed.
func DecodeTally(encoded []byte) (Tally, error) {
	var packed packedTally
	if err := packed.fields().Decode(encoded); err != nil {
		return Tally{}, err
	}

	all, err := UnpackErrors(packed.errors)
	t := Tally{packed.generation, Packed(packed.table), all}
	return t, errors.Join(err, t.Table.Check())
}
