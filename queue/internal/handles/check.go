package handles

import (
	"errors"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Census collects the entries that the index should have.
type Census struct {
	index   *Index
	missing map[string]bool // by key; true: Ticks are past it
}

// NewCensus returns one that has counted no entry.
func (x *Index) NewCensus() *Census { return &Census{x, map[string]bool{}} }

// Count is for each entry in each queue's index of tags.
func (c *Census) Count(queue uint32, entry []byte) {
	if x := c.index; x.isKept && isOfHandle(entry) {
		at := append(buckets.QueueKey(queue), entry...)
		c.missing[string(keyOf(queue, entry))] = x.unlisted == "" || string(at) < x.unlisted
	}
}

// Compare compares the index with the census, as far as Ticks have come.
func (c *Census) Compare(tx *storage.Tx, queues Queues) error {
	x := c.index
	err := tx.Each(bucket, func(key, _ []byte) error {
		willBeSwept := !has(queues, queueOf(key)) && x.unswept != "" && string(key) >= x.unswept
		if _, hasJob := c.missing[string(key)]; !hasJob && !willBeSwept {
			return fmt.Errorf("%w: the handles have %x for no job", buckets.ErrInconsistent, key)
		}
		delete(c.missing, string(key))
		return nil
	})
	for key, isDue := range c.missing {
		if isDue {
			return errors.Join(err, fmt.Errorf("%w: the handles lack %x", buckets.ErrInconsistent, key))
		}
	}
	return err
}
