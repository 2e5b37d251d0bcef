package workers

import (
	"slices"
	"time"

	"pogod/raftfsm/leader"
)

// view is what reconcile saw last.
type view struct {
	session uint64
	applied uint64
	newest  uint64 // the greatest lease so far
	fresh   bool   // the session was Fresh: jobs may start
	overdue bool   // or Overdue: its jobs count as lost
}

// quickReturn is how soon after it began to settle its job a handler must be back in Next to count as
// quick: one sync of the log, and a little more.
const quickReturn = 20 * time.Millisecond

// settling notes that an attempt's handler begins to settle its job. If the runner was quick last time, it is
// offered to the leader now. Then one entry settles this job and reserves the next: one sync per job instead
// of two. If the runner does not call Next in time, another runner takes that job, or it is given back.
func (rs *Runners) settling(a *attempt) {
	rs.mu.Lock()
	a.settled = rs.cfg.Clock.Now()
	rs.uncountHeld(a)
	r := a.runner
	r.almostFree = r.running == a && r.quick && a.interrupted == nil && !rs.leavesLocked(r) && rs.view.fresh
	if !a.runner.almostFree {
		rs.mu.Unlock()
		return
	}

	credits := rs.creditsLocked(a.settled)
	rs.mu.Unlock()
	credits.Follows = true
	rs.cfg.Offers.Offer(credits)
}

// creditsLocked counts the free runners of each worker, for the leader. mu is held.
func (rs *Runners) creditsLocked(now time.Time) leader.Credits {
	all := make([]leader.Worker, 0, len(rs.workers()))
	for _, w := range rs.workers() {
		all = append(all, rs.creditOfLocked(&w, now))
	}
	v := &rs.view
	return leader.Credits{Session: v.session, Applied: v.applied, Newest: v.newest, Workers: rs.reserverCredits(all)}
}

// creditOfLocked counts the runners that are free or about to be, and the jobs that they need ahead. The pending
// reservations fill both, in that order. mu is held.
func (rs *Runners) creditOfLocked(worker *Worker, now time.Time) leader.Worker {
	credit := leader.Worker{Name: worker.Name, Queues: worker.Queues}
	if rs.draining || !rs.view.fresh || slices.Contains(rs.returning, worker.Name) {
		return credit
	}

	free, ahead := rs.freePrograms(worker), 0
	for _, r := range rs.runners {
		if r.worker != worker.Name || rs.leavesLocked(r) {
			continue
		}
		if r.wantsJob() || r.almostFree && now.Sub(r.running.settled) < quickReturn {
			free++
		}
		if worker.WorkAhead {
			ahead += r.needs(now)
		}
	}

	has := rs.pending[worker.Name]
	credit.Free = max(free-len(has.jobs), 0)
	if ahead > 0 && has.bytes < maxAheadBytes {
		credit.Ahead = max(free+min(ahead, maxAhead)-len(has.jobs), 0) - credit.Free
	}
	return credit
}
