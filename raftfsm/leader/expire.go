package leader

import (
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
)

// Divisors of a session's time to live: the time between two checks for silent sessions, and the gap from which the
// leader itself counts as stalled.
const (
	lookEvery = 12
	stallFrom = 4
)

// hear notes that a batch of a session has arrived. The next entry carries it. mu is held.
func (l *Leader) hear(session uint64) {
	if l.cfg.SessionTTL == 0 {
		return
	}
	if i, ok := l.soft.find(session); ok {
		s := l.soft.sessions[i]
		s.hear(l.cfg.Clock.Mono())
		s.batch = l.given + 1
	}
}

// expireSessions ends the sessions of other nodes that were silent for their time to live, and returns when to check
// again. Only time within this leadership counts, on the monotonic clock. A batch that arrives just now is before or
// after the EndSession in the log, and that order decides.
//
// The leader starts counting again if it stalls itself. Credits are no sign of life, because they prove nothing
// about the log.
func (l *Leader) expireSessions() time.Duration {
	ttl := l.cfg.SessionTTL
	if ttl == 0 || !l.Leading() {
		return time.Hour // an election wakes run
	}
	every := ttl / lookEvery
	if left := every - (l.cfg.Clock.Mono() - l.looked); left > 0 {
		return left
	}

	live := l.cfg.State.Sessions()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.unbroken() {
		return every
	}
	now := l.cfg.Clock.Mono()
	stalled := now-l.looked > ttl/stallFrom
	l.looked = now

	var commands []byte
	var silent []*session
	for id, node := range l.retain(live) {
		s := l.soft.live(id, node == l.cfg.Node)
		switch {
		case !s.counts:
			s.hear(now) // its silence counts from here
		case stalled || s.batch > l.lastAnswered:
			s.heard = now // not the node's fault: the leader stalled, or the node waits for a slow log
		}
		if s.own || s.ending || now-s.heard < ttl {
			continue
		}
		enc, err := (&command.Command{Op: command.EndSession, Session: id}).Append(commands)
		if err != nil {
			continue // cannot happen: the command is small
		}
		commands, s.ending = enc, true
		silent = append(silent, s)
		l.cfg.Log.Warn("a node was silent for too long: ending its session",
			"node", node, "session", id)
	}

	if len(silent) > 0 {
		l.propose(extra{commands: commands}, func(*raftfsm.Outcome) {
			for _, s := range silent {
				s.ending = false
			}
			l.retain(l.cfg.State.Sessions())
		})
	}
	return every
}

// openedWithin is how long a restarted node needs to replace its old session with a new one.
const openedWithin = 2 * time.Second

// inherited returns the time up to which leases come from earlier leaders. It returns 0 once this leader can know
// whether their nodes are alive. A job is not blamed when such a lease ends, because the machine may have been off for
// an hour. mu is held.
//
// The leader's first Ticks carry that time. Without it, an outage would fail every job that was in its last
// attempt.
func (l *Leader) inherited() int64 {
	if l.cfg.Clock.Mono()-l.stamps.begunAt > l.cfg.SessionTTL+openedWithin {
		return 0
	}
	return l.stamps.found
}
