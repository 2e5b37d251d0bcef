package workers

import (
	"slices"
	"sort"
	"strings"
	"time"

	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
)

// matcher counts the credits of this node's runners, and gives them the jobs that are reserved. Runners.mu guards it.
type matcher struct {
	session Session
	roster  *roster
	pending *ahead.Pending
	runners map[runner]struct{}

	seen   observation // of the last match
	newest uint64      // the greatest lease so far
}

// observation describes the state from which the node has read its reservations.
type observation struct {
	session   uint64
	applied   uint64 // the index of the last entry in that state
	freshness proposer.Freshness
}

// isFresh reports whether jobs may start. Unless the session was confirmed recently, its jobs may belong to another
// node by now.
func (o observation) isFresh() bool { return o.session != 0 && o.freshness == proposer.Fresh }

func (m *matcher) add(r runner)    { m.runners[r] = struct{}{} }
func (m *matcher) remove(r runner) { delete(m.runners, r) }

// takesJobs reports whether the node asks for jobs, and starts them.
func (m *matcher) takesJobs() bool { return m.seen.isFresh() && !m.roster.isDraining() }

func (m *matcher) beginRound() {
	for r := range m.runners {
		r.beginRound()
	}
}

// dismiss ends the calls of all runners that get no more jobs.
func (m *matcher) dismiss() {
	for r := range m.runners {
		r.dismiss()
	}
}

// match ends a round. Each new reservation gets a runner, or waits for a while, or is late and must be given back.
// again is when the next round is due, or 0.
func (m *matcher) match(
	reserved []queue.Delivery, seen observation, now time.Time,
) (late []queue.Delivery, again time.Duration) {
	m.seen = seen
	if n := len(reserved); n > 0 {
		m.newest = max(m.newest, reserved[n-1].Lease)
	}

	free := freeRunners{}
	isListed := false // most rounds need no runner
	start := func(d *queue.Delivery) bool {
		if !isListed {
			m.listFree(free, now)
			isListed = true
		}
		mayStart := m.takesJobs() || queue.IsOffer(d.Worker) // the state checks an offer when it is accepted
		return mayStart && free.take(d)
	}
	mayCome := func(d *queue.Delivery) bool { return m.runnerMayCome(d.Worker, now) }
	late, again = m.pending.Match(reserved, now, start, mayCome)

	for r := range m.runners {
		again = sooner(again, r.endRound(now))
	}
	m.pending.Forget(func(lease uint64) *queue.Delivery { return findLease(reserved, lease) })
	return late, again
}

// freeRunners has the runners that may still take a job in this round, by worker.
type freeRunners map[string][]runner

func (m *matcher) listFree(free freeRunners, now time.Time) {
	for r := range m.runners {
		if c := r.credits(now); c.Free > 0 {
			free[c.Name] = append(free[c.Name], r)
		}
	}
}

// take reports whether one of them has taken d.
func (free freeRunners) take(d *queue.Delivery) bool {
	for _, r := range free[d.Worker] {
		if r.take(d) {
			return true
		}
		free[d.Worker] = free[d.Worker][1:]
	}
	return false
}

// runnerMayCome reports whether a job that has no runner may still get one. A worker that only stands for calls ends
// with their credits.
func (m *matcher) runnerMayCome(worker string, now time.Time) bool {
	switch {
	case m.roster.isDraining():
		return false
	case !strings.HasPrefix(worker, reservePrefix):
		return true
	}

	for r := range m.runners {
		if c := r.credits(now); c.Name == worker && c.Free+c.Ahead > 0 {
			return true
		}
	}
	return false
}

// startPending reports whether r has got a pending job of its worker, which saves a round. r must be free to take it.
func (m *matcher) startPending(r runner, worker string, now time.Time) bool {
	if m.pending.Len(worker) == 0 || !m.seen.isFresh() {
		return false
	}
	if m.session.Freshness(m.seen.session, m.seen.applied) != proposer.Fresh { // time has passed since then
		return false
	}

	d := m.pending.Take(worker, now)
	return d != nil && r.take(d)
}

// credits counts the jobs that each worker can take, for the leader. The configured workers come first.
func (m *matcher) credits(now time.Time) leader.Credits {
	sums := map[string]leader.Worker{}
	for r := range m.runners {
		if c := r.credits(now); c.Free+c.Ahead > 0 && m.takesJobs() {
			sum := sums[c.Name]
			c.Free += sum.Free
			c.Ahead += sum.Ahead
			c.Batches = c.Batches || sum.Batches
			sums[c.Name] = c
		}
	}

	configured := m.roster.workers()
	all := make([]leader.Worker, 0, len(configured))
	for _, w := range configured {
		sum := sums[w.Name]
		all = append(all, leader.Worker{Name: w.Name, Queues: w.Queues, Free: sum.Free, Ahead: sum.Ahead})
		delete(sums, w.Name)
	}
	for _, sum := range sums {
		all = append(all, sum)
	}
	slices.SortFunc(all[len(configured):], localFirst)

	for i, w := range all {
		all[i].Free, all[i].Ahead = m.pending.Credits(w.Name, w.Free, w.Ahead)
	}
	return leader.Credits{Session: m.seen.session, Applied: m.seen.applied, Newest: m.newest, Workers: all}
}

// localFirst orders workers by name, with the remote ones last.
func localFirst(a, b leader.Worker) int {
	switch {
	case queue.IsOffer(a.Name) == queue.IsOffer(b.Name):
		return strings.Compare(a.Name, b.Name)
	case queue.IsOffer(a.Name):
		return 1
	}
	return -1
}

// findLease returns the delivery with that lease, or nil. reserved has the oldest lease first.
func findLease(reserved []queue.Delivery, lease uint64) *queue.Delivery {
	i := sort.Search(len(reserved), func(i int) bool { return reserved[i].Lease >= lease })
	if i == len(reserved) || reserved[i].Lease != lease {
		return nil
	}
	return &reserved[i]
}

// sooner returns the shorter of two waits, of which 0 means none.
func sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}
