package workers

import (
	"slices"
	"time"

	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
)

// settling is called when the handler of an attempt begins to settle its job. If the runner was quick last time, it is
// offered to the leader now. Then one entry settles this job and reserves the next: one sync per job instead
// of two. If the runner does not call Next in time, another runner takes that job, or it is given back.
func (rs *Runners) settling(a *attempts.Attempt) {
	rs.mu.Lock()
	now := rs.cfg.Clock.Now()
	almostFree := rs.matcher.beginSettling(a, now)
	if !almostFree {
		rs.mu.Unlock()
		return
	}
	credits := rs.matcher.credits(now)
	rs.mu.Unlock()

	credits.Follows = true
	rs.cfg.Leader.SetCredits(credits)
}

// creditNextBatch tells the leader the credits together with a command that the caller proposes next.
func (rs *Runners) creditNextBatch() {
	rs.mu.Lock()
	credits := rs.matcher.credits(rs.cfg.Clock.Now())
	rs.mu.Unlock()

	if credits.Session != 0 {
		credits.Follows = true
		rs.cfg.Leader.SetCredits(credits)
	}
}

// beginSettling records that a handler begins to settle its job, and reports whether its runner counts as free now.
func (m *matcher) beginSettling(a *attempts.Attempt, now time.Time) (almostFree bool) {
	state := m.attempts.MarkSettled(a, now)
	r := runnerOf(a)
	m.reservers.uncount(r)
	mayGoOn := r.running == a && state.Interrupted == nil && m.seen.isFresh()

	if res := r.reserver; res != nil {
		// comeback.go says why.
		mayAsk := m.pending.IsAlone() && res.holding.jobs == 0 && !m.state.HasGroups(a.Delivery.Queue)
		return mayGoOn && mayAsk && m.reservers.comebacks.settles(&res.next, now)
	}

	r.almostFree = mayGoOn && r.quick && !m.loops.mustLeave(r)
	r.settledAt = now
	return r.almostFree
}

// credits counts the jobs that each worker can take, for the leader.
func (m *matcher) credits(now time.Time) leader.Credits {
	workers, takesJobs := m.roster.workers(), m.takesJobs()

	all := make([]leader.Worker, len(workers))
	for i := range workers {
		w := &workers[i]
		all[i] = leader.Worker{Name: w.Name, Queues: w.Queues}
		if takesJobs {
			free, needs := m.loops.count(w, now)
			all[i].Free, all[i].Ahead = m.pending.Credits(w.Name, free+m.programs.free(w), needs)
		}
	}
	if takesJobs {
		all = m.reservers.appendCredits(all, m.pending, now)
		all = m.polls.AppendCredits(all)
	}

	return leader.Credits{Session: m.seen.session, Applied: m.seen.applied, Newest: m.newest, Workers: all}
}

// lapsesIn returns when to count again, so that a node which has become idle withdraws its wish for jobs ahead. It
// returns 0 if there is no such wish.
func lapsesIn(c *leader.Credits) time.Duration {
	if slices.ContainsFunc(c.Workers, func(w leader.Worker) bool { return w.Ahead > 0 }) {
		return ahead.IdleAfter
	}
	return 0
}
