package queue

import (
	"bytes"
	"math"

	"pogod/queue/internal/buckets"
	"pogod/queue/internal/handles"
	"pogod/storage"
)

// records has the jobs of one queue that are not reserved, each in the bucket of its state. It keeps the gauges of
// those states, and the indexes by id, tag and expiry. Only queueState.insert and remove call add and delete.
//
// It owns these buckets. Sizes in bytes are in brackets.
//
//	bucket                     key                                   value
//	ready                      9 - priority (1), order (8), seq (8)  job
//	delayed                    due time (8), seq (8)                 job
//	places                     seq (8)                               order or due time (8), if that is not seq
//	failed, completed          order (8), seq (8)                    job
//	failed-ids, completed-ids  seq (8)                               order (8)
//	tags                       length, tag, state (1), job's key     nothing
//	expiry                     expiry (8), seq (8)                   time of the push (8)
//
// seq is the job's number, from the state's counter. order is another value of that counter, and gives the job's place;
// for a new job it equals seq. The key of a ready job with a group has the bit grouped set in its order.
type records struct {
	buckets *buckets.Set
	gauges  *Gauges
	handles *handles.Index // nil if the records are only read

	// Without heads, a cursor would walk over the emptied pages of the open transaction.
	heads [jobStates][]byte // by state: no key is below

	nextDue    int64  // no delayed job is due before
	nextExpiry int64  // no waiting job expires before
	lastFailed uint64 // no failed job has a later place; 0: none has failed since the state was loaded
	newest     *newestReady
}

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
)

// bucketsOf says by state where jobs are, and where their places are kept.
var bucketsOf = [jobStates]struct{ jobs, places buckets.Name }{
	IsReady:     {readyJobs, waitingPlaces},
	IsDelayed:   {delayedJobs, waitingPlaces},
	IsFailed:    {failedJobs, failedPlaces},
	IsCompleted: {completedJobs, completedPlaces},
}

// newRecords returns those of an empty queue. Call load if the queue is stored.
func newRecords(b *buckets.Set, g *Gauges, h *handles.Index, newest *newestReady) records {
	return records{buckets: b, gauges: g, handles: h, newest: newest, nextDue: math.MaxInt64, nextExpiry: math.MaxInt64}
}

// add stores a job in a state, and returns its key. In a Record, the job would follow the key to the heap.
func (rs *records) add(tx *storage.Tx, j *Job, state JobState, place uint64) (key []byte, err error) {
	j.State = state
	if state != IsDelayed {
		j.keptPlace = 0
		j.Awaits = StepKey{}
	}

	key = recordKey(state, j.rank(), place, j.ID.Seq)
	switch state {
	case IsReady:
		if j.Group() != "" {
			key[1] |= grouped >> 56
		}
		rs.newest.add(j.rank(), place)
	case IsDelayed:
		rs.nextDue = min(rs.nextDue, int64(place))
	case IsFailed:
		rs.lastFailed = place
	}
	if head := &rs.heads[state]; string(key) < string(*head) {
		*head = key
	}
	*rs.gauges.of(state)++

	if (Record{j, key}).placeKept() {
		err := rs.buckets.Put(tx, bucketsOf[state].places, buckets.Number(j.ID.Seq), buckets.Number(place))
		if err != nil {
			return nil, err
		}
	}
	if j.options != nil {
		if err := rs.index(tx, j, key); err != nil {
			return nil, err
		}
	}
	return key, rs.buckets.Put(tx, bucketsOf[state].jobs, key, j.encode())
}

// delete undoes add.
func (rs *records) delete(tx *storage.Tx, r Record) error {
	*rs.gauges.of(r.State)--
	if r.State == IsReady {
		rs.newest.remove(r.rank(), r.Place())
	}

	if r.placeKept() {
		if err := rs.buckets.Delete(tx, bucketsOf[r.State].places, buckets.Number(r.ID.Seq)); err != nil {
			return err
		}
	}
	if r.options != nil {
		if err := rs.unindex(tx, r); err != nil {
			return err
		}
	}
	return rs.buckets.Delete(tx, bucketsOf[r.State].jobs, r.key)
}

// update stores a job again, after a change that no key and no index depends on.
func (rs *records) update(tx *storage.Tx, r Record) error {
	tx.Scattered(1)
	return rs.buckets.Put(tx, bucketsOf[r.State].jobs, bytes.Clone(r.key), r.encode())
}

// emptyUpTo notes that a job was deleted, with all before it in its state.
func (rs *records) emptyUpTo(r Record) { rs.heads[r.State] = bytes.Clone(r.key) }

// lastFailedPlace returns Summary.LastFailed.
func (rs *records) lastFailedPlace() uint64 { return rs.lastFailed }
