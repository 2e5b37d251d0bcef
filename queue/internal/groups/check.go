package groups

import (
	"cmp"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Census computes the groups of a queue anew, from its jobs.
type Census struct {
	set      *Set
	tx       *storage.Tx
	byName   map[string]*Group // only their numbers and counts are set
	expected buckets.Expected
}

// NewCensus returns one that has counted no job.
func (s *Set) NewCensus(tx *storage.Tx) *Census {
	return &Census{set: s, tx: tx, byName: map[string]*Group{}}
}

// Count counts a job that has joined its group.
func (c *Census) Count(m Member) error {
	g, err := c.group(m.Group)
	switch {
	case err != nil:
	case m.ReadyKey == nil:
		g.parked++
	default:
		g.ready++
		c.expected.Add(jobsBucket, g.jobKey(m.ReadyKey), nil)
	}
	return err
}

// CountReserved counts a reserved job of a group.
func (c *Census) CountReserved(name string) error {
	g, err := c.group(name)
	if err == nil {
		g.reserved++
	}
	return err
}

func (c *Census) group(name string) (*Group, error) {
	if c.byName[name] == nil {
		stored, err := c.set.find(c.tx, name)
		if stored == nil {
			return nil, cmp.Or(err, c.set.buckets.Lacks(fmt.Sprintf("the group %q", name)))
		}
		c.byName[name] = &Group{number: stored.number}
	}
	return c.byName[name], nil
}

// Compare compares the stored groups with their jobs, their indexes and their sums. Call it after all jobs.
func (c *Census) Compare() error {
	s := c.set
	counted := sums{turns: s.turns, looseTurn: s.looseTurn, unswept: s.unswept}
	err := s.buckets.Walk(c.tx, recordsBucket, nil, func(k, v []byte) (bool, error) {
		g, err := decodeGroup(k, v)
		if err != nil {
			return false, err
		}
		counted.count++
		counted.ready += g.ready
		counted.offered += g.offered
		return true, c.compareGroup(g)
	})

	var errWake, errDrop error
	counted.wakeAt, counted.wakeHold, errWake = s.firstAsleep(c.tx)
	counted.dropAt, errDrop = s.firstDrop(c.tx)
	if err := cmp.Or(err, errWake, errDrop); err != nil {
		return err
	}
	if counted != s.sums {
		return fmt.Errorf("%w: its groups add up to %+v, and say %+v", buckets.ErrInconsistent, counted, s.sums)
	}
	return c.expected.Compare(c.tx, s.buckets, namesBucket, jobsBucket, linesBucket)
}

func (c *Census) compareGroup(g *Group) error {
	c.expected.Add(namesBucket, []byte(g.name), buckets.Number(g.number))
	if g.line != "" {
		c.expected.Add(linesBucket, []byte(g.line), nil)
	}

	jobs := cmp.Or(c.byName[g.name], &Group{})
	stranded := g.line == "" && (g.empty() || (g.ready > 0 && g.room(&c.set.limits) > 0 && c.set.unswept == 0))
	if g.ready != jobs.ready || g.reserved != jobs.reserved || g.parked != jobs.parked || stranded {
		return fmt.Errorf("%w: group %q has %d ready, %d reserved and %d parked jobs, and says %+v",
			buckets.ErrInconsistent, g.name, jobs.ready, jobs.reserved, jobs.parked, *g)
	}
	return nil
}
