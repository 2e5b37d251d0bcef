package queue

import (
	"slices"

	"pogod/storage"
)

// Glance reads the statistics of all queues again and again. Most of that work is to find each queue's oldest job in
// the data file, so it looks only where a job has moved since. Its zero value is ready, for one goroutine at a time.
type Glance struct {
	names []string // of the last reading
	known map[string]*glanced
}

type glanced struct {
	state *queueState // only compared: a queue that was removed or restored has a new one
	stats Stats
}

// Glance calls each for the queues that Seen would return, in the same order. each must keep no reference.
func (c *Client) Glance(g *Glance, each func(*Stats)) error {
	g.refreshNames(c.reader.Queues())
	var st Stats
	some := make([]*glanced, 0, seenAtOnce)
	for names := range slices.Chunk(g.names, seenAtOnce) {
		err := c.reader.Inspect(func(s *State, tx *storage.Tx) (err error) {
			some, err = g.read(s, tx, names, some[:0], c.Now())
			return err
		})
		if err != nil {
			return err
		}

		for _, k := range some {
			st = k.stats
			c.refused.complete(&st)
			each(&st)
		}
	}
	return nil
}

// refreshNames sorts the names again only if they have changed.
func (g *Glance) refreshNames(t *Table) {
	count, same := 0, true
	t.queues.Range(func(name, _ any) bool {
		count++
		same = g.known[name.(string)] != nil
		return same
	})
	if same && count == len(g.names) {
		return
	}

	before := g.known
	g.names = t.Names()
	g.known = make(map[string]*glanced, len(g.names))
	for _, name := range g.names {
		g.known[name] = before[name]
		if before[name] == nil {
			g.known[name] = &glanced{}
		}
	}
}

// read is StatsOf with a memory. Whenever a job enters or leaves a state, a gauge or a counter changes.
func (g *Glance) read(s *State, tx *storage.Tx, names []string, some []*glanced, now int64) ([]*glanced, error) {
	for _, name := range names {
		q, k := s.queues.byName[name], g.known[name]
		if q == nil || (!q.declared && q.jobs() == 0) || holdsRuns(name) {
			continue
		}

		if k.state != q || k.stats.Gauges != q.gauges || k.stats.Counters != q.counters {
			st, err := q.stats(tx)
			if err != nil {
				return nil, err
			}
			k.state, k.stats = q, st
		}
		q.describe(&k.stats)
		k.stats.WaitsFor = q.waitsFor(now)
		some = append(some, k)
	}
	return some, nil
}
