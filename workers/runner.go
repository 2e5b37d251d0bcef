package workers

import (
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
)

// runner runs one attempt at a time. Usually it is a connection that has called Next, from a PHP
// host or from the command line. Runners.mu guards it.
type runner struct {
	conn     *link.Conn // nil for a Program
	worker   string
	waiting  bool              // for the answer to a call
	running  *attempts.Attempt // nil between attempts
	handling handling          // of that attempt; unused if the reserver has one for all

	// Only for a connection that calls Next or Wait.
	limit     *waitLimit // of its last call; nil: that was Next
	calls     int
	frame     uint64 // of the last of them, see link.Conn.Frames
	cancelled bool   // its script no longer waits for that one (calloff.go)
	jobs      int    // attempts that it began
	pace      ahead.Pace
	freeSince time.Time // when its last attempt ended

	quick      bool      // its last handler came back to Next right after it had settled
	almostFree bool      // it is quick and its handler is settling, so it counts as free
	settledAt  time.Time // when that handler began to settle

	keeps   bool      // its script has asked to keep the job that it runs (keep.go)
	kept    *reserver // holds the jobs that its script keeps; nil until the first
	watched bool      // it may hang while it works on those

	// Only if it stands for a call of pogo_queue_reserve, or for a job that a script holds.
	reserver *reserver
	counted  holding // its job, while that counts against the limits (held.go)

	// Only for a Program.
	execution *execution
}

// runnerOf returns the runner of an attempt. That changes, under Runners.mu, only when a script keeps an open attempt.
func runnerOf(a *attempts.Attempt) *runner { return a.Owner.(*runner) }

// quickReturn is how soon after it began to settle its job a handler must be back in Next to count as
// quick: the wait for other workers, one sync of the log, and a little more.
const quickReturn = 40 * time.Millisecond

// wantsJob reports whether the runner waits for a job.
func (r *runner) wantsJob() bool { return r.waiting && (r.limit == nil || r.limit.take) }

// countsAsFree reports whether the runner waits for a job, or will in a moment.
func (r *runner) countsAsFree(now time.Time) bool {
	return r.wantsJob() || (r.almostFree && now.Sub(r.settledAt) < quickReturn)
}

// needsAhead returns how many jobs the runner is likely to start soon.
func (r *runner) needsAhead(now time.Time) int {
	justBegan := r.running != nil && now.Sub(r.running.Began) < ahead.Horizon
	justEnded := r.wantsJob() && now.Sub(r.freeSince) < ahead.IdleAfter
	if justBegan || justEnded {
		return r.pace.Needs()
	}
	return 0
}

// vacate frees the runner of its attempt, and returns the handler that has ended with it.
func (r *runner) vacate() handling {
	r.running = nil
	r.almostFree = false
	r.keeps = false
	return r.handling.take()
}

// waitLimit is what a call of Wait has beyond one of Next. Runners.mu guards it.
type waitLimit struct {
	runner *runner
	wait   time.Duration
	take   bool // a job may come
	timer  clock.Timer

	offers  bool          // its answer is an offer that the script has not accepted
	wakes   bool          // it takes no job, but ends when there is one (slowloop.go)
	endedAt time.Duration // Mono, if it was answered without a job
}

// polls reports whether the call takes only a job that is ready now.
func (l *waitLimit) polls() bool { return l.take && l.wait == 0 }

func (l *waitLimit) stop() {
	if l != nil && l.timer != nil {
		l.timer.Stop()
	}
}
