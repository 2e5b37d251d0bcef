package queue

import (
	"cmp"
	"slices"

	"pogod/internal/command"
)

// How the queues share the allowance of a Tick.

// dueBy returns the queues that may have something due, in the order of their numbers. Due times are lower bounds, so
// replicas may differ in the queues that have nothing to do. No share may depend on those, or on their number.
func (r *queueSet) dueBy(now int64) (due []*queueState) {
	for _, q := range r.changed { // by this Tick
		r.outdate(q)
	}
	r.updateDue()

	for slot, at := range r.due {
		if at <= now {
			due = append(due, r.all[slot])
		}
	}
	return due
}

// share lets the queues take turns until all are done or a is spent, so that a backlog delays no other queue. A turn
// may move one job in the first round, and twice as many in each next one. Without FairTicks a turn may move all.
func (a *allowance) share(queues []*queueState, turn func(*queueState, *allowance) (done bool, err error)) error {
	most := a.Records
	if a.env.Features.Follows(command.FairTicks) {
		most = 1
		slices.SortFunc(queues, func(p, q *queueState) int { return cmp.Compare(p.lot(a.env.Now), q.lot(a.env.Now)) })
	}

	part := a.env.allow(0)
	for ; len(queues) > 0; most *= 2 {
		again := queues[:0]
		for _, q := range queues {
			if a.Spent() {
				return nil
			}
			part.Moved, part.Records = a.Moved, min(a.Moved+most, a.Records)
			done, err := turn(q, part)
			if err != nil {
				return err
			}
			a.Moved = part.Moved
			if !done {
				again = append(again, q)
			}
		}
		queues = again
	}
	return nil
}

// lot is the queue's place in the rounds of a Tick at that time. No two queues have the same. The order changes with
// the time, because a few large jobs can spend the allowance before each queue has had a turn.
func (q *queueState) lot(now int64) uint64 {
	const spread = 0x9e3779b97f4a7c15 // 2^64 divided by the golden ratio
	n := (uint64(q.id)<<32 ^ uint64(now)) * spread
	return (n ^ n>>32) * spread
}
