package queues

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/recent"
	"pogod/server/api"
	"pogod/server/call"
)

// readings shares the queues among the views.
type readings struct {
	status QueueStatus
	views  *call.Views
	cache  recent.Cache[struct{}, *seenQueues]
	count  atomic.Uint64
}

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

func (s *readings) get(ctx context.Context) (*seenQueues, error) {
	seen, err := s.cache.Get(ctx, struct{}{}, s.views.Changes(), func() (*seenQueues, time.Duration, error) {
		all, err := s.status.QueuesSeen(ctx)
		seen := &seenQueues{reading: s.count.Add(1), all: all, byName: pointers(all)}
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
