package queue

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"

	"pogod/internal/tagged"
	"pogod/storage"
)

// A handle is a tag, and a page that asks for it names no queue. So one index of all queues has a copy of each entry
// that their indexes of tags have for a handle.

// HandlePrefix begins the tag of a handle.
const HandlePrefix = "handle:"

const (
	longestHandleTag = 127 // its length takes one byte of a key
	handlesInTick    = 250 // each may be on a page of its own
)

var handlesBucket = []byte("handles")

func isHandle(tag string) bool { return strings.HasPrefix(tag, HandlePrefix) }

// isEntryOfHandle is for a key in a queue's index of tags.
func isEntryOfHandle(entry []byte) bool {
	return entry[0] <= longestHandleTag && bytes.HasPrefix(entry[1:], []byte(HandlePrefix))
}

// handleKey is such an entry with the number of its queue (4) after the tag.
func handleKey(q *queueState, entry []byte) []byte {
	tag, rest := entry[:1+entry[0]], entry[1+entry[0]:]
	return slices.Concat(tag, binary.BigEndian.AppendUint32(nil, q.id), rest)
}

func queueOfHandleKey(key []byte) uint32 { return binary.BigEndian.Uint32(key[1+key[0]:]) }

// handleSet is what the state has in memory of that index.
type handleSet struct {
	isKept bool // jobs enter and leave it

	// Where Ticks go on; "": they are done.
	unlisted string // with the jobs that are older than the index: a queue's number (4), and a key in its tags
	unswept  string // with the entries of removed queues: a key in the index

	dirty bool
}

func (s *handleSet) wantsTick() bool { return s.unlisted != "" || s.unswept != "" }

// handles is the index, in a transaction.
type handles struct {
	*handleSet
	queues *queueSet
	tx     *storage.Tx
}

func (r *queueSet) handles(tx *storage.Tx) handles { return handles{&r.handleSet, r, tx} }

// QueuesWithHandle returns the queues that have a job with the tag of a handle. isKnown is false until the index has
// all jobs.
func (s *State) QueuesWithHandle(tx *storage.Tx, tag string) (names []string, isKnown bool, err error) {
	h := s.queues.handles(tx)
	if !h.isKept || h.unlisted != "" {
		return nil, false, nil
	}

	for _, j := range s.reserved { // they have no index
		if slices.Contains(j.Options().Tags, tag) {
			names = append(names, j.queue.name)
		}
	}

	prefix := tagged.Item(nil, tag)
	for next := uint32(0); ; next++ {
		key, err := h.first(binary.BigEndian.AppendUint32(slices.Clip(prefix), next))
		if !bytes.HasPrefix(key, prefix) {
			slices.Sort(names)
			return slices.Compact(names), true, err
		}
		next = queueOfHandleKey(key)
		if q := s.queues.number(uint64(next)); q != nil {
			names = append(names, q.name)
		}
	}
}

// begin starts to keep the index.
func (h handles) begin() {
	h.isKept = true
	h.dirty = true
	h.listFrom(0, nil)
}

// add is for any new entry in a queue's index of tags.
func (h handles) add(q *queueState, entry []byte) error {
	if !h.isKept || !isEntryOfHandle(entry) {
		return nil
	}
	h.tx.Scattered(1)
	return h.tx.Put(handlesBucket, handleKey(q, entry), nil)
}

// remove undoes add.
func (h handles) remove(q *queueState, entry []byte) error {
	if !h.isKept || !isEntryOfHandle(entry) {
		return nil
	}
	return h.delete(handleKey(q, entry))
}

// dropQueue is for a queue that is about to be removed, with all its completed jobs at once.
func (h handles) dropQueue(q *queueState) error {
	if !h.isKept {
		return nil
	}
	entry, err := h.firstIn(q, nil)
	if entry != nil {
		h.unswept = "\x00"
		h.dirty = true
	}
	return err
}

// catchUp is a Tick's work on the index.
func (h handles) catchUp() (err error) {
	for left := handlesInTick; left > 0 && h.wantsTick() && err == nil; left-- {
		h.dirty = true
		if h.unlisted != "" {
			err = h.listNext()
		} else {
			err = h.sweepNext()
		}
	}
	return err
}

func (h handles) listNext() error {
	at := []byte(h.unlisted)
	number := uint64(binary.BigEndian.Uint32(at))
	q := h.queues.number(number)
	if q == nil {
		h.listFrom(number, nil)
		return nil
	}

	entry, err := h.firstIn(q, at[4:])
	if entry == nil {
		h.listFrom(number+1, nil)
		return err
	}
	h.listFrom(number, keyAfter(entry))
	return h.add(q, entry)
}

// listFrom lets Ticks go on at a key of the first queue that has at least that number.
func (h handles) listFrom(number uint64, key []byte) {
	h.unlisted = ""
	if q := h.queues.from(number); q != nil {
		h.unlisted = string(append(binary.BigEndian.AppendUint32(nil, q.id), key...))
	}
}

func (h handles) sweepNext() error {
	key, err := h.first([]byte(h.unswept))
	if key == nil {
		h.unswept = ""
		return err
	}

	h.unswept = string(keyAfter(key))
	if h.hasQueueOf(key) {
		return nil
	}
	return h.delete(key)
}

func (h handles) hasQueueOf(key []byte) bool {
	return h.queues.number(uint64(queueOfHandleKey(key))) != nil
}

// firstIn returns the first entry of a handle in a queue's tags, at or after from, or nil. Tags are sorted by their
// lengths first, so it skips the others of each length.
func (h handles) firstIn(q *queueState, from []byte) ([]byte, error) {
	for {
		entry, err := q.buckets.First(h.tx, tagIndex, nil, from)
		switch {
		case entry == nil || entry[0] > longestHandleTag:
			return nil, err
		case isEntryOfHandle(entry):
			return entry, nil
		}

		from = append([]byte{entry[0]}, HandlePrefix...)
		if bytes.Compare(from, entry) < 0 {
			from[0]++
		}
	}
}

// first returns the first key of the index at or after from, or nil.
func (h handles) first(from []byte) ([]byte, error) {
	b, err := h.tx.Bucket(handlesBucket)
	if err != nil {
		return nil, err
	}
	key, _, err := b.Cursor().Seek(from)
	return key, err
}

func (h handles) delete(key []byte) error {
	b, err := h.tx.Bucket(handlesBucket)
	if err != nil {
		return err
	}
	h.tx.Scattered(1)
	return b.Delete(key)
}

func keyAfter(key []byte) []byte { return append(slices.Clip(key), 0) }

// check compares the index with the tags of all queues, as far as Ticks have come.
func (h handles) check() error {
	missing := map[string]bool{} // true: Ticks are past it
	for _, q := range h.queues.all {
		err := q.buckets.Walk(h.tx, tagIndex, nil, func(entry, _ []byte) (bool, error) {
			if h.isKept && isEntryOfHandle(entry) {
				at := append(binary.BigEndian.AppendUint32(nil, q.id), entry...)
				missing[string(handleKey(q, entry))] = h.unlisted == "" || string(at) < h.unlisted
			}
			return true, nil
		})
		if err != nil {
			return err
		}
	}

	err := h.tx.Each(handlesBucket, func(key, _ []byte) error {
		willBeSwept := !h.hasQueueOf(key) && h.unswept != "" && string(key) >= h.unswept
		if _, hasJob := missing[string(key)]; !hasJob && !willBeSwept {
			return fmt.Errorf("%w: the handles have %x for no job", ErrInconsistent, key)
		}
		delete(missing, string(key))
		return nil
	})
	for key, isDue := range missing {
		if isDue {
			return errors.Join(err, fmt.Errorf("%w: the handles lack %x", ErrInconsistent, key))
		}
	}
	return err
}
