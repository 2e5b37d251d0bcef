package leader

import (
	"slices"
	"time"

	"pogod/internal/clock"
)

// A Tick charges a job whose lease has ended. Only the job's node knows whether it has begun, and says so by giving it
// back. So no Tick ends a lease unless its node has just had time to speak. It had none if the node, the leader or the
// log stood still.
//
// The wait is short. After speakFor the node has spoken, and a node that stays silent loses its session. If stalls
// follow each other, the Tick goes after longestWait, because the delayed jobs of all queues wait with it.

const (
	// stillFrom is the gap between two signs of life that counts as standing still. It is twice the time between two
	// batches of an idle node. A job waits in its node for at most 2 s, so a shorter gap leaves some of the lease's 5 s.
	stillFrom = 2 * time.Second
	// speakFor is how long a node needs to give back its jobs. It is less than stillFrom, so that it fits between two
	// slow syncs.
	speakFor = time.Second
	// longestWait bounds the wait of a Tick, by pulse.ran. It leaves a silent node the time to lose its session.
	longestWait = 10 * time.Second
	// stampWithin covers the time from the decision for a Tick to its stamp.
	stampWithin = 100 * time.Millisecond
)

// pulse follows signs of life, by Mono.
type pulse struct {
	last  time.Duration
	since time.Duration // the first sign after it stood still
	ran   time.Duration // the sum of the gaps between signs; a stall counts as stillFrom
}

func (p *pulse) beat(now time.Duration) {
	p.ran += min(now-p.last, stillFrom)
	if now-p.last > stillFrom {
		p.since = now
	}
	p.last = now
}

// steady reports whether it has not stood still within the last speakFor.
func (p *pulse) steady(now time.Duration) bool {
	return now-p.last <= stillFrom && now-p.since >= speakFor
}

// askAgain is how often the leader looks whether a Tick must still wait.
const askAgain = 50 * time.Millisecond

// untilTick returns how long the leader may sleep before a Tick that is due after left. It wakes speakFor earlier,
// because a long sleep cannot be told from standing still.
func untilTick(left time.Duration) time.Duration {
	if left > speakFor {
		return left - speakFor
	}
	return left
}

// tickMustWait reports whether a Tick could end a lease whose node has not had time to speak, and may still wait for
// that. mu is held.
func (l *Leader) tickMustWait(now time.Duration) bool {
	if l.pulse.ran >= l.soft.tickBy {
		return false
	}

	for _, s := range l.soft.sessions {
		sendsBatches := !s.own && l.cfg.SessionTTL > 0
		heard := l.pulse.steady(now) && (!sendsBatches || s.pulse.steady(now))
		if !heard && l.mayLoseLease(s) {
			return true
		}
	}
	return false
}

// mayLoseLease reports whether a Tick that is made now could end a lease of the session. mu is held.
func (l *Leader) mayLoseLease(s *session) bool {
	stuck := func(p *proposal) bool { return p.index == 0 && l.cfg.Clock.Mono()-p.madeAt > stillFrom }
	if slices.ContainsFunc(s.proposals, stuck) { // its leases run already, though the state does not have them
		return true
	}

	stamp := l.time() + stampWithin.Milliseconds()
	held, _ := l.cfg.State.Reserved(nil, s.id)
	for i := range held {
		if held[i].LeaseEnd() <= stamp {
			return true
		}
	}
	return false
}

// unchargedUpTo returns the Time for a Tick, which charges no job that was reserved up to then. mu is held.
//
// A node whose disk stands still sends batches, but cannot give back a job that it has not seen. Such a job is freed
// like that of a lost node. So are older leases that end in the same Tick, which has only one Time.
func (l *Leader) unchargedUpTo() int64 {
	upTo, now := l.inherited(), l.time()
	for _, s := range l.soft.sessions {
		if !l.isBehind(s) {
			continue
		}
		unseenFrom := now - (s.lag(l.cfg.Clock) + stampWithin).Milliseconds()
		if s.applied < l.soft.floor { // only an earlier leader knew what it has seen
			unseenFrom = 0
		}

		held, _ := l.cfg.State.Reserved(nil, s.id)
		for i := range held {
			if d := &held[i]; d.ReservedAt >= unseenFrom && d.LeaseEnd() <= now+stampWithin.Milliseconds() {
				upTo = max(upTo, d.ReservedAt)
			}
		}
	}
	return upTo
}

// isBehind reports whether the session's node may hold old leases that it has not seen. mu is held.
func (l *Leader) isBehind(s *session) bool {
	return s.applied < l.soft.floor || s.lag(l.cfg.Clock) > stillFrom
}

// lag returns the age of the oldest Reserve that the session's credits do not show yet, or 0.
func (s *session) lag(c clock.Clock) time.Duration {
	if len(s.proposals) == 0 {
		return 0
	}
	return c.Mono() - s.proposals[0].madeAt
}
