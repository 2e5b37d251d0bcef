package queue

import (
	"bytes"
	"errors"

	"pogod/internal/command"
	"pogod/storage"
)

// A delay is not a wait. A job waits for a process from the moment at which it has become ready.

// ReadySince returns when a ready job began to wait, in unix milliseconds: at its push, or at the end of its last
// attempt or delay.
func (j *Job) ReadySince() int64 {
	since := max(j.ID.Millis, j.delayEndedAt)
	if n := len(j.History); n > 0 {
		since = max(since, j.History[n-1].EndedAt)
	}
	return since
}

// longestFront is how many jobs of a lane are read to find its longest wait.
const longestFront = 100

// frontOfEachLane calls f for the first ready job of each lane. A job that has returned to its place has waited for
// less time than those behind it, so then the next job belongs to the front too.
func (q *queueState) frontOfEachLane(tx *storage.Tx, f func(r Record, ahead int)) (err error) {
	for from := []byte{0}; from != nil && err == nil; {
		var next []byte
		ahead := 0
		err = q.scan(tx, IsReady, from, func(r Record) bool {
			if ahead == 0 {
				next = q.laneAfter(r)
			}
			if bytes.Compare(r.key, next) >= 0 {
				return false
			}

			f(r, ahead)
			ahead++
			return r.mayHaveReturned() && ahead < longestFront
		})
		from = next
	}
	return err
}

// laneAfter returns the key at which the next lane begins.
func (q *queueState) laneAfter(r Record) []byte {
	if r.Group() == "" && q.groups.Ready() > 0 {
		return []byte{r.key[0], grouped >> 56}
	}
	return []byte{r.key[0] + 1}
}

// mayHaveReturned reports whether a ready job may have kept its place through its last attempt. In an ordered group,
// every attempt keeps it.
func (j *Job) mayHaveReturned() bool {
	if len(j.History) == 0 {
		return false
	}
	last := j.History[len(j.History)-1].Outcome
	return last == Postponed || last == Interrupted || j.Group() != ""
}

// endDelayNow makes a delayed job ready, whenever it is due.
func (q *queueState) endDelayNow(env *Env, r Record) error {
	r.delayedAt = 0
	return errors.Join(q.remove(env.Tx, r), q.readyAfterDelay(env, r.Job, min(r.DueAt, env.Now)))
}

// readyAfterDelay stores a delayed job as ready. That ends its sleep, or its wait for a signal.
func (q *queueState) readyAfterDelay(env *Env, j *Job, endedAt int64) error {
	if err := q.steps(env.Tx, j).endAwaited(env.Now); err != nil {
		return err
	}
	if env.Features.Follows(command.DelayEndsKept) {
		j.delayEndedAt = endedAt
	}

	place := j.keptPlace
	if place == 0 {
		place = env.next()
	}
	return q.insert(env.Tx, j, IsReady, place)
}
