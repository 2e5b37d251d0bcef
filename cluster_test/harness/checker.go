package harness

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Report is what check found.
type Report struct {
	Violations []Violation

	rounds, atStart, inFlight                     int   // inFlight: of the rounds, those cut with a push outstanding
	calls                                         []int // outstanding at the cut of each round
	pushes, accepted, refused, notSent, Withdrawn int
	Unknown, unknownFound, Answered5              int
	deliveries                                    int
	Repeats                                       map[string]int // justified, by what justifies them
	acked, AckedMaybe, failed                     int
	snapshots                                     int // that status showed
	byQueue                                       map[string]*totals

	// Of the fast way, whose jobs are counted apart.
	Fast   *Report // nil: it had none. Its violations are with the others
	use    fastUse
	unseen map[string]int // only in Fast: attempts that no consumer saw, by cause

	// Of a cluster.
	faults    map[string]int // by kind
	Losses    map[string]int // single calls between nodes, by kind and part
	remote    map[string]int // deliveries to remote workers, by queue
	atKills   int            // pushes that were outstanding on the nodes that were killed
	Elections uint64
	gap       time.Duration // between two accepted pushes, the longest
	quorate   time.Duration // the same, less the times without a quorum
	beside    []string      // the faults of that time
	hash      string        // of the state that all nodes have
	Shared    Shared        // compared while they ran
}

// justified is how many repeats there were that may be.
func (r *Report) justified() (n int) {
	for _, k := range r.Repeats {
		n += k
	}
	return n
}

// totals are what the load knows of a queue's counters: at least, at most.
type totals struct {
	enqueued, acked, failed [2]int
}

// Count is how many violations of a kind there are.
func (r *Report) Count(k Kind) int {
	n := 0
	for _, v := range r.Violations {
		if v.Kind == k {
			n++
		}
	}
	return n
}

// check judges the history, after everything was worked off. failed is what the
// queues' failed lists hold.
func (h *History) check(failed []FailedJob) *Report {
	r := &Report{byQueue: map[string]*totals{}, Repeats: map[string]int{}, faults: map[string]int{}, use: h.use}
	h.silent, h.stuck = silences(h.Faults, h.nodes, h.workers, h.At), h.stalls()
	h.takeFailed(failed)
	for _, id := range slices.Sorted(maps.Keys(h.jobs)) {
		h.assign(h.jobs[id])
	}
	for _, n := range slices.Sorted(maps.Keys(h.Pushes)) {
		h.checkPush(h.Pushes[n], r.of(h.Pushes[n].Queue))
	}
	for _, id := range slices.Sorted(maps.Keys(h.jobs)) {
		h.checkJob(h.jobs[id], r.of(h.jobs[id].queue))
	}
	h.checkAccepts()
	h.checkStarts()
	h.checkBesideGray()
	h.checkReserved()
	for _, e := range h.Faults {
		if e.What == EvFault {
			r.faults[e.fault]++
		}
	}
	r.gap, r.quorate, r.beside = h.longestGaps()
	for _, e := range h.cuts {
		r.atKills += e.pushes
		if e.round == 0 {
			r.atStart++
			continue
		}
		r.rounds++
		r.calls = append(r.calls, e.calls)
		if e.pushes > 0 {
			r.inFlight++
		}
	}
	r.remote = h.remote
	r.Violations = h.violations
	return r
}

// takeFailed gives each failed job to its history.
func (h *History) takeFailed(failed []FailedJob) {
	for _, f := range failed {
		n, _, ok := ParsePayload(f.Payload)
		if !ok {
			h.violate(inventedJob, "failed job %s of queue %s has a payload that was never pushed", f.ID, f.Queue)
			continue
		}
		j := h.jobs[f.ID]
		if j == nil {
			j = &jobHistory{id: f.ID, n: n, queue: f.Queue, deliveries: map[uint64]*attempt{}}
			h.jobs[f.ID] = j
		}
		switch {
		case j.failed != nil:
			h.violate(failedWrong, "job %s is in the failed list twice", f.ID)
		case j.n != n || j.queue != f.Queue:
			h.violate(inventedJob, "job %s was push %d of queue %s, and failed as push %d of queue %s",
				f.ID, j.n, j.queue, n, f.Queue)
		}
		j.failed = &f
	}
}

// assign finds the push of a job.
func (h *History) assign(j *jobHistory) {
	p := h.Pushes[j.n]
	switch {
	case p == nil:
		h.violate(inventedJob, "job %s: nobody pushed %d", j.id, j.n)
		return
	case p.Queue != j.queue:
		h.violate(inventedJob, "job %s: %d was pushed to queue %s, not to %s", j.id, j.n, p.Queue, j.queue)
	}
	p.found = append(p.found, j)
}

func (r *Report) queue(name string) *totals {
	t := r.byQueue[name]
	if t == nil {
		t = &totals{}
		r.byQueue[name] = t
	}
	return t
}

func (h *History) checkPush(p *PushSeen, r *Report) {
	r.pushes++
	t := r.queue(p.Queue)
	code := p.Code
	if !p.Answered {
		code = codeLost
	}
	switch code {
	case 1:
		r.accepted++
		t.enqueued[0]++
		t.enqueued[1]++
		if len(p.found) == 0 {
			h.violate(LostJob, "push %d of queue %s (%s), answered with job %s, was never delivered",
				p.N, p.Queue, p.Plan, p.job)
		}
	case 0, 3, 4, 6, codeNotSent, codeWithdrawn:
		switch code {
		case codeNotSent:
			r.notSent++
		case codeWithdrawn:
			r.Withdrawn++
		default:
			r.refused++
			if want, ok := Refusal[p.Plan]; (!ok || want != code) && (code != 4 || !h.leaving(p.Node, p.EndAt)) {
				h.violate(Protocol, "push %d of queue %s (%s) was answered %d", p.N, p.Queue, p.Plan, code)
			}
		}
		if len(p.found) > 0 {
			h.violate(inventedJob, "push %d of queue %s was answered %d, and yet there is job %s",
				p.N, p.Queue, code, p.found[0].id)
		}
	case 5, codeLost:
		if r.Unknown++; code == 5 {
			r.Answered5++
		}
		t.enqueued[1]++
		if len(p.found) > 0 {
			r.unknownFound++
			if p.found[0].sure() {
				t.enqueued[0]++
			}
		}
	default:
		h.violate(Protocol, "push %d was answered %d", p.N, code)
	}
	if len(p.found) > 1 {
		h.violate(PushedTwice, "push %d is jobs %s and %s", p.N, p.found[0].id, p.found[1].id)
	}
	for _, j := range p.found {
		if code == 1 && j.id != p.job {
			h.violate(PushedTwice, "push %d was answered with job %s and is job %s", p.N, p.job, j.id)
		}
	}
}

// Refusal is the code that a push of a plan may be refused with.
var Refusal = map[Plan]int{planTight: 0, planLarge: 3, planNowhere: 6}

// ending is how an attempt ended, as far as the load can know.
type ending struct {
	verb     string // of the settling call that was accepted; "": none
	maybe    string // of the first whose outcome is unknown
	acks     bool   // one of those was an ack
	reason   bool   // it may be delivered again
	cause    string // why, for the report
	fromSeq  int    // not before this event
	early    time.Duration
	earlySeq *settleCall
	late     bool // it was held past its time-out
}

// end judges the calls of one attempt. next is the one after it, nil for the last.
func (h *History) end(j *jobHistory, a, next *attempt) ending {
	var e ending
	timeout := h.rules[j.queue].timeout.Microseconds()
	if a.Node == noNode {
		timeout = remoteTimeout.Microseconds()
	}
	late := func(at int64) bool { return timeout > 0 && at-a.Asked >= timeout }
	gone := func(c *settleCall) bool { // its lease, before the call was sent
		return a.lost != 0 && a.lost < c.seq || next != nil && next.seq < c.seq
	}
	// The session of a node that came back without its data, as another one, lived on for a while.
	outlived := func(c *settleCall) bool {
		return a.lost != 0 && (next == nil || next.seq > c.seq) && h.under(a.Node, span{a.At, c.At}, FaultWipe)
	}
	for _, c := range a.calls {
		switch {
		case c.code == codeOwed: // the only call of its attempt
			return h.endOwed(a, c, next)
		case c.code == 1 && gone(c) && !outlived(c):
			h.violate(Stale, "job %s, lease %d: %s was accepted after the lease was gone", j.id, a.Lease, c.Verb)
		case c.code == 1 && e.verb != "" && e.verb != c.Verb:
			h.violate(Stale, "job %s, lease %d: %s was accepted, and then %s", j.id, a.Lease, e.verb, c.Verb)
		case c.code == 1:
			if e.verb == "" {
				e.verb, e.fromSeq = c.Verb, c.seq
				e.early, e.earlySeq = time.Duration(c.delay)*time.Millisecond, c
			}
		case c.code == codeNotSent, gone(c),
			c.code == 5 && (e.verb != "" && e.verb != c.Verb || late(c.endAt) && !h.excused(a, c)):
			// Nothing happened.
		case c.code == 5 && e.maybe != "" && e.maybe != c.Verb && !h.excused(a, c):
			// The first call counts, though its outcome is unknown, so this one has changed nothing.
		case c.code == 5 && !c.dying && !h.excused(a, c):
			h.violate(refused, "job %s, lease %d: %s was answered 5 after %s, and nothing had taken the lease",
				j.id, a.Lease, c.Verb, Micros(c.endAt-a.At))
		case c.code == 5 || c.code == codeLost:
			e.acks = e.acks || c.Verb == "ack"
			if e.maybe == "" && e.verb == "" {
				e.maybe = c.Verb
				if !e.reason {
					e.reason, e.fromSeq, e.cause = true, c.seq, "unknown outcome"
				}
			}
		default:
			h.violate(Protocol, "job %s: %s was answered %d", j.id, c.Verb, c.code)
		}
	}
	switch {
	case e.verb == "release":
		e.reason, e.cause = true, e.verb
	case e.verb != "":
		e.reason = false // it is settled for ever
	case e.maybe != "":
	case a.left != 0:
		e.reason, e.fromSeq, e.cause = true, a.left, "left unsettled"
	case a.lost != 0:
		e.reason, e.fromSeq, e.cause = true, a.seq, "node killed" // it was gone before the load knew
	}
	if next != nil && e.verb == "" {
		if e.late = late(next.At); e.late {
			e.reason, e.fromSeq, e.cause = true, 0, "time-out"
		}
		if (!e.reason || next.seq < e.fromSeq) && h.sessionLost(a, next.At) {
			e.reason, e.fromSeq, e.cause = true, 0, "session ended"
		}
	}
	if next == nil && e.verb == "" && len(a.calls) > 0 {
		e.late = late(a.calls[len(a.calls)-1].endAt)
	}
	return e
}

// sessionLost reports whether the session that a delivery was reserved for may have ended
// until then because its node was not heard for long enough.
func (h *History) sessionLost(a *attempt, until int64) bool {
	if a.Node >= len(h.silent) {
		return false
	}
	return slices.ContainsFunc(h.silent[a.Node], func(s span) bool {
		return Micros(s.to-s.from) >= sessionSilence && Micros(until-s.from) >= sessionSilence &&
			Micros(a.At-s.to) <= startedLate
	})
}

// excused reports whether a settling call may be answered 5: it took as long as calls may
// take, or the session may have ended, or the node's disk had failed.
func (h *History) excused(a *attempt, c *settleCall) bool {
	return h.dying && h.cutSoon(c.endAt) ||
		h.under(a.Node, span{c.endAt, c.endAt}, FaultDisk, FaultFull, FaultHang) ||
		h.pushTimeout > 0 && Micros(c.endAt-c.At) >= h.pushTimeout || h.sessionLost(a, c.endAt)
}

// cutSoon reports whether the node was cut off a moment later: its disk was gone before.
func (h *History) cutSoon(at int64) bool {
	return slices.ContainsFunc(h.cuts, func(e Event) bool { return at <= e.At && Micros(e.At-at) < time.Second })
}

// Micros makes a duration of a time in the record.
func Micros(us int64) time.Duration { return time.Duration(us) * time.Microsecond }

// Grain is how much earlier than its delay a job may seem to come: cluster time counts
// whole milliseconds.
const Grain = 2 * time.Millisecond

func (h *History) checkJob(j *jobHistory, r *Report) {
	t := r.queue(j.queue)
	attempts := slices.SortedFunc(maps.Values(j.deliveries),
		func(a, b *attempt) int { return cmp.Compare(a.Lease, b.Lease) })
	attempts = slices.DeleteFunc(attempts, func(a *attempt) bool {
		if a.dark {
			j.dark = append(j.dark, a)
		}
		return a.dark
	})
	r.deliveries += len(attempts)
	if isFast(j.queue) {
		h.checkNumbers(j, attempts, r)
	}
	p := h.Pushes[j.n]
	limit := h.rules[j.queue].maxAttempts
	least, most := 0, 0 // attempts that were spent
	var end ending
	for i, a := range attempts {
		var next *attempt
		if i+1 < len(attempts) {
			next = attempts[i+1]
		}
		if i == 0 {
			if p != nil && Micros(a.At-p.At) < time.Duration(p.delay)*time.Millisecond-Grain {
				h.violate(Early, "job %s was pushed with a delay of %d ms and came after %s",
					j.id, p.delay, Micros(a.At-p.At))
			}
		} else {
			switch {
			case !end.reason:
				h.violate(Repeated, "job %s: lease %d ended with %q, and lease %d was delivered",
					j.id, attempts[i-1].Lease, end.verb, a.Lease)
			case a.seq < end.fromSeq:
				h.violate(Repeated, "job %s: lease %d was delivered while lease %d was held",
					j.id, a.Lease, attempts[i-1].Lease)
			case limit > 0 && least >= limit:
				h.violate(Repeated, "job %s: lease %d was delivered after %d attempts were spent", j.id, a.Lease, least)
			default:
				r.Repeats[end.cause]++
			}
			if end.verb == "release" && Micros(a.At-end.earlySeq.At) < end.early-Grain {
				h.violate(Early, "job %s was released with a delay of %s and came after %s",
					j.id, end.early, Micros(a.At-end.earlySeq.At))
			}
			if a.Attempts <= attempts[i-1].Attempts {
				h.violate(attemptsKind, "job %s: attempts %d after attempts %d",
					j.id, a.Attempts, attempts[i-1].Attempts)
			}
		}
		end = h.end(j, a, next)
		switch {
		case end.verb == "release":
			least++
			most++
		case end.verb == "" && (end.maybe != "" || a.left != 0 || end.late):
			most++
		}
	}
	h.checkLast(j, attempts, end, most, r, t)
}

// sure reports whether the job was seen outside of the dark.
func (j *jobHistory) sure() bool {
	for _, a := range j.deliveries {
		if !a.dark {
			return true
		}
	}
	return j.failed != nil
}

// inDark reports whether the job may have been settled so in the dark.
func (j *jobHistory) inDark(verb string) bool {
	return slices.ContainsFunc(j.dark, func(a *attempt) bool {
		return slices.ContainsFunc(a.calls, func(c *settleCall) bool { return c.Verb == verb })
	})
}

// checkLast judges where a job has ended.
func (h *History) checkLast(j *jobHistory, attempts []*attempt, end ending, most int, r *Report, t *totals) {
	limit := h.rules[j.queue].maxAttempts
	unseen := h.unseen(j, len(attempts))
	most += unseen
	acked, ackedMaybe := end.verb == "ack", end.verb == "" && end.acks || j.inDark("ack")
	most += len(j.dark)
	p := h.Pushes[j.n]
	switch {
	case j.failed != nil:
		r.failed++
		t.failed[0]++
		t.failed[1]++
		asked := (end.verb == "fail" || end.verb == "" && end.maybe == "fail" || j.inDark("fail")) &&
			j.failed.Reason == failReason(j.n)
		if !asked && !(limit > 0 && most >= limit && (end.verb == "release" || end.verb == "")) {
			h.violate(failedWrong, "job %s (push %d, queue %s) failed with %q after %d attempts, "+
				"of which %d may have been spent", j.id, j.n, j.queue, j.failed.Reason, len(attempts), most)
		}
		if len(attempts) > 0 && len(j.dark) == 0 && unseen == 0 &&
			j.failed.Attempts != attempts[len(attempts)-1].Attempts {
			h.violate(attemptsKind, "job %s failed in attempt %d and the list says %d",
				j.id, attempts[len(attempts)-1].Attempts, j.failed.Attempts)
		}
	case acked:
		r.acked++
		t.acked[0]++
		t.acked[1]++
	case ackedMaybe:
		r.AckedMaybe++
		t.acked[1]++
		if p != nil && p.Code == 1 || j.sure() {
			t.acked[0]++ // or it would have come again
		}
	case p != nil && p.Code != 1 && !j.sure():
		// The push went with the dark.
	case p != nil && len(attempts) == 0:
		h.violate(LostJob, "job %s (push %d, queue %s): it was delivered in the dark, and then never",
			j.id, j.n, j.queue)
	case p != nil:
		how := cmp.Or(end.verb, end.maybe, "nothing")
		h.violate(LostJob, "job %s (push %d, queue %s): its last delivery, lease %d, ended with %s, "+
			"and it is neither delivered again nor failed", j.id, j.n, j.queue, attempts[len(attempts)-1].Lease, how)
	}
}
