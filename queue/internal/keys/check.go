package keys

import (
	"bytes"
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Census collects the keys that the jobs of a queue may have.
type Census struct {
	set      *Set
	tx       *storage.Tx
	expected buckets.Expected
}

// NewCensus returns one that has counted no job.
func (s *Set) NewCensus(tx *storage.Tx) *Census { return &Census{set: s, tx: tx} }

// Count is for a job that waits or runs.
func (c *Census) Count(job command.JobID, o *command.Options) error {
	holder, err := c.set.read(c.tx, uniqueKeys, o.UniqueKey)
	if holder.Job == job {
		c.expected.Add(uniqueKeys, []byte(o.UniqueKey), holder.encode())
	}
	return err
}

// CountFailed is for a failed job.
func (c *Census) CountFailed(j Failed) error {
	switch {
	case j.IsListed:
		return c.countListed(j)
	case j.IsLastHolder:
		return c.countLastHolder(j)
	}
	return nil
}

// countListed expects an entry in failedKeys. That of the last job with a key may have been emptied.
func (c *Census) countListed(j Failed) error {
	own, want := j.listKey(), Claim{Job: j.ID}.encode()
	first, errFirst := c.set.firstListed(c.tx, j.Options.UniqueKey)
	stored, errStored := c.set.buckets.Get(c.tx, failedKeys, own)
	if bytes.Equal(first, own) && len(stored) == 0 {
		want = nil
	}
	c.expected.Add(failedKeys, own, want)
	return errors.Join(errFirst, errStored)
}

// countLastHolder allows a key to lead to a failed job, unless another job has that key.
func (c *Census) countLastHolder(j Failed) error {
	key := j.Options.UniqueKey
	holder, errHolder := c.set.read(c.tx, uniqueKeys, key)
	last, errLast := c.set.read(c.tx, lastHolders, key)
	if last.Job == j.ID && !holder.Exists() {
		c.expected.Add(lastHolders, []byte(key), last.encode())
	}
	return errors.Join(errHolder, errLast)
}

// Compare fails if a key belongs to no job, or if an idempotency key would never expire. Call it after all jobs.
func (c *Census) Compare() error {
	s := c.set
	var ends uint64
	err := s.buckets.Walk(c.tx, idempotencyEnds, nil, func(k, _ []byte) (bool, error) {
		v, err := s.buckets.Get(c.tx, idempotencyKeys, k[8:])
		ends++
		c.expected.Add(idempotencyKeys, k[8:], v)
		return true, err
	})
	if err == nil && ends != *s.remembered {
		err = fmt.Errorf("%w: it holds %d idempotency keys and says %d", buckets.ErrInconsistent, ends, *s.remembered)
	}
	return errors.Join(err, c.expected.Compare(c.tx, s.buckets, uniqueKeys, failedKeys, lastHolders, idempotencyKeys))
}
