package client

import (
	"slices"

	"pogod/queue"
	"pogod/storage"
)

// StatsCache is for somebody who polls the statistics of all queues. Most of that work is to find each queue's oldest
// job in the data file, and the cache saves it where no job has moved. Its zero value is ready, for one goroutine at a
// time.
type StatsCache struct {
	names []string // of the last poll, sorted
	known map[string]*queue.CachedStats
}

// Poll calls each for the queues that Seen would return, in the same order. each must keep no reference.
func (s *Statistics) Poll(cache *StatsCache, each func(*queue.Stats)) error {
	cache.refreshNames(s.replica.Queues())
	var st queue.Stats
	some := make([]*queue.CachedStats, 0, readAtOnce)
	for names := range slices.Chunk(cache.names, readAtOnce) {
		err := s.replica.Inspect(func(state *queue.Reader, tx *storage.Tx) (err error) {
			some, err = cache.refresh(some[:0], state, tx, names, s.replica.Now())
			return err
		})
		if err != nil {
			return err
		}

		for _, cached := range some {
			st = cached.Stats
			s.refused.complete(&st)
			each(&st)
		}
	}
	return nil
}

// refreshNames sorts the names again only if they have changed.
func (c *StatsCache) refreshNames(t *queue.Table) {
	if c.knowsExactly(t) {
		return
	}

	before := c.known
	c.names = t.Names()
	c.known = make(map[string]*queue.CachedStats, len(c.names))
	for _, name := range c.names {
		c.known[name] = before[name]
		if before[name] == nil {
			c.known[name] = &queue.CachedStats{}
		}
	}
}

func (c *StatsCache) knowsExactly(t *queue.Table) bool {
	count := 0
	for name := range t.All() {
		if c.known[name] == nil {
			return false
		}
		count++
	}
	return count == len(c.names)
}

// refresh brings these queues up to date, and appends those that are listed.
func (c *StatsCache) refresh(
	some []*queue.CachedStats, state *queue.Reader, tx *storage.Tx, names []string, now int64,
) ([]*queue.CachedStats, error) {
	for _, name := range names {
		cached := c.known[name]
		listed, err := state.Refresh(tx, cached, name, now)
		if err != nil {
			return nil, err
		}
		if listed {
			some = append(some, cached)
		}
	}
	return some, nil
}
