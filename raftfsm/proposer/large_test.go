package proposer_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// Without a leader, a batch is tried fifty times a second.
func TestALargeCallIsNotCopiedForEachTry(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	call := b.propose("a", 1<<20)
	first := b.batch()
	first.answer(nil, proposer.ErrNotSent)
	b.paused(1)
	second := b.batch()
	if &first.Commands[0] != &second.Commands[0] {
		t.Error("it was copied")
	}

	second.status(raftfsm.Ended)
	third := b.batch()
	if third.Session == first.Session || third.names() != "a" || &first.Commands[0] == &third.Commands[0] {
		t.Errorf("the next session needs a batch of its own, and has %q in session %d", third.names(), third.Session)
	}
	third.applied()
	b.want(call, nil)
}

func TestALargeCallThatChangedInMemoryIsNotAccepted(t *testing.T) {
	t.Parallel()
	b := newProposerBench(t)
	call := b.propose("a", 1<<20)
	x := b.batch()
	x.commands[0].Payload[0] ^= 1
	x.answer(nil, proposer.ErrNotSent)
	b.paused(1)

	x = b.batch()
	if len(x.commands) > 0 {
		t.Fatal("it is sent again")
	}
	x.applied()
	b.want(call, command.ErrNotAccepted)
}
