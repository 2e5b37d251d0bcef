package keys

import (
	"bytes"
	"encoding/binary"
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

	unended    map[uint64]bool        // the jobs with a unique key, by seq
	successors map[command.JobID]bool // true: it is set aside, so only its link can let it go
	stranded   int                    // how many of those have no link so far
}

// NewCensus returns one that has counted no job.
func (s *Set) NewCensus(tx *storage.Tx) *Census {
	return &Census{set: s, tx: tx, unended: map[uint64]bool{}, successors: map[command.JobID]bool{}}
}

// Count is for a job that waits or runs.
func (c *Census) Count(job command.JobID, o *command.Options) error {
	if o.UniqueKey != "" {
		c.unended[job.Seq] = true
	}
	holder, err := c.set.read(c.tx, uniqueKeys, o.UniqueKey)
	if holder.Job == job {
		c.expected.Add(uniqueKeys, []byte(o.UniqueKey), holder.encode())
	}
	return err
}

// CountSuccessor is also for such a job, if it has a predecessor.
func (c *Census) CountSuccessor(job command.JobID, isAside bool) {
	if c.successors[job] = isAside; isAside {
		c.stranded++
	}
}

// compareLinks fails if a successor would wait for ever, or if a link waits without both of its jobs.
func (c *Census) compareLinks() error {
	var counted [2]uint64
	err := c.set.buckets.Walk(c.tx, successors, nil, func(k, v []byte) (bool, error) {
		var l link
		err := l.fields().Decode(v)
		isAside, exists := c.successors[l.successor]
		if k[0] == linkWaits && (!exists || !c.unended[binary.BigEndian.Uint64(k[1:])]) {
			err = fmt.Errorf("%w: the link to job %s lacks one of its jobs", buckets.ErrInconsistent, l.successor)
		}
		counted[k[0]]++
		if delete(c.successors, l.successor); isAside {
			c.stranded--
		}
		return true, err
	})

	if err == nil && (c.stranded > 0 || counted != [2]uint64{c.set.waitingLinks, c.set.freeLinks}) {
		return fmt.Errorf("%w: it has %v links, and these successors have none: %v",
			buckets.ErrInconsistent, counted, c.successors)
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
	return errors.Join(err, c.compareLinks(),
		c.expected.Compare(c.tx, s.buckets, uniqueKeys, failedKeys, lastHolders, idempotencyKeys))
}
