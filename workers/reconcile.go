package workers

import (
	"context"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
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
	rs.cfg.Scripts.Follow(session)
	rs.mu.Lock()
	rs.matcher.beginRound()
	rs.mu.Unlock()

	reserved, applied := rs.cfg.Reservations.Reserved(buf, session)
	seen := observation{session, applied, rs.cfg.Session.Freshness(session, applied)}
	find := func(lease uint64) *queue.Delivery { return findLease(reserved, lease) }
	rs.cfg.Progress.Follow(session, func(lease uint64) bool { return find(lease) != nil })
	now := rs.cfg.Clock.Now()

	rs.mu.Lock()
	rs.owed.Observe(reserved, seen.freshness)
	late, again := rs.matcher.match(reserved, seen, now)
	for _, f := range rs.feeders {
		again = sooner(again, f.review(find, now))
	}
	rs.endRecalls()
	marked := rs.attempts.Sweep(find, seen.freshness, dropSettled)
	credits := rs.matcher.credits(now)
	again = sooner(again, rs.matcher.opensIn)
	rs.mu.unlockAnd(func() { rs.tellLeader(credits) }) // before any answer, for that may lead to newer credits

	rs.stop(marked)
	for _, d := range late {
		rs.wg.Go(func() { rs.owed.GiveBack(&d) }) // ended by settleTimeout
	}

	if slices.ContainsFunc(credits.Workers, func(w leader.Worker) bool { return w.Ahead > 0 }) {
		again = sooner(again, ahead.IdleAfter) // a node that has become idle needs no jobs ahead
	}
	return reserved, again
}

func (rs *Runners) tellLeader(credits leader.Credits) {
	if credits.Session != 0 {
		rs.cfg.Leader.SetCredits(credits)
	}
}

// settling is called when a handler begins to settle its job. If its script is expected back, the leader
// hears of that now. Then one entry settles this job and reserves the next: one sync per job instead of two.
func (rs *Runners) settling(a *attempts.Attempt) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	now := rs.cfg.Clock.Now()
	state := rs.attempts.MarkSettled(a, now)
	inTime := state.Interrupted == nil && rs.attempts.Find(a.Delivery.Lease) == a
	isCredit := ownerOf(a).settles(a, inTime, now)
	if isCredit && rs.matcher.seen.isFresh() {
		rs.creditNextBatch(now)
	}
}

// creditNextBatch tells the leader the credits together with a command that the caller proposes next. mu is held.
func (rs *Runners) creditNextBatch(now time.Time) {
	credits := rs.matcher.credits(now)
	credits.Follows = true
	rs.mu.afterwards(func() { rs.tellLeader(credits) })
}

// stop stops the attempts that must not go on. Whatever is proposed gets a goroutine, which ends by settleTimeout, so
// that reconcile does not wait for the log.
func (rs *Runners) stop(marked attempts.Marked) {
	for _, a := range marked.Lost {
		joblog.For(rs.cfg.Log, &a.Delivery).Warn("an attempt lost its lease and is interrupted")
		if rs.attempts.Outlives(a) {
			rs.cfg.Attempts.Leave(a.Delivery.Lease)
		}
		if rs.attempts.State(a).Held {
			rs.wg.Go(func() { rs.takeBack(a, command.Interrupted) })
		} else {
			rs.attempts.Interrupt(a)
		}
	}
	for _, a := range marked.Unanswered {
		rs.wg.Go(func() { rs.finish(a, command.Interrupted, "") })
	}
	for _, a := range marked.Deleted {
		joblog.For(rs.cfg.Log, &a.Delivery).Info("a job was deleted while it ran, and is interrupted")
		rs.attempts.Interrupt(a)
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
