package queue

import (
	"cmp"
	"fmt"
)

// countInGroup counts a job that waits or runs.
func (c *census) countInGroup(r Record) error {
	if r.Group() == "" || (r.State != IsReserved && !r.countsInGroup()) {
		return nil
	}
	counted := c.groups[r.Group()]
	if counted == nil {
		stored, ok, err := c.queue.findGroup(c.tx, r.Group())
		if !ok {
			return cmp.Or(err, c.queue.buckets.Lacks("the group of job "+r.ID.String()))
		}
		counted = &group{number: stored.number}
		c.groups[r.Group()] = counted
	}

	switch r.State {
	case IsReady:
		counted.ready++
		c.expect(groupJobs, counted.jobKey(r.key), nil)
	case IsDelayed:
		counted.parked++
	default:
		counted.reserved++
	}
	return nil
}

// expectGroups compares the stored groups with their jobs and with the queue's sums, and expects their index entries.
func (c *census) expectGroups() error {
	q := c.queue
	var count, ready, offered uint64
	err := q.buckets.Walk(c.tx, groupRecords, nil, func(k, v []byte) (bool, error) {
		g, err := decodeGroup(k, v)
		if err != nil {
			return false, err
		}
		count++
		ready += g.ready
		offered += g.offered
		c.expect(groupNames, []byte(g.name), k)
		if g.line != "" {
			c.expect(groupLines, []byte(g.line), nil)
		}

		jobs := cmp.Or(c.groups[g.name], &group{})
		stranded := g.line == "" && (g.empty() || (g.ready > 0 && g.room(&q.limits) > 0 && q.groups.unswept == 0))
		if g.ready != jobs.ready || g.reserved != jobs.reserved || g.parked != jobs.parked || stranded {
			return false, fmt.Errorf("%w: group %q has %d ready, %d reserved and %d parked jobs, and says %+v",
				ErrInconsistent, g.name, jobs.ready, jobs.reserved, jobs.parked, *g)
		}
		return true, nil
	})

	wakeAt, wakeHold, errWake := q.firstAsleep(c.tx)
	dropAt, errDrop := q.firstDrop(c.tx)
	if err := cmp.Or(err, errWake, errDrop); err != nil {
		return err
	}
	if all := q.groups; count != all.count || ready != all.ready || offered != all.offered ||
		wakeAt != all.wakeAt || wakeHold != all.wakeHold || dropAt != all.dropAt {
		return fmt.Errorf("%w: its %d groups do not add up to %+v", ErrInconsistent, count, all)
	}
	return nil
}
