package leader

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
)

// stuckFor is how long raft may refuse entries during a transfer of leadership. It tries for half a second, or for 5
// on slow disks. Then it waits for the member: up to 5 seconds, plus the time to connect.
const stuckFor = 15 * time.Second

// errStuck is the reason for a restart after a transfer of leadership has hung.
var errStuck = fmt.Errorf("raft has refused all entries for %s because a leadership transfer hangs, "+
	"and will not recover by itself", stuckFor)

// stuckTransfer detects a transfer of leadership that hangs. raft then takes no entries, and its heartbeats keep the
// others from electing another leader.
type stuckTransfer struct {
	clock clock.Clock
	give  func(why error) // may be nil

	mu   sync.Mutex    // guards the rest
	on   bool          // the last answer was such a refusal
	last time.Duration // when it came, Mono
	sum  time.Duration // since the first refusal; a step counts at most 1 s, in case the process was paused
}

// note records raft's answer to an entry.
func (b *stuckTransfer) note(err error) {
	now := b.clock.Mono()
	b.mu.Lock()
	defer b.mu.Unlock()
	if !errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		b.on, b.sum = false, 0
		return
	}

	if b.on {
		b.sum += min(now-b.last, time.Second)
	}
	b.on, b.last = true, now
	if b.sum >= stuckFor && b.give != nil {
		b.give(errStuck)
	}
}
