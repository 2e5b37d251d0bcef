package answers

import (
	"pogod/internal/numbered"
	"pogod/storage"
)

// line has records in the order in which they were kept. Stored under their random ids, each would cost a page.
type line struct {
	blocks blocks
	slots  map[numbered.Client]slot
	bytes  int    // of all records
	next   uint64 // the place of the next record

	// completeFrom is a time on the table's clock. A call that was first sent since then, and is not here, has had no
	// effect.
	completeFrom int64
}

// slot is what a line knows of a record without reading it.
type slot struct{ place, number uint64 }

func newLine(bucket string) line {
	return line{
		blocks: blocks{bucket: []byte(bucket), inUse: map[uint64]*block{}},
		slots:  map[numbered.Client]slot{},
	}
}

func (l *line) load(tx *storage.Tx) error {
	return l.blocks.load(tx, func(place uint64, value []byte) error {
		r, err := decodeRecord(value)
		l.slots[r.client] = slot{place, r.number}
		l.bytes += len(value)
		return err
	})
}

func (l *line) lackBefore(clock int64) { l.completeFrom = max(l.completeFrom, clock) }

// find returns the record of a client, or the zero record.
func (l *line) find(tx *storage.Tx, client numbered.Client) (record, error) {
	s, has := l.slots[client]
	if !has {
		return record{}, nil
	}

	value, err := l.blocks.get(tx, s.place)
	if err != nil {
		return record{}, err
	}
	return decodeRecord(value)
}

func (l *line) add(tx *storage.Tx, r *record) error {
	value := r.encode()
	place := l.next

	l.next++
	l.slots[r.client] = slot{place, r.number}
	l.bytes += len(value)
	return l.blocks.add(tx, place, value)
}

func (l *line) remove(tx *storage.Tx, client numbered.Client) error {
	s, has := l.slots[client]
	if !has {
		return nil
	}

	size, err := l.blocks.remove(tx, s.place)
	delete(l.slots, client)
	l.bytes -= size
	return err
}

func (l *line) dropOldest(tx *storage.Tx) error {
	value, err := l.blocks.first(tx)
	if err != nil {
		return err
	}
	r, err := decodeRecord(value)
	if err != nil {
		return err
	}

	l.lackBefore(r.at + inTransit)
	return l.remove(tx, r.client)
}
