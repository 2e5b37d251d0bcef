package workers

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/workers/joblog"
)

// run reconciles whenever something has changed, until Close.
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

// reconcile compares the jobs that are reserved for this node's session with the attempts that run. It starts,
// interrupts or gives back jobs until both agree, and tells the leader how many runners are free. It also answers
// "no job" to calls with a wait of 0. It returns buf for reuse, and when to run again.
func (rs *Runners) reconcile(buf []queue.Delivery) ([]queue.Delivery, time.Duration) {
	session := rs.cfg.Session.Session()

	// Find the calls that will get no job before reading the reservations. In the other order, a job that is reserved
	// in between would look neither ready nor reserved, and its call would be answered "no job".
	rs.mu.Lock()
	emptyReserves := rs.reservers.callsWithoutJobs(rs.cfg.Reservations, rs.pending)
	emptyWaits := rs.loops.callsWithoutJobs()
	rs.polls.BeginRound(func(queues []string) bool { return anyReady(rs.cfg.Reservations, queues) })
	rs.mu.Unlock()

	reserved, applied := rs.cfg.Reservations.Reserved(buf, session)
	seen := observation{session, applied, rs.cfg.Session.Freshness(session, applied)}
	rs.cfg.Progress.Follow(session, func(lease uint64) bool { return findLease(reserved, lease) != nil })
	now := rs.cfg.Clock.Now()

	rs.mu.Lock()
	todo := rs.matcher.match(reserved, seen, now)
	credits := rs.matcher.credits(now)
	emptyReserves, hasMore := rs.reservers.stillWithoutJobs(emptyReserves, rs.cfg.Reservations, rs.pending)
	rs.mu.Unlock()

	if session != 0 {
		rs.cfg.Leader.SetCredits(credits)
	}
	rs.carryOut(&todo)
	for _, r := range emptyReserves {
		rs.answerNothing(r)
	}
	if hasMore {
		rs.signal()
	}

	// Find the sleepers to wake after the match, because a job that it has left pending wakes them too.
	rs.mu.Lock()
	woken, wakeIn := rs.loops.sleepersToWake(rs.pending)
	rs.mu.Unlock()

	for _, limit := range append(emptyWaits, woken...) {
		rs.endWait(limit)
	}
	return reserved, sooner(sooner(todo.again, wakeIn), lapsesIn(&credits))
}

// carryOut does what the matcher has decided. Whatever is proposed gets a goroutine, which ends by settleTimeout, so
// that reconcile does not wait for the log.
func (rs *Runners) carryOut(todo *plan) {
	for _, a := range todo.start {
		rs.deliver(a)
	}
	for _, list := range todo.lists {
		rs.send(&parcel{attempts: list.attempts, isList: true})
	}

	for _, a := range todo.stop.Lost {
		joblog.For(rs.cfg.Log, &a.Delivery).Warn("an attempt lost its lease and is interrupted")
		if runnerOf(a).reserver != nil {
			rs.wg.Go(func() { rs.takeBack(a, command.Interrupted) })
		} else {
			rs.attempts.Interrupt(a)
		}
	}
	for _, a := range todo.stop.Unanswered {
		rs.wg.Go(func() { rs.finish(a, command.Interrupted, "") })
	}
	for _, a := range todo.stop.Deleted {
		joblog.For(rs.cfg.Log, &a.Delivery).Info("a job was deleted while it ran, and is interrupted")
		rs.attempts.Interrupt(a)
	}

	for _, d := range todo.late {
		rs.wg.Go(func() { rs.owed.GiveBack(&d) })
	}
}

// lastLookWithin bounds giveBackLast.
const lastLookWithin = time.Second

// giveBackLast gives back the jobs that were on their way when the node began to drain. The end of the session would
// count an attempt for each.
func (rs *Runners) giveBackLast() {
	rs.mu.Lock()
	needed := rs.roster.isDraining() && rs.matcher.seen.isFresh() && rs.matcher.newest > 0
	rs.mu.Unlock()
	if !needed {
		return
	}

	ctx, cancel := context.WithTimeout(context.Background(), lastLookWithin)
	defer cancel()
	rs.reconcile(nil) // the leader hears that nothing is free
	if err := rs.cfg.Attempts.CatchUp(ctx); err == nil {
		rs.reconcile(nil)
	}
}
