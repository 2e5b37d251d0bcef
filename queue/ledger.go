package queue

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

// ledger counts a queue's completed jobs by name, so that a flood of one name pushes out only its own jobs. The names
// are in buckets, because each job may have another.
//
// It has the jobs up to a place. So a change of the settings rewrites nothing: when max_completed_bytes is set, Ticks
// add the later jobs, and when it is removed, the ledger empties as its jobs go.
type ledger struct {
	*ledgerHead
	queue *queueState
	tx    *storage.Tx
}

func (q *queueState) ledgerIn(tx *storage.Tx) ledger { return ledger{&q.ledger, q, tx} }

// ledgerHead is the part of a ledger that is stored with its queue, and needs no transaction.
type ledgerHead struct {
	upTo  uint64
	jobs  uint64
	bytes uint64 // see Job.completedBytes

	// When the oldest job completed, which may be gone by now. It is stored, so that all replicas look at the same Tick.
	oldestAt int64
}

// fields has the tags of a stored head. Append-only.
func (l *ledgerHead) fields() tagged.Fields {
	return tagged.Fields{1: &l.upTo, 2: &l.jobs, 3: &l.bytes, 4: &l.oldestAt}
}

func (l *ledgerHead) has(r Record) bool { return r.State == IsCompleted && r.Place() <= l.upTo }

// completedBytes is what a completed job counts against max_completed_bytes. Stored sums depend on this formula.
func (j *Job) completedBytes() uint64 {
	const perJob, perEntry = 256, 64 // for numbers, keys and checksums

	o := j.Options()
	texts := j.Size() + len(j.PushedBy) + len(o.UniqueKey) + len(o.IdempotencyKey) + len(o.Group)
	indexed := len(o.Name)
	for _, tag := range o.Tags {
		indexed += len(tag)
	}
	entries := uint64(len(o.Tags)+len(j.History)) + j.Kept.Count
	return perJob + perEntry*entries + uint64(texts+2*indexed) + j.Kept.Bytes + j.Kept.FamilyBytes + j.trailWeight
}

// nameKey is the key of a job's name, and the prefix of the jobs that have it.
func (j *Job) nameKey() []byte { return tagged.Item(nil, j.Name()) }

// tally is what the ledger knows of a name.
type tally struct {
	jobs   uint64
	bytes  uint64
	oldest []byte // that job's key
}

func (t tally) encode() []byte { return append(buckets.Pair(t.jobs, t.bytes), t.oldest...) }

func decodeTally(b []byte) tally {
	if b == nil {
		return tally{}
	}
	return tally{binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), b[16:]}
}

// measure is what names are ranked by.
type measure byte

const (
	byJobs measure = iota
	byBytes
)

// ranks returns a key for each measure. They sort the name with the most first, and among equals the oldest job.
func (t tally) ranks() [][]byte {
	if t.jobs == 0 {
		return nil
	}
	return [][]byte{
		slices.Concat([]byte{byte(byJobs)}, buckets.Number(^t.jobs), t.oldest),
		slices.Concat([]byte{byte(byBytes)}, buckets.Number(^t.bytes), t.oldest),
	}
}

// ledgerLags reports whether the ledger is needed, and lacks jobs.
func (q *queueState) ledgerLags() bool {
	return q.def.keepsByAge() && q.ledger.jobs < q.gauges.Completed
}

// catchUp adds the jobs that the ledger lacks, until it has all or a is spent.
func (l ledger) catchUp(a *allowance) error {
	for l.queue.ledgerLags() && !a.Spent() {
		r, err := l.queue.firstCompleted(l.tx, buckets.Number(l.upTo+1))
		if err != nil {
			return err
		}
		a.takeWithName(r.Job)
		if err := l.add(r); err != nil {
			return err
		}
		r.Recycle()
	}
	return nil
}

// add adds the first job that the ledger lacks.
func (l ledger) add(r Record) error {
	if l.jobs == 0 || r.EndedAt < l.oldestAt {
		l.oldestAt = r.EndedAt
	}
	l.upTo = r.Place()
	l.jobs++
	l.bytes += r.completedBytes()

	name := r.nameKey()
	stored, err := l.queue.buckets.Get(l.tx, nameTallies, name)
	if err != nil {
		return err
	}
	t := decodeTally(stored)
	t.jobs++
	t.bytes += r.completedBytes()
	if t.jobs == 1 {
		t.oldest = r.key
	}
	return errors.Join(l.queue.buckets.Put(l.tx, nameJobs, slices.Concat(name, r.key), nil), l.replaceTally(name, stored, t))
}

// remove removes any of the ledger's jobs.
func (l ledger) remove(r Record) error {
	l.jobs--
	l.bytes -= r.completedBytes()

	name := r.nameKey()
	stored, err := l.queue.buckets.Get(l.tx, nameTallies, name)
	if stored == nil {
		return cmp.Or(err, l.queue.buckets.Lacks("the name of the completed job "+r.ID.String()))
	}
	entry := slices.Concat(name, r.key)
	if err := l.queue.buckets.Delete(l.tx, nameJobs, entry); err != nil {
		return err
	}

	t := decodeTally(stored)
	t.jobs--
	t.bytes -= r.completedBytes()
	if t.jobs > 0 && bytes.Equal(t.oldest, r.key) {
		next, err := l.queue.buckets.First(l.tx, nameJobs, name, entry)
		if next == nil {
			return cmp.Or(err, l.queue.buckets.Lacks("a completed job with the name "+r.Name()))
		}
		t.oldest = next[len(name):]
	}
	return l.replaceTally(name, stored, t)
}

// tallyOf returns that of a job's name.
func (l ledger) tallyOf(j *Job) (tally, error) {
	stored, err := l.queue.buckets.Get(l.tx, nameTallies, j.nameKey())
	return decodeTally(stored), err
}

// replaceTally stores the tally of a name, given the one that is stored, or nil.
func (l ledger) replaceTally(name, stored []byte, t tally) (err error) {
	for _, rank := range decodeTally(stored).ranks() {
		err = errors.Join(err, l.queue.buckets.Delete(l.tx, nameRanks, rank))
	}
	for _, rank := range t.ranks() {
		err = errors.Join(err, l.queue.buckets.Put(l.tx, nameRanks, rank, nil))
	}

	if t.jobs == 0 {
		return errors.Join(err, l.queue.buckets.Delete(l.tx, nameTallies, name))
	}
	return errors.Join(err, l.queue.buckets.Put(l.tx, nameTallies, name, t.encode()))
}

// oldestOfLargestName returns the oldest job of the name that has the most, and how much that is.
// The ledger must have a job.
func (l ledger) oldestOfLargestName(by measure) (r Record, most uint64, err error) {
	prefix := []byte{byte(by)}
	first, err := l.queue.buckets.First(l.tx, nameRanks, prefix, prefix)
	if first == nil {
		return r, 0, cmp.Or(err, l.queue.buckets.Lacks("the names of its completed jobs"))
	}
	r, err = l.queue.firstCompleted(l.tx, first[1+8:])
	return r, ^binary.BigEndian.Uint64(first[1:]), err
}
