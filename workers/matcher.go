package workers

import (
	"math/rand/v2"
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
	session  Session
	roster   *roster
	patterns patterns
	pending  *ahead.Pending
	runners  []runner // walked backwards where one may remove itself

	seen    observation   // of the last match
	newest  uint64        // the greatest lease so far
	opensIn time.Duration // when a limit next changes what the patterns of the last credits stand for; 0: never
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

func (m *matcher) add(r runner)    { m.runners = append(m.runners, r) }
func (m *matcher) remove(r runner) { m.runners = without(m.runners, r) }

// without removes an element that is there at most once.
func without[T comparable](all []T, one T) []T {
	if i := slices.Index(all, one); i >= 0 {
		return slices.Delete(all, i, i+1)
	}
	return all
}

// takesJobs reports whether the node asks for a worker's jobs, and starts them.
func (m *matcher) takesJobs(worker string) bool { return m.seen.isFresh() && !m.roster.drains(worker) }

func (m *matcher) beginRound() {
	for _, r := range m.runners {
		r.beginRound()
	}
}

// dismiss ends the calls of all runners that get no more jobs.
func (m *matcher) dismiss() {
	for _, r := range slices.Backward(m.runners) {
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

	// Most rounds need no runner.
	var asking askers
	listed := func() askers {
		if asking == nil {
			asking = m.listAskers(reserved, now)
		}
		return asking
	}
	start := func(d *queue.Delivery) bool {
		mayStart := m.takesJobs(d.Worker) || queue.IsOffer(d.Worker) // the state checks an offer when it is accepted
		return mayStart && listed().give(d)
	}
	mayCome := func(d *queue.Delivery) bool { return !m.roster.drains(d.Worker) && listed().mayCome(d.Worker, now) }
	late, again = m.pending.Match(reserved, now, start, mayCome)

	for _, r := range slices.Backward(m.runners) {
		again = sooner(again, r.endRound(now))
	}
	m.pending.Forget(func(lease uint64) *queue.Delivery { return findLease(reserved, lease) })
	return late, again
}

// askers has the runners that have had credits at the start of a round, for each worker with a reserved job.
type askers map[string]runnersOfWorker

type runnersOfWorker struct {
	all  []runner
	free []runner // may still take a job in this round
}

// listAskers begins at a random runner, so that none is always the last.
func (m *matcher) listAskers(reserved []queue.Delivery, now time.Time) askers {
	found := askers{}
	for i := range reserved {
		found[reserved[i].Worker] = runnersOfWorker{}
	}

	first := rand.IntN(len(m.runners) + 1)
	for i := range m.runners {
		r := m.runners[(first+i)%len(m.runners)]
		c := r.credits(now)
		of, hasJobs := found[c.Name]
		if !hasJobs || c.Free+c.Ahead == 0 {
			continue
		}

		of.all = append(of.all, r)
		if c.Free > 0 {
			of.free = append(of.free, r)
		}
		found[c.Name] = of
	}
	return found
}

// give reports whether one of them has taken d.
func (a askers) give(d *queue.Delivery) bool {
	of := a[d.Worker]
	for len(of.free) > 0 && !of.free[0].take(d) {
		of.free = of.free[1:]
	}
	a[d.Worker] = of
	return len(of.free) > 0
}

// mayCome reports whether a job that has no runner may still get one. A worker that only stands for calls ends with
// their credits.
func (a askers) mayCome(worker string, now time.Time) bool {
	return !queue.IsReserver(worker) || slices.ContainsFunc(a[worker].all, func(r runner) bool {
		c := r.credits(now)
		return c.Name == worker && c.Free+c.Ahead > 0
	})
}

// startPending reports whether r has got a pending job of its worker, which saves a round. r must be free to take it.
func (m *matcher) startPending(r runner, worker string, now time.Time) bool {
	if !m.hasFreshJobs(worker) {
		return false
	}
	d := m.pending.Take(worker, now)
	return d != nil && r.take(d)
}

// hasFreshJobs asks the session again, because time has passed since the last match.
func (m *matcher) hasFreshJobs(worker string) bool {
	return m.pending.Len(worker) > 0 && m.seen.isFresh() &&
		m.session.Freshness(m.seen.session, m.seen.applied) == proposer.Fresh
}

// credits counts the jobs that each worker can take, for the leader. The configured workers come first.
func (m *matcher) credits(now time.Time) leader.Credits {
	configured := m.roster.workers()
	all := make([]leader.Worker, 0, len(configured))
	places := map[string]int{}
	for _, w := range configured {
		places[w.Name] = len(all)
		all = append(all, leader.Worker{Name: w.Name, Queues: w.Queues})
	}

	for _, r := range m.runners {
		c := r.credits(now)
		if c.Free+c.Ahead == 0 || !m.takesJobs(c.Name) {
			continue
		}
		i, isKnown := places[c.Name]
		if !isKnown {
			places[c.Name] = len(all)
			all = append(all, c)
			continue
		}
		all[i].Free += c.Free
		all[i].Ahead += c.Ahead
		all[i].Batches = all[i].Batches || c.Batches
	}
	slices.SortFunc(all[len(configured):], localFirst)

	m.opensIn = 0
	for i := range all {
		w := &all[i]
		w.Free, w.Ahead = m.pending.Credits(w.Name, w.Free, w.Ahead)
		m.expand(w)
	}
	return leader.Credits{Session: m.seen.session, Applied: m.seen.applied, Newest: m.newest, Workers: all}
}

// expand leaves only real names in a worker's credits.
func (m *matcher) expand(w *leader.Worker) {
	most := mostOfPattern
	if w.Free+w.Ahead == 0 {
		most = 0
	}
	queues, opensIn := m.patterns.expand(w.Queues, queue.IsOffer(w.Name), most)
	w.Queues, m.opensIn = queues, sooner(m.opensIn, opensIn)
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
