package laravel

import (
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Census collects what an Index should have. The zero value has counted no job.
type Census struct {
	entries     buckets.Expected
	seen, count uint64
}

// Count is for each failed job of the queue.
func (c *Census) Count(tx *storage.Tx, x *Index, j Job, isLaravels bool) error {
	if j.Place > x.upTo {
		return nil
	}
	c.seen++
	if !isLaravels {
		return nil
	}
	c.count++
	stored, _, err := x.at(tx, j.Place)
	j.segment = stored.segment // it does not follow from the job
	c.entries.Add(byPlace, buckets.Number(j.Place), j.encode())
	if j.UUID != (UUID{}) {
		c.entries.Add(byUUID, j.uuidKey(), nil)
	}
	return err
}

// Compare must come after all jobs.
func (c *Census) Compare(tx *storage.Tx, x *Index) error {
	if c.seen != x.seen || c.count != x.count {
		return fmt.Errorf("%w: %d of %d failed jobs are Laravel's, and it says %d of %d",
			buckets.ErrInconsistent, c.count, c.seen, x.count, x.seen)
	}
	return c.entries.Compare(tx, x.buckets, byPlace, byUUID)
}
