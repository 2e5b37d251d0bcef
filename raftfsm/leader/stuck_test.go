package leader

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/raftfsm/proposer"
)

// Raft that refuses entries for a handover is given up after a while, in which nothing else was
// answered, and which a pause of the process does not shorten.
func TestARaftThatRefusesAllEntriesIsGivenUp(t *testing.T) {
	t.Parallel()
	c := clock.NewFake(time.UnixMilli(begin))
	var given error
	b := stuckTransfer{clock: c, give: func(why error) { given = why }}
	refused := fmt.Errorf("%w: %w", proposer.ErrNotSent, raft.ErrLeadershipTransferInProgress)
	refuse := func(times int, every time.Duration) {
		for range times {
			b.note(refused)
			c.Advance(every)
		}
	}

	refuse(29, stuckFor/30)
	b.note(nil) // the handover has ended
	refuse(3, time.Hour)
	b.note(raft.ErrNotLeader)
	refuse(30, stuckFor/30)
	if given != nil {
		t.Fatal(given)
	}
	refuse(1, 0)
	if given == nil {
		t.Error("it would lead on for ever")
	}
}

// What raft answers is noted, to the entries of a leader and to a node that comes to lead.
func TestRefusedEntriesAreNoted(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	given := make(chan error, 100)
	b.stuck.give = func(why error) { given <- why }
	b.lead()
	for range stuckFor/time.Second + 1 {
		wait := b.Submit(nil, nil)
		(<-b.raft.entries).resolve(nil, raft.ErrLeadershipTransferInProgress)
		if _, err := wait(); !errors.Is(err, proposer.ErrNotSent) {
			t.Error(err)
		}
		b.clock.Advance(time.Second)
	}
	if len(given) != 1 {
		t.Errorf("a leader that takes nothing was given up %d times", len(given))
	}

	b.depose()
	b.raft.lead <- true
	b.barrier().resolve(nil, raft.ErrLeadershipTransferInProgress)
	b.until("one that cannot take over is given up, too", func() bool { return len(given) == 2 })
}
