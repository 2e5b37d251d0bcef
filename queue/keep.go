package queue

import (
	"encoding/binary"
	"errors"
	"math"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// What ends by itself: failed jobs beyond what their queue keeps, and queues that a push made
// and that nobody needs. A Tick does it, and what it finds due follows from the state and the
// entry's time alone.

// lookEvery is how often a queue that a push made is looked at. It is removed when it was
// empty at two looks, one after the other, and was given no job in between.
const lookEvery = 24 * time.Hour

// trimDue returns when failed jobs of the queue are to go: 0 for now.
func (q *queueState) trimDue() int64 {
	switch {
	case q.def.MaxFailed > 0 && q.gauges.Failed > q.def.MaxFailed:
		return 0
	case q.def.RetainFailed > 0 && q.gauges.Failed > 0:
		return q.failedAt + q.def.RetainFailed.Milliseconds()
	}
	return math.MaxInt64
}

// trim deletes the failed jobs that the queue keeps no longer, the oldest first: those over
// max_failed, and those that failed before retain_failed. It ends at the first one that stays.
func (q *queueState) trim(env *Env, a *allowance) error {
	if q.trimDue() > env.Now {
		return nil
	}
	left := q.gauges.Failed
	gone, err := q.takeFirst(a, IsFailed, func(r record) bool {
		q.failedAt = r.EndedAt
		tooMany := q.def.MaxFailed > 0 && left > q.def.MaxFailed
		left--
		return tooMany || q.def.RetainFailed > 0 && r.EndedAt+q.def.RetainFailed.Milliseconds() <= env.Now
	})
	q.counters.Trimmed += uint64(len(gone))
	return err
}

// trimCompleted deletes the oldest completed jobs while there are more than max_completed.
func (q *queueState) trimCompleted(a *allowance) error {
	var oldest []record
	more := func() bool { return q.gauges.Completed-uint64(len(oldest)) > q.def.MaxCompleted && !a.spent() }
	if !more() {
		return nil
	}

	err := q.scan(a.env.Tx, IsCompleted, nil, func(r record) bool {
		a.take(r.Job)
		oldest = append(oldest, r)
		return more()
	})
	return errors.Join(err, q.removeFirst(a.env.Tx, oldest))
}

// seeFailed reads when the oldest failed job did, after others may have gone, or the queue
// has come to keep them for a time.
func (q *queueState) seeFailed(tx *storage.Tx) error {
	defer q.schedule()
	if q.def.RetainFailed == 0 || q.gauges.Failed == 0 {
		return nil
	}
	return q.scan(tx, IsFailed, nil, func(oldest record) bool {
		q.failedAt = oldest.EndedAt
		return false
	})
}

// lookDue returns when the queue is looked at next.
func (q *queueState) lookDue() int64 {
	if q.auto {
		return q.lookAt
	}
	return math.MaxInt64
}

// look reports whether nobody needs the queue any more. A paused one is somebody's.
func (q *queueState) look(env *Env) (needless bool) {
	empty := q.jobs() == 0 && !q.paused
	if empty && q.idle && q.gauges.IdempotencyKeys == 0 && q.seen == q.counters.Enqueued {
		return true
	}
	q.idle, q.seen, q.lookAt = empty, q.counters.Enqueued, env.Now+lookEvery.Milliseconds()
	q.dirty = true
	return false
}

// removeQueue removes a queue that has no job. One that the configuration declares would come
// back: code 5. So is one with jobs, whose number is the count.
func (s *State) removeQueue(env *Env, c *command.Command) (command.Result, error) {
	q := s.roll.byName[c.Queue]
	switch {
	case q == nil:
		return failure(command.UnknownQueue)
	case q.declared && !q.auto:
		return failure(command.Failure)
	case q.jobs() > 0:
		return command.Result{Code: command.Failure, Count: q.jobs()}, nil
	}
	return command.Result{Code: command.Accepted}, s.forget(env, q)
}

// forget removes queues that have no job.
func (s *State) forget(env *Env, queues ...*queueState) error {
	if len(queues) == 0 {
		return nil
	}
	records, err := env.Tx.Bucket(queuesBucket)
	if err != nil {
		return err
	}
	for _, q := range queues {
		number := binary.BigEndian.AppendUint32(nil, q.id)
		if err := errors.Join(records.Delete(number), env.Tx.Drop(jobsBucket, number)); err != nil {
			return err
		}
		s.Table().queues.Delete(q.name)
	}
	s.roll.remove(queues)
	s.settingsDirty = true
	return nil
}
