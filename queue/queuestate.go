package queue

import (
	"errors"
	"fmt"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/keys"
	"pogod/queue/internal/laravel"
	"pogod/queue/internal/pauses"
	"pogod/queue/internal/timeline"
	"pogod/storage"
)

// queueHeader is all that a reserved job sees of its queue.
type queueHeader struct {
	id   uint32
	name string
	def  Definition
}

// queueState is one queue, and holds its parts together. Its methods are those that cross parts. Its record is in the
// shared bucket "queues", under its number.
type queueState struct {
	queueHeader
	declared bool // accepts pushes
	auto     bool // was made by a push
	gauges   Gauges
	counters Counters

	// Only for a queue that a push created, see checkIdle.
	idleCheckAt int64  // when it is checked next
	idle        bool   // it was empty at the last check
	seen        uint64 // how many jobs had been enqueued by then

	buckets   buckets.Set
	records   records
	limiter   limiter
	retention retention
	groups    groups.Set
	pauses    pauses.Set
	keys      keys.Set
	laravel   laravel.Index
	published published

	// Of all queues.
	timeline *timeline.Timeline
	families *families.Set
	set      *queueSet

	slot          int  // its place in set
	isChanged     bool // by the current command
	isUnstored    bool // since the last Flush
	isDueOutdated bool // it is in set.outdated
}

// attach gives each part of a new or decoded queue all that it may reach, and adds the queue to the others.
func (s *State) attach(q *queueState) {
	q.timeline, q.families = &s.timeline, &s.families
	b, g := &q.buckets, &q.gauges
	*b = buckets.Of(q.id, q.name)

	q.records = newRecords(b, g, &s.handles, &q.published.newest)
	q.limiter.attach(&q.def.Limits, g, &q.groups, q.timeline, &s.queues.relimited)
	q.retention.attach(b, &q.def, g, &q.records, q.timeline)
	q.groups.Attach(b, q.timeline, &g.Reserved, q.limiter.inForce().ofGroups())
	q.pauses.Attach(q.timeline)
	q.keys.Attach(b, q.timeline, &g.IdempotencyKeys, &g.Failed)
	q.laravel.Attach(b, &g.Failed, &s.indexesLaravel)
	s.queues.add(q)
}

func (q *queueState) steps(tx *storage.Tx, j *Job) steps {
	return steps{&q.buckets, &q.gauges.Bytes, q.families, tx, j}
}

func (q *queueState) trails(tx *storage.Tx) trails { return trails{&q.buckets, &q.gauges.Trails, tx} }

// due returns when a Tick has something to do for the queue.
func (q *queueState) due() int64 {
	if q.laravel.Awaited() > 0 {
		return 0
	}
	return min(q.records.due(), q.keys.Due(), q.retention.due(), q.limiter.due(), q.groups.Due(), q.pauses.Due(),
		q.idleCheckDue())
}

// fields has the tags of a stored queue, given its encoded parts. Append-only: statistics from 16 on.
func (q *queueState) fields(def, throttle, sums, tallies, ofNames *[]byte) tagged.Fields {
	g, c := &q.gauges, &q.counters
	paused, serial := q.limiter.stored()
	droppedUntil, sparedUpTo, sparedCount := q.retention.stored()
	seenUpTo, seenFailed, ofLaravel, everOfLaravel := q.laravel.Stored()
	waitingLinks, freeLinks := q.keys.Stored()
	return tagged.Fields{
		1: &q.name, 2: def, 3: &q.declared, 4: &q.auto, 5: paused,
		6: &q.idleCheckAt, 7: &q.idle, 8: &q.seen, 9: serial, 10: throttle, 11: sums,
		12: tallies, 13: droppedUntil, 14: sparedUpTo, 15: sparedCount,

		16: &g.Ready, 17: &g.Delayed, 18: &g.Reserved, 19: &g.Failed, 20: &g.Bytes,
		21: &c.Enqueued, 22: &c.ReservedTotal, 23: &c.Acked, 24: &c.Released, 25: &c.FailedTotal,
		26: &c.DroppedFull, 27: &c.DroppedPayloadTooLarge, 28: &c.DroppedShutdown, 29: &c.BackendErrors,
		30: &c.Deleted, 31: &c.Purged, 32: &c.Retried, 33: &c.Trimmed,
		34: &g.Completed, 35: &g.IdempotencyKeys, 36: &c.Expired, 37: &c.Duplicates, 38: &c.Postponed,
		39: &g.Trails, 40: seenUpTo, 41: seenFailed, 42: ofLaravel, 43: everOfLaravel,
		44: ofNames, 45: &c.Replaced, 46: waitingLinks, 47: freeLinks,
	}
}

func (q *queueState) encode() []byte {
	def := q.def.encode()
	throttle := q.limiter.encode()
	sums := q.groups.Fields().Append(nil)
	tallies := q.retention.storedNames().Append(nil)
	ofNames := q.pauses.Encode()
	return q.fields(&def, &throttle, &sums, &tallies, &ofNames).Append(make([]byte, 0, 160))
}

func decodeQueueState(p []byte) (q *queueState, err error) {
	q = &queueState{}
	var def, throttle, sums, tallies, ofNames []byte
	if err := q.fields(&def, &throttle, &sums, &tallies, &ofNames).Decode(p); err != nil {
		return nil, fmt.Errorf("a stored queue: %w", err)
	}
	q.def, err = decodeDefinition(def)
	return q, errors.Join(err, q.limiter.decode(throttle), q.groups.Fields().Decode(sums),
		q.retention.storedNames().Decode(tallies), q.pauses.Decode(ofNames))
}
