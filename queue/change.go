package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"pogod/internal/command"
)

// Action is what Change does to jobs.
type Action uint8

// The actions.
const (
	RetryJobs  Action = iota // failed jobs become new jobs
	DeleteJobs               // as with Delete, so reserved jobs are asked to stop; but also completed jobs
	RunJobs                  // delayed jobs become ready
)

// Changed counts the jobs of one Change.
type Changed struct {
	Count   uint64
	Skipped uint64 // they had left their state by then, or another job has their unique key
}

// One Change takes at most changedAtOnce jobs. It sends the commands of queuesAtOnce queues together, so that they
// share their commits.
const (
	changedAtOnce = 2 * listedAtOnce
	queuesAtOnce  = 32
)

// Change applies an action to the jobs of one slice, failed jobs the oldest first. q must have exactly one state.
// It leaves jobs that entered that state after from.Until, so the same call may be made again if its outcome is
// unknown. The counts are also valid with an error, which may also be ErrFull or one of Proposer.
func (s *Searcher) Change(ctx context.Context, a Action, q Query, from *Cursor) (c Changed, p Progress, err error) {
	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return c, p, err
	}

	chosen, n := map[string][]command.JobID{}, 0
	sl.oldestFirst = true
	err = sl.run(func(in *queueInfo, r record) bool {
		if n == changedAtOnce {
			return false
		}
		if sl.Until.covers(r, sl.now) {
			chosen[in.name] = append(chosen[in.name], r.ID)
			n++
		}
		return true
	})
	if err != nil {
		return c, p, err
	}

	c, err = s.client.changeAll(ctx, a, q.States[0], chosen)
	return c, sl.Progress, err
}

// changeAll changes the listed jobs of each queue. An error in one queue does not hold up the others.
func (c *Client) changeAll(
	ctx context.Context, a Action, state JobState, chosen map[string][]command.JobID,
) (all Changed, err error) {
	queues := sortedKeys(chosen)
	results, errs := make([]Changed, len(queues)), make([]error, len(queues))

	var running sync.WaitGroup
	turns := make(chan struct{}, queuesAtOnce)
	for i, queue := range queues {
		turns <- struct{}{}
		running.Go(func() { // ends with its proposals, at the latest with ctx
			results[i], errs[i] = c.changeThese(ctx, a, state, queue, chosen[queue])
			<-turns
		})
	}
	running.Wait()

	for i, one := range results {
		all.Count, all.Skipped = all.Count+one.Count, all.Skipped+one.Skipped
		if errs[i] != nil {
			err = cmp.Or(err, fmt.Errorf("queue %s: %w", queues[i], errs[i]))
		}
	}
	return all, err
}

func (c *Client) changeThese(
	ctx context.Context, a Action, state JobState, queue string, ids []command.JobID,
) (one Changed, err error) {
	switch a {
	case RetryJobs:
		one.Count, one.Skipped, err = c.RetryThese(ctx, queue, ids)
	case DeleteJobs:
		one.Count, err = c.deleteThese(ctx, queue, stateBits(state), ids)
	case RunJobs:
		one.Count, err = c.RunNow(ctx, queue, ids)
	}

	if err == nil || errors.Is(err, ErrUnknownQueue) { // a queue that was removed meanwhile has none of them
		return Changed{one.Count, uint64(len(ids)) - one.Count}, nil
	}
	return one, err
}
