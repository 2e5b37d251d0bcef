package search

import (
	"slices"

	"pogod/queue"
	"pogod/storage"
)

// followTrail makes a query for the id of a retried job ask for the newest job of its trail. It is only for reading: a
// change that followed a trail would, if it were repeated, act on the job that it had made itself.
func (sl *slice) followTrail() error {
	hasTrails := func(q queue.Summary) bool { return q.Gauges.Trails > 0 }
	if !sl.query.hasID() || !slices.ContainsFunc(sl.queues, hasTrails) {
		return nil
	}

	return sl.replica.View(func(tx *storage.Tx) error {
		for i := range sl.queues {
			newest, err := sl.queues[i].Newest(tx, sl.query.ID)
			if err != nil || newest != sl.query.ID {
				sl.query.ID = newest
				return err
			}
		}
		return nil
	})
}
