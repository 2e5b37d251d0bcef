package queue

import (
	"bytes"
	"encoding/binary"

	"pogod/storage"
)

// bucket is one of the buckets that each queue has, under jobs/<the queue's number>/. Sizes in
// bytes are in brackets.
//
//	bucket                     key                                   value
//	ready                      9 - priority (1), order (8), seq (8)  job
//	delayed                    due time (8), seq (8)                 job
//	places                     seq (8)                               order or due time (8), if that is not seq
//	failed, completed          order (8), seq (8)                    job
//	failed-ids, completed-ids  seq (8)                               order (8)
//	tags                       length, tag, state (1), job's key     nothing
//	expiry                     expiry (8), seq (8)                   time of the push (8)
//	unique                     the key                               job id, end of unique_for
//	failed-keys                length, the key, inverted job's key   job id, or nothing
//	last-holders               the key                               id of a failed job
//	idempotency                the key                               first job id, count
//	idempotency-ends           end (8), the key                      nothing
//	group-names                the name                              number (8)
//	groups                     number (8)                            group
//	group-jobs                 number (8), a ready job's key         nothing
//	group-lines                see grouplines.go                     nothing
//	trails                     seq of the first job (8)              trail
//	earlier-ids                seq of a later, replaced job (8)      seq of the first job (8)
//	steps                      seq of first job (8), kind (1), name  step
//	name-jobs                  length, name, a completed job's key   nothing
//	name-tallies               length, name                          tally, see ledger.go
//	name-ranks                 see tally.ranks                       nothing
//
// All queues share these, at the top of the file:
//
//	reserved                   seq (8)                               job, with its queue
//	queues                     number (4)                            name, definition, gauges, counters
//	queue-settings             "settings"                            see settingsFields
//	queue-settings             "notices"                             see FlushDeadLetters
//	queue-settings             "outboxes"                            see outboxSettings
//	families                   parent's queue (8), number (8)        family
//	children                   a family's key, place (2)             child
//	family-chores              a family's key                        nothing
//	handles                    see handleKey                         nothing
//	outboxes                   the name                              outbox
//	receipts                   the key of a row                      the answer to its push
//	receipt-lines              length, outbox, place (8)             time of the push, the key of the row
//	rounds                     remembered round (8), key of a row    when that round began
//	forgotten-keys             the key of a row                      the last of those rounds that has it (8)
//
// Times are unix milliseconds. Numbers in keys are big-endian, so that a cursor walks them in
// order. seq is the job's number, from the state's counter. order is another value of that counter,
// and gives the job's place; for a new job it equals seq. A job's options are one field of its
// record, and later options are further fields within that one. The key of a ready job with a group
// has the bit grouped set in its order.
type bucket uint8

const (
	readyJobs bucket = iota
	delayedJobs
	failedJobs
	completedJobs
	waitingPlaces
	failedPlaces
	completedPlaces
	tagIndex
	expiryIndex
	uniqueKeys
	idempotencyKeys
	idempotencyEnds
	groupNames
	groupRecords
	groupJobs
	groupLines
	trailRecords
	earlierIDs
	stepRecords
	failedKeys
	lastHolders
	nameJobs
	nameTallies
	nameRanks
)

var bucketNames = [...]string{
	readyJobs: "ready", delayedJobs: "delayed", failedJobs: "failed", completedJobs: "completed",
	waitingPlaces: "places", failedPlaces: "failed-ids", completedPlaces: "completed-ids",
	tagIndex: "tags", expiryIndex: "expiry",
	uniqueKeys: "unique", idempotencyKeys: "idempotency", idempotencyEnds: "idempotency-ends",
	groupNames: "group-names", groupRecords: "groups", groupJobs: "group-jobs", groupLines: "group-lines",
	trailRecords: "trails", earlierIDs: "earlier-ids", stepRecords: "steps", failedKeys: "failed-keys",
	lastHolders: "last-holders", nameJobs: "name-jobs", nameTallies: "name-tallies", nameRanks: "name-ranks",
}

// open returns the bucket of the queue with that number.
func (b bucket) open(tx *storage.Tx, queue uint32) (*storage.Bucket, error) {
	return tx.Bucket(jobsBucket, binary.BigEndian.AppendUint32(nil, queue), []byte(bucketNames[b]))
}

// bucket returns one of the queue's buckets, and remembers it for the rest of the transaction.
func (q *queueState) bucket(tx *storage.Tx, which bucket) (_ *storage.Bucket, err error) {
	if q.tx != tx {
		q.dropBuckets()
		q.tx = tx
	}
	if q.buckets[which] == nil {
		q.buckets[which], err = which.open(tx, q.id)
		if which == readyJobs || which == completedJobs || which == completedPlaces {
			q.buckets[which].GrowsAtEnd()
		}
	}
	return q.buckets[which], err
}

// dropBuckets forgets the buckets of a transaction. They refer to what was put into them, also to jobs that are gone,
// so an idle queue would keep its last payloads in memory.
func (q *queueState) dropBuckets() {
	if q.tx != nil {
		q.tx = nil
		clear(q.buckets[:])
	}
}

func (q *queueState) get(tx *storage.Tx, from bucket, key []byte) ([]byte, error) {
	b, err := q.bucket(tx, from)
	if err != nil {
		return nil, err
	}
	return b.Get(key)
}

func (q *queueState) put(tx *storage.Tx, into bucket, key, value []byte) error {
	b, err := q.bucket(tx, into)
	if err != nil {
		return err
	}
	return b.Put(key, value)
}

func (q *queueState) delete(tx *storage.Tx, from bucket, key []byte) error {
	b, err := q.bucket(tx, from)
	if err != nil {
		return err
	}
	return b.Delete(key)
}

// walk calls f for each entry of a bucket, starting at the key from, until f returns false. f must
// not change the bucket, so collect the keys first.
func (q *queueState) walk(tx *storage.Tx, in bucket, from []byte, f func(k, v []byte) (more bool, err error)) error {
	b, err := q.bucket(tx, in)
	if err != nil {
		return err
	}

	c := b.Cursor()
	k, v, err := c.Seek(from)
	for ; k != nil && err == nil; k, v, err = c.Next() {
		if more, err := f(k, v); err != nil || !more {
			return err
		}
	}
	return err
}

// first returns the first key at or after from that has a prefix, or nil.
func (q *queueState) first(tx *storage.Tx, in bucket, prefix, from []byte) ([]byte, error) {
	b, err := q.bucket(tx, in)
	if err != nil {
		return nil, err
	}
	k, _, err := b.Cursor().Seek(from)
	if !bytes.HasPrefix(k, prefix) {
		return nil, err
	}
	return k, err
}
