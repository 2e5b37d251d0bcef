package queues

import (
	"context"
	"slices"
	"sync"
	"time"

	"pogod/server/api"
	"pogod/server/call"
)

// seenQueues is one reading of all queues, from which several views are made. Nobody changes it.
type seenQueues struct {
	reading uint64 // later ones have higher numbers
	all     []api.Queue
	byName  []*api.Queue
	byLoad  func() []*api.Queue
	byWait  func() []*api.Queue
}

// costlyQueues is the number beyond which a reading takes milliseconds, and serves twice as long.
const costlyQueues = 1000

// seenQueues shares one reading among the views.
func (s *subject) seenQueues(ctx context.Context) (*seenQueues, error) {
	seen, err := s.seen.Get(ctx, struct{}{}, s.Views.Changes(), func() (*seenQueues, time.Duration, error) {
		all, err := s.Status.QueuesSeen(ctx)
		seen := &seenQueues{reading: s.readings.Add(1), all: all, byName: pointers(all)}
		seen.byLoad = sync.OnceValue(func() []*api.Queue {
			return slices.SortedFunc(slices.Values(seen.byName), byLoad)
		})
		seen.byWait = sync.OnceValue(func() []*api.Queue {
			return slices.SortedFunc(slices.Values(seen.byName), byWait)
		})
		if len(all) > costlyQueues {
			return seen, 2 * call.FreshFor, err
		}
		return seen, call.FreshFor, err
	})
	return seen, call.Refused("the queues", err)
}
