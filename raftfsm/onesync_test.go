package raftfsm

import (
	"errors"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// These tests stall the leader's sync under real raft. Each lets entries reach the followers' disks, and checks that
// nothing is committed that the leader's disk lacks. cluster_test/controls runs them with deliberate bugs.

// stall is a leader whose syncs wait.
type stall struct {
	*host
	t      *testing.T
	synced uint64          // its last entry before
	end    func(err error) // the result of all syncs from then on; only the first call counts
}

// stallLeader begins a stall once the members have all that was committed.
func (n *lan) stallLeader(not ...*host) *stall {
	n.t.Helper()
	l := n.commit(0, not...)
	over := make(chan struct{})
	var result error
	var once sync.Once
	s := &stall{host: l, t: n.t, synced: l.group.Raft.LastIndex(), end: func(err error) {
		once.Do(func() {
			result = err
			close(over)
		})
	}}
	n.t.Cleanup(func() { s.end(nil) })
	l.disk.Syncs(func() error {
		<-over
		return result
	})
	return s
}

// propose appends an entry, and waits until these followers have synced it.
func (s *stall) propose(followers ...*host) raft.ApplyFuture {
	s.t.Helper()
	index := s.group.Raft.LastIndex() + 1
	future := s.group.Raft.Apply(entryOf(0), patience)
	for _, f := range followers {
		s.lan.until("a follower has the entry", func() bool { return f.group.Raft.LastIndex() >= index })
	}
	return future
}

// commitsNothing watches for as long as answers need to arrive on a busy machine.
func (s *stall) commitsNothing(span time.Duration) {
	s.t.Helper()
	end := time.Now().Add(span)
	s.lan.until("the time is over", func() bool {
		if committed := s.group.Raft.CommitIndex(); committed > s.synced {
			s.t.Fatalf("the leader has committed entry %d, and has synced only %d", committed, s.synced)
		}
		return time.Now().After(end)
	})
}

const answersArrive = 300 * time.Millisecond

// caughtUp waits until all nodes have applied a new entry, and compares their states.
func (n *lan) caughtUp() {
	n.t.Helper()
	l := n.commit(0)
	want, at, err := l.group.FSM.Hash()
	for _, h := range n.nodes {
		n.until("it has applied all", func() bool { return h.group.FSM.Applied() >= at })
		if got, _, _ := h.group.FSM.Hash(); got != want || err != nil || h.group.Err() != nil {
			n.t.Error("a node has another state:", err, h.group.Err())
		}
	}
}

func TestACommitWaitsForTheLeadersSync(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	term := s.group.Raft.CurrentTerm()
	first, second := s.propose(n.others(s.host)), s.propose(n.others(s.host))

	s.commitsNothing(3 * leaderLease)
	if err := s.group.Raft.VerifyLeader().Error(); err != nil || s.group.Raft.CurrentTerm() != term {
		t.Error("the leader has lost its lease:", err)
	}
	if s.group.Latency().Pending < 2*leaderLease {
		t.Error("the leader does not know that its disk stalls")
	}

	s.end(nil)
	if err := errors.Join(first.Error(), second.Error()); err != nil {
		t.Error(err)
	}
	n.caughtUp()
}

func TestNothingIsCommittedAfterTheLeadersWriteHasFailed(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	first, second := s.propose(n.others(s.host)), s.propose(n.others(s.host))
	s.commitsNothing(answersArrive)

	s.end(syscall.EIO)
	if first.Error() == nil || second.Error() == nil || !errors.Is(s.group.Err(), ErrDisk) {
		t.Error("an entry was answered:", s.group.Err())
	}
	s.commitsNothing(0)

	// The followers have an entry that the old leader had only in memory.
	n.commit(0, s.host)
	s.anew()
	n.caughtUp()
}

func TestRemovingTheOtherVoterWaitsForTheLeadersSync(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	l := n.commit(0)
	gone, other := n.others(l)
	if err := l.group.Raft.DemoteVoter(raft.ServerID(gone.id), 0, 0).Error(); err != nil {
		t.Fatal(err)
	}

	s := n.stallLeader()
	entry := s.propose(other)
	removed := make(chan error, 1)
	go func() { removed <- s.group.Raft.DemoteVoter(raft.ServerID(other.id), 0, 0).Error() }()
	s.commitsNothing(answersArrive)

	s.end(nil)
	if err := errors.Join(entry.Error(), <-removed); err != nil {
		t.Error(err)
	}
}

func TestTheOnlyVoterWaitsForItsSync(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	l := n.commit(0)
	a, b := n.others(l)
	for _, h := range []*host{a, b} {
		if err := l.group.Raft.DemoteVoter(raft.ServerID(h.id), 0, 0).Error(); err != nil {
			t.Fatal(err)
		}
	}

	s := n.stallLeader()
	entry := s.propose()
	s.commitsNothing(answersArrive)
	s.end(nil)
	if err := entry.Error(); err != nil {
		t.Error(err)
	}
}

func TestADeposedLeaderTakesNothingBeforeItsSync(t *testing.T) {
	t.Parallel()
	for name, isSent := range map[string]bool{"its entries stay": true, "its entries are replaced": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newLAN(t, 0, 0)
			s := n.stallLeader()
			term := s.group.Raft.CurrentTerm()
			var followers []*host
			if a, b := n.others(s.host); isSent {
				followers = []*host{a, b}
			} else {
				s.separate(true)
			}
			first, second := s.propose(followers...), s.propose(followers...)

			s.separate(true)
			n.commit(0, s.host)
			if first.Error() == nil || second.Error() == nil {
				t.Error("an entry was answered")
			}
			s.separate(false)
			s.commitsNothing(2 * leaderLease)
			if s.group.log.Term() != term {
				t.Error("it has left its term with entries that are not synced")
			}

			s.end(nil)
			n.caughtUp()
		})
	}
}

func TestATransferWaitsForTheLeadersSync(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	s.group.ExpectSyncs(time.Second, 0)
	next, _ := n.others(s.host)
	s.propose(next)

	transfer := s.group.Raft.LeadershipTransferToServer(raft.ServerID(next.id), next.id)
	s.commitsNothing(answersArrive)
	if s.group.Raft.State() != raft.Leader {
		t.Error("it has handed over before its sync")
	}

	s.end(nil)
	if err := transfer.Error(); err != nil {
		t.Error(err)
	}
	n.caughtUp()
}
