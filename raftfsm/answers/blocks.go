package answers

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"pogod/internal/tagged"
	"pogod/storage"
)

// placesPerBlock lets a block of common records fit a page of the data file. It is part of the format.
const placesPerBlock = 32

// block has the encoded records of neighbouring places; nil is a free place. Each is stored with its index plus 1 as
// its tag.
type block [placesPerBlock][]byte

// first returns the index of its first record, or -1.
func (b *block) first() int {
	return slices.IndexFunc(b[:], func(record []byte) bool { return record != nil })
}

func (b *block) encode() []byte {
	size := storage.SealSize
	for _, record := range b {
		size += len(record) + 4
	}

	p := make([]byte, 0, size)
	for i, record := range b {
		p = tagged.Bytes(p, uint64(i+1), record)
	}
	return p
}

// decodeBlock returns a block that points into p.
func decodeBlock(p []byte) (*block, error) {
	b := &block{}
	fields := tagged.Read(p)
	for tag := range fields.Tags() {
		if tag >= 1 && tag <= placesPerBlock {
			b[tag-1] = fields.Bytes()
		} else {
			fields.Unknown(tag)
		}
	}

	if err := fields.Err(); err != nil {
		return nil, fmt.Errorf("%w: a block of answers: %w", storage.ErrCorrupt, err)
	}
	return b, nil
}

// blocks stores records by their places. A block that is in use stays in memory until the next flush, so most calls
// cost no search in the data file.
type blocks struct {
	bucket  []byte
	numbers []uint64 // of those that have records, in order
	inUse   map[uint64]*block
}

func keyOf(number uint64) []byte { return binary.BigEndian.AppendUint64(make([]byte, 0, 8), number) }

// load calls each for all stored records.
func (s *blocks) load(tx *storage.Tx, each func(place uint64, record []byte) error) error {
	return tx.Each(s.bucket, func(key, value []byte) error {
		if len(key) != 8 {
			return fmt.Errorf("%w: the key of a block of answers has %d bytes", storage.ErrCorrupt, len(key))
		}
		number := binary.BigEndian.Uint64(key)
		s.numbers = append(s.numbers, number)

		b, err := decodeBlock(value)
		for i := uint64(0); i < placesPerBlock && err == nil; i++ {
			if b[i] != nil {
				err = each(number*placesPerBlock+i, b[i])
			}
		}
		return err
	})
}

func (s *blocks) use(tx *storage.Tx, number uint64) (*block, error) {
	if b := s.inUse[number]; b != nil {
		return b, nil
	}
	bucket, err := tx.Bucket(s.bucket)
	if err != nil {
		return nil, err
	}
	value, err := bucket.Get(keyOf(number))
	if err != nil {
		return nil, err
	}

	b, err := decodeBlock(bytes.Clone(value))
	if err == nil {
		s.inUse[number] = b
	}
	return b, err
}

func (s *blocks) get(tx *storage.Tx, place uint64) ([]byte, error) {
	b, err := s.use(tx, place/placesPerBlock)
	if err != nil {
		return nil, err
	}
	return b[place%placesPerBlock], nil
}

// first returns the record at the lowest place. There must be one.
func (s *blocks) first(tx *storage.Tx) ([]byte, error) {
	b, err := s.use(tx, s.numbers[0])
	if err != nil {
		return nil, err
	}
	return b[max(b.first(), 0)], nil
}

// add needs a place beyond all others.
func (s *blocks) add(tx *storage.Tx, place uint64, record []byte) error {
	number := place / placesPerBlock
	b, err := s.use(tx, number)
	if err != nil {
		return err
	}

	if b.first() < 0 {
		s.numbers = append(s.numbers, number)
	}
	b[place%placesPerBlock] = record
	return nil
}

// remove returns the size of the record that was at a place.
func (s *blocks) remove(tx *storage.Tx, place uint64) (size int, err error) {
	number := place / placesPerBlock
	b, err := s.use(tx, number)
	if err != nil {
		return 0, err
	}

	size = len(b[place%placesPerBlock])
	b[place%placesPerBlock] = nil
	if b.first() < 0 {
		i, _ := slices.BinarySearch(s.numbers, number)
		s.numbers = slices.Delete(s.numbers, i, i+1)
	}
	return size, nil
}

func (s *blocks) flush(tx *storage.Tx) error {
	if len(s.inUse) == 0 {
		return nil
	}
	bucket, err := tx.Bucket(s.bucket)
	if err != nil {
		return err
	}
	bucket.GrowsAtEnd()

	for _, number := range slices.Sorted(maps.Keys(s.inUse)) {
		if b := s.inUse[number]; b.first() < 0 {
			err = bucket.Delete(keyOf(number))
		} else {
			err = bucket.Put(keyOf(number), b.encode())
		}
		if err != nil {
			return err
		}
	}
	clear(s.inUse)
	return nil
}
