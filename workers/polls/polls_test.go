package polls

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
)

// node drives a table for the queue q, as reconcile does.
type node struct {
	*Table
	t        *testing.T
	now      time.Time
	hasReady bool
	reserved []queue.Delivery
}

func newNode(t *testing.T) *node {
	t.Parallel()
	return &node{Table: New(), t: t, now: time.Unix(1000, 0)}
}

func (n *node) poll() *Poll {
	p, err := n.Add([]string{"q"})
	if err != nil {
		n.t.Fatal(err)
	}
	return p
}

func (n *node) round() (late int) {
	n.BeginRound(func([]string) bool { return n.hasReady })
	all, _ := n.Match(n.reserved, n.now)
	return len(all)
}

func (n *node) reserve() (late int) {
	n.reserved = append(n.reserved, queue.Delivery{Worker: "offer/q", Lease: uint64(len(n.reserved) + 1)})
	return n.round()
}

func TestTheNewestIdlePollIsServedFirst(t *testing.T) {
	n := newNode(t)
	old, recent := n.poll(), n.poll()
	n.round()
	n.reserve()
	if wake.Closed(old.Done) || recent.Offer == nil {
		t.Errorf("the old poll has %v, and the recent one %v", old.Offer, recent.Offer)
	}
	if credits := n.AppendCredits(nil); len(credits) != 1 || credits[0].Free != 1 {
		t.Errorf("credits: %+v", credits)
	}
}

func TestNoPollStarvesDuringABacklog(t *testing.T) {
	n := newNode(t)
	n.hasReady = true
	first := n.poll()
	n.round()
	second := n.poll()
	n.reserve()
	if first.Offer == nil || wake.Closed(second.Done) {
		t.Errorf("the first poll has %v, and the second %v", first.Offer, second.Offer)
	}
}

func TestAPollEndsEmptyOnlyIfNoJobIsReadyAfterItsWait(t *testing.T) {
	n := newNode(t)
	p := n.poll()
	n.BeginRound(func([]string) bool { return false })
	n.hasReady = true // a push, while that round reads the reservations
	n.EndWait(p)
	n.Match(nil, n.now)
	n.round()
	if wake.Closed(p.Done) {
		t.Fatal("it has ended although a job is ready")
	}

	n.hasReady = false
	n.round()
	if !wake.Closed(p.Done) || n.AppendCredits(nil) != nil {
		t.Error("it still waits")
	}
}

func TestAnOfferGoesBackOnce(t *testing.T) {
	n := newNode(t)
	if n.reserve() != 1 {
		t.Error("an offer without a poll stays")
	}

	gone := n.poll()
	n.reserve()
	n.Cancel(gone)
	if n.round() != 1 {
		t.Error("the offer of a cancelled poll stays")
	}

	n.poll()
	n.reserve()
	n.now = n.now.Add(OfferLasts - time.Millisecond)
	for i, want := range []int{0, 1, 0} {
		if late := n.round(); late != want {
			t.Errorf("round %d gives back %d, want %d", i, late, want)
		}
		n.now = n.now.Add(time.Millisecond)
	}

	n.reserved = nil
	n.round()
	if len(n.offers)+len(n.lines) > 0 {
		t.Errorf("left: %v, %v", n.offers, n.lines)
	}
}

func TestPollsAreLimited(t *testing.T) {
	n := newNode(t)
	for _, c := range []struct{ lists, queues, most int }{
		{1, 64, MaxPolls},
		{MaxPolls, 4, MaxPolls}, // each tenant has its own queues
		{MaxPolls, 64, MaxNames / 64},
	} {
		for i := range c.most + 1 {
			queues := slices.Repeat([]string{fmt.Sprint(i % c.lists)}, c.queues)
			if _, err := n.Add(queues); errors.Is(err, ErrTooMany) != (i == c.most) {
				t.Fatalf("poll %d of %+v: %v", i, c, err)
			}
		}
		n.EndAll()
	}
}
