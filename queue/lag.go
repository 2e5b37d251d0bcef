package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/timeline"
)

// What happens to delays and expiries when cluster time leaps. Package timeline says why.

// BeginEntry takes the lag of an entry, before its commands. gained is how far its time is past the last entry's.
func (s *State) BeginEntry(env *Env, lag command.Lag, term uint64, gained int64) {
	s.timeline.BeginEntry(lag, term, *env.Counter, gained)
}

// EndEntry takes the lag of an entry, after its commands.
func (s *State) EndEntry(lag command.Lag) { s.timeline.EndEntry(lag) }

// Leap is called when cluster time is set forward. That moves the delays and expiries which began in the present lag.
func (s *State) Leap(env *Env, millis int64) { s.timeline.Leap(*env.Counter, millis) }

// endDelay stores a job whose stored due time has come: as ready, unless a leap has moved that time.
func (q *queueState) endDelay(env *Env, j *Job) error {
	began := j.delayedAt
	j.delayedAt = 0
	due := j.DueAt + q.timeline.Shift(began)
	if due <= env.Now {
		return q.readyAfterDelay(env, j, due)
	}

	if q.timeline.LagsSince(began) {
		j.delayedAt = env.next() // it moves with later leaps only
	}
	return q.insert(env.Tx, j, IsDelayed, uint64(due))
}

// hasExpired reports whether no attempt of a job may begin any more.
func (j *Job) hasExpired(t *timeline.Timeline, now int64) bool {
	return j.options != nil && j.options.Expires > 0 && j.expiresWithLeaps(t) <= now
}

func (j *Job) expiresWithLeaps(t *timeline.Timeline) int64 {
	return j.ExpiresAt() - j.expiryShift + t.Shift(j.payloadCameAt())
}

// shiftExpiry stores a waiting job again, with the expiry that the leaps give it.
func (q *queueState) shiftExpiry(env *Env, r Record) error {
	err := q.remove(env.Tx, r)
	r.expiryShift = q.timeline.Shift(r.payloadCameAt())
	return errors.Join(err, q.insert(env.Tx, r.Job, r.State, r.Place()))
}
