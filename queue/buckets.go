package queue

import "pogod/queue/internal/buckets"

// These are the buckets that each queue has, under jobs/<the queue's number>/. Sizes in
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
var (
	readyJobs       = buckets.DeclareGrowingAtEnd("ready")
	delayedJobs     = buckets.Declare("delayed")
	failedJobs      = buckets.Declare("failed")
	completedJobs   = buckets.DeclareGrowingAtEnd("completed")
	waitingPlaces   = buckets.Declare("places")
	failedPlaces    = buckets.Declare("failed-ids")
	completedPlaces = buckets.DeclareGrowingAtEnd("completed-ids")
	tagIndex        = buckets.Declare("tags")
	expiryIndex     = buckets.Declare("expiry")
	trailRecords    = buckets.Declare("trails")
	earlierIDs      = buckets.Declare("earlier-ids")
	stepRecords     = buckets.Declare("steps")
)
