package keys

import (
	"bytes"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/entry"
	"pogod/storage"
)

// A failed job gives up its unique key, but the sender of a signal may know nothing else. So lastHolders leads from the
// key to that job. The next job that takes the key ends that for good. Otherwise a signal for that job, repeated after
// its end, would reach the failed one too.
//
// Feature level 3 lists all failed jobs in failedKeys instead, and does not note that a later job has had the key. Its
// newest job with a key counts as the last holder, until level 4 sees another.

// Trace says how its key leads to a failed job. The job's record stores it.
type Trace struct {
	IsListed     bool // in failedKeys
	IsLastHolder bool // until a later job takes its key
}

// Failed is a failed job.
type Failed struct {
	ID      command.JobID
	Options *command.Options
	Key     []byte // among the failed jobs
	Trace
}

// listKey is the job's key in failedKeys. The last that has failed is first.
func (j *Failed) listKey() []byte {
	key := tagged.Item(nil, j.Options.UniqueKey)
	for _, b := range j.Key {
		key = append(key, ^b)
	}
	return key
}

// Fail is for a job that fails, before Free.
func (s *Set) Fail(env entry.Env, job command.JobID, o *command.Options) (Trace, error) {
	if !env.Features.Follows(command.KeyLeadsToLastJob) {
		return Trace{IsListed: o.UniqueKey != "" && env.Features.Follows(command.FailedKeysListed)}, nil
	}

	holder, err := s.read(env.Tx, uniqueKeys, o.UniqueKey)
	if err != nil || holder.Job != job { // a later job has taken it after unique_for, or as its successor
		return Trace{}, err
	}
	return Trace{IsLastHolder: true}, s.buckets.Put(env.Tx, lastHolders, []byte(o.UniqueKey), Claim{Job: job}.encode())
}

// AddFailed is for a job that is stored as failed.
func (s *Set) AddFailed(tx *storage.Tx, j Failed) error {
	if !j.IsListed {
		return nil
	}
	return s.buckets.Put(tx, failedKeys, j.listKey(), Claim{Job: j.ID}.encode())
}

// RemoveFailed is for a job that is no longer among the failed ones.
func (s *Set) RemoveFailed(tx *storage.Tx, j Failed) error {
	if j.IsListed {
		return s.buckets.Delete(tx, failedKeys, j.listKey())
	}
	if !j.IsLastHolder {
		return nil
	}

	last, err := s.read(tx, lastHolders, j.Options.UniqueKey)
	if err != nil || last.Job != j.ID {
		return err
	}
	return s.buckets.Delete(tx, lastHolders, []byte(j.Options.UniqueKey))
}

// Discarded follows RemoveFailed if the job was deleted on request. If it was first in the list, the next has had the
// key before it.
func (s *Set) Discarded(env entry.Env, j Failed) error {
	if !j.IsListed {
		return nil
	}
	next, err := s.firstListed(env.Tx, j.Options.UniqueKey)
	if err != nil || bytes.Compare(next, j.listKey()) < 0 {
		return err
	}
	return s.closeList(env, j.Options.UniqueKey)
}

// failedHolder returns the failed job that a key leads to.
func (s *Set) failedHolder(tx *storage.Tx, key string) (Claim, error) {
	if *s.failedJobs == 0 {
		return Claim{}, nil
	}
	if last, err := s.read(tx, lastHolders, key); err != nil || last.Exists() {
		return last, err
	}

	listed, err := s.firstListed(tx, key)
	if err != nil {
		return Claim{}, err
	}
	return s.read(tx, failedKeys, string(listed))
}

// firstListed returns the entry in failedKeys of the job that has failed last with a key, or nil.
func (s *Set) firstListed(tx *storage.Tx, key string) ([]byte, error) {
	prefix := tagged.Item(nil, key)
	return s.buckets.First(tx, failedKeys, prefix, prefix)
}

// closeList makes a key lead to none of the jobs in failedKeys. Only the first entry is read, so it empties that one.
func (s *Set) closeList(env entry.Env, key string) error {
	if !s.mayBeSuperseded(env) {
		return nil
	}
	listed, err := s.firstListed(env.Tx, key)
	if listed == nil {
		return err
	}
	return s.buckets.Put(env.Tx, failedKeys, bytes.Clone(listed), nil)
}

// supersede is for the unique key of a new job.
func (s *Set) supersede(env entry.Env, key string) error {
	if !s.mayBeSuperseded(env) {
		return nil
	}
	return s.buckets.Delete(env.Tx, lastHolders, []byte(key))
}

// mayBeSuperseded reports whether the queue has failed jobs, and the rule holds that takes their keys away.
func (s *Set) mayBeSuperseded(env entry.Env) bool {
	return *s.failedJobs > 0 && env.Features.Follows(command.KeyLeadsToLastJob)
}
