package workers

import (
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
)

// reservers has the scripts that call pogo_queue_reserve, and counts the jobs that scripts hold (held.go). It has no
// lock: a call must stop waiting in the same step in which it gets a job, so its owner guards both.
type reservers struct {
	byConn     map[*link.Conn]*reserver
	comebacks  comebacks
	recalls    []recall      // at most one for each clear that is under way
	holding    holding       // what all scripts hold together, with the jobs that workers keep
	quietUntil time.Duration // no refusal is logged before, by Clock.Mono
}

// reserver is a connection that has asked for a delivery.
type reserver struct {
	waiting *runner // of the call that waits; nil: none does
	queues  []string
	most    int    // of that call, see Reserve
	noWait  bool   // that call has a wait of 0: it takes only a job that is ready now
	needs   uint64 // the last entry that was applied when it came; it gets no job of an older state
	returns string // a worker whose job was reserved ahead for this script, and must go back first; "": none
	timer   clock.Timer
	last    reserveCall
	next    comeback

	held       map[uint64]*attempts.Attempt // by lease
	holding    holding                      // those that count against the limits (held.go)
	quietUntil time.Duration                // its script gets no warning before, by Clock.Mono

	// Deliveries that were settled. client.Client remembers them until the next call, so a repeated
	// ack, release, postpone or fail gets the same answer as the first.
	settled []queue.Delivery

	// Its script counts as working from its first delivery until it asks again and holds no unsettled job. Its tied
	// locks last as long, even if the leases end earlier.
	working    bool
	firstLease uint64 // of the delivery with which that work began
	handling   handling
}

// reservePrefix begins the worker names under which reservers are offered to the leader. No [[worker]] has a
// '/' in its name.
const reservePrefix = "reserve/"

func reserveWorker(queues []string) string { return reservePrefix + strings.Join(queues, "/") }

// ReservedFrom returns the queues of a worker that stands for calls of pogo_queue_reserve, and nil for any other.
func ReservedFrom(worker string) []string {
	if queues, ok := strings.CutPrefix(worker, reservePrefix); ok {
		return strings.Split(queues, "/")
	}
	return nil
}

func newReservers() reservers {
	return reservers{byConn: map[*link.Conn]*reserver{}, comebacks: comebacks{}}
}

func newReserver() *reserver { return &reserver{held: map[uint64]*attempts.Attempt{}} }

// beginCall records a call of Reserve, and returns the reserver of that connection.
func (all *reservers) beginCall(c *link.Conn) *reserver {
	res := all.byConn[c]
	if res == nil {
		res = newReserver()
		all.byConn[c] = res
	}
	res.last = reserveCall{frame: c.Frames, wasWorking: res.working}
	return res
}

// endWork is for a call of Reserve. If its script holds no unsettled job, it is done with the earlier ones, and
// endWork returns the handler that has ended.
func (all *reservers) endWork(c *link.Conn) handling {
	res := all.byConn[c]
	if res == nil || res.holding.jobs > 0 {
		return handling{}
	}
	res.working = false
	return res.handling.take()
}

// hold records that the reserver of r holds the job that r runs.
func (all *reservers) hold(r *runner) {
	d := &r.running.Delivery
	r.reserver.held[d.Lease] = r.running
	all.count(r, holding{1, d.PayloadSize()})
}

// drop undoes hold, before r is freed of its attempt.
func (all *reservers) drop(r *runner) {
	delete(r.reserver.held, r.running.Delivery.Lease)
	all.uncount(r)
}

// dropSettled ends a held attempt whose job was settled.
func (all *reservers) dropSettled(a *attempts.Attempt) {
	r := runnerOf(a)
	all.drop(r)
	r.running = nil
	r.reserver.settled = append(r.reserver.settled, a.Delivery)
}

// addFree adds the calls that may get a job of the state at that entry to free, by worker.
func (all *reservers) addFree(free map[string][]*runner, applied uint64) {
	for _, res := range all.byConn {
		if r := res.waiting; res.wantsJob() && res.needs <= applied {
			free[r.worker] = append(free[r.worker], r)
		}
	}
}

// callsWithoutJobs returns the calls with a wait of 0 whose queues have no ready job.
func (all *reservers) callsWithoutJobs(state Reservations, pending *ahead.Pending) (calls []*runner) {
	for _, res := range all.byConn {
		if res.waiting != nil && res.noWait && !anyReady(state, res.queues) && !anyAhead(pending, res.queues) {
			calls = append(calls, res.waiting)
		}
	}
	return calls
}

// stillWithoutJobs takes what callsWithoutJobs has returned before a match, and keeps what it returns after it too.
// The match may have sent a job back, or have seen one arrive. hasMore says that there are others for the next round.
func (all *reservers) stillWithoutJobs(
	before []*runner, state Reservations, pending *ahead.Pending,
) (calls []*runner, hasMore bool) {
	after := all.callsWithoutJobs(state, pending)
	calls = slices.DeleteFunc(before, func(r *runner) bool { return !slices.Contains(after, r) })
	return calls, len(after) > len(calls)
}

// callHasEnded reports whether d was reserved for a call of pogo_queue_reserve that neither waits nor is expected.
func (all *reservers) callHasEnded(d *queue.Delivery, now time.Time) bool {
	if !strings.HasPrefix(d.Worker, reservePrefix) {
		return false
	}
	for _, res := range all.byConn {
		if res.wantsJob() && res.waiting.worker == d.Worker {
			return false
		}
		if res.next.worker == d.Worker && res.next.isExpected(now) {
			return false
		}
	}
	return true
}

// appendCredits appends the calls that wait or are expected to credits, as workers.
func (all *reservers) appendCredits(credits []leader.Worker, pending *ahead.Pending, now time.Time) []leader.Worker {
	if len(all.byConn) == 0 {
		return credits
	}

	calls := map[string]leader.Worker{}
	for _, res := range all.byConn {
		switch {
		case res.wantsJob():
			w := calls[res.waiting.worker]
			w.Free += max(res.most, 1)
			w.Batches = w.Batches || res.most > 1
			calls[res.waiting.worker] = w
		case res.next.isExpected(now):
			w := calls[res.next.worker]
			w.Ahead++
			calls[res.next.worker] = w
		}
	}

	for _, name := range slices.Sorted(maps.Keys(calls)) {
		w := calls[name]
		w.Name, w.Queues = name, ReservedFrom(name)
		w.Free, w.Ahead = pending.Credits(name, w.Free, w.Ahead)
		credits = append(credits, w)
	}
	return credits
}

// endCalls ends the calls that wait, and returns them to be answered.
func (all *reservers) endCalls() (calls []*runner) {
	for _, res := range all.byConn {
		if r := res.waiting; r != nil {
			res.endCall(r)
			calls = append(calls, r)
		}
	}
	return calls
}

// wantsJob reports whether a call waits, and not first for a job to go back.
func (res *reserver) wantsJob() bool { return res.waiting != nil && res.returns == "" }

// endCall ends the call of r without an answer, and reports whether it still waited.
func (res *reserver) endCall(r *runner) bool {
	if r == nil || res.waiting != r {
		return false
	}
	res.waiting = nil
	r.waiting = false
	if res.timer != nil {
		res.timer.Stop()
	}
	return true
}

// took records that the last call has brought the job that r runs.
func (res *reserver) took(r *runner) {
	res.endCall(r)
	res.last.brought = append(res.last.brought, r.running.Delivery.Lease)
	if !res.working {
		res.firstLease = r.running.Delivery.Lease
	}
	res.working = true
}

// takeSettled returns the deliveries that were settled, and forgets them.
func (res *reserver) takeSettled() []queue.Delivery {
	settled := res.settled
	res.settled = nil
	return settled
}

// onlyJob returns the one job that the script has reserved, or nil if it has none or several.
func (res *reserver) onlyJob() *queue.Delivery {
	if len(res.held)+len(res.settled) != 1 {
		return nil
	}
	for _, a := range res.held {
		return &a.Delivery
	}
	return &res.settled[0]
}
