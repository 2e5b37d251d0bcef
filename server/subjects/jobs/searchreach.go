package jobs

import (
	"cmp"
	"context"
	"math"
	"slices"

	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/api"
)

// mostReaches limits the queues of a SearchReach.
const mostReaches = 5

// reach returns nil if a query leaves out completed jobs. Call it after the search, during which jobs may be dropped.
func (h searches) reach(ctx context.Context, q *search.Query) (*api.SearchReach, error) {
	if len(q.States) > 0 && !slices.Contains(q.States, queue.IsCompleted) {
		return nil, nil
	}
	queues, err := h.queues.QueuesAsConfigured(ctx, q.Queue)
	return reachOf(queues), err
}

func reachOf(queues []api.Queue) *api.SearchReach {
	short := []api.QueueReach{}
	for _, q := range queues {
		if q.CompletedSince != nil || !q.KeepsCompleted && q.Acked > 0 {
			short = append(short, api.QueueReach{Queue: q.Queue, Since: q.CompletedSince})
		}
	}

	since := func(r api.QueueReach) int64 {
		if r.Since == nil {
			return math.MaxInt64
		}
		return r.Since.UnixMilli()
	}
	slices.SortStableFunc(short, func(a, b api.QueueReach) int { return cmp.Compare(since(b), since(a)) })
	return &api.SearchReach{Queues: short[:min(len(short), mostReaches)], Total: len(short)}
}
