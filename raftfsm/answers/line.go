package answers

import (
	"encoding/binary"
	"fmt"

	"pogod/internal/numbered"
	"pogod/storage"
)

// line has records in the order in which they were kept. Stored under their random ids, each would cost a page.
type line struct {
	bucket []byte
	slots  map[numbered.Client]slot
	bytes  int // of all records

	first uint64 // no record has a lower place
	next  uint64 // the place of the next record

	// completeFrom is a time on the table's clock. A call that was first sent since then, and is not here, has had no
	// effect.
	completeFrom int64
}

// slot is where a record is stored.
type slot struct {
	place uint64
	bytes int
}

func newLine(bucket string) line {
	return line{bucket: []byte(bucket), slots: map[numbered.Client]slot{}}
}

func keyOf(place uint64) []byte { return binary.BigEndian.AppendUint64(make([]byte, 0, 8), place) }

func (l *line) load(tx *storage.Tx) error {
	return tx.Each(l.bucket, func(key, value []byte) error {
		r, err := decodeRecord(value)
		if err != nil {
			return err
		}
		if len(key) != 8 {
			return fmt.Errorf("%w: the place of an answer has %d bytes", storage.ErrCorrupt, len(key))
		}

		l.slots[r.client] = slot{binary.BigEndian.Uint64(key), len(value)}
		l.bytes += len(value)
		return nil
	})
}

func (l *line) lackBefore(clock int64) { l.completeFrom = max(l.completeFrom, clock) }

// find returns the record of a client, or the zero record.
func (l *line) find(tx *storage.Tx, client numbered.Client) (record, error) {
	s, has := l.slots[client]
	if !has {
		return record{}, nil
	}
	b, err := tx.Bucket(l.bucket)
	if err != nil {
		return record{}, err
	}

	value, err := b.Get(keyOf(s.place))
	if err != nil {
		return record{}, err
	}
	return decodeRecord(value)
}

func (l *line) add(tx *storage.Tx, r *record) error {
	b, err := tx.Bucket(l.bucket)
	if err != nil {
		return err
	}
	b.GrowsAtEnd()

	value := r.encode()
	s := slot{l.next, len(value)}
	l.next++
	l.slots[r.client] = s
	l.bytes += s.bytes
	return b.Put(keyOf(s.place), value)
}

func (l *line) remove(tx *storage.Tx, client numbered.Client) error {
	s, has := l.slots[client]
	if !has {
		return nil
	}
	b, err := tx.Bucket(l.bucket)
	if err != nil {
		return err
	}

	delete(l.slots, client)
	l.bytes -= s.bytes
	return b.Delete(keyOf(s.place))
}

func (l *line) dropOldest(tx *storage.Tx) error {
	b, err := tx.Bucket(l.bucket)
	if err != nil {
		return err
	}
	_, value, err := b.Cursor().Seek(keyOf(l.first)) // First would walk the pages that this transaction has emptied
	if err != nil {
		return err
	}
	r, err := decodeRecord(value)
	if err != nil {
		return err
	}

	l.first = l.slots[r.client].place + 1
	l.lackBefore(r.at + inTransit)
	return l.remove(tx, r.client)
}
