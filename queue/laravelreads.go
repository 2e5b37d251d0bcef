package queue

import (
	"cmp"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/laravel"
	"pogod/storage"
)

// LaravelJob is a failed job of Laravel. The zero value means none.
type LaravelJob struct {
	laravel.Job
	Queue string

	// Only LaravelJobs sets these.
	IsHandled bool // as Job.Handled
	IsNeeded  bool // its parent waits for it, or may be retried with it
}

// LaravelQueue is a queue that may have failed jobs of Laravel.
type LaravelQueue struct {
	Name   string
	Number uint32

	Count uint64 // how many it has up to the place UpTo
	UpTo  uint64
	Lags  bool // it has later failed jobs, which no index has seen
}

// LaravelQueues lists those in the order of their numbers. With a name, it looks only at that queue.
func (rd *Reader) LaravelQueues(name string) (found []LaravelQueue) {
	among := rd.queues.all
	if name != "" {
		among = []*queueState{rd.queues.byName[name]}
	}

	for _, q := range among {
		if q != nil && q.laravel.Count()+q.laravel.Unseen() > 0 && !HoldsRuns(q.name) {
			found = append(found, LaravelQueue{q.name, q.id, q.laravel.Count(), q.laravel.UpTo(), q.laravel.Unseen() > 0})
		}
	}
	return found
}

// One call of LaravelJobs reads about laravelAtOnce bytes, because it holds the state's lock.
const (
	laravelAtOnce = 1 << 20
	laravelEntry  = 256 // what an entry of the index counts as
)

// LaravelJobs appends to buf the next jobs of a queue that have failed after a place, the oldest first. next is the
// place after which the following call goes on, or 0 at the end. A call may append none although more follow.
func (rd *Reader) LaravelJobs(
	tx *storage.Tx, buf []LaravelJob, name string, after uint64,
) (_ []LaravelJob, next uint64, err error) {
	q := rd.queues.byName[name]
	if q == nil {
		return buf, 0, nil
	}

	w := laravelWalk{reader: rd, tx: tx, queue: q, found: buf, left: laravelAtOnce, known: handledFamilies{}}
	err = q.laravel.Walk(tx, after, w.takeIndexed)
	if err != nil || w.next != 0 || q.laravel.Unseen() == 0 {
		return w.found, w.next, err
	}

	var errTaking error
	err = q.records.scan(tx, IsFailed, buckets.Number(max(after, q.laravel.UpTo())+1), func(r Record) (more bool) {
		more, errTaking = w.takeUnseen(r)
		return more && errTaking == nil
	})
	return w.found, w.next, cmp.Or(err, errTaking)
}

// laravelWalk is one call of LaravelJobs.
type laravelWalk struct {
	reader *Reader
	tx     *storage.Tx
	queue  *queueState
	known  handledFamilies

	found []LaravelJob
	left  int    // bytes
	next  uint64 // set when none are left
}

func (w *laravelWalk) takeIndexed(j laravel.Job) (more bool, err error) {
	if !j.IsChild {
		w.found = append(w.found, LaravelJob{Job: j, Queue: w.queue.name})
		return w.spend(j.Place, laravelEntry), nil
	}

	r, err := w.queue.records.at(w.tx, IsFailed, buckets.Pair(j.Place, j.ID.Seq))
	if err != nil {
		return false, err
	}
	return w.take(j, r)
}

func (w *laravelWalk) takeUnseen(r Record) (more bool, err error) {
	j, isLaravels := r.asLaravel()
	if !isLaravels {
		return w.spend(j.Place, r.Size()+storage.PageSize), nil
	}
	return w.take(j, r)
}

func (w *laravelWalk) take(j laravel.Job, r Record) (more bool, err error) {
	one := LaravelJob{Job: j, Queue: w.queue.name}
	if j.IsChild {
		var errNeeded error
		one.IsHandled, err = w.reader.isHandled(w.tx, r.Job, w.known)
		one.IsNeeded, errNeeded = w.reader.isNeeded(w.tx, r.Job)
		err = cmp.Or(err, errNeeded)
	}
	w.found = append(w.found, one)
	return w.spend(j.Place, r.Size()+storage.PageSize), err
}

func (w *laravelWalk) spend(place uint64, bytes int) (more bool) {
	w.left -= bytes
	if w.left <= 0 {
		w.next = place
	}
	return w.left > 0
}

// LaravelJobWith returns the newest job with a UUID that the index of a queue has.
func (rd *Reader) LaravelJobWith(tx *storage.Tx, name string, uuid LaravelUUID) (LaravelJob, error) {
	q := rd.queues.byName[name]
	if q == nil {
		return LaravelJob{}, nil
	}
	j, ok, err := q.laravel.Newest(tx, uuid)
	if !ok {
		return LaravelJob{}, err
	}
	return LaravelJob{Job: j, Queue: name}, nil
}

// HasFailed reports whether a job is among the failed ones of a queue. It goes by the id's number, and reads no job.
func (rd *Reader) HasFailed(tx *storage.Tx, name string, id command.JobID) (bool, error) {
	q := rd.queues.byName[name]
	if q == nil {
		return false, nil
	}
	return q.records.hasEnded(tx, IsFailed, id)
}

// IsFailedInLaravel reports whether a job is one of those that LaravelJobs finds.
func (j *Job) IsFailedInLaravel() bool {
	if j.State != IsFailed {
		return false
	}
	_, is := readLaravels(j.Payload)
	return is
}
