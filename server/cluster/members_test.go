package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/server/cluster/identity"
)

func TestJoinThroughAFollower(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	d := newNode(t).join(b)
	for _, id := range []string{b.id, c.id, d.id} {
		if got := a.admitted(); got != id {
			t.Errorf("%s, not %s", got, id)
		}
	}
	b.journal.await(t, 1, "level=INFO", "node joined", d.id)
	connected(t, a, b, c, d)
}

// admitted returns the next node that was added; those that got their vote meanwhile are
// passed over.
func (n *node) admitted() string {
	n.t.Helper()
	for {
		if id, ok := strings.CutPrefix(get(n.t, n.raft.added, "an addition"), "nonvoter "); ok {
			return id
		}
	}
}

func TestAdmissionTwiceIsOne(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	d := newNode(t)
	for range 2 {
		peers, err := b.admission.admit(t.Context(), identity.Peer{ID: d.id, Address: d.way.address()})
		if err != nil || len(peers) != 4 {
			t.Error(peers, err)
		}
	}
	for _, id := range []string{b.id, c.id, d.id} {
		if got := a.admitted(); got != id {
			t.Errorf("%s, not %s", got, id)
		}
	}
	for len(a.raft.added) > 0 {
		if got := <-a.raft.added; strings.HasPrefix(got, "nonvoter ") {
			t.Error("it was added again:", got)
		}
	}
}

// A node that lost its data comes back under a new id: the one that it was is removed,
// once it is known to be gone, and before the new one has a vote.
func TestANodeInPlaceOfOneThatIsGone(t *testing.T) {
	t.Parallel()
	a, b, c := threeVoters(t)
	again := newNode(t)
	p := identity.Peer{ID: again.id, Address: c.way.address()}
	for _, n := range []*node{a, b} {
		if _, err := n.admission.admit(t.Context(), p); err == nil ||
			!strings.Contains(err.Error(), "node "+c.id+" is up at") {
			t.Error(err)
		}
	}
	if _, err := a.admission.admit(t.Context(), identity.Peer{ID: again.id, Address: a.way.address()}); err == nil ||
		!strings.Contains(err.Error(), "is up at") {
		t.Error("in place of the leader:", err)
	}
	if len(a.raft.added) != 0 || a.table.address(again.id) != "" {
		t.Fatal("it is a member")
	}
	c.Close()
	eventually(t, "it is down", func() bool { return a.Roster.connTo(c.id) == nil })
	for range 2 { // the answer may be lost
		if _, err := b.admission.admit(t.Context(), p); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{"nonvoter " + again.id, "removed " + c.id} {
		if got := get(t, a.raft.added, want); got != want {
			t.Error(got, "and not", want)
		}
	}
	if len(a.raft.added) != 0 {
		t.Error("and then", <-a.raft.added)
	}
	a.journal.await(t, 1, "level=INFO", "node removed", c.id, again.id)
	for _, n := range []*node{a, b} { // should it come back after all, it is told
		eventually(t, "it is noted as removed", func() bool { return n.table.isRemoved(c.id) })
	}
	if len(a.Roster.Members()) != 3 {
		t.Errorf("%+v", a.Roster.Members())
	}
}

// Nobody dials an id at an address where another node is now.
func TestReplacedIsNotDialed(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	for _, n := range []*node{a, b, c} {
		for _, o := range []*node{a, b, c} {
			if n.Roster.replaced(o.id) {
				t.Error(o.id, "is replaced")
			}
		}
		n.table.learn(identity.Peer{ID: "000000000000000c", Address: n.way.address(), Version: removed})
		if n.Roster.replaced(n.id) {
			t.Error("by a node that was removed")
		}
		n.table.learn(identity.Peer{ID: other, Address: b.way.address()})
		if !n.Roster.replaced(other) || n.Roster.replaced(b.id) && n != b {
			t.Error(n.Roster.replaced(other), n.Roster.replaced(b.id))
		}
	}
}

func TestAdmissionWaitsForALeader(t *testing.T) {
	t.Parallel()
	a, b, _ := three(t)
	b.lead("")
	b.journal.await(t, 1, "no leader is known")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := identity.Peer{ID: other, Address: "127.0.0.1:1"}
	if _, err := b.admission.admit(ctx, p); err == nil ||
		!strings.Contains(err.Error(), "no leader accepted the node in time") ||
		!strings.Contains(err.Error(), "majority") {
		t.Error(err)
	}
	if _, err := b.Forwarder.ReadIndex(t.Context()); err == nil {
		t.Error("there is a leader")
	}
	admitted := make(chan error, 1)
	go func() { // ended by the leader
		_, err := b.admission.admit(t.Context(), p)
		admitted <- err
	}()
	a.raft.mu.Lock()
	a.raft.addErr = raft.ErrLeadershipLost // is tried again
	a.raft.mu.Unlock()
	b.lead(a.id)
	select {
	case err := <-admitted:
		t.Error("admitted too early", err)
	case <-time.After(2 * admitAgain): // nothing signals what does not happen
	}
	a.raft.mu.Lock()
	a.raft.addErr = nil
	a.raft.mu.Unlock()
	if err := get(t, admitted, "the admission"); err != nil {
		t.Error(err)
	}
	if a.table.address(other) == "" || b.table.address(other) == "" {
		t.Error("its address is not known")
	}
}

func TestFollowerAdmitsNobody(t *testing.T) {
	t.Parallel()
	a, b, c := threeVoters(t)
	c.lead(b.id) // wrong
	c.journal.await(t, 1, "node leads", b.id)
	ctx, cancel := context.WithTimeout(t.Context(), admitAgain/2)
	defer cancel()
	if _, err := c.admission.admit(ctx, identity.Peer{ID: other, Address: "127.0.0.1:1"}); err == nil {
		t.Error("a follower admitted a node")
	}
	if len(b.raft.added) != 0 || len(a.raft.added) != 0 {
		t.Error("it was added")
	}
}

// A vote is for a member that is up and has caught up, at two looks in a row.
func TestPromotion(t *testing.T) {
	t.Parallel()
	a := newNode(t)
	a.clock = clock.NewFake(time.Now()) // stands, so that nobody else looks
	a.found()
	b := newNode(t)
	token, _ := a.cfg.Tokens.Issue()
	_, peers, err := identity.Join(t.Context(), b.dir, a.listens, token, b.way.address())
	if err == nil {
		err = WritePeers(b.dir, peers)
	}
	if err != nil {
		t.Fatal(err)
	}
	get(t, a.raft.added, "the member")
	checkMembers := func(times int, when string) {
		t.Helper()
		for range times {
			a.upkeep.checkMembers()
		}
		if len(a.raft.added) > 0 {
			t.Fatal(when, <-a.raft.added)
		}
	}
	const far = 5 * lagWithin
	a.applies(far)
	checkMembers(3, "it is not up:")
	b.open()
	a.journal.await(t, 1, "peer connected", b.id)
	b.applies(far-lagWithin-1, a)
	checkMembers(3, "it lags:")
	b.applies(far-lagWithin, a)
	checkMembers(1, "it was not near before:")
	b.applies(1, a)
	checkMembers(1, "it lags again:")
	b.applies(far, a)
	checkMembers(1, "it was not near before:")
	a.lead("")
	get(t, a.changed, "the change")
	checkMembers(3, "this node does not lead:")
	a.lead(a.id)
	get(t, a.changed, "the change")

	checkMembers(1, "it was not near before:")
	a.first.Store(far + 2)
	checkMembers(3, "it is sent the data file first:")
	a.first.Store(far + 1)
	checkMembers(1, "it was not near before:")
	a.upkeep.checkMembers()
	if got := get(t, a.raft.added, "the vote"); got != "voter "+b.id {
		t.Error(got)
	}
	a.journal.await(t, 1, "level=INFO", "node promoted", b.id)
	checkMembers(3, "it has a vote:")
}

func TestUpToDate(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for name, c := range map[string]struct {
		p    peer
		want bool
	}{
		"up, just heard, equal": {peer{conn: &peerConn{}, heard: now, applied: 5000}, true},
		"ahead":                 {peer{conn: &peerConn{}, heard: now, applied: 6000}, true},
		"as far behind as it may be": {
			peer{conn: &peerConn{}, heard: now.Add(-heardWithin), applied: 5000 - lagWithin}, true,
		},
		"too far behind": {peer{conn: &peerConn{}, heard: now, applied: 5000 - lagWithin - 1}, false},
		"not up":         {peer{heard: now, applied: 5000}, false},
		"heard too long ago": {
			peer{conn: &peerConn{}, heard: now.Add(-heardWithin - 1), applied: 5000}, false,
		},
		"up, and not a word of it said": {peer{conn: &peerConn{}}, false},
	} {
		if got := c.p.upToDate(5000, now); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestMembers(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	b.applies(77)
	var m []Member
	eventually(t, "all is measured", func() bool {
		m = a.Roster.Members()
		return len(m) == 3 && !slices.ContainsFunc(m, func(m Member) bool {
			return !m.Self && (!m.Up || m.RoundTrip <= 0 || m.LastHeard.IsZero()) || m.ID == b.id && m.Applied != 77
		})
	})
	if !slices.IsSortedFunc(m, func(a, b Member) int { return strings.Compare(a.ID, b.ID) }) {
		t.Error("not sorted")
	}
	for _, m := range m {
		n := map[string]*node{a.id: a, b.id: b, c.id: c}[m.ID]
		if m.Address != n.way.address() || m.Self != (n == a) || m.Leader != (n == a) || m.RoundTrip > patience {
			t.Errorf("%+v", m)
		}
	}
	b.Close()
	eventually(t, "it is down", func() bool {
		m := a.Roster.Members()
		return slices.ContainsFunc(m, func(m Member) bool { return m.ID == b.id && !m.Up && !m.LastHeard.IsZero() })
	})
	// A node that has not heard from raft yet shows those of whom it knows.
	m = c.Roster.Members()
	if len(m) != 3 || slices.ContainsFunc(m, func(m Member) bool { return m.Voter }) {
		t.Errorf("%+v", m)
	}
}

// The clock of a node is known from the first moment of a connection, and what it says is of a
// moment between the two that are told.
func TestClocksAreMeasuredOnTheLinks(t *testing.T) {
	t.Parallel()
	a := found(t)
	b := newNode(t)
	skewed := &clock.Skewed{}
	skewed.Set(365 * 24 * time.Hour)
	b.clock = skewed
	b.join(a)
	for range 5 {
		before := time.Now()
		m := get(t, a.clocks, "a measurement")
		after := time.Now()
		ago := a.clock.Mono() - m.sent
		if m.node != b.id || m.sent > m.received || m.received-m.sent > patience {
			t.Errorf("%+v", m)
		}
		real := m.wall.Add(-365 * 24 * time.Hour)
		if real.Before(before.Add(-ago-time.Second)) || real.After(after.Add(time.Second)) {
			t.Errorf("the clock that is a year ahead was said to be at %s, at %s", m.wall, after)
		}
		m = get(t, b.clocks, "a measurement")
		if d := time.Since(m.wall); m.node != a.id || d.Abs() > patience {
			t.Errorf("%+v: %s ago", m, d)
		}
	}
}

// Who joins with a worker's token, at a node that does not lead, stays without a vote,
// however near it is; it cannot lead, and can leave.
func TestAWorkerNeverHasAVote(t *testing.T) {
	t.Parallel()
	a, b, c := three(t)
	for range 4 { // two members, and two votes
		get(t, a.raft.added, "a change of the members")
	}
	d := newNode(t)
	token, _ := b.cfg.Tokens.IssueWorker()
	id, peers, err := identity.Join(t.Context(), d.dir, b.listens, token, d.way.address())
	if err == nil {
		err = WritePeers(d.dir, peers)
	}
	if err != nil || !id.Worker {
		t.Fatal(id, err)
	}
	if got := get(t, a.raft.added, "the worker"); got != "nonvoter "+d.id {
		t.Error(got)
	}
	d.open()
	connected(t, a, b, c, d)
	d.lead(a.id)
	get(t, d.changed, "who leads")
	d.applies(20, a)
	for range 5 {
		a.upkeep.checkMembers()
	}
	if len(a.raft.added) > 0 {
		t.Fatal("it was given something:", <-a.raft.added)
	}
	i := slices.IndexFunc(a.Roster.Members(), func(m Member) bool { return m.ID == d.id })
	if m := a.Roster.Members()[i]; m.Voter || !m.Worker || !m.Up {
		t.Errorf("%+v", m)
	}
	if _, err := b.Membership.Transfer(t.Context(), d.id); err == nil ||
		!strings.Contains(err.Error(), "has no vote, so it cannot lead") {
		t.Error(err)
	}
	// Another node got no answer, and has another token now: what that one says counts.
	e := newNode(t)
	for _, worker := range []bool{true, false, true} {
		if _, err := b.admission.admit(t.Context(),
			identity.Peer{ID: e.id, Address: e.way.address(), Worker: worker}); err != nil {
			t.Error(err)
		}
		i = slices.IndexFunc(a.Roster.Members(), func(m Member) bool { return m.ID == e.id })
		if m := a.Roster.Members()[i]; m.Worker != worker {
			t.Errorf("worker: %v, not %v", m.Worker, worker)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if err := d.Membership.Remove(ctx, Removal{}); err != nil {
		t.Error(err)
	}
	get(t, d.Removed(), "word to the worker that left")
}

// Every node knows what people call the others.
func TestNamesOfMembers(t *testing.T) {
	t.Parallel()
	a, b := found(t), newNode(t)
	b.join(a)
	connected(t, a, b)
	for _, at := range []*node{a, b} {
		eventually(t, "each member has its name", func() bool {
			return !slices.ContainsFunc(at.Roster.Members(), func(m Member) bool { return m.Name != "name-of-"+m.ID })
		})
	}
}
