package queue

import (
	"errors"
	"slices"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// Cluster time may lag while the clocks of a majority do not agree, and it leaps when they do. A delay or an expiry
// that began during the lag must move with that leap, or it would end early. One that began before the lag must not.
//
// There may be millions of them, so a leap rewrites nothing. The state remembers between which values of its counter
// the lag lasted. When the stored time of a job in such a range comes, the job is stored again with a later time.

// maxLeaps is how many leaps are kept apart. Beyond that the two oldest become one, which can only make a job late.
const maxLeaps = 64

// lags is what the state knows about times at which cluster time lagged.
type lags struct {
	from  uint64 // the first value of the counter in the present lag; 0: time does not lag
	term  uint64 // of the last entry in the present lag
	leaps []leap // oldest first
}

// leap moves what began while the counter was in a range.
type leap struct {
	from, to uint64
	millis   int64
}

// BeginEntry takes the lag of an entry, before its commands. gained is how far its time is past the last entry's.
func (s *State) BeginEntry(env *Env, lag command.Lag, term uint64, gained int64) {
	l := &s.queues.lags
	if lag == command.NoLag || term != l.term {
		// Nobody has measured how much of the gain is time that has passed. To be never early, none of it is.
		s.Leap(env, gained)
	}
	if lag == command.NoLag || (l.from > 0 && term == l.term) {
		return
	}

	if l.from == 0 {
		l.from = *env.Counter + 1
	}
	l.term, s.settingsDirty = term, true
}

// EndEntry takes the lag of an entry, after its commands.
func (s *State) EndEntry(lag command.Lag) {
	if l := &s.queues.lags; l.from > 0 && lag != command.MayLag {
		l.from = 0
		l.term = 0
		s.settingsDirty = true
	}
}

// Leap is called when cluster time is set forward. That moves the delays and expiries which began in the present lag.
func (s *State) Leap(env *Env, millis int64) {
	l := &s.queues.lags
	if millis <= 0 || !l.lasts(*env.Counter) {
		return
	}

	l.leaps, s.settingsDirty = append(l.leaps, leap{l.from, *env.Counter, millis}), true
	if len(l.leaps) > maxLeaps {
		l.leaps[1].from = l.leaps[0].from
		l.leaps[1].millis += l.leaps[0].millis
		l.leaps = slices.Delete(l.leaps, 0, 1)
	}
}

// lasts reports whether a value of the counter is from the present lag.
func (l *lags) lasts(counter uint64) bool { return l.from > 0 && counter >= l.from }

// since returns by how many milliseconds something has moved that began at a value of the counter.
func (l *lags) since(counter uint64) (millis int64) {
	for _, leap := range l.leaps {
		if leap.from <= counter && counter <= leap.to {
			millis += leap.millis
		}
	}
	return millis
}

// endDelay stores a job whose stored due time has come: as ready, unless a leap has moved that time.
func (q *queueState) endDelay(env *Env, j *Job) error {
	lags, began := &q.set.lags, j.delayedAt
	j.delayedAt = 0
	due := j.DueAt + lags.since(began)
	if due <= env.Now {
		return q.readyAfterDelay(env, j, due)
	}

	if lags.lasts(began) {
		j.delayedAt = env.next() // it moves with later leaps only
	}
	return q.delayUntil(env, j, due)
}

// expired reports whether no attempt of a job may begin any more.
func (q *queueState) expired(j *Job, now int64) bool {
	at := j.ExpiresAt()
	return at != 0 && at-j.expiryShift+q.set.lags.since(j.ID.Seq) <= now
}

// shiftExpiry stores a waiting job again, with the expiry that the leaps give it.
func (q *queueState) shiftExpiry(env *Env, r Record) error {
	err := q.remove(env.Tx, r)
	r.expiryShift = q.set.lags.since(r.ID.Seq)
	return errors.Join(err, q.insert(env.Tx, r.Job, r.State, r.Place()))
}

func (l *lags) encodeLeaps() (b []byte) {
	for _, leap := range l.leaps {
		b = tagged.Item(b, leap.fields().Append(nil))
	}
	return b
}

func (l *lags) decodeLeaps(b []byte) error {
	return tagged.Each(b, func(item []byte) error {
		l.leaps = append(l.leaps, leap{})
		return l.leaps[len(l.leaps)-1].fields().Decode(item)
	})
}

// fields has the tags of a stored leap. Append-only.
func (l *leap) fields() tagged.Fields { return tagged.Fields{1: &l.from, 2: &l.to, 3: &l.millis} }
