package workers

import (
	"cmp"
	"math"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/attempts"
)

const (
	// noWaitLimit bounds a request with a wait of 0. Even a ready job must be reserved through the log, and another
	// runner may get it first.
	noWaitLimit = time.Second
	// forever is the wait of Next.
	forever time.Duration = math.MaxInt64
)

// request is a script's call for jobs: Next, Wait or Reserve. Runners.mu guards it.
type request struct {
	rs      *Runners
	conn    *link.Conn
	frame   uint64        // see link.Conn.Frames
	wait    time.Duration // 0: it takes only a job that is ready now
	nothing []byte        // the body of an answer without a job

	waits     bool
	isInVain  bool // its wait is 0, and there was no job for it when the round began
	cancelled bool
	timer     clock.Timer
	brought   []uint64      // the leases in its answer
	endedAt   time.Duration // by Clock.Mono, if it was answered without a job
}

// The codes of an answer.
const (
	codeLeave = 0 // no more jobs will come
	codeGoOn  = 1
)

// awaitRound leaves the request to reconcile, until its wait is over.
func (q *request) awaitRound() {
	q.rs.mu.afterwards(q.rs.signal)
	if q.wait == forever {
		return
	}
	q.timer = q.rs.cfg.Clock.AfterFunc(cmp.Or(q.wait, noWaitLimit), func() {
		q.rs.mu.Lock()
		defer q.rs.mu.Unlock()
		q.answerNothing(codeGoOn)
	})
}

func (q *request) stopWaiting() {
	q.waits = false
	q.isInVain = false
	if q.timer != nil {
		q.timer.Stop()
	}
}

// answerNothing answers without a job, if the request still waits.
func (q *request) answerNothing(code int32) {
	if !q.waits {
		return
	}
	q.stopWaiting()
	q.endedAt = q.rs.cfg.Clock.Mono()
	q.answer(code, q.nothing)
	q.rs.mu.afterwards(q.rs.signal)
}

func (q *request) answer(code int32, body []byte) {
	q.rs.mu.afterwards(func() { _ = q.conn.Answer(code, body) }) // a connection that is gone needs no answer
}

// bring begins an attempt of d, which the caller must send as the answer.
func (q *request) bring(d *queue.Delivery, to owner, worksAhead bool) *attempts.Attempt {
	q.stopWaiting()
	q.brought = append(q.brought, d.Lease)

	rs := q.rs
	mayLag := worksAhead && rs.owed.HasRoomForAck() && rs.cfg.Reservations.Gate(d.Queue) == nil
	return rs.addAttempt(d, q.conn, to, mayLag)
}

// addAttempt begins the attempt of a script. With mayLag, that need not wait for its ack. mu is held.
func (rs *Runners) addAttempt(d *queue.Delivery, c *link.Conn, to owner, mayLag bool) *attempts.Attempt {
	a := &attempts.Attempt{Delivery: *d, Began: rs.cfg.Clock.Now(), Ahead: mayLag, PID: c.Peer.PID, Owner: to}
	rs.attempts.Add(a)
	return a
}

// CallOff cancels the request in the connection's previous frame, if there was one. A script sends it when it stops
// waiting, as when its signal handler throws, and ignores the answer. It keeps its other jobs and its tied locks.
func (rs *Runners) CallOff(c *link.Conn) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	if l := rs.loops[c]; l != nil && l.request.frame == c.Frames-1 {
		l.request.cancel()
	}
	if r := rs.reservers[c]; r != nil && r.request.frame == c.Frames-1 {
		r.request.cancel()
		if slices.Contains(r.request.brought, r.work) {
			r.work = 0
		}
	}
}

// cancel ends the wait, or takes back the jobs in the answer.
func (q *request) cancel() {
	q.cancelled = true
	q.answerNothing(codeLeave)

	var unseen []*attempts.Attempt
	for _, lease := range q.brought {
		if a := q.rs.attempts.Find(lease); a != nil {
			unseen = append(unseen, a)
		}
	}
	q.rs.mu.afterwards(func() { q.rs.finishUnseen(unseen, command.Unstarted, "") })
}
