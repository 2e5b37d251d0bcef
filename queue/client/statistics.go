package client

import (
	"context"
	"slices"

	"pogod/queue"
	"pogod/storage"
)

// Statistics reads the figures of queues. It adds the calls that this node has refused, until it has reported them.
type Statistics struct {
	replica *Replica
	refused *unreported
}

// Stats of one queue, or of all when name is empty. An unknown queue has zeros. The counters include refusals that this
// node has not reported yet. It waits for this node's own writes, and fails when the node does not catch up.
func (s *Statistics) Stats(ctx context.Context, name string) (all []queue.Stats, err error) {
	if err := s.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, err
	}
	return s.Seen(name)
}

// Seen is Stats without the wait: a node that lags may not show its latest writes.
func (s *Statistics) Seen(name string) (all []queue.Stats, err error) {
	if name == "" {
		return s.seeAll()
	}
	err = s.replica.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
		st, err := state.Stats(tx, name)
		s.refused.complete(&st)
		all = []queue.Stats{st}
		state.AddWaits(all, s.replica.Now())
		return err
	})
	return all, err
}

// readAtOnce is how many queues are read at a time under the state machine's lock. Each takes a few
// microseconds, and pushes wait meanwhile.
const readAtOnce = 100

// seeAll is Seen for all queues. Each queue's statistics are consistent, but with many queues they
// are not all from the same moment.
func (s *Statistics) seeAll() (all []queue.Stats, err error) {
	for names := range slices.Chunk(s.replica.Queues().Names(), readAtOnce) {
		err := s.replica.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
			some, err := state.StatsOf(tx, names)
			for i := range some {
				s.refused.complete(&some[i])
			}
			state.AddWaits(some, s.replica.Now())
			all = append(all, some...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// Vitals lists the queues that are paused, have ready jobs, or ever had a failure, without the queues of runs.
func (s *Statistics) Vitals() (all []queue.Vitals, err error) {
	for names := range slices.Chunk(s.replica.Queues().Names(), readAtOnce) {
		err = s.replica.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
			all, err = state.AppendVitals(all, tx, names, s.replica.Now())
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}
