// Package names counts a queue's completed jobs by name, so that a flood of one name pushes out only its own jobs. The
// names are in buckets, because each job may have another.
//
// It counts the jobs up to a place. So a change of the settings rewrites nothing: when max_completed_bytes is set,
// Ticks add the later jobs, and when it is removed, the tallies empty as their jobs go.
//
// It owns these buckets of a queue, and a field of the queue's record:
//
//	bucket        key                                  value
//	name-jobs     length, name, a completed job's key  nothing
//	name-tallies  length, name                         Tally
//	name-ranks    see Tally.ranks                      nothing
package names

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

var (
	jobsBucket    = buckets.Declare("name-jobs")
	talliesBucket = buckets.Declare("name-tallies")
	ranksBucket   = buckets.Declare("name-ranks")
)

// Job is what the tallies know of a completed job.
type Job struct {
	Name    string
	Key     []byte // among the completed jobs
	Place   uint64
	Bytes   uint64
	EndedAt int64 // unix milliseconds
}

// Tallies are those of one queue.
type Tallies struct {
	buckets *buckets.Set

	upTo  uint64
	jobs  uint64
	bytes uint64

	// OldestAt is when the oldest job completed, which may be gone by now. It is stored, so that all replicas look at
	// the same Tick. Add only lowers it.
	OldestAt int64
}

// Attach gives new or decoded tallies their queue's buckets.
func (all *Tallies) Attach(b *buckets.Set) { all.buckets = b }

// Fields has the tags of what is stored with the queue. Append-only.
func (all *Tallies) Fields() tagged.Fields {
	return tagged.Fields{1: &all.upTo, 2: &all.jobs, 3: &all.bytes, 4: &all.OldestAt}
}

// UpTo returns the place of the last job that was added.
func (all *Tallies) UpTo() uint64 { return all.upTo }

// Jobs returns how many are counted.
func (all *Tallies) Jobs() uint64 { return all.jobs }

// Bytes returns the sum of their Bytes.
func (all *Tallies) Bytes() uint64 { return all.bytes }

// nameKey is the key of a name, and the prefix of the jobs that have it.
func nameKey(name string) []byte { return tagged.Item(nil, name) }

// Add counts the first job after UpTo.
func (all *Tallies) Add(tx *storage.Tx, j Job) error {
	if all.jobs == 0 || j.EndedAt < all.OldestAt {
		all.OldestAt = j.EndedAt
	}
	all.upTo = j.Place
	all.jobs++
	all.bytes += j.Bytes

	name := nameKey(j.Name)
	stored, err := all.buckets.Get(tx, talliesBucket, name)
	if err != nil {
		return err
	}
	t := decodeTally(stored).with(j)
	return errors.Join(all.buckets.Put(tx, jobsBucket, slices.Concat(name, j.Key), nil),
		all.replace(tx, name, stored, t))
}

// Remove undoes Add, for any job.
func (all *Tallies) Remove(tx *storage.Tx, j Job) error {
	all.jobs--
	all.bytes -= j.Bytes

	name := nameKey(j.Name)
	stored, err := all.buckets.Get(tx, talliesBucket, name)
	if stored == nil {
		return cmp.Or(err, all.buckets.Lacks("the tally of the name "+j.Name))
	}
	own := slices.Concat(name, j.Key)
	if err := all.buckets.Delete(tx, jobsBucket, own); err != nil {
		return err
	}

	t := decodeTally(stored)
	t.Jobs--
	t.Bytes -= j.Bytes
	if t.Jobs > 0 && bytes.Equal(t.oldest, j.Key) {
		next, err := all.buckets.First(tx, jobsBucket, name, own)
		if next == nil {
			return cmp.Or(err, all.buckets.Lacks("a completed job with the name "+j.Name))
		}
		t.oldest = next[len(name):]
	}
	return all.replace(tx, name, stored, t)
}

// replace stores the tally of a name, given the one that is stored, or nil.
func (all *Tallies) replace(tx *storage.Tx, name, stored []byte, t Tally) (err error) {
	for _, rank := range decodeTally(stored).ranks() {
		err = errors.Join(err, all.buckets.Delete(tx, ranksBucket, rank))
	}
	for _, rank := range t.ranks() {
		err = errors.Join(err, all.buckets.Put(tx, ranksBucket, rank, nil))
	}

	if t.Jobs == 0 {
		return errors.Join(err, all.buckets.Delete(tx, talliesBucket, name))
	}
	return errors.Join(err, all.buckets.Put(tx, talliesBucket, name, t.encode()))
}

// Of returns the tally of a name.
func (all *Tallies) Of(tx *storage.Tx, name string) (Tally, error) {
	stored, err := all.buckets.Get(tx, talliesBucket, nameKey(name))
	return decodeTally(stored), err
}

// Largest finds the name that has the most. It returns how much that is, and the key of the name's oldest job. A job
// must be counted.
func (all *Tallies) Largest(tx *storage.Tx, by Measure) (most uint64, oldest []byte, err error) {
	prefix := []byte{byte(by)}
	first, err := all.buckets.First(tx, ranksBucket, prefix, prefix)
	if first == nil {
		return 0, nil, cmp.Or(err, all.buckets.Lacks("the names of its completed jobs"))
	}
	return ^binary.BigEndian.Uint64(first[1:]), first[1+8:], nil
}
