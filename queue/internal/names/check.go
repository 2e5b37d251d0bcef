package names

import (
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Census computes the tallies anew. The zero value has counted no job.
type Census struct {
	sum      Tally
	byName   map[string]Tally
	expected buckets.Expected
}

// Count must get the jobs up to Tallies.UpTo, the oldest first.
func (c *Census) Count(j Job) {
	if c.byName == nil {
		c.byName = map[string]Tally{}
	}
	c.sum = c.sum.with(j)
	c.byName[j.Name] = c.byName[j.Name].with(j)
	c.expected.Add(jobsBucket, append(nameKey(j.Name), j.Key...), nil)
}

// Check compares the tallies with a census.
func (all *Tallies) Check(tx *storage.Tx, c *Census) error {
	if all.jobs != c.sum.Jobs || all.bytes != c.sum.Bytes {
		return fmt.Errorf("%w: its names have %d jobs of %d bytes, and say %d of %d",
			buckets.ErrInconsistent, c.sum.Jobs, c.sum.Bytes, all.jobs, all.bytes)
	}

	for name, t := range c.byName {
		c.expected.Add(talliesBucket, nameKey(name), t.encode())
		for _, rank := range t.ranks() {
			c.expected.Add(ranksBucket, rank, nil)
		}
	}
	return c.expected.Compare(tx, all.buckets, jobsBucket, talliesBucket, ranksBucket)
}
