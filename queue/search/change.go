package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// Changer changes the jobs that are listed. *client.Operator implements it.
type Changer interface {
	RetryThese(ctx context.Context, name string, ids []command.JobID) (n, skipped uint64, err error)
	RestartThese(ctx context.Context, name string, ids []command.JobID) (n, skipped uint64, err error)
	DeleteThese(ctx context.Context, name string, states uint64, seen queue.Mark, ids []command.JobID) (uint64, error)
	RunThese(ctx context.Context, name string, timesOut bool, seen queue.Mark, ids []command.JobID) (uint64, error)
	ReturnAhead(ctx context.Context, name string)
}

// Action is what Change does to jobs.
type Action uint8

// The actions.
const (
	RetryJobs   Action = iota // failed jobs become new jobs
	DeleteJobs                // as with Operator.Delete, so reserved jobs are asked to stop; but also completed jobs
	RunJobs                   // delayed jobs become ready, unless they wait for a signal or for children
	RestartJobs               // RetryJobs, from the start
	TimeOutJobs               // RunJobs, but their waits for signals time out
)

// Changed counts the jobs of one Change.
type Changed struct {
	Count   uint64
	Skipped uint64 // they have another state, wait or payload by then, go on waiting, are handled children, or their key is taken
}

// One Change takes at most changedAtOnce jobs, which fill two of the client's commands. It sends the commands of
// queuesAtOnce queues together, so that they share their commits.
const (
	changedAtOnce = 500
	queuesAtOnce  = 32
)

// Change applies an action to the jobs of one slice, failed jobs the oldest first. q must have exactly one state.
// It leaves jobs that entered that state after from.Until, so the same call may be made again if its outcome is
// unknown. The counts are also valid with an error, which may also be ErrFull or one of client.Proposer.
func (s *Searcher) Change(ctx context.Context, a Action, q Query, from *Cursor) (c Changed, p Progress, err error) {
	if a == DeleteJobs && q.States[0] == queue.IsReady {
		if err = s.returnAhead(ctx, q); err != nil {
			return c, p, err
		}
	}

	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return c, p, err
	}

	chosen, n := map[string][]command.JobID{}, 0
	sl.oldestFirst = true
	err = sl.run(func(in *queue.Summary, r queue.Record) bool {
		if n == changedAtOnce {
			return false
		}
		if sl.admit(r) {
			chosen[in.Name] = append(chosen[in.Name], r.ID)
			n++
		}
		return true
	})
	if err != nil {
		return c, p, err
	}

	seen := queue.Mark{Counter: min(sl.Until.Counter, sl.counter)} // the mark of another node may be ahead of this one
	c, err = s.changeAll(ctx, a, &q, seen, chosen)
	return c, sl.Progress, err
}

// returnAhead makes the jobs of q's queues ready again that were reserved for calls which have not come.
func (s *Searcher) returnAhead(ctx context.Context, q Query) error {
	var names []string
	err := s.marker.Marked(func(state *queue.Reader, _ queue.Mark) {
		for in := range state.Summaries() {
			if q.looksIn(in.Name) && in.Gauges.In(queue.IsReserved) > 0 {
				names = append(names, in.Name)
			}
		}
	})

	for _, name := range names {
		s.backend.ReturnAhead(ctx, name)
	}
	return err
}

// changeAll changes the listed jobs of each queue. An error in one queue does not hold up the others.
func (s *Searcher) changeAll(
	ctx context.Context, a Action, q *Query, seen queue.Mark, chosen map[string][]command.JobID,
) (all Changed, err error) {
	queues := slices.Sorted(maps.Keys(chosen))
	results, errs := make([]Changed, len(queues)), make([]error, len(queues))

	var running sync.WaitGroup
	underWay := make(chan struct{}, queuesAtOnce)
	for i, name := range queues {
		underWay <- struct{}{}
		running.Go(func() { // ends with its proposals, at the latest with ctx
			results[i], errs[i] = s.changeThese(ctx, a, q, seen, name, chosen[name])
			<-underWay
		})
	}
	running.Wait()

	for i, one := range results {
		all.Count += one.Count
		all.Skipped += one.Skipped
		if errs[i] != nil {
			err = cmp.Or(err, fmt.Errorf("queue %s: %w", queues[i], errs[i]))
		}
	}
	return all, err
}

func (s *Searcher) changeThese(
	ctx context.Context, a Action, q *Query, seen queue.Mark, name string, ids []command.JobID,
) (one Changed, err error) {
	switch a {
	case RetryJobs, RestartJobs:
		one.Count, one.Skipped, err = s.retry(ctx, a, q, name, ids)
	case DeleteJobs:
		one.Count, err = s.backend.DeleteThese(ctx, name, queue.StateBits(q.States[0]), seen, ids)
	case RunJobs, TimeOutJobs:
		one.Count, err = s.backend.RunThese(ctx, name, a == TimeOutJobs, seen, ids)
	}

	if err == nil || errors.Is(err, queue.ErrUnknownQueue) { // a queue that was removed meanwhile has none of them
		return Changed{one.Count, uint64(len(ids)) - one.Count}, nil
	}
	return one, err
}

// WithoutHandled is queue.Reader.WithoutHandled for a replica.
func WithoutHandled(r Replica, name string, ids []command.JobID) (left []command.JobID, err error) {
	err = r.Inspect(func(state *queue.Reader, tx *storage.Tx) error {
		left, err = state.WithoutHandled(tx, name, ids)
		return err
	})
	return left, err
}

// retry leaves out a child whose failure its parent has handled, unless q names it. It overwrites ids.
func (s *Searcher) retry(
	ctx context.Context, a Action, q *Query, name string, ids []command.JobID,
) (n, skipped uint64, err error) {
	if !q.hasID() {
		ids, err = WithoutHandled(s.backend, name, ids)
	}

	switch {
	case err != nil || len(ids) == 0:
		return 0, 0, err
	case a == RestartJobs:
		return s.backend.RestartThese(ctx, name, ids)
	}
	return s.backend.RetryThese(ctx, name, ids)
}
