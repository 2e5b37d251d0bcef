// Package handles finds the queues that have a job with a handle. A handle is a tag, and a page that asks for it names
// no queue. So one index of all queues has a copy of each entry that their indexes of tags have for a handle. Such an
// entry begins with the tag, as tagged.Item writes it.
//
// It owns the shared bucket "handles", and three fields of the settings. A key is an entry with the number of its queue
// (4 bytes) after the tag. There are no values.
package handles

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Prefix begins the tag of a handle.
const Prefix = "handle:"

const (
	longestTag = 127 // its length takes one byte of a key
	inOneTick  = 250 // entries; each may be on a page of its own
)

var bucket = buckets.Shared("handles")

// Is reports whether a tag is a handle.
func Is(tag string) bool { return strings.HasPrefix(tag, Prefix) }

func isOfHandle(entry []byte) bool {
	return entry[0] <= longestTag && bytes.HasPrefix(entry[1:], []byte(Prefix))
}

func keyOf(queue uint32, entry []byte) []byte {
	tag, rest := entry[:1+entry[0]], entry[1+entry[0]:]
	return slices.Concat(tag, buckets.QueueKey(queue), rest)
}

func queueOf(key []byte) uint32 { return binary.BigEndian.Uint32(key[1+key[0]:]) }

func keyAfter(key []byte) []byte { return append(slices.Clip(key), 0) }

// Queues is what the index reads of the queues, while it catches up.
type Queues interface {
	// NumberFrom returns the first number of a queue that is at least this one. ok is false if there is none.
	NumberFrom(least uint64) (number uint32, ok bool)
	// FirstTag returns the first entry in a queue's index of tags, at or after from, or nil.
	FirstTag(tx *storage.Tx, queue uint32, from []byte) ([]byte, error)
}

func has(queues Queues, queue uint32) bool {
	number, ok := queues.NumberFrom(uint64(queue))
	return ok && number == queue
}

// Index is what the state has in memory of the index.
type Index struct {
	isKept bool // jobs enter and leave it

	// Where Ticks go on; "": they are done.
	unlisted string // with the jobs that are older than the index: a queue's number (4), and an entry of its tags
	unswept  string // with the entries of removed queues: a key in the index

	isUnstored bool
}

// Stored points to what the state's settings have of the index.
func (x *Index) Stored() (isKept *bool, unlisted, unswept *string) {
	return &x.isKept, &x.unlisted, &x.unswept
}

// TakeUnstored reports whether that has changed since the last call.
func (x *Index) TakeUnstored() (was bool) {
	was, x.isUnstored = x.isUnstored, false
	return was
}

// IsKept reports whether Begin was called.
func (x *Index) IsKept() bool { return x.isKept }

// IsComplete reports whether the index has all jobs.
func (x *Index) IsComplete() bool { return x.isKept && x.unlisted == "" }

// Add is for any new entry in a queue's index of tags.
func (x *Index) Add(tx *storage.Tx, queue uint32, entry []byte) error {
	if !x.isKept || !isOfHandle(entry) {
		return nil
	}
	tx.Scattered(1)
	return bucket.Put(tx, keyOf(queue, entry), nil)
}

// Remove undoes Add.
func (x *Index) Remove(tx *storage.Tx, queue uint32, entry []byte) error {
	if !x.isKept || !isOfHandle(entry) {
		return nil
	}
	tx.Scattered(1)
	return bucket.Delete(tx, keyOf(queue, entry))
}

// QueuesWith returns the numbers of the queues that have an entry for a tag. Some of them may have been removed.
func (*Index) QueuesWith(tx *storage.Tx, tag string) (numbers []uint32, err error) {
	prefix := tagged.Item(nil, tag)
	for next := uint32(0); ; next++ {
		key, err := bucket.First(tx, prefix, slices.Concat(prefix, buckets.QueueKey(next)))
		if key == nil {
			return numbers, err
		}
		next = queueOf(key)
		numbers = append(numbers, next)
	}
}
