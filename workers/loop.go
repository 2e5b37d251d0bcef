package workers

import (
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
	"pogod/workers/tray"
)

// loop is the runner of a worker script, which asks for one job after the other with Next or Wait.
type loop struct {
	rs     *Runners
	conn   *link.Conn
	worker string

	request    *request // the last one
	purpose    purpose  // of that request
	mustAccept bool     // it has brought a tentative attempt, which the script has not accepted

	running  *attempts.Attempt // nil between attempts
	handling handling          // of that attempt
	jobs     int               // attempts that it began
	pace     ahead.Pace
	kept     keptJobs
}

// loopOf returns the loop of a connection, which may be new. mu is held.
func (rs *Runners) loopOf(c *link.Conn, worker string) *loop {
	l := rs.loops[c]
	if l == nil {
		l = &loop{rs: rs, conn: c, worker: worker, request: &request{}, pace: ahead.NewPace()}
		l.kept = keptJobs{heldJobs: newHeldJobs(rs), loop: l}
		rs.loops[c] = l
		rs.matcher.add(l)
	}
	return l
}

func (l *loop) isGone() bool   { return l.rs.loops[l.conn] != l }
func (l *loop) wantsJob() bool { return l.request.waits && l.purpose == toTake }
func (l *loop) isBusy() bool   { return l.running != nil || l.rs.hasBatch(l.conn) }

func (l *loop) runs(lease uint64) bool { return l.running != nil && l.running.Delivery.Lease == lease }

// mustLeave reports whether it gets no more jobs: the node drains, its host is leaving, its worker is gone or is now a
// Program, or its script has run MaxJobs jobs. Such a loop never waits.
func (l *loop) mustLeave() bool {
	w := l.rs.roster.find(l.worker)
	if w == nil || w.Program != nil || l.rs.leaving[l.conn.Peer.PID] || l.rs.roster.drains(l.worker) {
		return true
	}
	return w.MaxJobs > 0 && l.jobs >= w.MaxJobs
}

// serve lets its request have a job, or wait for one. It takes Runners.mu.
func (l *loop) serve() {
	l.rs.mu.Lock()
	defer l.rs.mu.Unlock()
	if !l.isGone() {
		l.serveLocked()
	}
}

func (l *loop) serveLocked() {
	rs := l.rs
	l.request.waits = true
	if l.request.cancelled || l.mustLeave() {
		l.request.answerNothing(codeLeave)
		return
	}
	started := l.wantsJob() && rs.matcher.startPending(l, l.worker, rs.cfg.Clock.Now())
	if !started {
		l.request.awaitRound()
	}
}

func (l *loop) credits(now time.Time) leader.Worker {
	c := leader.Worker{Name: l.worker}
	isActive := l.wantsJob() || l.isBusy()
	if !isActive || l.mustLeave() {
		return c
	}

	if l.wantsJob() || l.pace.IsExpected(now) {
		c.Free = 1
	}
	if l.rs.roster.worksAhead(l.worker) {
		c.Ahead = l.pace.Needs(now)
	}
	return c
}

func (l *loop) take(d *queue.Delivery) bool {
	if !l.wantsJob() {
		return false
	}

	a := l.request.bring(d, l, l.rs.roster.worksAhead(l.worker))
	l.running = a
	l.jobs++
	l.pace.Begins(a.Began)
	if isSleep(l.request.wait) {
		l.rs.attempts.MakeTentative(a)
		l.mustAccept = true
	}

	p := &deliveryBatch{conn: l.conn, attempts: []*attempts.Attempt{a}, encode: encodeForLoop, withheld: l.serve}
	l.rs.mu.afterwards(func() { l.rs.send(p) })
	return true
}

func (l *loop) beginRound() {
	if q := l.request; q.waits && q.wait == 0 {
		q.isInVain = !l.wantsJob() || !l.rs.patterns.anyReady(l.rs.roster.find(l.worker).Queues, false)
	}
}

func (l *loop) endRound(time.Time) time.Duration {
	switch {
	case l.request.isInVain:
		l.request.answerNothing(codeGoOn)
	case l.request.waits && l.purpose == toWake:
		return l.wakeForJob()
	}
	return 0
}

func (l *loop) dismiss() {
	if l.mustLeave() {
		l.request.answerNothing(codeLeave)
		l.rs.feeders[l.conn].recall()
	}
}

// comeBack records a call for the next job, and ends the last attempt. unstarted is as for Wait. It takes Runners.mu.
func (l *loop) comeBack(wait time.Duration, take bool, unstarted uint64) {
	rs := l.rs
	rs.mu.Lock()
	l.beginRequest(wait, take)
	l.kept.collect()
	last := l.running
	rs.mu.Unlock()

	rs.removeReserver(l.conn, "the attempt that reserved it has ended")
	if last == nil {
		return
	}

	cause := command.Unsettled
	if last.Delivery.Lease == unstarted {
		cause = command.Unstarted
	}
	script := rs.roster.script(l.worker)
	ctx, cancel := settleContext()
	defer cancel()
	rs.finishWithin(ctx, last, cause, "the handler in "+script+" ended without ack, release or fail")
}

func (l *loop) roomInTray(now time.Time) (worker string, most int) {
	if l.mustLeave() || !l.rs.roster.worksAhead(l.worker) || l.pace.Needs(now) == 0 {
		return l.worker, 0
	}
	if limit := l.rs.roster.find(l.worker).MaxJobs; limit > 0 {
		return l.worker, limit - l.jobs
	}
	return l.worker, tray.MostJobs
}

func (l *loop) hasComeTo(a *attempts.Attempt, taken tray.Taken) {
	l.running = a
	l.jobs += taken.Begun
	l.pace.Begins(a.Began.Add(-taken.Each()))
}

func (l *loop) settles(_ *attempts.Attempt, inTime bool, now time.Time) bool {
	if !inTime || l.mustLeave() {
		return false
	}
	l.pace.Settles(now)
	return l.pace.IsExpected(now)
}

func (l *loop) vacate(_ *attempts.Attempt, cause command.Cause) handling {
	if cause == command.Unstarted {
		l.jobs--
		l.pace.Strays()
	} else {
		l.pace.Returns(l.rs.cfg.Clock.Now())
	}
	l.running = nil
	return l.handling.take()
}

func (l *loop) setting() setting { return setting{conn: l.conn, pid: l.conn.Peer.PID, current: true} }
