package workers

import (
	"maps"
	"slices"
	"sort"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
)

func (rs *Runners) run() {
	applied := rs.cfg.Reservations.Watch()
	var buf []queue.Delivery
	timer := rs.cfg.Clock.AfterFunc(time.Hour, rs.signal)
	defer timer.Stop()

	for {
		select {
		case <-rs.quit:
			rs.giveBackLast()
			return
		case <-applied:
		case <-rs.cfg.Session.Confirmed():
		case <-rs.wake:
		}
		var again time.Duration
		buf, again = rs.reconcile(buf[:0])
		if again > 0 {
			timer.Reset(again)
		}
	}
}

// plan is what reconcile decides under the lock, and does after it.
type plan struct {
	start    []*attempt       // to be delivered to their runners
	handfuls []*handful       // likewise
	lost     []*attempt       // to be interrupted: their leases are gone
	unheard  []*attempt       // to be ended: taken with pogo_queue_reserve, and the call that settles them has failed
	deleted  []*attempt       // to be interrupted: their jobs were deleted
	late     []queue.Delivery // to be given back: they cannot start in time
	again    time.Duration    // when to look again; 0: only when something happens

	// While it is made:
	free    map[string][]*runner // by worker; listed when the first is needed
	filling map[string]*handful  // by worker: the last of handfuls
}

// reconcile compares the jobs that are reserved for this node's session with the attempts that run. It starts,
// interrupts or gives back jobs until both agree, and tells the leader how many runners are free. It also answers
// "no job" to calls with a wait of 0. It returns buf for reuse, and when to run again.
func (rs *Runners) reconcile(buf []queue.Delivery) ([]queue.Delivery, time.Duration) {
	session := rs.cfg.Session.Session()
	jobless := rs.callsWithoutJobs() // first, so that a job reserved meanwhile is not overlooked
	idle := rs.waitsWithoutJobs()
	reserved, applied := rs.cfg.Reservations.Reserved(buf, session)
	standing := rs.cfg.Session.Standing(session, applied)
	now := rs.cfg.Clock.Now()

	rs.mu.Lock()
	rs.view = view{session, applied, rs.view.newest, standing == proposer.Fresh, standing == proposer.Overdue}
	rs.noteIdleLocked()
	if n := len(reserved); n > 0 {
		rs.view.newest = max(rs.view.newest, reserved[n-1].Lease)
	}
	todo := rs.matchLocked(reserved, now)
	rs.dropLostLocked(&todo, reserved, standing)
	credits := rs.creditsLocked(now)
	rs.mu.Unlock()

	if session != 0 {
		rs.cfg.Offers.Offer(credits)
	}
	rs.carryOut(&todo)
	for _, r := range jobless {
		rs.answerNothing(r)
	}

	woken, wakeIn := rs.sleepersToWake() // last, so that it sees the jobs that are pending now
	for _, limit := range append(idle, woken...) {
		rs.endWait(limit)
	}
	return reserved, sooner(todo.again, wakeIn)
}

// matchLocked gives each new reservation a free runner. If there is none, the reservation waits for
// a while, and is then given back. Nothing starts unless the session was confirmed recently: otherwise
// its jobs may belong to another node by now. mu is held.
func (rs *Runners) matchLocked(reserved []queue.Delivery, now time.Time) (todo plan) {
	before, returned := rs.pending, rs.returning
	rs.pending, rs.returning = lines{}, nil

	for i := range reserved {
		d := &reserved[i]
		if givenBack, ok := rs.handled[d.Lease]; ok {
			if givenBack {
				rs.noteReturningLocked(d.Worker)
			} else if d.Stopping && rs.markDeleted(d.Lease) { // its job was deleted, and it is not interrupted yet
				todo.deleted = append(todo.deleted, rs.attempts[d.Lease])
			}
			continue
		}

		p := before.take(d)
		if p == nil {
			p = rs.newPending(d, now)
		}
		p.hurry(now.Add(rs.timeToStart(d, now)))
		overtakes := slices.Contains(returned, d.Worker) || slices.Contains(rs.returning, d.Worker)
		may := !d.Stopping && !overtakes && !p.tooOld(now) && !rs.heldBack(p)
		if may && (rs.startLocked(&todo, d) || rs.keepLocked(&todo, p, now)) {
			continue
		}
		rs.handled[d.Lease] = true
		rs.noteReturningLocked(d.Worker)
		todo.late = append(todo.late, *d)
	}
	return todo
}

// startLocked begins an attempt of d, if there is a runner for it. mu is held.
func (rs *Runners) startLocked(todo *plan, d *queue.Delivery) bool {
	if !rs.view.fresh {
		return false
	}
	if todo.free == nil {
		todo.free, todo.filling = rs.free(), map[string]*handful{}
	}
	if rs.addToLocked(todo.filling[d.Worker], d) {
		return true
	}

	r := rs.runnerFor(d.Worker, todo.free)
	switch {
	case r == nil:
		return false
	case r.reserver != nil && r.reserver.most > 0:
		h := &handful{[]*attempt{rs.begin(r, *d)}, r.reserver.most, messageSize(d)}
		todo.handfuls, todo.filling[d.Worker] = append(todo.handfuls, h), h
	default:
		todo.start = append(todo.start, rs.begin(r, *d))
	}
	return true
}

// keepLocked lets a reservation wait for a runner, unless none will come in time. mu is held.
func (rs *Runners) keepLocked(todo *plan, p *pending, now time.Time) bool {
	if rs.draining || rs.callEnded(&p.delivery) {
		return false
	}

	left := rs.patienceLeft(p, now)
	if left <= 0 {
		return false
	}
	rs.pending.add(p)
	todo.again = sooner(todo.again, left)
	return true
}

// dropLostLocked forgets the leases that the state no longer has, and adds to todo the attempts that must
// end. While the session is overdue, every lease counts as lost. mu is held.
func (rs *Runners) dropLostLocked(todo *plan, reserved []queue.Delivery, standing proposer.Standing) {
	held := func(lease uint64) bool {
		i := sort.Search(len(reserved), func(i int) bool { return reserved[i].Lease >= lease })
		return i < len(reserved) && reserved[i].Lease == lease
	}
	maps.DeleteFunc(rs.handled, func(lease uint64, _ bool) bool { return !held(lease) })
	maps.DeleteFunc(rs.owed, func(lease uint64, _ *debt) bool { return !held(lease) })

	for lease, a := range rs.attempts {
		switch {
		case a.interrupted != nil:
		case rs.unheard(a):
			a.interrupted = &interruption{command.Interrupted, "the cluster did not answer its script"}
			todo.unheard = append(todo.unheard, a)
		case held(lease) && standing != proposer.Overdue: // still ours
		case !rs.cfg.Attempts.Settling(lease):
			a.interrupted = &interruption{command.Interrupted, "its lease was lost"}
			todo.lost = append(todo.lost, a)
		case !held(lease) && a.runner.reserver != nil: // settled, and taken with pogo_queue_reserve
			rs.dropSettledLocked(a) // no Next will end it
		}
	}
}

func (rs *Runners) carryOut(todo *plan) {
	for _, a := range todo.start {
		rs.deliver(a)
	}
	for _, h := range todo.handfuls {
		rs.deliverAll(h)
	}

	for _, a := range todo.lost {
		rs.jobLog(&a.delivery).Warn("an attempt lost its lease and is interrupted")
		if a.runner.reserver != nil {
			rs.later(func() { rs.takeBack(a) })
		} else {
			rs.interrupt(a)
		}
	}
	for _, a := range todo.unheard {
		rs.later(func() { rs.finish(a, command.Interrupted, "") })
	}
	for _, a := range todo.deleted {
		rs.jobLog(&a.delivery).Info("a job was deleted while it ran, and is interrupted")
		rs.interrupt(a)
	}

	for _, d := range todo.late {
		rs.giveBack(d)
	}
}

// free returns the runners that wait, by worker. mu is held.
func (rs *Runners) free() map[string][]*runner {
	all := make(map[string][]*runner, len(rs.workers()))
	if rs.draining {
		return all
	}
	for _, r := range rs.runners {
		if r.wantsJob() && !rs.leavesLocked(r) {
			all[r.worker] = append(all[r.worker], r)
		}
	}
	for _, res := range rs.reservers {
		if r := res.waiting; r != nil {
			all[r.worker] = append(all[r.worker], r)
		}
	}
	return all
}

// runnerFor takes one of the free runners, or makes one for a program; nil: there is none. mu is held.
func (rs *Runners) runnerFor(worker string, free map[string][]*runner) *runner {
	if all := free[worker]; len(all) > 0 {
		free[worker] = all[1:]
		return all[0]
	}
	return rs.programRunner(worker)
}
