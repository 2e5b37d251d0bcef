package node

import (
	"context"
	"sync"

	"pogod/internal/clock"
	"pogod/queue"
)

// searching holds what all admin endpoints of the node share for searches.
type searching struct {
	once     sync.Once
	searcher *queue.Searcher
}

func (n *node) searcher() *queue.Searcher {
	s := &n.searching
	s.once.Do(func() { s.searcher = queue.NewSearcher(n.queue, n.group.FSM, clock.System()) })
	return s.searcher
}

// SearchJobs implements admin.Search.
func (n *node) SearchJobs(
	ctx context.Context, q queue.Query, from *queue.Cursor, limit int,
) ([]queue.Found, queue.Progress, error) {
	return n.searcher().Search(ctx, q, from, limit)
}

// CountJobs implements admin.Search.
func (n *node) CountJobs(ctx context.Context, q queue.Query, from *queue.Cursor) (uint64, queue.Progress, error) {
	return n.searcher().Count(ctx, q, from)
}

// JobReasons implements admin.Search.
func (n *node) JobReasons(ctx context.Context, of queue.Query) (queue.Reasons, error) {
	return n.searcher().Reasons(ctx, of)
}

// ChangeJobs implements admin.Search.
func (n *node) ChangeJobs(
	ctx context.Context, a queue.Action, q queue.Query, from *queue.Cursor,
) (queue.Changed, queue.Progress, error) {
	return n.searcher().Change(ctx, a, q, from)
}
