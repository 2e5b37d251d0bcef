package queue

import (
	"errors"
	"math"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
)

// A Tick removes idle queues that a push made, and an operator removes others.

// idleCheckEvery is how often a queue that a push made is checked. It is removed when it was empty at two checks in a
// row and got no job in between.
const idleCheckEvery = 24 * time.Hour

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
	isPaused := q.limiter.isPaused() || len(q.pauses.Names()) > 0
	empty := q.gauges.jobs() == 0 && !isPaused && q.limiter.due() == math.MaxInt64 && q.groups.Count() == 0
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
	return env.Features.Follows(command.RateKeepsQueue) && q.limiter.recoveredAt() > env.Now
}

// removeQueue removes an empty queue. It answers Failure for a declared queue, which would come
// back. It also answers Failure for a queue with jobs, with their number in Count.
func (s *State) removeQueue(env *Env, q *queueState) (command.Result, error) {
	switch {
	case q.declared && !q.auto:
		return failure(command.Failure)
	case q.gauges.jobs() > 0:
		return command.Result{Code: command.Failure, Count: q.gauges.jobs()}, nil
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
