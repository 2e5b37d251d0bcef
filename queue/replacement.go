package queue

import (
	"errors"

	"pogod/internal/command"
)

// A schedule's job that is replaced may go on for long, because nobody can interrupt a remote worker. A queue of runs
// reserves one job at a time. In any other queue the replacement is a delayed job, which the old job's end promotes.

// DelayReplacement lets a schedule's new job wait, if an earlier one was asked to stop and still runs. A replacement
// that waits for the same job is deleted. The queue must exist.
func (s *State) DelayReplacement(env *Env, queue string, id command.JobID) error {
	q := s.queues.byName[queue]
	if q.limiter.isSerial() || q.gauges.Reserved == 0 || !env.Features.Follows(command.ReplacementsWait) {
		return nil
	}
	r, err := q.records.find(env.Tx, id, IsReady, IsDelayed) // its name may be paused
	if r.Job == nil {
		return err
	}
	old := s.oldestStopping(q, r.Schedule)
	if old == nil {
		return nil
	}

	if err := q.discardReplacement(env, old); err != nil {
		return err
	}
	old.replacement = id
	s.leases.rewrite(old)

	never := env.Now + Forever.Milliseconds()
	err = q.remove(env.Tx, r)
	r.keptPlace = 0
	return errors.Join(err, q.insert(env.Tx, r.Job, IsDelayed, uint64(never)), s.afterCommand(env))
}

func (rd *Reader) oldestStopping(q *queueState, schedule string) (oldest *Job) {
	for j := range rd.leases.all() { // the map's random order does not affect the result
		if j.Stopping && q.has(j) && j.Schedule == schedule && (oldest == nil || j.ID.Seq < oldest.ID.Seq) {
			oldest = j
		}
	}
	return oldest
}

func (q *queueState) discardReplacement(env *Env, old *Job) error {
	r, err := q.replacementOf(env, old)
	if r.Job == nil {
		return err
	}
	return q.discard(env, r)
}

func (q *queueState) promoteReplacement(env *Env, old *Job) error {
	r, err := q.replacementOf(env, old)
	if r.Job == nil {
		return err
	}
	env.Tx.Scattered(1)
	return q.endDelayNow(env, r)
}

// replacementOf finds the job that waits for the end of old. The record has no Job if none does.
func (q *queueState) replacementOf(env *Env, old *Job) (Record, error) {
	if old.replacement.Seq == 0 {
		return Record{}, nil
	}
	r, err := q.records.find(env.Tx, old.replacement, IsDelayed)
	if r.Job != nil && (len(r.History) > 0 || r.isAside()) { // an operator has promoted it, and this is another delay
		return Record{}, err
	}
	return r, err
}
