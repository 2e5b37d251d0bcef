package service

import (
	"context"

	"pogod/phpext/functions"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/search"
	"pogod/server/status"
	"pogod/server/status/bench"
)

// QueueAPI implements admin.Queues. Most of its methods are the client's.
type QueueAPI struct {
	*client.Client
	Shown *status.Queues
	Bench *bench.QueueKeeper
}

// Queues implements admin.Queues.
func (a QueueAPI) Queues(ctx context.Context) ([]queuejson.Status, error) {
	all, err := a.Stats(ctx, "")
	if err != nil {
		return nil, err
	}
	return a.Shown.All(all), nil
}

// QueuesAsConfigured implements admin.Application.
func (a QueueAPI) QueuesAsConfigured(ctx context.Context, name string) ([]queuejson.Status, error) {
	all, err := a.Stats(ctx, name)
	if err != nil {
		return nil, err
	}
	functions.SortAs(all, a.Shown.Current().Queue.Order)
	return a.Shown.All(all), nil
}

// Queue implements admin.Queues.
func (a QueueAPI) Queue(ctx context.Context, name string) (queuejson.Status, error) {
	all, err := a.Stats(ctx, name)
	if err != nil {
		return queuejson.Status{}, err
	}
	if g := all[0].Gauges; !all[0].Declared && g.Ready+g.Delayed+g.Reserved+g.Failed == 0 {
		return queuejson.Status{}, a.Replica.Queues().Unknown(name)
	}
	return a.Shown.All(all[:1])[0], nil
}

// Remove implements admin.Queues.
func (a QueueAPI) Remove(ctx context.Context, name string) error {
	if queue.IsBench(name) {
		return a.Bench.RemoveBenchQueue(ctx, name)
	}
	return a.Client.Remove(ctx, name)
}

// Searches implements admin.Search, but for RunNow.
type Searches struct{ Searcher *search.Searcher }

// SearchJobs implements admin.Search.
func (s Searches) SearchJobs(
	ctx context.Context, q search.Query, from *search.Cursor, limit int,
) ([]search.Found, search.Progress, error) {
	return s.Searcher.Search(ctx, q, from, limit)
}

// CountJobs implements admin.Search.
func (s Searches) CountJobs(ctx context.Context, q search.Query, from *search.Cursor) (uint64, search.Progress, error) {
	return s.Searcher.Count(ctx, q, from)
}

// JobReasons implements admin.Search.
func (s Searches) JobReasons(ctx context.Context, of search.Query) (search.Reasons, error) {
	return s.Searcher.Reasons(ctx, of)
}

// ChangeJobs implements admin.Search.
func (s Searches) ChangeJobs(
	ctx context.Context, a search.Action, q search.Query, from *search.Cursor,
) (search.Changed, search.Progress, error) {
	return s.Searcher.Change(ctx, a, q, from)
}
