package keys

import (
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/quota"
	"pogod/storage"
)

// keepIdempotencyKey is how long an idempotency key is kept, at least.
const keepIdempotencyKey = 24 * time.Hour

// EarlierPush returns the jobs of the push that has had an idempotency key.
func (s *Set) EarlierPush(tx *storage.Tx, key string) (Claim, error) {
	return s.read(tx, idempotencyKeys, key)
}

// RememberPush keeps the answer to a push under its idempotency key.
func (s *Set) RememberPush(env entry.Env, key string, answer command.Result) error {
	*s.remembered++

	env.Tx.Scattered(1)
	return errors.Join(
		s.buckets.Put(env.Tx, idempotencyKeys, []byte(key), Claim{Job: answer.Job, Count: answer.Count}.encode()),
		s.keep(env.Tx, key, env.Now+keepIdempotencyKey.Milliseconds()))
}

// keep has a Tick look at an idempotency key after a time.
func (s *Set) keep(tx *storage.Tx, key string, until int64) error {
	// At the next whole second, so that the keys of a busy queue share their Ticks.
	end := until/1000*1000 + 1000
	s.nextEnd = min(s.nextEnd, end)
	return s.buckets.Put(tx, idempotencyEnds, append(buckets.Number(uint64(end)), key...), nil)
}

// Load reads when the keys of a stored queue are due.
func (s *Set) Load(tx *storage.Tx) (err error) {
	if *s.remembered > 0 {
		s.nextEnd, err = s.buckets.FirstTime(tx, idempotencyEnds)
	}
	return err
}

// Due returns a cluster time before which Expire and TakeFree have nothing to do.
func (s *Set) Due() int64 {
	if s.HasFree() {
		return 0
	}
	return s.nextEnd
}

// Expire deletes the keys whose time has come.
func (s *Set) Expire(env entry.Env, q *quota.Quota) (err error) {
	if s.nextEnd > env.Now {
		return nil
	}
	var ended [][]byte
	s.nextEnd, err = s.buckets.WalkDue(env.Tx, idempotencyEnds, env.Now, q, func(k, _ []byte) error {
		q.Moved++
		ended = append(ended, k)
		return nil
	})

	env.Tx.Scattered(len(ended))
	for _, k := range ended {
		err = errors.Join(err, s.forgetPush(env, string(k[8:])), s.buckets.Delete(env.Tx, idempotencyEnds, k))
	}
	return err
}

// forgetPush deletes an idempotency key whose stored end has come, unless a leap has moved that end.
func (s *Set) forgetPush(env entry.Env, key string) error {
	if s.timeline.HasLeapt() {
		c, err := s.read(env.Tx, idempotencyKeys, key)
		if err != nil {
			return err
		}
		if until := c.Job.Millis + keepIdempotencyKey.Milliseconds() + s.timeline.Shift(c.Job.Seq); until > env.Now {
			return s.keep(env.Tx, key, until)
		}
	}

	*s.remembered--
	return s.buckets.Delete(env.Tx, idempotencyKeys, []byte(key))
}
