package workers

import "time"

// A framework's loop looks for a job with a wait of 0, sleeps in a longer wait, does work of its own, and looks again.
// If that work is slow, the job that ended the sleep goes back before the look. It then goes to another sleeper, or
// waits for its rate again, and the same happens without end.
//
// So a slow loop gets no job while it sleeps. It is woken when a job may be reserved, and its look reserves it.

// quickLoop is the time from a sleep to the next look below which a loop gets jobs in its sleep again. It is half the
// age at which the extension exchanges a job that has not begun.
const quickLoop = 125 * time.Millisecond

// purpose says what the request of a loop is for.
type purpose uint8

const (
	toRest purpose = iota // it takes no job
	toTake                // a job
	toWake                // it takes no job, but ends when there is one
)

func isSleep(wait time.Duration) bool { return wait > 0 && wait != forever }

// beginRequest records a call of Next or Wait. It learns from two in a row whether the worker's loops are slow.
func (l *loop) beginRequest(wait time.Duration, take bool) {
	slow := l.rs.slow
	looks := wait == 0
	hasLooked := l.purpose == toTake && l.request.wait == 0

	next := toTake
	switch {
	case !take:
		next = toRest
	case looks && l.mustAccept:
		slow[l.worker] = true
	case looks && l.purpose == toWake && l.rs.cfg.Clock.Mono()-l.request.endedAt < quickLoop:
		delete(slow, l.worker)
	case hasLooked && isSleep(wait) && slow[l.worker]:
		next = toWake
	}

	l.request.stopWaiting()
	l.request = &request{rs: l.rs, conn: l.conn, frame: l.conn.Frames, wait: wait}
	l.purpose = next
	l.mustAccept = false
}

// wakeForJob ends the sleep if a job may be reserved now, or has come after the last look. Otherwise it returns when
// the limit of a queue next lets a job go without a command, which is at most an hour.
func (l *loop) wakeForJob() time.Duration {
	ready, opensIn := l.rs.patterns.firstReady(l.rs.roster.find(l.worker).Queues, 1, nil)
	if ready != "" || l.rs.pending.Len(l.worker) > 0 {
		l.request.answerNothing(codeGoOn)
		return 0
	}
	return sooner(opensIn, time.Hour)
}
