package queue

import (
	"errors"
	"math"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// A Tick removes failed jobs beyond what their queue keeps, and idle queues that a push made. What is due depends only
// on the state and the entry's time.

// idleCheckEvery is how often a queue that a push made is checked. It is removed when it was empty at two checks in a
// row and got no job in between.
const idleCheckEvery = 24 * time.Hour

// trimDue returns when the next failed jobs must be deleted. 0 means now.
func (q *queueState) trimDue() int64 {
	switch {
	case q.def.MaxFailed > 0 && q.unspared() > q.def.MaxFailed:
		return 0
	case q.def.RetainFailed > 0 && q.unspared() > 0:
		return q.failedAt + q.def.RetainFailed.Milliseconds()
	}
	return math.MaxInt64
}

// trims reports whether a failed job is beyond max_failed or retain_failed, given how many have failed after it.
func (d *Definition) trims(j *Job, newer uint64, now int64) bool {
	isTooOld := d.RetainFailed > 0 && j.EndedAt+d.RetainFailed.Milliseconds() <= now
	return isTooOld || (d.MaxFailed > 0 && newer >= d.MaxFailed)
}

// trim deletes or spares failed jobs, oldest first, that exceed max_failed or are older than retain_failed.
// It stops at the first job that stays. After time was set back, later jobs may have earlier times,
// and only the order of failing is the same for all.
func (q *queueState) trim(env *Env, a *allowance) error {
	if q.trimDue() > env.Now {
		return nil
	}

	var beyond []Record
	err := q.scanUnspared(env.Tx, func(r Record) bool {
		q.failedAt = r.EndedAt
		if !q.def.trims(r.Job, q.unspared()-uint64(len(beyond))-1, env.Now) || a.Spent() {
			return false
		}
		a.take(r.Job)
		beyond = append(beyond, r)
		return true
	})
	if err != nil {
		return err
	}

	gone, err := q.removeUnneeded(env, beyond)
	q.counters.Trimmed += uint64(len(gone))
	return errors.Join(err, q.eraseAll(env.Tx, gone))
}

// loadFailedAt reads when the oldest unspared job failed, if that may have changed.
func (q *queueState) loadFailedAt(tx *storage.Tx) error {
	isStale := q.failedAtIsStale
	q.failedAtIsStale = false
	if !isStale || q.def.RetainFailed == 0 || q.unspared() == 0 {
		return nil
	}
	return q.scanUnspared(tx, func(oldest Record) bool {
		q.failedAt = oldest.EndedAt
		return false
	})
}

// idleCheckDue returns when checkIdle is due next.
func (q *queueState) idleCheckDue() int64 {
	if q.auto {
		return q.idleCheckAt
	}
	return math.MaxInt64
}

// checkIdle reports whether the queue is idle and can be removed. A paused or held queue stays.
// It compares a counter with that of the last check, so pushes and acks write nothing extra. The
// time of the next check is stored, because it is state and not just a lower bound.
func (q *queueState) checkIdle(env *Env) (needless bool) {
	empty := q.jobs() == 0 && !q.paused && q.throttleDue() == math.MaxInt64 && q.groups.Count() == 0
	if empty && q.idle && q.seen == q.counters.Enqueued && !q.remembers(env) {
		return true
	}
	q.idle = empty
	q.seen = q.counters.Enqueued
	q.idleCheckAt = env.Now + idleCheckEvery.Milliseconds()
	return false
}

// remembers reports whether the queue's earlier jobs still matter: they are kept by age, or they bind later ones by an
// idempotency key or the rate.
func (q *queueState) remembers(env *Env) bool {
	if q.gauges.IdempotencyKeys > 0 || (q.def.keepsByAge() && q.def.RetainCompleted > 0 && q.gauges.Completed > 0) {
		return true
	}
	_, recovered := q.throttle.meter.Times(q.limits.Rate)
	return env.Features.Follows(command.RateKeepsQueue) && q.timeline.ClusterTime(recovered) > env.Now
}

// removeQueue removes an empty queue. It answers Failure for a declared queue, which would come
// back. It also answers Failure for a queue with jobs, with their number in Count.
func (s *State) removeQueue(env *Env, q *queueState) (command.Result, error) {
	switch {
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
	for _, q := range queues {
		if err := s.handles.DropQueue(env.Tx, &s.queues, q.id); err != nil {
			return err
		}
		if err := errors.Join(queuesBucket.Delete(env.Tx, buckets.QueueKey(q.id)), q.buckets.Drop(env.Tx)); err != nil {
			return err
		}
		if err := s.families.In(env.Tx).DropOfQueue(uint64(q.id)); err != nil {
			return err
		}
	}
	s.queues.remove(queues)
	s.settingsDirty = true
	return nil
}
