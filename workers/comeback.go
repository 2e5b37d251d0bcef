package workers

import (
	"context"
	"maps"
	"slices"
	"time"

	"pogod/internal/wake"
	"pogod/workers/ahead"
)

// A script with its own loop, such as Laravel's queue:work, settles a job and then calls pogo_queue_reserve again. If
// it did so quickly last time, the node asks for one job ahead while the script settles. One entry then settles this
// job and reserves the next, which is pending until the call comes.
//
// The leader reserves ahead only from a backlog, and not from a queue with limits. Package ahead gives the job back if
// the call stays out, or if a more urgent job has come. There are two more exceptions:
//
//   - In a queue with groups, a job that goes back would cost its group a turn.
//   - A cluster counts an attempt for each job of a node that dies. Only a single node knows which had not begun.

// ReturnAhead gives back the jobs of a queue that were reserved for expected calls, and waits until they are ready
// again. So a clear of that queue deletes them too.
func (rs *Runners) ReturnAhead(ctx context.Context, queue string) {
	rs.mu.Lock()
	returned := rs.reservers.recall(reservePrefix+queue, rs.cfg.Reservations.Applied())
	rs.mu.Unlock()
	if returned == nil {
		return
	}

	rs.signal()
	ctx, cancel := context.WithTimeout(ctx, noWaitLimit)
	defer cancel()
	wake.Wait(ctx, returned)
}

// recall waits until the jobs of a worker are back.
type recall struct {
	worker   string
	needs    uint64 // the state must have this entry
	returned chan struct{}
}

// recall stops expecting calls for a worker. It returns nil if no job can be ahead for it.
func (all *reservers) recall(worker string, applied uint64) <-chan struct{} {
	if !all.comebacks.worksAhead(worker) {
		return nil
	}
	for _, res := range all.byConn {
		if res.next.worker == worker {
			res.next.isQuick = false
		}
	}

	r := recall{worker, applied, make(chan struct{})}
	all.recalls = append(all.recalls, r)
	return r.returned
}

// noteReturns follows a match of the state at that entry. It lets those go on that have waited for a job to go back,
// and forgets the calls that have stayed out.
func (all *reservers) noteReturns(pending *ahead.Pending, applied uint64, now time.Time) {
	isBack := func(worker string, needs uint64) bool { return needs <= applied && !pending.IsReturning(worker) }
	all.recalls = slices.DeleteFunc(all.recalls, func(r recall) bool {
		isOver := isBack(r.worker, r.needs)
		if isOver {
			close(r.returned)
		}
		return isOver
	})

	for _, res := range all.byConn {
		if res.returns != "" && isBack(res.returns, res.needs) {
			res.returns = ""
		}
		if res.waiting == nil && !res.next.isExpected(now) {
			all.comebacks.forget(&res.next)
		}
	}
	isUnused := func(worker string, asking int) bool { return asking == 0 && !isAhead(pending, worker) }
	maps.DeleteFunc(all.comebacks, isUnused)
}

// comeback predicts the next call of a reserver. The zero value expects none.
type comeback struct {
	queue     string    // of the last call that has brought a job; "" unless it was for one job of one queue
	worker    string    // of calls for that queue
	settledAt time.Time // when the script began to settle its last job; zero once it has called again
	isQuick   bool      // it has called again within quickReturn last time
	hasAsked  bool      // a job may have been reserved for it since
}

// comebacks counts, by worker, the reservers for which a job may have been reserved ahead. It changes their comebacks.
// A worker stays in it until the last such job has started or is back.
type comebacks map[string]int

// settles records that a script begins to settle its last job, and reports whether to ask for its next one.
func (all comebacks) settles(c *comeback, now time.Time) bool {
	c.settledAt = now
	if c.isExpected(now) && !c.hasAsked {
		c.hasAsked = true
		all[c.worker]++
	}
	return c.isExpected(now)
}

// took records a call that has brought a job.
func (all comebacks) took(c *comeback, queues []string, most int) {
	all.forget(c)
	switch {
	case c.isFor(queues, most):
	case len(queues) == 1 && most == 0:
		*c = comeback{queue: queues[0], worker: reserveWorker(queues)}
	default:
		*c = comeback{}
	}
}

// forget records that a script will not come for a job that was reserved ahead.
func (all comebacks) forget(c *comeback) {
	if c.hasAsked {
		c.hasAsked = false
		all[c.worker]--
	}
}

// worksAhead reports whether a job of the worker may be one that was reserved ahead.
func (all comebacks) worksAhead(worker string) bool {
	_, has := all[worker]
	return has
}

// calls records a call. One that leaves out the queue changes nothing, because a script first looks at its more urgent
// ones. For any other call than the expected one, calls returns the worker whose job must first go back, or "".
func (c *comeback) calls(queues []string, most int, now time.Time) (returns string) {
	if !slices.Contains(queues, c.queue) {
		return ""
	}

	isExpected := c.isFor(queues, most)
	c.isQuick = isExpected && c.hasJustSettled(now)
	c.settledAt = time.Time{}
	if c.hasAsked && !isExpected {
		return c.worker
	}
	return ""
}

func (c *comeback) isFor(queues []string, most int) bool {
	return len(queues) == 1 && queues[0] == c.queue && most == 0
}

// isExpected reports whether a call for c.worker is about to come.
func (c *comeback) isExpected(now time.Time) bool { return c.isQuick && c.hasJustSettled(now) }

func (c *comeback) hasJustSettled(now time.Time) bool {
	return !c.settledAt.IsZero() && now.Sub(c.settledAt) < quickReturn
}

// mayBeAhead reports whether one of the queues may have a job that was reserved for the script, and that reconcile has
// not seen yet.
func (c *comeback) mayBeAhead(queues []string) bool {
	return c.hasAsked && slices.Contains(queues, c.queue)
}

// anyAhead reports whether a job of one of the queues waits in the node for an expected call, or is on its way back.
// Such a job is not ready, so its queue may look empty.
func anyAhead(pending *ahead.Pending, queues []string) bool {
	return slices.ContainsFunc(queues, func(queue string) bool { return isAhead(pending, reservePrefix+queue) })
}

func isAhead(pending *ahead.Pending, worker string) bool {
	return pending.Len(worker) > 0 || pending.IsReturning(worker)
}
