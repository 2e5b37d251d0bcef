package workers

import (
	"context"
	"maps"
	"slices"
	"time"

	"pogod/internal/wake"
	"pogod/workers/ahead"
)

// A job that was reserved for a call which has not come (comeback.go) is missing from its queue until it is back. A
// clear and some other calls wait for that.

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
	for _, r := range all.recalls {
		if isBack(r.worker, r.needs) {
			close(r.returned)
		}
	}
	all.recalls = slices.DeleteFunc(all.recalls, func(r recall) bool { return wake.Closed(r.returned) })

	for _, res := range all.byConn {
		if res.returns != "" && isBack(res.returns, res.needs) {
			res.returns = ""
		}
		// Until its last job is settled, the entry that does so may still reserve the next.
		if res.waiting == nil && len(res.held) == 0 && !res.next.isExpected(now) {
			all.comebacks.forget(&res.next)
		}
	}
	isUnused := func(worker string, asking int) bool { return asking == 0 && !isAhead(pending, worker) }
	maps.DeleteFunc(all.comebacks, isUnused)
}

// anyAhead reports whether a job of one of the queues waits in the node for an expected call, or is on its way back.
// Such a job is not ready, so its queue may look empty.
func anyAhead(pending *ahead.Pending, queues []string) bool {
	return slices.ContainsFunc(queues, func(queue string) bool { return isAhead(pending, reservePrefix+queue) })
}

func isAhead(pending *ahead.Pending, worker string) bool {
	return pending.Len(worker) > 0 || pending.IsReturning(worker)
}
