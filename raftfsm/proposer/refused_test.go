package proposer_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// errRefused is what a leader answers to a batch that no node could apply.
var errRefused = fmt.Errorf("%w: command 200", proposer.ErrBatchRefused)

// An empty batch takes the number of one that was refused, and each of its calls is sent alone:
// the one to blame is answered, the others are accepted.
func TestTheCallThatTheLeaderRefusesIsFound(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{})
	<-b.Confirmed()
	first := b.propose("a", 0)
	x := b.batch()
	good, bad, behind := b.propose("good", 0), b.propose("bad", 0), b.propose("behind", 0)
	x.applied()
	b.want(first, nil)
	x = b.batch()
	if x.names() != "goodbadbehind" {
		t.Fatal(x.names())
	}
	x.answer(nil, errRefused)
	b.paused(1)
	if x = b.batch(); len(x.commands)+len(x.pushes) > 0 || x.Number != 2 {
		t.Fatalf("%q %+v, want an empty batch 2", x.names(), x.Batch)
	}
	x.applied()

	if x = b.batch(); x.names() != "good" || x.Number != 3 {
		t.Fatalf("%q %+v", x.names(), x.Batch)
	}
	x.applied()
	b.want(good, nil)
	b.batch().answer(nil, errRefused)
	b.paused(1)
	b.batch().applied()
	if got := b.want(bad, command.ErrNotAccepted); !errors.Is(got.err, proposer.ErrBatchRefused) ||
		!strings.Contains(got.err.Error(), "command 200") {
		t.Error(got.err)
	}
	if x = b.batch(); x.names() != "behind" || x.Number != 5 {
		t.Fatalf("%q %+v", x.names(), x.Batch)
	}
	x.applied()
	b.want(behind, nil)
}

// A leader of before may have taken what the one of now refuses: the answer is what became of it.
func TestARefusedBatchThatIsInTheLogAlready(t *testing.T) {
	t.Parallel()
	b := prepareWith(t, 0, proposer.Config{})
	<-b.Confirmed()
	call := b.propose("a", 0)
	b.batch().answer(nil, errFake)
	b.paused(1)
	b.batch().answer(nil, errRefused)
	b.paused(1)
	x := b.batch()
	if len(x.commands) > 0 || x.Number != 1 {
		t.Fatalf("%q %+v", x.names(), x.Batch)
	}
	x.answer(&raftfsm.Outcome{Results: []command.Result{{Code: command.Accepted, Count: 7}}}, nil)
	if got := b.want(call, nil); got.result.Count != 7 {
		t.Errorf("%+v", got)
	}
}
