// Package buckets reads and writes the buckets of the queue's state. It owns none of them: each part declares its own,
// and keeps their names to itself.
//
// Each queue has a [Set] under jobs/<the queue's number>/. A [Shared] bucket is at the top of the data file. Numbers in
// keys are big-endian, so that a cursor walks them in order. Times are unix milliseconds.
package buckets

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"pogod/queue/internal/quota"
	"pogod/storage"
)

// ErrInconsistent is returned when the stored state contradicts itself. The node must stop.
var ErrInconsistent = errors.New("queue: inconsistent state")

// Number returns the key of a number.
func Number(n uint64) []byte { return binary.BigEndian.AppendUint64(make([]byte, 0, 8), n) }

// Pair returns the key of two numbers.
func Pair(a, b uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(make([]byte, 0, 16), a), b)
}

// QueueKey returns the key of a queue's number.
func QueueKey(number uint32) []byte { return binary.BigEndian.AppendUint32(nil, number) }

var jobs = []byte("jobs")

// Set is the buckets of one queue. It keeps those of the last transaction open.
type Set struct {
	queue uint32
	name  string // of the queue, for errors

	tx   *storage.Tx
	open [mostNames]*storage.Bucket
}

// Of returns the Set of a queue.
func Of(queue uint32, name string) Set { return Set{queue: queue, name: name} }

// Copy returns a Set of the same queue, for another goroutine.
func (s *Set) Copy() Set { return Of(s.queue, s.name) }

// Queue returns the number of the queue.
func (s *Set) Queue() uint32 { return s.queue }

// QueueName returns the name of the queue.
func (s *Set) QueueName() string { return s.name }

// Lacks returns the error for something that the queue's buckets must have.
func (s *Set) Lacks(what string) error {
	return fmt.Errorf("%w: queue %s lacks %s", ErrInconsistent, s.name, what)
}

func (s *Set) bucket(tx *storage.Tx, which Name) (_ *storage.Bucket, err error) {
	if s.tx != tx {
		s.Close()
		s.tx = tx
	}
	if s.open[which] == nil {
		s.open[which], err = which.Open(tx, s.queue)
		if declared[which].growsAtEnd {
			s.open[which].GrowsAtEnd()
		}
	}
	return s.open[which], err
}

// Close forgets the open buckets. They refer to what was put into them, also to jobs that are gone, so an idle queue
// would keep its last payloads in memory.
func (s *Set) Close() {
	if s.tx != nil {
		s.tx = nil
		clear(s.open[:])
	}
}

// Drop deletes all buckets of the queue. The Set must not be used afterwards.
func (s *Set) Drop(tx *storage.Tx) error { return tx.Drop(jobs, QueueKey(s.queue)) }

// Get returns a value, or nil. The value is valid until the transaction ends.
func (s *Set) Get(tx *storage.Tx, from Name, key []byte) ([]byte, error) {
	b, err := s.bucket(tx, from)
	if err != nil {
		return nil, err
	}
	return b.Get(key)
}

// Put is storage.Bucket.Put.
func (s *Set) Put(tx *storage.Tx, into Name, key, value []byte) error {
	b, err := s.bucket(tx, into)
	if err != nil {
		return err
	}
	return b.Put(key, value)
}

// Delete removes a key, if the bucket has it.
func (s *Set) Delete(tx *storage.Tx, from Name, key []byte) error {
	b, err := s.bucket(tx, from)
	if err != nil {
		return err
	}
	return b.Delete(key)
}

// Visitor gets the entries of a walk. It must not change the bucket, so collect the keys first.
type Visitor func(key, value []byte) (more bool, err error)

// Walk visits the entries of a bucket, starting at the key from.
func (s *Set) Walk(tx *storage.Tx, in Name, from []byte, visit Visitor) error {
	b, err := s.bucket(tx, in)
	if err != nil {
		return err
	}
	return walk(b, from, visit)
}

func walk(b *storage.Bucket, from []byte, visit Visitor) error {
	c := b.Cursor()
	k, v, err := c.Seek(from)
	for ; k != nil && err == nil; k, v, err = c.Next() {
		if more, err := visit(k, v); err != nil || !more {
			return err
		}
	}
	return err
}

// First returns the first key at or after from if that has a prefix, and otherwise nil.
func (s *Set) First(tx *storage.Tx, in Name, prefix, from []byte) ([]byte, error) {
	b, err := s.bucket(tx, in)
	if err != nil {
		return nil, err
	}
	return first(b, prefix, from)
}

func first(b *storage.Bucket, prefix, from []byte) ([]byte, error) {
	k, _, err := b.Cursor().Seek(from)
	if !bytes.HasPrefix(k, prefix) {
		return nil, err
	}
	return k, err
}

// WalkDue calls f for each due entry of a bucket whose keys begin with a time, until the quota is spent. It returns the
// time of the first entry that is left, or math.MaxInt64.
func (s *Set) WalkDue(
	tx *storage.Tx, in Name, now int64, q *quota.Quota, f func(key, value []byte) error,
) (next int64, err error) {
	next = math.MaxInt64
	err = s.Walk(tx, in, nil, func(k, v []byte) (bool, error) {
		if at := int64(binary.BigEndian.Uint64(k)); at > now || q.Spent() {
			next = at
			return false, nil
		}
		return true, f(k, v)
	})
	return next, err
}

// FirstTime returns the earliest time in such a bucket, or math.MaxInt64.
func (s *Set) FirstTime(tx *storage.Tx, in Name) (int64, error) {
	k, err := s.First(tx, in, nil, nil)
	if k == nil {
		return math.MaxInt64, err
	}
	return int64(binary.BigEndian.Uint64(k)), err
}
