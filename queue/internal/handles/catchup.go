package handles

import (
	"bytes"
	"encoding/binary"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Begin starts to keep the index. Ticks add the jobs that exist by now.
func (x *Index) Begin(queues Queues) {
	x.isKept = true
	x.isUnstored = true
	x.listFrom(queues, 0, nil)
}

// DropQueue is for a queue that is about to be removed, with all its completed jobs at once.
func (x *Index) DropQueue(tx *storage.Tx, queues Queues, queue uint32) error {
	if !x.isKept {
		return nil
	}
	entry, err := firstIn(tx, queues, queue, nil)
	if entry != nil {
		x.unswept = "\x00"
		x.isUnstored = true
	}
	return err
}

// WantsTick reports whether CatchUp has something to do.
func (x *Index) WantsTick() bool { return x.unlisted != "" || x.unswept != "" }

// CatchUp is a Tick's work on the index.
func (x *Index) CatchUp(tx *storage.Tx, queues Queues) (err error) {
	for left := inOneTick; left > 0 && x.WantsTick() && err == nil; left-- {
		x.isUnstored = true
		if x.unlisted != "" {
			err = x.listNext(tx, queues)
		} else {
			err = x.sweepNext(tx, queues)
		}
	}
	return err
}

func (x *Index) listNext(tx *storage.Tx, queues Queues) error {
	at := []byte(x.unlisted)
	queue := binary.BigEndian.Uint32(at)
	if !has(queues, queue) {
		x.listFrom(queues, uint64(queue), nil)
		return nil
	}

	entry, err := firstIn(tx, queues, queue, at[4:])
	if entry == nil {
		x.listFrom(queues, uint64(queue)+1, nil)
		return err
	}
	x.listFrom(queues, uint64(queue), keyAfter(entry))
	return x.Add(tx, queue, entry)
}

// listFrom lets Ticks go on at an entry of the first queue that has at least that number.
func (x *Index) listFrom(queues Queues, least uint64, entry []byte) {
	x.unlisted = ""
	if queue, ok := queues.NumberFrom(least); ok {
		x.unlisted = string(append(buckets.QueueKey(queue), entry...))
	}
}

func (x *Index) sweepNext(tx *storage.Tx, queues Queues) error {
	key, err := bucket.First(tx, nil, []byte(x.unswept))
	if key == nil {
		x.unswept = ""
		return err
	}

	x.unswept = string(keyAfter(key))
	if has(queues, queueOf(key)) {
		return nil
	}
	tx.Scattered(1)
	return bucket.Delete(tx, key)
}

// firstIn returns the first entry of a handle in a queue's tags, at or after from, or nil. Tags are sorted by their
// lengths first, so it skips the others of each length.
func firstIn(tx *storage.Tx, queues Queues, queue uint32, from []byte) ([]byte, error) {
	for {
		entry, err := queues.FirstTag(tx, queue, from)
		switch {
		case entry == nil || entry[0] > longestTag:
			return nil, err
		case isOfHandle(entry):
			return entry, nil
		}

		from = append([]byte{entry[0]}, Prefix...)
		if bytes.Compare(from, entry) < 0 {
			from[0]++
		}
	}
}
