package queue

import (
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// keepIdempotencyKey is how long an idempotency key is kept, at least.
const keepIdempotencyKey = 24 * time.Hour

// claim is the job that holds a unique key or an idempotency key. The zero value means none.
type claim struct {
	job   command.JobID
	count uint64 // of an idempotency key: how many jobs its push had; job is the first
	until int64  // of a unique key with unique_for, unix milliseconds
}

func (c claim) exists() bool { return c.job.Seq != 0 }

func (c claim) encode() []byte {
	b := tagged.Uint(nil, 1, uint64(c.job.Millis))
	b = tagged.Uint(b, 2, c.job.Seq)
	b = tagged.Uint(b, 3, c.count)
	return tagged.Uint(b, 4, uint64(c.until))
}

func (q *queueState) readClaim(tx *storage.Tx, in buckets.Name, key string) (c claim, err error) {
	if key == "" {
		return c, nil
	}
	v, err := q.buckets.Get(tx, in, []byte(key))
	if err != nil {
		return c, err
	}

	r := tagged.Read(v)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			c.job.Millis = int64(r.Uint())
		case 2:
			c.job.Seq = r.Uint()
		case 3:
			c.count = r.Uint()
		case 4:
			c.until = int64(r.Uint())
		default:
			r.Unknown(tag)
		}
	}
	return c, r.Err()
}

// lastWithKey returns the job that has last taken a unique key, also after unique_for, and also if it has failed.
func (q *queueState) lastWithKey(tx *storage.Tx, key string) (claim, error) {
	holder, err := q.readClaim(tx, uniqueKeys, key)
	if err != nil || holder.exists() {
		return holder, err
	}
	return q.failedHolders(tx).find(key)
}

// uniqueClaim returns which job has a unique key now. unique_for needs no Tick: the next push finds
// the claim too old, and overwrites it.
func (q *queueState) uniqueClaim(env *Env, key string) (claim, error) {
	c, err := q.readClaim(env.Tx, uniqueKeys, key)
	if c.until != 0 && c.until+q.timeline.Shift(c.job.Seq) <= env.Now {
		return claim{}, err
	}
	return c, err
}

// claimUnique gives a new job its unique key, if it has one.
func (q *queueState) claimUnique(tx *storage.Tx, j *Job) error {
	o := j.Options()
	if o.UniqueKey == "" {
		return nil
	}
	c := claim{job: j.ID}
	if o.UniqueFor > 0 {
		c.until = j.ID.Millis + o.UniqueFor.Milliseconds()
	}
	return q.buckets.Put(tx, uniqueKeys, []byte(o.UniqueKey), c.encode())
}

// freeUnique frees a job's unique key, unless another job has taken it after unique_for.
func (q *queueState) freeUnique(env *Env, j *Job) error {
	tx, key := env.Tx, j.Options().UniqueKey
	if key == "" {
		return nil
	}
	c, err := q.readClaim(tx, uniqueKeys, key)
	if err != nil || c.job != j.ID {
		return err
	}
	return errors.Join(q.buckets.Delete(tx, uniqueKeys, []byte(key)), q.failedHolders(tx).closeList(key, env.Features))
}

// rememberPush keeps the answer to a push under its idempotency key.
func (q *queueState) rememberPush(env *Env, key string, answer command.Result) error {
	q.gauges.IdempotencyKeys++

	env.Tx.Scattered(1)
	return errors.Join(
		q.buckets.Put(env.Tx, idempotencyKeys, []byte(key), claim{job: answer.Job, count: answer.Count}.encode()),
		q.keepKey(env, key, env.Now+keepIdempotencyKey.Milliseconds()))
}

// keepKey has a Tick look at an idempotency key after a time.
func (q *queueState) keepKey(env *Env, key string, until int64) error {
	// At the next whole second, so that the keys of a busy queue share their Ticks.
	end := until/1000*1000 + 1000
	q.nextKeyEnd = min(q.nextKeyEnd, end)
	return q.buckets.Put(env.Tx, idempotencyEnds, append(buckets.Number(uint64(end)), key...), nil)
}

// forgetPushes deletes the idempotency keys that have expired.
func (q *queueState) forgetPushes(env *Env, a *allowance) (err error) {
	if q.nextKeyEnd > env.Now {
		return nil
	}
	var ended [][]byte
	q.nextKeyEnd, err = q.buckets.WalkDue(env.Tx, idempotencyEnds, env.Now, &a.Quota, func(k, _ []byte) error {
		a.Moved++
		ended = append(ended, k)
		return nil
	})

	env.Tx.Scattered(len(ended))
	for _, k := range ended {
		err = errors.Join(err, q.forgetPush(env, string(k[8:])), q.buckets.Delete(env.Tx, idempotencyEnds, k))
	}
	return err
}

// forgetPush deletes an idempotency key whose stored end has come, unless a leap has moved that end.
func (q *queueState) forgetPush(env *Env, key string) error {
	if q.timeline.HasLeapt() {
		c, err := q.readClaim(env.Tx, idempotencyKeys, key)
		if err != nil {
			return err
		}
		if until := c.job.Millis + keepIdempotencyKey.Milliseconds() + q.timeline.Shift(c.job.Seq); until > env.Now {
			return q.keepKey(env, key, until)
		}
	}

	q.gauges.IdempotencyKeys--
	return q.buckets.Delete(env.Tx, idempotencyKeys, []byte(key))
}
