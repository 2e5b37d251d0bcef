package proposer

import (
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
)

// Freshness says how recently a node's session was confirmed, and so what the node may do with the session's jobs.
type Freshness uint8

// The degrees of freshness.
const (
	Fresh   Freshness = iota // confirmed by an applied entry within half its time to live: jobs may start
	Stale                    // neither Fresh nor Overdue: nothing starts
	Overdue                  // ended, or not confirmed for its whole time to live: running jobs are interrupted
)

// confirmations tracks when the node's session was confirmed.
//
// An applied batch confirms the session as of the moment it was sent; the leader counts from a later moment. Times come
// from clock.Boot, which keeps running while the machine is suspended.
//
// The leader counts from when it received the batch, so the node gives up first. After a stall of its own the node
// waits an extra half TTL, because all nodes may have been paused together.
type confirmations struct {
	clock clock.Clock
	ttl   time.Duration // 0: nobody ends the session

	mu      sync.Mutex     // guards the rest
	session uint64         // 0: none
	kept    []confirmation // oldest first, spaced; only the last may be older than ttl; empty: no session
	checked time.Duration  // when the clock was last read
	grace   time.Duration  // not overdue before this: after a stall the session gets time to be confirmed
}

// confirmation of the session by an entry of the log.
type confirmation struct {
	sent  time.Duration
	index uint64
}

// spacing is the least time between the confirmations that are kept. Several are kept, so that a node that applies
// slowly finds one that it has reached.
const spacing = 20 * time.Millisecond

// stalled: a gap of ttl/stalled between two checks means that this process was paused, not that the leader was silent.
const stalled = 4

// opened notes a new session, or the end of the session if session is 0.
func (cs *confirmations) opened(session uint64, sent time.Duration) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.session, cs.kept = session, nil
	if session != 0 {
		// Nothing was reserved for the session before it was opened, so the state is never too old.
		cs.kept = append(cs.kept, confirmation{sent, 0})
	}
}

// confirmed notes that a batch sent at that time was applied as that entry. It returns false, and
// notes nothing, if there is no session or the last confirmation by a batch is less than spacing older.
func (cs *confirmations) confirmed(sent time.Duration, index uint64) bool {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if len(cs.kept) == 0 {
		return false
	}
	if last := cs.kept[len(cs.kept)-1]; last.index != 0 && sent-last.sent < spacing {
		return false
	}
	for len(cs.kept) > 1 && sent-cs.kept[0].sent > cs.ttl {
		cs.kept = cs.kept[1:]
	}
	cs.kept = append(cs.kept, confirmation{sent, index})
	return true
}

// last returns when the session was confirmed last.
func (cs *confirmations) last() time.Duration {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if len(cs.kept) == 0 {
		return 0
	}
	return cs.kept[len(cs.kept)-1].sent
}

// of returns the freshness of a session, in a state that has applied up to that entry.
func (cs *confirmations) of(session, applied uint64) Freshness {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if session == 0 || session != cs.session {
		return Overdue
	}
	if cs.ttl == 0 {
		return Fresh
	}

	now := cs.clock.Boot() // under mu: an older reading would set checked back, and the next one would see a stall
	if now-cs.checked > cs.ttl/stalled {
		cs.grace = now + cs.ttl/2
	}
	cs.checked = now

	for _, c := range slices.Backward(cs.kept) {
		if now-c.sent >= cs.ttl/2 {
			break
		}
		if c.index <= applied {
			return Fresh
		}
	}
	if n := len(cs.kept); now-cs.kept[n-1].sent >= cs.ttl && now >= cs.grace {
		return Overdue
	}
	return Stale
}

// age implements Proposer.Age.
func (cs *confirmations) age(applied uint64) (age time.Duration, ok bool) {
	now := cs.clock.Boot()
	cs.mu.Lock()
	defer cs.mu.Unlock()
	for _, c := range slices.Backward(cs.kept) {
		if c.index != 0 && c.index <= applied {
			return now - c.sent, true
		}
	}
	return 0, false
}
