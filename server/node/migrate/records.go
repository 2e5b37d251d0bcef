package migrate

import (
	"encoding/binary"
	"time"

	"pogod/internal/tagged"
	"pogod/storage"
)

// The records of the first format. Nothing here follows a change of today's packages.

var (
	metaBucket     = []byte("raft")
	sessionsBucket = []byte("sessions")
	queuesBucket   = []byte("queues")
	jobsBucket     = []byte("jobs")
	reservedBucket = []byte("reserved")
	settingsBucket = []byte("queue-settings")
	settingsKey    = []byte("settings")
	counterKey     = []byte("counter")
	nowKey         = []byte("now")
)

// The buckets of each queue.
const (
	readyJobs   = "ready"      // rank (1), order (8), seq (8)
	suspectJobs = "suspects"   // likewise; only in the first format
	delayedJobs = "delayed"    // due time (8), seq (8)
	failedJobs  = "failed"     // order (8), seq (8)
	failedIDs   = "failed-ids" // seq (8), and the order as the value
	places      = "places"     // seq (8), and the order or due time as the value; only in the second format
)

func seqKey(seq uint64) []byte         { return binary.BigEndian.AppendUint64(nil, seq) }
func pairKey(place, seq uint64) []byte { return append(seqKey(place), seqKey(seq)...) }

// readyKey has the rank of the only priority that there was.
func readyKey(order, seq uint64) []byte { return append([]byte{5}, pairKey(order, seq)...) }

// placeOf returns the order or the due time in a job's key.
func placeOf(key []byte) uint64 { return binary.BigEndian.Uint64(key[len(key)-16:]) }

func get(tx *storage.Tx, bucket, key []byte) ([]byte, error) {
	b, err := tx.Bucket(bucket)
	if err != nil {
		return nil, err
	}
	return b.Get(key)
}

type jobID struct {
	millis int64
	seq    uint64
}

type job struct {
	jobID
	origin                           jobID
	payload                          []byte
	attempts, interruptions, crashes uint64
	reason, output                   string
	failedAt                         int64
	suspect                          bool // it ran in a process that crashed, and waits in a line of its own

	reservation
	key []byte // where it was read; not a field
}

// reservation is zero unless the job is reserved.
type reservation struct {
	lease, session       uint64
	worker               string
	reservedAt, deadline int64
	queue                uint32
	order                uint64
}

func (j *job) fields() tagged.Fields {
	return tagged.Fields{
		1: &j.millis, 2: &j.seq, 3: &j.payload, 4: &j.attempts, 5: &j.interruptions, 6: &j.reason,
		7: &j.origin.millis, 8: &j.origin.seq, 9: &j.failedAt,
		10: &j.lease, 11: &j.session, 12: &j.worker, 13: &j.reservedAt, 14: &j.deadline, 15: &j.queue, 16: &j.order,
		17: &j.crashes, 18: &j.suspect, 19: &j.output,
	}
}

func decodeJob(key, value []byte) (*job, error) {
	j := &job{key: key}
	return j, j.fields().Decode(value)
}

func (j *job) size() uint64  { return uint64(len(j.payload)) }
func (j *job) spent() uint64 { return j.attempts - min(j.interruptions, j.attempts) }

type definition struct {
	maxMessages, maxBytes, maxPayload, maxAttempts, maxCrashes uint64
	timeout                                                    time.Duration
	backoff                                                    []time.Duration
}

func (d *definition) fields() tagged.Fields {
	return tagged.Fields{
		1: &d.maxMessages, 2: &d.maxBytes, 3: &d.maxPayload, 4: &d.maxAttempts, 5: &d.timeout, 6: &d.backoff,
		7: &d.maxCrashes,
	}
}

type queue struct {
	id                     uint32
	name                   string
	def                    definition
	declared, auto, paused bool

	ready, delayed, reserved, failed, bytes               uint64 // ready includes the suspects
	enqueued, deliveries, acked, released, failedTotal    uint64
	droppedFull, droppedTooLarge, droppedShutdown, errors uint64
	deleted, purged, retried                              uint64
}

// fields has the tags of a queue, given its encoded definition. Tag 30 counts its suspects.
func (q *queue) fields(def *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &q.name, 2: def, 3: &q.declared, 4: &q.auto, 5: &q.paused,
		16: &q.ready, 17: &q.delayed, 18: &q.reserved, 19: &q.failed, 20: &q.bytes,
		21: &q.enqueued, 22: &q.deliveries, 23: &q.acked, 24: &q.released, 25: &q.failedTotal,
		26: &q.droppedFull, 27: &q.droppedTooLarge, 28: &q.droppedShutdown, 29: &q.errors,
		30: new(uint64), 31: &q.deleted, 32: &q.purged, 33: &q.retried,
	}
}

func (q *queue) key() []byte { return binary.BigEndian.AppendUint32(nil, q.id) }

// session is that of a node. The results of its last batches are not kept: the process that waited for them is gone.
type session struct {
	node             string
	number, id, last uint64 // id 0: it has ended
}

func (s *session) fields() tagged.Fields {
	return tagged.Fields{1: &s.number, 2: &s.id, 3: &s.last, 4: new([]byte)}
}

// operation is a command of the first format.
type operation struct {
	op                          byte
	queue, reason, output       string
	job                         jobID
	lease, delay, cause         uint64
	payload, definitions        []byte
	session, number, count      uint64
	node, worker                string
	tooLarge, shutdown, backend uint64
	from, to                    uint64
	time                        int64
}

func (c *operation) fields() tagged.Fields {
	return tagged.Fields{
		1: &c.queue, 2: &c.job.millis, 3: &c.job.seq, 4: &c.lease, 5: &c.payload, 6: &c.delay, 7: &c.reason,
		8: &c.cause, 9: &c.session, 10: &c.node, 11: &c.number, 12: &c.worker, 13: &c.count,
		14: new(string), // the hash of the definitions
		15: &c.definitions, 16: &c.tooLarge, 17: &c.shutdown, 18: &c.backend, 20: &c.output,
		21: &c.from, 22: &c.to, 24: &c.time,
	}
}
