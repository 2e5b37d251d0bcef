package workers

import (
	"time"

	"pogod/workers/ahead"
)

// A framework's loop polls with a wait of 0, sleeps in a longer wait, does work of its own, and polls again. If that
// work is slow, the offer that ended the sleep goes back before the poll. The job then goes to another sleeper, or
// waits for its rate again, and the same happens without end.
//
// So a slow loop is offered nothing while it sleeps. It is woken when a job may be reserved, and its poll reserves it.

// quickLoop is the time from a sleep to the next poll below which a loop gets offers again. It is half the age at
// which the extension exchanges an offer.
const quickLoop = 125 * time.Millisecond

// slowLoops has the names of the configured workers whose loops are slow.
type slowLoops map[string]bool

// follow learns from two calls of a runner in a row whether its loop is slow. If it is, and the second call is a
// sleep, follow changes that call: it takes no job, but ends when there is one.
func (slow slowLoops) follow(worker string, last, next *waitLimit, now time.Duration) {
	switch {
	case last.offers && next.polls(): // it has polled without accepting the offer
		slow[worker] = true
	case last.wakes && next.polls() && now-last.endedAt < quickLoop: // it has come back quickly
		delete(slow, worker)
	case last.polls() && next.take && next.wait > 0 && slow[worker]:
		next.take, next.wakes = false, true
	}
}

// sleepersToWake returns the sleeps of slow loops for which a job may be reserved now, or has come after their poll.
// again is when a limit lets a job go for one of the others, or 0.
func (l *loops) sleepersToWake(pending *ahead.Pending) (calls []*waitLimit, again time.Duration) {
	for _, r := range l.byConn {
		if !r.waiting || r.limit == nil || !r.limit.wakes {
			continue
		}

		switch w := l.roster.find(r.worker); {
		case w == nil: // it is told to leave
		case pending.Len(r.worker) > 0, anyReady(l.state, w.Queues):
			calls = append(calls, r.limit)
		default:
			again = sooner(again, opensIn(l.state, w.Queues))
		}
	}
	return calls, again
}

// opensIn returns when the limit of one of the queues next lets a job go without a command. It is at most an hour.
func opensIn(state Reservations, queues []string) time.Duration {
	millis := time.Hour.Milliseconds()
	for _, name := range queues {
		if gate := state.Gate(name); gate != nil {
			millis = min(millis, gate.Next()-state.Now())
		}
	}
	return time.Duration(max(millis, 1)) * time.Millisecond
}

// sooner returns the shorter of two waits, of which 0 means none.
func sooner(a, b time.Duration) time.Duration {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}
