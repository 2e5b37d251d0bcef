package workers

import (
	"sort"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
	"pogod/workers/owed"
	"pogod/workers/polls"
)

// matcher pairs the jobs that are reserved for this node with its free runners, and parts them again. It only
// decides: it answers no call, proposes nothing and never waits.
//
// It has no lock. Each of its steps changes a runner, the pending jobs and the table of attempts together, so its
// owner holds one lock for the whole step.
type matcher struct {
	state   Reservations
	session Session
	clock   clock.Clock
	roster  *roster

	// Those who take jobs.
	loops     *loops
	reservers *reservers
	programs  *programs
	polls     *polls.Table

	// A reserved job is pending, then it runs, and then its end may be owed.
	pending  *ahead.Pending
	attempts *attempts.Table
	owed     *owed.Ledger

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

// plan is what the matcher has decided, and its owner must do.
type plan struct {
	start []*attempts.Attempt // to be delivered to their runners
	lists []*deliveryList     // likewise
	stop  attempts.Marked
	late  []queue.Delivery // to be given back: they cannot start in time
	again time.Duration    // when to look again; 0: only when something happens

	// While it is made:
	free    map[string][]*runner     // by worker; listed when the first is needed
	filling map[string]*deliveryList // by worker: the last of lists
}

// match compares the reservations of the session with the attempts that run. Each new one gets a free runner, or
// waits for a while, or is late. Attempts that the state no longer allows are marked.
func (m *matcher) match(reserved []queue.Delivery, seen observation, now time.Time) (todo plan) {
	m.seen = seen
	if n := len(reserved); n > 0 {
		m.newest = max(m.newest, reserved[n-1].Lease)
	}
	m.owed.Observe(reserved, seen.freshness)

	start := func(d *queue.Delivery) bool { return m.start(&todo, d) }
	todo.late, todo.again = m.pending.Match(reserved, now, start, m.runnerMayCome)
	m.reservers.noteReturns(m.pending, seen.applied, now)

	lateOffers, again := m.polls.Match(reserved, now)
	todo.late = append(todo.late, lateOffers...)
	todo.again = sooner(todo.again, again)

	find := func(lease uint64) *queue.Delivery { return findLease(reserved, lease) }
	m.pending.Forget(find)
	todo.stop = m.attempts.Sweep(find, seen.freshness, m.reservers.dropSettled)
	return todo
}

// findLease returns the delivery with that lease, or nil. reserved has the oldest lease first.
func findLease(reserved []queue.Delivery, lease uint64) *queue.Delivery {
	i := sort.Search(len(reserved), func(i int) bool { return reserved[i].Lease >= lease })
	if i == len(reserved) || reserved[i].Lease != lease {
		return nil
	}
	return &reserved[i]
}

// takesJobs reports whether the node asks for jobs, and starts them.
func (m *matcher) takesJobs() bool { return m.seen.isFresh() && !m.roster.isDraining() }

// runnerMayCome reports whether a job that has no runner may still get one.
func (m *matcher) runnerMayCome(d *queue.Delivery) bool {
	return !m.roster.isDraining() && !m.reservers.callHasEnded(d, m.clock.Now())
}

// start begins an attempt of d, and reports whether there was a runner for it.
func (m *matcher) start(todo *plan, d *queue.Delivery) bool {
	if !m.takesJobs() {
		return false
	}
	if todo.free == nil {
		todo.free = make(map[string][]*runner, len(m.roster.workers()))
		todo.filling = map[string]*deliveryList{}
		m.loops.addFree(todo.free)
		m.reservers.addFree(todo.free, m.seen.applied)
	}

	if list := todo.filling[d.Worker]; list != nil && list.hasRoomFor(d) {
		first := runnerOf(list.attempts[0])
		list.add(m.begin(&runner{conn: first.conn, worker: first.worker, reserver: first.reserver}, d))
		return true
	}

	r := m.takeRunner(todo.free, d.Worker)
	switch {
	case r == nil:
		return false
	case r.reserver != nil && r.reserver.most > 0:
		list := &deliveryList{most: r.reserver.most}
		list.add(m.begin(r, d))
		todo.lists = append(todo.lists, list)
		todo.filling[d.Worker] = list
	default:
		todo.start = append(todo.start, m.begin(r, d))
	}
	return true
}

// takeRunner takes one of the free runners, or makes one for a program. It returns nil if there is none.
func (m *matcher) takeRunner(free map[string][]*runner, worker string) *runner {
	if all := free[worker]; len(all) > 0 {
		free[worker] = all[1:]
		return all[0]
	}

	e := m.programs.claim(worker)
	if e == nil {
		return nil
	}
	return &runner{worker: worker, execution: e}
}

// startPending gives a runner that has come free the first pending job of its worker, which saves a round of
// reconcile. It returns nil if no job may start now.
func (m *matcher) startPending(r *runner) *attempts.Attempt {
	if m.pending.Len(r.worker) == 0 || !r.wantsJob() || !m.seen.isFresh() {
		return nil
	}
	if m.session.Freshness(m.seen.session, m.seen.applied) != proposer.Fresh { // time has passed since then
		return nil
	}

	d := m.pending.Take(r.worker, m.clock.Now())
	if d == nil {
		return nil
	}
	return m.begin(r, d)
}

// begin makes r run d.
func (m *matcher) begin(r *runner, d *queue.Delivery) *attempts.Attempt {
	a := &attempts.Attempt{Delivery: *d, Began: m.clock.Now(), Owner: r}
	a.Ahead = m.roster.worksAhead(r.worker) && m.owed.HasRoomForAck() && m.state.Gate(d.Queue) == nil
	if r.execution != nil {
		a.Stop = r.execution.stop
	} else {
		a.PID = r.conn.Peer.PID
	}

	r.waiting = false
	r.running = a
	r.jobs++
	m.attempts.Add(a)

	switch {
	case r.reserver != nil:
		m.attempts.Hold(a)
		m.reservers.hold(r)
		r.reserver.took(r)
		m.reservers.comebacks.took(&r.reserver.next, r.reserver.queues, r.reserver.most)
	case r.limit != nil && r.limit.wait > 0: // the job ends a sleep
		m.attempts.MakeTentative(a)
		r.limit.offers = true
	}
	return a
}

// end frees the runner of an attempt. said is the reason that the caller knows, and why is the one that counts. ended
// is the attempt's handler. ok is false if the attempt had ended before.
func (m *matcher) end(a *attempts.Attempt, said attempts.End) (why attempts.End, ended handling, ok bool) {
	last, ok := m.attempts.Remove(a)
	if !ok {
		return why, ended, false
	}
	why = last.Outcome(said)

	r, now := runnerOf(a), m.clock.Now()
	r.quick = !last.Settled.IsZero() && now.Sub(last.Settled) < quickReturn
	if why.Cause == command.Unstarted {
		r.jobs--
	} else {
		r.pace.Record(now.Sub(a.Began))
		r.freeSince = now
	}

	if r.reserver != nil {
		m.reservers.drop(r)
	}
	return why, r.vacate(), true
}

// setAside frees a runner of the job that its script keeps, unless that attempt is being ended. The attempt goes on
// with a runner of its own. setAside returns the handler that has ended, if any.
func (m *matcher) setAside(r *runner) handling {
	if !r.keeps {
		return handling{}
	}
	a := r.running
	open := m.attempts.Hold(a)
	if !open {
		return handling{}
	}

	holder := &runner{conn: r.conn, worker: r.worker, running: a, reserver: r.kept}
	a.Owner = holder
	m.reservers.hold(holder)

	r.quick, r.freeSince = false, m.clock.Now()
	r.pace.Record(r.freeSince.Sub(a.Began))
	return r.vacate()
}
