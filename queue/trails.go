package queue

import (
	"cmp"
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// trails are those of one queue, in a transaction. A trail is stored under the number of its first job, which never
// changes. So a retry adds one id to the index, however long the trail is. It owns these buckets:
//
//	trails       seq of the first job (8)          Trail
//	earlier-ids  seq of a later, replaced job (8)  seq of the first job (8)
type trails struct {
	buckets *buckets.Set
	count   *uint64 // the gauge
	tx      *storage.Tx
}

var (
	trailRecords = buckets.Declare("trails")
	earlierIDs   = buckets.Declare("earlier-ids")
)

// of returns the trail of a job. It is empty for a job that has none.
func (ts trails) of(j *Job) (*Trail, error) {
	if j.trailWeight == 0 {
		return &Trail{First: j.FirstID(), Newest: j.ID}, nil
	}

	v, err := ts.buckets.Get(ts.tx, trailRecords, buckets.Number(j.First.Seq))
	if v == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: job %s has lost its trail", ErrInconsistent, j.ID))
	}
	return decodeTrail(v)
}

// newest returns the id of the job that has replaced the one with an id, or else that id itself.
func (ts trails) newest(id command.JobID) (command.JobID, error) {
	if *ts.count == 0 {
		return id, nil
	}

	key, err := ts.buckets.Get(ts.tx, earlierIDs, buckets.Number(id.Seq))
	if err != nil {
		return id, err
	}
	if key == nil { // it may be the first job of a trail
		key = buckets.Number(id.Seq)
	}
	v, err := ts.buckets.Get(ts.tx, trailRecords, key)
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
func (ts trails) extend(old *Job, e EarlierJob, rules *command.Features) (*Trail, error) {
	t, err := ts.of(old)
	if err != nil {
		return nil, err
	}
	if old.trailWeight == 0 {
		*ts.count++
	}

	if err := ts.unindex(t.add(e, rules)); err != nil || e.ID == t.First {
		return t, err
	}
	ts.tx.Scattered(1)
	return t, ts.buckets.Put(ts.tx, earlierIDs, buckets.Number(e.ID.Seq), buckets.Number(t.First.Seq))
}

func (ts trails) store(t *Trail) error {
	ts.tx.Scattered(1)
	return ts.buckets.Put(ts.tx, trailRecords, buckets.Number(t.First.Seq), t.encode())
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

	*ts.count--
	return errors.Join(ts.unindex(t.Earlier), ts.buckets.Delete(ts.tx, trailRecords, buckets.Number(t.First.Seq)))
}

func (ts trails) unindex(jobs []EarlierJob) error {
	ts.tx.Scattered(len(jobs))
	for _, e := range jobs {
		if err := ts.buckets.Delete(ts.tx, earlierIDs, buckets.Number(e.ID.Seq)); err != nil {
			return err
		}
	}
	return nil
}

// expect adds the trail of a job that has one, and the ids that lead to it, to those that the queue should have.
func (ts trails) expect(expected *buckets.Expected, j *Job) error {
	t, err := ts.of(j)
	if err != nil {
		return err
	}
	if t.First != j.First || t.Newest != j.ID || t.weight() != j.trailWeight {
		return fmt.Errorf("%w: job %s has a trail that does not fit it, of job %s", ErrInconsistent, j.ID, t.Newest)
	}

	expected.Add(trailRecords, buckets.Number(t.First.Seq), t.encode())
	for _, e := range t.Earlier {
		if e.ID != t.First {
			expected.Add(earlierIDs, buckets.Number(e.ID.Seq), buckets.Number(t.First.Seq))
		}
	}
	return nil
}

// compare fails unless the queue has only the expected trails.
func (ts trails) compare(expected *buckets.Expected) error {
	return expected.Compare(ts.tx, ts.buckets, trailRecords, earlierIDs)
}
