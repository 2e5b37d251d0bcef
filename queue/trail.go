package queue

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// A retry replaces a job with a new one. The trail remembers the jobs that were replaced, so that their ids lead to the
// newest job, and their attempts can still be read.

// What a trail keeps. With texts of full length, that is under 80 KiB.
const (
	keptEarlierJobs     = 100 // the latest; the id of the first job is kept beside them
	keptEarlierAttempts = 20  // the latest, of all those jobs together
	keptEarlierReason   = 256 // bytes of why each of them failed
)

// Trail is the past of a job that a retry has made.
type Trail struct {
	First     command.JobID
	Newest    command.JobID
	Earlier   []EarlierJob // oldest first
	Omitted   uint64       // jobs before those, which are no longer kept
	Corrected bool         // one of its retries had a corrected payload
}

// EarlierJob is what remains of a job that was replaced.
type EarlierJob struct {
	ID        command.JobID
	EndedAt   int64   // unix milliseconds
	Outcome   Outcome // Failed, Acked or Stopped
	Reason    string  // the beginning of why it failed
	Attempts  uint64  // all that it had, also those that History lacks
	History   []Attempt
	Corrected bool // the job that replaced it got another payload
}

// asEarlier describes a failed or completed job for its trail.
func (j *Job) asEarlier() EarlierJob {
	e := EarlierJob{ID: j.ID, EndedAt: j.EndedAt, Outcome: Acked, Attempts: j.Attempts, History: j.History}
	switch {
	case j.State == IsFailed:
		e.Outcome, e.Reason = Failed, cut.First(j.Reason, keptEarlierReason)
	case j.Stopped:
		e.Outcome = Stopped
	}
	return e
}

// add appends a job, and returns those that no longer fit.
func (t *Trail) add(e EarlierJob) (dropped []EarlierJob) {
	t.Earlier = append(t.Earlier, e)
	t.Corrected = t.Corrected || e.Corrected

	tooMany := max(len(t.Earlier)-keptEarlierJobs, 0)
	dropped, t.Earlier = t.Earlier[:tooMany], t.Earlier[tooMany:]
	t.Omitted += uint64(tooMany)

	room := keptEarlierAttempts
	for i, job := range slices.Backward(t.Earlier) {
		kept := min(len(job.History), room)
		t.Earlier[i].History = job.History[len(job.History)-kept:]
		room -= kept
	}
	return dropped
}

// has reports whether an id is that of an earlier job.
func (t *Trail) has(id command.JobID) bool {
	return id == t.First || slices.ContainsFunc(t.Earlier, func(e EarlierJob) bool { return e.ID == id })
}

// weight is what it costs of an entry's budget to rewrite or delete the trail: its texts, and a page for each id.
func (t *Trail) weight() (bytes uint64) {
	for _, e := range t.Earlier {
		bytes += uint64(storage.PageSize + (&Job{Reason: e.Reason, History: e.History}).Size())
	}
	return bytes
}

// trails are those of one queue, in a transaction. A trail is stored under the number of its first job, which never
// changes. So a retry adds one id to the index, however long the trail is.
type trails struct {
	queue *queueState
	tx    *storage.Tx
}

func (q *queueState) trails(tx *storage.Tx) trails { return trails{q, tx} }

// of returns the trail of a job. It is empty for a job that has none.
func (ts trails) of(j *Job) (*Trail, error) {
	if j.trailWeight == 0 {
		return &Trail{First: j.FirstID(), Newest: j.ID}, nil
	}

	v, err := ts.queue.buckets.Get(ts.tx, trailRecords, buckets.Number(j.First.Seq))
	if v == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: job %s has lost its trail", ErrInconsistent, j.ID))
	}
	return decodeTrail(v)
}

// newest returns the id of the job that has replaced the one with an id, or else that id itself.
func (ts trails) newest(id command.JobID) (command.JobID, error) {
	if ts.queue.gauges.Trails == 0 {
		return id, nil
	}

	key, err := ts.queue.buckets.Get(ts.tx, earlierIDs, buckets.Number(id.Seq))
	if err != nil {
		return id, err
	}
	if key == nil { // it may be the first job of a trail
		key = buckets.Number(id.Seq)
	}
	v, err := ts.queue.buckets.Get(ts.tx, trailRecords, key)
	if v == nil {
		return id, err
	}

	t, err := decodeTrail(v)
	if err != nil || !t.has(id) {
		return id, err
	}
	return t.Newest, nil
}

// extend adds a job that is being replaced to its trail, and to the index. The caller stores the trail.
func (ts trails) extend(old *Job, e EarlierJob) (*Trail, error) {
	t, err := ts.of(old)
	if err != nil {
		return nil, err
	}
	if old.trailWeight == 0 {
		ts.queue.gauges.Trails++
	}

	if err := ts.unindex(t.add(e)); err != nil || e.ID == t.First {
		return t, err
	}
	ts.tx.Scattered(1)
	return t, ts.queue.buckets.Put(ts.tx, earlierIDs, buckets.Number(e.ID.Seq), buckets.Number(t.First.Seq))
}

func (ts trails) store(t *Trail) error {
	ts.tx.Scattered(1)
	return ts.queue.buckets.Put(ts.tx, trailRecords, buckets.Number(t.First.Seq), t.encode())
}

// drop deletes the trail of a job that is gone for good.
func (ts trails) drop(j *Job) error {
	if j.trailWeight == 0 {
		return nil
	}
	t, err := ts.of(j)
	if err != nil {
		return err
	}

	ts.queue.gauges.Trails--
	return errors.Join(ts.unindex(t.Earlier), ts.queue.buckets.Delete(ts.tx, trailRecords, buckets.Number(t.First.Seq)))
}

func (ts trails) unindex(jobs []EarlierJob) error {
	ts.tx.Scattered(len(jobs))
	for _, e := range jobs {
		if err := ts.queue.buckets.Delete(ts.tx, earlierIDs, buckets.Number(e.ID.Seq)); err != nil {
			return err
		}
	}
	return nil
}

// Follow returns a copy of the job with an id, or of the newest job that has replaced it, with its steps and its trail.
// It fails as Job does.
func (s *State) Follow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, *Trail, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil, nil, s.Table().Unknown(queue)
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return nil, nil, err
	}
	found, err := s.borrow(tx, queue, newest, now)
	if err != nil {
		return nil, nil, err
	}
	j, err := found.copyWhole(tx)
	if err != nil {
		return nil, nil, err
	}
	j.Steps, err = q.steps(tx, j).all()
	if err != nil {
		return nil, nil, err
	}
	t, err := q.trails(tx).of(j)
	return j, t, errors.Join(err, q.steps(tx, j).addRelatives())
}

// SizeOfFollowed returns about how many bytes Follow would copy, and 0 if there is no such job.
func (s *State) SizeOfFollowed(tx *storage.Tx, queue string, id command.JobID) (int, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return 0, nil
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return 0, err
	}
	r, err := s.lookUp(tx, q, newest)
	if r.Job == nil {
		return 0, err
	}
	return r.Size() + int(r.Kept.Bytes), nil
}

// Newest returns the id of the queue's job that has replaced the one with an id, or else that id itself.
func (m *Summary) Newest(tx *storage.Tx, id command.JobID) (command.JobID, error) {
	q := queueState{buckets: buckets.Of(m.Number, m.Name), gauges: m.Gauges} // the state's own may be used only under its lock
	return q.trails(tx).newest(id)
}

// fields has the tags of a stored trail, given its encoded jobs. Append-only.
func (t *Trail) fields(earlier *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &t.First.Millis, 2: &t.First.Seq, 3: &t.Newest.Millis, 4: &t.Newest.Seq,
		5: earlier, 6: &t.Omitted, 7: &t.Corrected,
	}
}

// fields has the tags of an earlier job, given its encoded attempts. Append-only.
func (e *EarlierJob) fields(history *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &e.ID.Millis, 2: &e.ID.Seq, 3: &e.EndedAt, 4: (*uint8)(&e.Outcome), 5: &e.Reason,
		6: &e.Attempts, 7: history, 8: &e.Corrected,
	}
}

func (t *Trail) encode() []byte {
	var earlier []byte
	for _, e := range t.Earlier {
		history := encodeHistory(e.History)
		earlier = tagged.Item(earlier, e.fields(&history).Append(nil))
	}
	return t.fields(&earlier).Append(nil)
}

func decodeTrail(p []byte) (*Trail, error) {
	t := &Trail{}
	var earlier []byte
	err := t.fields(&earlier).Decode(p)
	if err == nil {
		err = tagged.Each(earlier, t.decodeEarlier)
	}
	if err != nil {
		return nil, fmt.Errorf("a stored trail: %w", err)
	}
	return t, nil
}

// decodeEarlier adds an encoded job to the trail.
func (t *Trail) decodeEarlier(item []byte) error {
	var e EarlierJob
	var history []byte
	if err := e.fields(&history).Decode(item); err != nil {
		return err
	}

	var attempts Job
	err := tagged.Each(history, attempts.decodeAttempt)
	e.History = attempts.History
	t.Earlier = append(t.Earlier, e)
	return err
}
