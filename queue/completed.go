package queue

import (
	"errors"
	"math"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/names"
	"pogod/storage"
)

// Which completed jobs a queue keeps. Without max_completed_bytes, they are the newest max_completed. With it, they go
// by age, and at either cap the ledger chooses one.

const (
	// keptPayload is how much of its payload a completed job keeps, in bytes. Only with all of it can it run again.
	keptPayload = 16 << 10

	// trimmedByAck is how many jobs may make room for one that completes. A Tick drops the rest.
	trimmedByAck = 16
	// shareOfName divides the cap of bytes. Up to that much, a name loses no job for its size.
	shareOfName = 8
	// freshFor is how long after a job's end its page may be yet to read the result.
	freshFor = 5 * time.Minute
)

func (d *Definition) keepsByAge() bool { return d.MaxCompleted > 0 && d.MaxCompletedBytes > 0 }

func (q *queueState) keepsCompleted(env *Env, j *Job) bool {
	return q.def.MaxCompleted > 0 || !env.affordsErasing(j)
}

// retire keeps a job as completed, or deletes it. If the queue then keeps too much, others are dropped. The caller has
// removed j from its previous state, and must not use it afterwards.
func (q *queueState) retire(env *Env, j *Job, outcome Outcome) error {
	defer j.Recycle()
	asChild := ChildCompleted
	if outcome == Stopped {
		asChild = ChildCancelled
	}
	if err := q.leave(env, j, asChild); err != nil {
		return err
	}

	kept := cut.First(j.Payload, keptPayload)
	j.Omitted = uint64(len(j.Payload) - len(kept))
	j.Payload = kept
	j.EndedAt = env.Now

	neverFits := q.def.keepsByAge() && j.completedBytes() > q.def.MaxCompletedBytes // it would push out all others
	if !q.keepsCompleted(env, j) || (neverFits && env.affordsErasing(j)) {
		env.Budget -= env.costOfErasing(j)
		return q.eraseDropped(env, j)
	}
	if err := q.insert(env.Tx, j, IsCompleted, env.next()); err != nil {
		return err
	}
	if err := q.releaseSpared(env, j); err != nil {
		return err
	}
	return q.makeRoom(env)
}

// makeRoom applies the caps after a job has completed. It leaves to a Tick what the entry cannot afford.
func (q *queueState) makeRoom(env *Env) error {
	if env.Budget <= 0 {
		next, err := q.nextToDrop(env)
		if err != nil || !env.affordsErasing(next.Job) {
			return err
		}
	}

	if !q.def.keepsByAge() {
		return q.trimOldest(env.allow(1))
	}
	return q.trimByName(env.allow(trimmedByAck))
}

// completedDue returns when trimCompleted has something to do. 0 means now.
func (q *queueState) completedDue() int64 {
	if q.keepsTooMuch() || q.talliesLag() {
		return 0
	}
	return q.agesAt(q.names.OldestAt)
}

func (q *queueState) keepsTooMuch() bool {
	return q.gauges.Completed > q.def.MaxCompleted || (q.def.keepsByAge() && q.names.Bytes() > q.def.MaxCompletedBytes)
}

// agesAt returns when a job that completed at a time is too old. That is rounded up, so that one Tick serves the jobs
// of a minute in all queues.
func (q *queueState) agesAt(endedAt int64) int64 {
	retain := q.def.RetainCompleted
	if retain == 0 || !q.def.keepsByAge() || q.names.Jobs() == 0 {
		return math.MaxInt64
	}

	step := time.Minute.Milliseconds()
	if retain < time.Minute {
		step = time.Second.Milliseconds()
	}
	return (endedAt + retain.Milliseconds() + step - 1) / step * step
}

// trimCompleted is a Tick's work on the completed jobs.
func (q *queueState) trimCompleted(a *allowance) error {
	if !q.def.keepsByAge() {
		return q.trimOldest(a)
	}
	return errors.Join(q.trimAged(a), q.trimByName(a))
}

// trimOldest drops the oldest jobs while there are more than max_completed.
func (q *queueState) trimOldest(a *allowance) error {
	var oldest []Record
	more := func() bool { return q.gauges.Completed-uint64(len(oldest)) > q.def.MaxCompleted && !a.Spent() }
	if !more() {
		return nil
	}

	err := q.scan(a.env.Tx, IsCompleted, nil, func(r Record) bool {
		a.take(r.Job)
		oldest = append(oldest, r)
		return more()
	})
	return errors.Join(err, q.removeFirst(a.env.Tx, oldest), q.eraseAllDropped(a.env, oldest...))
}

// trimAged drops the jobs that are older than retain_completed. Like trim, it stops at the first job that stays.
func (q *queueState) trimAged(a *allowance) error {
	if q.agesAt(q.names.OldestAt) > a.env.Now {
		return nil
	}

	aged, err := q.takeFirst(a, IsCompleted, func(r Record) bool {
		q.names.OldestAt = r.EndedAt + q.timeline.Shift(r.Place())
		return q.agesAt(q.names.OldestAt) <= a.env.Now
	})
	return errors.Join(err, q.eraseAllDropped(a.env, aged...))
}

// trimByName drops jobs while a cap is exceeded. The ledger must have all jobs first, or it could choose a rare name.
func (q *queueState) trimByName(a *allowance) error {
	if err := q.catchUp(a); err != nil {
		return err
	}

	for q.keepsTooMuch() && !a.Spent() {
		r, err := q.nextToDrop(a.env)
		if err != nil {
			return err
		}
		a.takeWithName(r.Job)
		if err := errors.Join(q.remove(a.env.Tx, r), q.eraseAllDropped(a.env, r)); err != nil {
			return err
		}
	}
	return nil
}

// nextToDrop returns the job that goes first at a cap. The queue must have a completed job.
func (q *queueState) nextToDrop(env *Env) (Record, error) {
	if !q.def.keepsByAge() || q.talliesLag() {
		return q.firstCompleted(env.Tx, nil)
	}
	r, err := q.oldestOfLargestName(env.Tx)
	if err != nil || !q.isFreshResult(env, r) {
		return r, err
	}

	// It stays, unless its name is a flood that would push out all others, or the oldest job is as fresh.
	t, err := q.names.Of(env.Tx, r.Name())
	if err != nil || t.Jobs > q.def.MaxCompleted/2 || t.Bytes > q.def.MaxCompletedBytes/2 {
		return r, err
	}
	oldest, err := q.firstCompleted(env.Tx, nil)
	if err != nil || q.isFreshResult(env, oldest) {
		return r, err
	}
	return oldest, nil
}

// isFreshResult reports whether somebody may be about to ask for a completed job. A parent has its child's result.
func (q *queueState) isFreshResult(env *Env, r Record) bool {
	mayBeAskedFor := slices.ContainsFunc(r.Options().Tags, handles.Is) || (len(r.Result) > 0 && !r.IsChild())
	isFresh := r.EndedAt+q.timeline.Shift(r.Place())+freshFor.Milliseconds() > env.Now
	return mayBeAskedFor && isFresh && env.Features.Follows(command.FreshResultsStay)
}

func (q *queueState) oldestOfLargestName(tx *storage.Tx) (Record, error) {
	oldestBy := func(by names.Measure) (Record, uint64, error) {
		most, key, err := q.names.Largest(tx, by)
		if err != nil {
			return Record{}, 0, err
		}
		r, err := q.firstCompleted(tx, key)
		return r, most, err
	}

	// A few large jobs must not push out all small ones. But one large result must stay until its page has read it.
	if q.names.Bytes() > q.def.MaxCompletedBytes {
		r, bytes, err := oldestBy(names.ByBytes)
		if err != nil || bytes > max(q.def.MaxCompletedBytes/shareOfName, r.completedBytes()) {
			return r, err
		}
	}
	r, _, err := oldestBy(names.ByJobs)
	return r, err
}

// firstCompleted returns the first completed job at or after a key. There must be one.
func (q *queueState) firstCompleted(tx *storage.Tx, from []byte) (first Record, err error) {
	err = q.scan(tx, IsCompleted, from, func(r Record) bool {
		first = r
		return false
	})
	if err == nil && first.Job == nil {
		err = q.buckets.Lacks("a completed job")
	}
	return first, err
}

// eraseDropped is erase for a completed job that the queue's settings do not keep.
func (q *queueState) eraseDropped(env *Env, j *Job) error {
	if env.Features.Follows(command.DropsNoted) {
		q.droppedUntil = max(q.droppedUntil, j.EndedAt)
	}
	return q.erase(env.Tx, j)
}

// eraseAllDropped is eraseDropped for jobs that were removed. They must not be used afterwards.
func (q *queueState) eraseAllDropped(env *Env, gone ...Record) error {
	for _, r := range gone {
		if err := q.eraseDropped(env, r.Job); err != nil {
			return err
		}
		r.Recycle()
	}
	return nil
}

// completedSince returns Stats.CompletedSince.
func (q *queueState) completedSince(tx *storage.Tx) (int64, error) {
	if q.droppedUntil > 0 || q.gauges.Completed == 0 {
		return q.droppedUntil, nil
	}

	// Before the rule DropsNoted, only the counters tell of a drop. It was always the oldest job.
	ended := q.counters.Acked
	if q.gauges.Completed >= q.def.MaxCompleted {
		ended += q.counters.Deleted // some may have been stopped, and kept
	}
	if ended <= q.gauges.Completed {
		return 0, nil
	}

	oldest, err := q.firstCompleted(tx, nil)
	if err != nil {
		return 0, err
	}
	return oldest.EndedAt, nil
}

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

// asNamed returns what package names knows of a completed job.
func (r Record) asNamed() names.Job {
	return names.Job{Name: r.Name(), Key: r.key, Place: r.Place(), Bytes: r.completedBytes(), EndedAt: r.EndedAt}
}

func (q *queueState) isTallied(r Record) bool {
	return r.State == IsCompleted && r.Place() <= q.names.UpTo()
}

// talliesLag reports whether the tallies are needed, and lack jobs.
func (q *queueState) talliesLag() bool {
	return q.def.keepsByAge() && q.names.Jobs() < q.gauges.Completed
}

// catchUp adds the jobs that the tallies lack, until they have all or a is spent.
func (q *queueState) catchUp(a *allowance) error {
	for q.talliesLag() && !a.Spent() {
		r, err := q.firstCompleted(a.env.Tx, buckets.Number(q.names.UpTo()+1))
		if err != nil {
			return err
		}
		a.takeWithName(r.Job)
		if err := q.names.Add(a.env.Tx, r.asNamed()); err != nil {
			return err
		}
		r.Recycle()
	}
	return nil
}
