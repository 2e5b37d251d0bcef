package workers

import (
	"slices"
	"time"

	"pogod/internal/link"
	"pogod/workers/ahead"
)

// loops has the runners of worker scripts, which ask for one job after the other with Next or Wait. It says which of
// them are free, and which must leave. It has no lock: a runner must stop being free in the same step in which it
// gets a job, so its owner guards both.
type loops struct {
	roster *roster
	state  Reservations

	byConn  map[*link.Conn]*runner
	leaving map[int]struct{} // process ids of hosts that get no new jobs
	slow    slowLoops
}

func newLoops(roster *roster, state Reservations) loops {
	return loops{
		roster: roster, state: state,
		byConn: map[*link.Conn]*runner{}, leaving: map[int]struct{}{}, slow: slowLoops{},
	}
}

// beginCall records a call of Next or Wait, and returns the runner of that connection. limit is nil for Next.
func (l *loops) beginCall(c *link.Conn, worker string, limit *waitLimit) *runner {
	r := l.byConn[c]
	if r == nil {
		r = &runner{conn: c, worker: worker, pace: ahead.NewPace()}
		l.byConn[c] = r
	}

	r.limit.stop()
	r.limit = limit
	r.calls++
	r.frame = c.Frames
	r.cancelled = false
	return r
}

// letWait lets a runner wait for a job. It reports whether the runner must be told to leave instead.
func (l *loops) letWait(r *runner) (leave bool) {
	_, connected := l.byConn[r.conn]
	leave = connected && (r.cancelled || l.mustLeave(r))
	r.waiting = connected && !leave
	return leave
}

// remove forgets the runner of a connection that has closed, and returns it. It returns nil if there was none.
func (l *loops) remove(c *link.Conn) *runner {
	r := l.byConn[c]
	if r == nil {
		return nil
	}
	delete(l.byConn, c)
	r.limit.stop()
	r.waiting = false
	return r
}

// mustLeave reports whether a runner gets no more jobs: the node drains, its host is leaving, its
// worker is gone or is now a Program, or its script has run MaxJobs jobs.
func (l *loops) mustLeave(r *runner) bool {
	if _, leaving := l.leaving[r.conn.Peer.PID]; leaving || l.roster.isDraining() {
		return true
	}

	w := l.roster.find(r.worker)
	if w == nil || w.Program != nil {
		return true
	}
	return w.MaxJobs > 0 && r.jobs >= w.MaxJobs
}

// dismiss ends the calls of the waiting runners that must leave, and returns them to be answered.
func (l *loops) dismiss() (dismissed []*runner) {
	for _, r := range l.byConn {
		if r.waiting && l.mustLeave(r) {
			r.waiting = false
			dismissed = append(dismissed, r)
		}
	}
	return dismissed
}

// addFree adds the runners that may get a job now to free, by worker.
func (l *loops) addFree(free map[string][]*runner) {
	for _, r := range l.byConn {
		if r.wantsJob() && !l.mustLeave(r) {
			free[r.worker] = append(free[r.worker], r)
		}
	}
}

// count returns how many runners of a worker are free or about to be, and how many jobs they need ahead.
func (l *loops) count(w *Worker, now time.Time) (free, needs int) {
	for _, r := range l.byConn {
		if r.worker != w.Name || l.mustLeave(r) {
			continue
		}
		if r.countsAsFree(now) {
			free++
		}
		if w.WorkAhead {
			needs += r.needsAhead(now)
		}
	}
	return free, needs
}

// callsWithoutJobs returns the calls of Wait with a wait of 0 that will get no job.
func (l *loops) callsWithoutJobs() (calls []*waitLimit) {
	for _, r := range l.byConn {
		if !r.waiting || r.limit == nil || r.limit.wait != 0 {
			continue
		}
		if w := l.roster.find(r.worker); !r.limit.take || w == nil || !anyReady(l.state, w.Queues) {
			calls = append(calls, r.limit)
		}
	}
	return calls
}

// anyReady reports whether one of the queues has a job that may be reserved.
func anyReady(state Reservations, queues []string) bool {
	return slices.ContainsFunc(queues, func(q string) bool { return state.Ready(q) > 0 && !state.Paused(q) })
}
