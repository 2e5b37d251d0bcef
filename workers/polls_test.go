package workers

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/internal/wake"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
)

// polled is a node whose queue q remote workers poll.
type polled struct {
	stepped
	t      *testing.T
	offers []uint64 // their leases
}

func newPolled(t *testing.T) *polled {
	t.Parallel()
	return &polled{stepped: newStepped(t), t: t}
}

func (n *polled) poll() *waitingPoll {
	p, err := n.addPoll([]string{"q"})
	if err != nil {
		n.t.Fatal(err)
	}
	return p
}

func (n *polled) round() (late int) { return n.stepped.round(proposer.Fresh, "offer/q", n.offers...) }

func (n *polled) reserve() (late int) {
	n.offers = append(n.offers, uint64(len(n.offers)+1))
	return n.round()
}

func TestTheNewestIdlePollIsServedFirst(t *testing.T) {
	n := newPolled(t)
	old, recent := n.poll(), n.poll()
	n.round()
	n.reserve()
	if wake.Closed(old.done) || recent.offer == nil {
		t.Errorf("the old poll has %v, and the recent one %v", old.offer, recent.offer)
	}
	if credits := n.credits(); len(credits) != 1 || credits[0].Free != 1 {
		t.Errorf("credits: %+v", credits)
	}
}

func TestNoPollStarvesDuringABacklog(t *testing.T) {
	n := newPolled(t)
	n.state.ready["q"] = 1
	first := n.poll()
	n.round()
	second := n.poll()
	n.reserve()
	if first.offer == nil || wake.Closed(second.done) {
		t.Errorf("the first poll has %v, and the second %v", first.offer, second.offer)
	}
}

func TestAPollEndsEmptyOnlyIfNoJobIsReadyAfterItsWait(t *testing.T) {
	n := newPolled(t)
	p := n.poll()
	n.matcher.beginRound()
	n.state.ready["q"] = 1 // a push, while that round reads the reservations
	n.endWait(p)
	n.matcher.match(nil, observation{}, n.clock.Now())
	n.round()
	if wake.Closed(p.done) {
		t.Fatal("it has ended although a job is ready")
	}

	n.state.ready["q"] = 0
	n.round()
	if !wake.Closed(p.done) || len(n.credits()) > 0 {
		t.Error("it still waits")
	}
}

func TestAnOfferGoesBackOnce(t *testing.T) {
	n := newPolled(t)
	if n.reserve() != 1 {
		t.Error("an offer without a poll stays")
	}

	gone := n.poll()
	n.reserve()
	n.cancelPoll(gone)
	if n.round() != 1 {
		t.Error("the offer of a cancelled poll stays")
	}

	n.poll()
	n.reserve()
	n.clock.Advance(ahead.OfferLasts - time.Millisecond)
	for i, want := range []int{0, 1, 0} {
		if late := n.round(); late != want {
			t.Errorf("round %d gives back %d, want %d", i, late, want)
		}
		n.clock.Advance(time.Millisecond)
	}

	if len(n.matcher.runners)+len(n.polls.lines) > 0 {
		t.Errorf("left: %v, %v", n.matcher.runners, n.polls.lines)
	}
}

func TestPollsAreLimited(t *testing.T) {
	n := newPolled(t)
	for _, c := range []struct{ lists, queues, most int }{
		{1, 64, maxPolls},
		{maxPolls, 4, maxPolls}, // each tenant has its own queues
		{maxPolls, 64, maxPolledNames / 64},
	} {
		for i := range c.most + 1 {
			queues := slices.Repeat([]string{fmt.Sprint(i % c.lists)}, c.queues)
			if _, err := n.addPoll(queues); errors.Is(err, errTooManyPolls) != (i == c.most) {
				t.Fatalf("poll %d of %+v: %v", i, c, err)
			}
		}
		n.Drain(t.Context())
	}
}
