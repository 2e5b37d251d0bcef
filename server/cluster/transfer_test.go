package cluster

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
)

// Leadership goes to the node that is named, or to the one that has applied most, asked
// of a follower too; a node that cannot lead is declined, and nothing was begun.
func TestTransferToANodeThatCanLead(t *testing.T) {
	t.Parallel()
	a, b, c := threeVoters(t)
	transfer := func(at *node, to, want string) {
		t.Helper()
		done := make(chan error, 1)
		go func() { // ended by the new leader
			got, err := at.Membership.Transfer(t.Context(), to)
			if err == nil && got != want {
				err = errors.New("node " + got + " leads")
			}
			done <- err
		}()
		if got := get(t, a.raft.added, "the hand-over"); got != "leader "+want {
			t.Errorf("%s, not to %s", got, want)
		}
		for _, n := range []*node{a, b, c} {
			n.lead(want)
		}
		if err := get(t, done, "the answer"); err != nil {
			t.Error(err)
		}
		for _, n := range []*node{a, b, c} {
			n.lead(a.id)
			eventually(t, "the first leads again", func() bool { return n.Roster.leaderNow() == a.id })
		}
	}
	transfer(a, "", c.id)
	transfer(b, "", c.id)
	transfer(c, b.id, b.id)
	for _, at := range []*node{a, b} {
		if _, err := at.Membership.Transfer(t.Context(), other); !errors.Is(err, ErrDeclined) ||
			!strings.Contains(err.Error(), "not a member") {
			t.Error(err)
		}
	}
	if got, err := b.Membership.Transfer(t.Context(), a.id); got != a.id || err != nil {
		t.Error("who leads cannot stay:", got, err)
	}
	c.Close()
	eventually(t, "it is down", func() bool { return a.Roster.connTo(c.id) == nil })
	if _, err := b.Membership.Transfer(t.Context(), c.id); !errors.Is(err, ErrDeclined) ||
		!strings.Contains(err.Error(), "down or lags") {
		t.Error(err)
	}
	if len(a.raft.added) > 0 {
		t.Error("something was begun:", <-a.raft.added)
	}
}

// A leader whose disk has little space has one lead that has more, though another one has
// applied more, and leads on while there is none.
func TestALeaderWithLittleRoomHandsOver(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	connected(t, a, b, c)
	for range 4 { // two members, and two votes
		get(t, a.raft.added, "a change of the members")
	}
	knows := func(lowSpace bool, of ...*node) {
		t.Helper()
		for _, n := range of {
			n.little.Store(lowSpace)
			eventually(t, "it is known how much room there is", func() bool {
				a.mu.Lock()
				defer a.mu.Unlock()
				return a.Roster.peers[n.id].lowSpace == lowSpace
			})
		}
	}
	knows(true, b, c)
	c.applies(20, a)
	a.little.Store(true)
	a.upkeep.checkMembers()
	if len(a.raft.added) > 0 {
		t.Fatal("no node has room:", <-a.raft.added)
	}
	knows(false, b)
	if got := get(t, a.raft.added, "the hand-over"); got != "leader "+b.id {
		t.Error(got)
	}
	a.journal.await(t, 1, "level=WARN", "handing leadership to another node", b.id)
}

// A member that did not take leadership over is asked again when it has applied what came since,
// and not before: raft may still wait for it.
func TestAMemberThatDidNotTakeOverIsLeftAloneUntilItFollows(t *testing.T) {
	t.Parallel()
	a, b, c := threeVoters(t)
	fails := func(last uint64) {
		a.raft.mu.Lock()
		defer a.raft.mu.Unlock()
		a.raft.keepErr, a.raft.last = errors.New("leadership transfer timeout"), last
	}
	asked := func(node, want string) {
		t.Helper()
		err := a.Membership.transferHere(node)
		if err == nil || errors.Is(err, ErrDeclined) { // whoever tries again goes on trying
			t.Error(err)
		}
		got := ""
		if len(a.raft.added) > 0 {
			got = <-a.raft.added
		}
		if got != want {
			t.Errorf("%q was asked, not %q: %v", got, want, err)
		}
	}

	fails(25)
	asked("", "leader "+c.id)
	asked(c.id, "")
	asked("", "leader "+b.id)
	asked("", "")
	c.applies(25, a) // which it may have been sent before
	asked("", "")
	c.applies(26, a)
	fails(30)
	asked("", "leader "+c.id)
	asked("", "")
}

// A leader that stops lets raft choose if HandOver has no successor. raft could then choose a member for which it still
// waits, so one that has missed its transfer counts as a successor, although it is not asked.
func TestHandOverAfterAMissedTransferLeavesRaftNoChoice(t *testing.T) {
	t.Parallel()
	timeout := errors.New("leadership transfer timeout")
	r := &fakeRaft{added: make(chan string, 1), keepErr: timeout, last: 25}
	b, c := &peer{id: "b", applied: 10}, &peer{id: "c", applied: 20}
	m := leaderOf(r, b, c)
	handOver := func(wantAsked string) error {
		t.Helper()
		hasSuccessor, err := m.HandOver()
		asked := ""
		if len(r.added) > 0 {
			asked = strings.TrimPrefix(<-r.added, "leader ")
		}
		if !hasSuccessor || asked != wantAsked {
			t.Fatalf("has a successor: %t; asked %q, want %q: %v", hasSuccessor, asked, wantAsked, err)
		}
		return err
	}

	for _, next := range []string{c.id, b.id} {
		if err := handOver(next); !errors.Is(err, timeout) {
			t.Error(err)
		}
	}

	r.keepErr = nil
	c.applied = r.last // which it may have been sent before
	if err := handOver(""); err == nil || !strings.Contains(err.Error(), "did not take over") {
		t.Error(err)
	}

	c.applied++
	if err := handOver(c.id); err != nil {
		t.Error(err)
	}

	b.conn, c.conn = nil, nil
	if hasSuccessor, err := m.HandOver(); hasSuccessor || err != nil {
		t.Error("raft may choose when all are down:", hasSuccessor, err)
	}
}

// leaderOf returns the Membership of a leader whose peers vote and are up. Nothing runs beside the test, and no time
// passes.
func leaderOf(r *fakeRaft, peers ...*peer) *Membership {
	n := &thisNode{self: "leader", clock: clock.NewFake(time.Unix(1, 0)), serving: make(chan struct{})}
	close(n.serving)
	services := &Services{Raft: r, Group: &fakeGroup{raft: r}, Applied: r.LastIndex}
	roster := &Roster{thisNode: n, services: services, peers: map[string]*peer{}}

	r.servers = []raft.Server{{ID: raft.ServerID(n.self)}}
	for _, p := range peers {
		p.conn, p.heard = &peerConn{}, n.clock.Now()
		roster.peers[p.id] = p
		r.servers = append(r.servers, raft.Server{ID: raft.ServerID(p.id)})
	}
	return &Membership{thisNode: n, services: services, roster: roster}
}

// threeVoters are led by a, and c has applied more than b.
func threeVoters(t *testing.T) (a, b, c *node) {
	t.Helper()
	a, b, c = three(t)
	connected(t, a, b, c)
	for range 4 { // two members, and two votes
		get(t, a.raft.added, "a change of the members")
	}
	b.applies(10, a)
	c.applies(20, a)
	return a, b, c
}
