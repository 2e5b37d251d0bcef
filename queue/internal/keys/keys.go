// Package keys knows which job has a unique key, and which push has had an idempotency key. Its methods take a job's
// options, and find their keys there. So a further key that only one job may hold needs only keys.go and check.go.
//
// It owns these buckets of a queue, and the gauge IdempotencyKeys. Sizes in bytes are in brackets.
//
//	bucket            key                                  value
//	unique            the key                              job id, end of unique_for
//	failed-keys       length, the key, inverted job's key  job id, or nothing
//	last-holders      the key                              id of a failed job
//	successors        stage (1), predecessor's seq (8)     see successors.go
//	idempotency       the key                              first job id, count
//	idempotency-ends  end (8), the key                     nothing
package keys

import (
	"errors"
	"math"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/timeline"
	"pogod/storage"
)

var (
	uniqueKeys      = buckets.Declare("unique")
	failedKeys      = buckets.Declare("failed-keys")
	lastHolders     = buckets.Declare("last-holders")
	successors      = buckets.Declare("successors")
	idempotencyKeys = buckets.Declare("idempotency")
	idempotencyEnds = buckets.Declare("idempotency-ends")
)

// Set is the keys of one queue.
type Set struct {
	buckets    *buckets.Set
	timeline   *timeline.Timeline
	remembered *uint64 // how many idempotency keys there are
	failedJobs *uint64 // only read

	waitingLinks, freeLinks uint64 // in successors

	nextEnd int64 // no idempotency key expires before
}

// Attach gives a new or decoded Set what it shares with its queue. Call Load if the queue is stored.
func (s *Set) Attach(b *buckets.Set, t *timeline.Timeline, idempotencyKeys, failedJobs *uint64) {
	s.buckets, s.timeline = b, t
	s.remembered, s.failedJobs = idempotencyKeys, failedJobs
	s.nextEnd = math.MaxInt64
}

// Entries returns how many entries a job has here while it waits or runs.
func Entries(o *command.Options) int {
	if o.UniqueKey == "" {
		return 0
	}
	return 1
}

// Bytes returns the length of a job's keys. Stored sums depend on it.
func Bytes(o *command.Options) int { return len(o.UniqueKey) + len(o.IdempotencyKey) }

// AreExclusive reports whether only one job at a time may have these options.
func AreExclusive(o *command.Options) bool { return Entries(o) > 0 }

// Batch has the keys of jobs that are pushed together.
type Batch map[[2]string]bool

// Add adds a job of a queue, and reports whether an earlier one keeps it out.
func (b Batch) Add(queue string, o *command.Options) (isKeptOut bool) {
	key := [...]string{queue, o.UniqueKey}
	isKeptOut, b[key] = b[key], o.UniqueKey != ""
	return isKeptOut
}

// Holder returns a job, other than except, that keeps a job with these options out now. unique_for needs no Tick: the
// next push finds the claim too old, and overwrites it. One with on_duplicate does not, or it could overtake that job.
func (s *Set) Holder(env entry.Env, o *command.Options, except command.JobID) (Claim, error) {
	c, err := s.read(env.Tx, uniqueKeys, o.UniqueKey)
	if c.Job == except || o.OnDuplicate == command.KeepFirst && s.HasLapsed(c, env.Now) {
		return Claim{}, err
	}
	return c, err
}

// HasLapsed reports whether the unique_for of a claim is over.
func (s *Set) HasLapsed(c Claim, now int64) bool {
	return c.until != 0 && c.until+s.timeline.Shift(c.Job.Seq) <= now
}

// Take gives a new job its keys.
func (s *Set) Take(env entry.Env, job command.JobID, o *command.Options) error {
	if o.UniqueKey == "" {
		return nil
	}

	c := Claim{Job: job}
	if o.UniqueFor > 0 {
		c.until = job.Millis + o.UniqueFor.Milliseconds()
	}
	return errors.Join(s.buckets.Put(env.Tx, uniqueKeys, []byte(o.UniqueKey), c.encode()),
		s.supersede(env, o.UniqueKey))
}

// Free frees a job's keys, unless another job has taken them since. It does not get them back from its successor.
func (s *Set) Free(env entry.Env, job command.JobID, o *command.Options) error {
	if o.UniqueKey == "" {
		return nil
	}
	return errors.Join(s.renounce(env.Tx, job), s.release(env, job, o.UniqueKey))
}

// release frees a unique key if the job has it.
func (s *Set) release(env entry.Env, job command.JobID, key string) error {
	c, err := s.read(env.Tx, uniqueKeys, key)
	if err != nil || c.Job != job {
		return err
	}
	return errors.Join(s.buckets.Delete(env.Tx, uniqueKeys, []byte(key)), s.closeList(env, key))
}

// HandOver frees those keys of a job that the options of its heir have too.
func (s *Set) HandOver(env entry.Env, job command.JobID, own, heirs *command.Options) error {
	if own.UniqueKey != heirs.UniqueKey {
		return nil
	}
	return s.release(env, job, own.UniqueKey)
}

// LastHolder returns the job that has last taken a unique key, also after unique_for, and also if it has failed.
func (s *Set) LastHolder(tx *storage.Tx, key string) (Claim, error) {
	holder, err := s.read(tx, uniqueKeys, key)
	if err != nil || holder.Exists() {
		return holder, err
	}
	return s.failedHolder(tx, key)
}

func (s *Set) read(tx *storage.Tx, in buckets.Name, key string) (Claim, error) {
	if key == "" {
		return Claim{}, nil
	}
	v, err := s.buckets.Get(tx, in, []byte(key))
	if err != nil {
		return Claim{}, err
	}
	return decodeClaim(v)
}
