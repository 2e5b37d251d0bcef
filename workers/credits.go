package workers

import (
	"time"

	"pogod/raftfsm/leader"
)

// pending is a reservation that waits for its runner.
type pending struct {
	worker string
	since  time.Time
}

// view is what reconcile saw last.
type view struct {
	session uint64
	applied uint64
	fresh   bool // the session was Fresh: jobs may start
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
		all = append(all, leader.Worker{Name: w.Name, Queues: w.Queues, Free: rs.countFreeLocked(&w, now)})
	}
	return leader.Credits{Session: rs.view.session, Applied: rs.view.applied, Workers: rs.reserverCredits(all)}
}

// countFreeLocked counts the runners that are free or about to be, less those that pending reservations
// will take. mu is held.
func (rs *Runners) countFreeLocked(worker *Worker, now time.Time) int {
	if rs.draining || !rs.view.fresh {
		return 0
	}

	free := rs.freePrograms(worker)
	for _, r := range rs.runners {
		almostFree := r.almostFree && now.Sub(r.running.settled) < quickReturn
		if r.worker == worker.Name && (r.wantsJob() || almostFree) && !rs.leavesLocked(r) {
			free++
		}
	}

	for _, w := range rs.pending {
		if w.worker == worker.Name {
			free--
		}
	}
	return max(free, 0)
}
