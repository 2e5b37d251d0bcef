package workers

import (
	"slices"
	"strings"
	"time"

	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
	"pogod/workers/tray"
)

// reserver is the runner of a script that calls pogo_queue_reserve. It may ask at any time, and hold several jobs.
type reserver struct {
	heldJobs

	request *request // the last one
	order   order    // of that request
	needs   uint64   // the last entry that was applied when it came; it gets no job of an older state
	// a worker whose job was reserved ahead for this script, and must go back first; "": none
	returns       string
	deliveryBatch *deliveryBatch // its answer, while a round fills it
	watches       bool           // that request is a Watch
	claim         claim          // from the end of its last Watch

	usual    order // of the last request that has brought a job, if that was for one job of one queue
	pace     ahead.Pace
	hasAsked bool // a job may have been reserved for the usual order since

	worksAhead bool              // by its last call for a job
	streak     int               // jobs in a row after which it was quick, while none went back
	acked      *attempts.Attempt // without a wait, since its last request

	// Its script works from its first delivery until it asks again and holds no unsettled job. Its tied locks last as
	// long, even if the leases end earlier.
	work     uint64 // the lease of that delivery; 0: it does not work
	handling handling
}

// order is what a call of Reserve asks for.
type order struct {
	worker string
	queues []string
	most   int // see Reserve
}

// reserverName returns the worker under which the leader knows the reservers of these queues.
func reserverName(queues ...string) string { return queue.ReservePrefix + strings.Join(queues, "/") }

// ReservedFrom returns the queues of a worker that stands for calls of pogo_queue_reserve, and nil for any other.
func ReservedFrom(worker string) []string {
	if queues, ok := strings.CutPrefix(worker, queue.ReservePrefix); ok {
		return strings.Split(queues, "/")
	}
	return nil
}

// beginRequest records a call of Reserve.
func (r *reserver) beginRequest(q *request, queues []string, most int, now time.Time) {
	r.request.stopWaiting()
	r.request = q
	r.order = order{reserverName(queues...), queues, min(most, r.room())}
	r.needs = r.rs.cfg.Reservations.Applied()
	r.returns = ""
	r.deliveryBatch = nil
	r.watches = false

	switch {
	case !r.namesUsualQueue(): // a script first looks at its more urgent queues
	case r.isAsUsual():
		r.pace.Returns(now)
	default:
		r.pace.Strays()
		if r.hasAsked {
			r.returns = r.usual.worker
		}
	}
}

func (r *reserver) isAsUsual() bool { return r.order.worker == r.usual.worker && r.order.most == 0 }
func (r *reserver) wantsJob() bool  { return r.request.waits && !r.watches && r.returns == "" }

func (r *reserver) namesUsualQueue() bool {
	return r.usual.worker != "" && slices.Contains(r.order.queues, r.usual.queues[0])
}

// mayStart is false until reconcile has seen the state in which the request came. That may have deleted a pending job.
func (r *reserver) mayStart() bool { return r.wantsJob() && r.needs <= r.rs.matcher.seen.applied }

// findsNoJob reports whether the request has a wait of 0, and its queues are empty. A job that waits in the node for an
// expected request, or is on its way back, still belongs to its queue.
func (r *reserver) findsNoJob() bool {
	isAhead := func(queue string) bool { return r.rs.pending.Has(reserverName(queue)) }
	queues := r.order.queues
	return r.request.wait == 0 && !r.rs.patterns.anyReady(queues, false) && !slices.ContainsFunc(queues, isAhead)
}

func (r *reserver) credits(now time.Time) leader.Worker {
	switch o, needs := r.order, r.needsAhead(now); {
	case r.wantsJob() && r.isAsUsual():
		return leader.Worker{Name: o.worker, Queues: o.queues, Free: 1, Ahead: needs}
	case r.wantsJob():
		return leader.Worker{Name: o.worker, Queues: o.queues, Free: max(o.most, 1), Batches: o.most > 1}
	case needs > 0 || r.pace.IsExpected(now):
		return leader.Worker{Name: r.usual.worker, Queues: r.usual.queues, Ahead: max(needs, 1)}
	}
	return leader.Worker{}
}

// needsAhead grows only with the streak, because a script may turn to something else after any job.
func (r *reserver) needsAhead(now time.Time) int {
	if !r.worksAhead || !r.pace.IsQuick() {
		return 0
	}
	return min(r.pace.Needs(now), r.streak)
}

func (r *reserver) roomInTray(now time.Time) (worker string, most int) {
	if r.needsAhead(now) == 0 || r.holding.jobs > 0 {
		return r.usual.worker, 0
	}
	return r.usual.worker, tray.MostJobs
}

func (r *reserver) hasComeTo(a *attempts.Attempt, taken tray.Taken) {
	r.hold(a)
	r.work = a.Delivery.Lease
	r.streak += taken.Begun - 1
	r.pace.Returns(a.Began.Add(-taken.Took))
	r.pace.Begins(a.Began.Add(-taken.Each()))
}

func (r *reserver) take(d *queue.Delivery) bool {
	switch {
	case r.mayStart():
		r.beginBatch()
		r.learnOrder()
		r.endClaim()
	case r.deliveryBatch == nil || len(r.deliveryBatch.attempts) >= r.order.most || !r.deliveryBatch.hasRoomFor(d):
		return false
	}

	// The ack of a child may wake its parent, which the script's next call must find.
	a := r.request.bring(d, r, r.worksAhead && !d.IsChild)
	r.hold(a)
	r.deliveryBatch.attempts = append(r.deliveryBatch.attempts, a)
	r.pace.Begins(a.Began)
	if r.work == 0 {
		r.work = d.Lease
	}
	return true
}

// beginBatch begins the answer. It is sent after this step, with all jobs that were taken until then.
func (r *reserver) beginBatch() {
	p := &deliveryBatch{conn: r.request.conn, encode: encodeOne}
	p.withheld = func() { _ = p.conn.Answer(codeGoOn, null) } // a connection that is gone needs no answer
	if r.order.most > 0 {
		p.encode = encodeList
	}
	r.deliveryBatch = p
	r.rs.mu.afterwards(func() { r.rs.send(p) })
}

// learnOrder is for a request that brings a job.
func (r *reserver) learnOrder() {
	r.hasAsked = r.isAsUsual() && r.worksAhead && r.pace.IsQuick()
	if r.isAsUsual() {
		return
	}

	r.pace.Strays()
	r.usual = order{}
	if len(r.order.queues) == 1 && r.order.most == 0 && !queue.IsPattern(r.order.queues[0]) {
		r.usual = r.order
	}
}

func (r *reserver) beginRound() { r.request.isInVain = r.request.waits && r.findsNoJob() }

func (r *reserver) endRound(now time.Time) time.Duration {
	r.deliveryBatch = nil
	if r.returns != "" && r.rs.isBack(r.returns, r.needs) {
		r.returns = ""
	}

	if r.rs.pending.IsReturning(r.usual.worker) {
		r.streak = 0
	}

	// Until its last job is settled, the entry that does so may still reserve the next.
	r.hasAsked = r.needsAhead(now) > 0 || r.hasAsked && (r.request.waits || len(r.held) > 0 || r.pace.IsExpected(now))
	if r.hasAsked {
		r.rs.pending.Expect(r.usual.worker)
	}

	switch {
	case !r.request.waits || !r.findsNoJob(): // the round may have sent a job back, or have seen one arrive
	case r.request.isInVain:
		r.request.answerNothing(codeGoOn)
	default:
		r.rs.signal()
	}
	return r.endRoundOfWatch(now)
}

func (r *reserver) dismiss() {
	if r.rs.roster.isDraining() {
		r.request.answerNothing(codeLeave)
	}
}

// settles asks for the next job of a script that is expected back, with two exceptions. In a queue with groups, a job
// that goes back would cost its group a turn. And a cluster counts an attempt for each job of a node that dies.
func (r *reserver) settles(a *attempts.Attempt, inTime bool, now time.Time) bool {
	r.count(a, holding{})
	streak := r.streak
	r.streak = 0

	mayBeAhead := (r.rs.cfg.Alone || r.worksAhead) && !r.rs.cfg.Reservations.HasGroups(a.Delivery.Queue)
	if !inTime || r.holding.jobs > 0 || !mayBeAhead {
		return false
	}

	r.pace.Settles(now)
	if !r.pace.IsExpected(now) {
		return false
	}
	r.streak = streak + 1
	r.hasAsked = true
	r.rs.pending.Expect(r.usual.worker)
	return true
}

func (r *reserver) setting() setting {
	c := r.request.conn
	return setting{conn: c, pid: c.Peer.PID, reserved: true, current: r.rs.reservers[c] == r && len(r.held) == 1}
}
