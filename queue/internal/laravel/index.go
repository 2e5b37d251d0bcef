// Package laravel knows which failed jobs are Laravel's, and finds them by their UUIDs. Laravel's commands must leave
// all others alone, and only a payload tells them apart.
//
// A queue's Index has seen its failed jobs up to a place. Ticks show it those that have failed before it was kept, and
// until then a reader looks at the later jobs itself.
//
// It owns a field of the settings, four of each queue's record, and these buckets. Sizes in bytes are in brackets.
//
//	bucket          key                                                  value
//	failed-laravel  place (8)                                            see Job.encode
//	failed-uuids    inverted segment (4), UUID (16), inverted place (8)  nothing
//
// UUIDs are random, and a commit writes whole pages. So jobs that fail one after another share a segment, and a flush
// changes few pages at a time. A search looks into each segment.
package laravel

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

var (
	byPlace = buckets.DeclareGrowingAtEnd("failed-laravel")
	byUUID  = buckets.Declare("failed-uuids")
)

// segmentJobs fill about 40 pages.
const segmentJobs = 2048

// UUID is the digest of one. The zero value means none.
type UUID [16]byte

// Job is a failed job.
type Job struct {
	ID       command.JobID
	Place    uint64 // the state's counter when it failed
	FailedAt int64  // unix milliseconds
	IsChild  bool
	UUID     UUID

	segment uint32
}

func (j *Job) encode() []byte {
	b := make([]byte, 0, 45+storage.SealSize)
	for _, n := range []uint64{uint64(j.ID.Millis), j.ID.Seq, uint64(j.FailedAt)} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	b = binary.BigEndian.AppendUint32(b, j.segment)
	isChild := byte(0)
	if j.IsChild {
		isChild = 1
	}
	return append(append(b, isChild), j.UUID[:]...)
}

func decode(place uint64, b []byte) Job {
	number := binary.BigEndian.Uint64
	id := command.JobID{Millis: int64(number(b)), Seq: number(b[8:])}
	return Job{
		ID: id, Place: place, FailedAt: int64(number(b[16:])), segment: binary.BigEndian.Uint32(b[24:]),
		IsChild: b[28] == 1, UUID: UUID(b[29:]),
	}
}

// uuidKey puts the newest job of a UUID first.
func (j *Job) uuidKey() []byte {
	return slices.Concat(binary.BigEndian.AppendUint32(nil, ^j.segment), j.UUID[:], buckets.Number(^j.Place))
}

// Index is that of one queue.
type Index struct {
	buckets *buckets.Set
	failed  *uint64 // the queue's gauge
	isKept  *bool   // of all queues

	upTo  uint64 // the place of the last job that it has seen
	seen  uint64 // how many failed jobs are up to there
	count uint64 // and how many of those are Laravel's
	ever  uint64 // how many of Laravel's it has ever had
}

// Attach gives a new or decoded Index what it shares with its queue.
func (x *Index) Attach(b *buckets.Set, failed *uint64, isKept *bool) {
	x.buckets, x.failed, x.isKept = b, failed, isKept
}

// Stored points to what the queue's record has of the Index.
func (x *Index) Stored() (upTo, seen, count, ever *uint64) {
	return &x.upTo, &x.seen, &x.count, &x.ever
}

// UpTo returns the place after which it has seen no job.
func (x *Index) UpTo() uint64 { return x.upTo }

// Count returns how many jobs of Laravel it has.
func (x *Index) Count() uint64 { return x.count }

// Unseen returns how many failed jobs it has not seen.
func (x *Index) Unseen() uint64 { return *x.failed - x.seen }

// Awaited is Unseen if the index is kept, and otherwise 0.
func (x *Index) Awaited() uint64 {
	if !*x.isKept {
		return 0
	}
	return x.Unseen()
}

// See is for the first of the awaited jobs.
func (x *Index) See(tx *storage.Tx, j Job, isLaravels bool) error {
	x.upTo = j.Place
	x.seen++
	if !isLaravels {
		return nil
	}
	j.segment = uint32(x.ever / segmentJobs)
	x.count++
	x.ever++
	err := x.buckets.Put(tx, byPlace, buckets.Number(j.Place), j.encode())
	if err != nil || j.UUID == (UUID{}) {
		return err
	}
	tx.Scattered(1)
	return x.buckets.Put(tx, byUUID, j.uuidKey(), nil)
}

// Remove is for any job that is no longer among the failed ones.
func (x *Index) Remove(tx *storage.Tx, place uint64) error {
	if place > x.upTo {
		return nil
	}
	x.seen--

	j, ok, err := x.at(tx, place)
	if !ok {
		return err
	}
	x.count--
	if j.UUID != (UUID{}) {
		tx.Scattered(1)
		err = x.buckets.Delete(tx, byUUID, j.uuidKey())
	}
	return errors.Join(err, x.buckets.Delete(tx, byPlace, buckets.Number(place)))
}

// at returns the job of Laravel at a place. ok is false if the index has none.
func (x *Index) at(tx *storage.Tx, place uint64) (j Job, ok bool, err error) {
	if x.count == 0 {
		return Job{}, false, nil
	}
	v, err := x.buckets.Get(tx, byPlace, buckets.Number(place))
	if v == nil {
		return Job{}, false, err
	}
	return decode(place, v), true, nil
}

// Walk visits its jobs after a place, the oldest first.
func (x *Index) Walk(tx *storage.Tx, after uint64, visit func(Job) (more bool, err error)) error {
	if x.count == 0 || after >= x.upTo {
		return nil
	}
	return x.buckets.Walk(tx, byPlace, buckets.Number(after+1), func(k, v []byte) (bool, error) {
		return visit(decode(binary.BigEndian.Uint64(k), v))
	})
}

// Newest returns its last job with a UUID. ok is false if it has none.
func (x *Index) Newest(tx *storage.Tx, uuid UUID) (j Job, ok bool, err error) {
	for from := []byte{}; x.count > 0; {
		first, err := x.buckets.First(tx, byUUID, nil, from)
		if first == nil {
			return Job{}, false, err
		}

		segment := first[:4]
		prefix := slices.Concat(segment, uuid[:])
		key, err := x.buckets.First(tx, byUUID, prefix, prefix)
		if err != nil {
			return Job{}, false, err
		}
		if key != nil {
			return x.at(tx, ^binary.BigEndian.Uint64(key[len(prefix):]))
		}
		from = slices.Concat(segment, bytes.Repeat([]byte{0xff}, len(first)))
	}
	return Job{}, false, nil
}
