package raftfsm

import (
	"errors"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/transport"
)

// These tests stall one node's syncs under real raft, and check that nothing counts which its disk lacks.
// cluster_test/faults runs them with deliberate bugs.

// stall is a node whose syncs wait.
type stall struct {
	*host
	t      *testing.T
	leader *host
	synced uint64          // its last entry before
	end    func(err error) // the result of all syncs from then on; only the first call counts
}

func (n *lan) stallLeader() *stall {
	n.t.Helper()
	l := n.commit(0)
	return l.stall(l)
}

func (n *lan) stallFollower() *stall {
	n.t.Helper()
	l := n.commit(0)
	follower, _ := n.others(l)
	n.until("it has applied all", func() bool { return follower.group.FSM.Applied() >= l.group.FSM.Applied() })
	return follower.stall(l)
}

func (h *host) stall(leader *host) *stall {
	over := make(chan struct{})
	var result error
	var once sync.Once
	s := &stall{host: h, t: h.lan.t, leader: leader, synced: h.group.Raft.LastIndex(), end: func(err error) {
		once.Do(func() {
			result = err
			close(over)
		})
	}}
	s.t.Cleanup(func() { s.end(nil) })
	h.disk.Syncs(func() error {
		<-over
		return result
	})
	return s
}

// propose appends an entry, and waits until it has reached these followers.
func (s *stall) propose(followers ...*host) raft.ApplyFuture {
	s.t.Helper()
	index := s.leader.group.Raft.LastIndex() + 1
	future := s.leader.group.Raft.Apply(entryOf(0), patience)
	for _, f := range followers {
		s.lan.until("a follower has the entry", func() bool { return f.group.Raft.LastIndex() >= index })
	}
	return future
}

// staysBehindSync watches an index for some time.
func (s *stall) staysBehindSync(span time.Duration, what string, index func() uint64) {
	s.t.Helper()
	end := time.Now().Add(span)
	s.lan.until("the time is over", func() bool {
		if now := index(); now > s.synced {
			s.t.Fatalf("entry %d is %s, and the node has synced only %d", now, what, s.synced)
		}
		return time.Now().After(end)
	})
}

func (s *stall) commitsNothing(span time.Duration) {
	s.t.Helper()
	s.staysBehindSync(span, "committed", s.leader.group.Raft.CommitIndex)
}

// answersArrive is time enough for a wrong commit to show.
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
	entry := s.propose(n.others(s.host))

	s.commitsNothing(3 * leaderLease)
	if err := s.group.Raft.VerifyLeader().Error(); err != nil || s.group.Raft.CurrentTerm() != term {
		t.Error("the leader has lost its lease:", err)
	}
	if s.group.Latency().Pending < 2*leaderLease {
		t.Error("the leader does not know that its disk stalls")
	}

	s.end(nil)
	if err := entry.Error(); err != nil {
		t.Error(err)
	}
	n.caughtUp()
}

// Its successor would commit them, with the jobs that they reserve for the stalled node.
func TestAStalledLeaderSendsNoFurtherEntries(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	a, b := n.others(s.host)
	s.propose(a, b)
	n.until("the write stalls", func() bool { return s.group.Latency().Pending >= disk.SlowSync })

	late := s.propose()
	s.commitsNothing(answersArrive)
	if last := max(a.group.Raft.LastIndex(), b.group.Raft.LastIndex()); last != s.synced+1 {
		t.Errorf("the followers have %d entries of the stall", last-s.synced)
	}
	s.end(nil)
	if err := late.Error(); err != nil {
		t.Error(err)
	}
}

func TestNothingIsCommittedAfterTheLeadersWriteHasFailed(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	entry := s.propose(n.others(s.host))
	s.commitsNothing(answersArrive)

	s.end(syscall.EIO)
	if entry.Error() == nil || !errors.Is(s.group.Err(), ErrDisk) {
		t.Error("an entry was answered:", s.group.Err())
	}
	s.commitsNothing(0)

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
			entry := s.propose(followers...)

			s.separate(true)
			n.commit(0, s.host)
			if entry.Error() == nil {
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

// After quick syncs a transfer has half a second, and raft would spend that waiting for the leader's own write.
func TestATransferBeginsAfterTheLeadersWrite(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallLeader()
	next, _ := n.others(s.host)
	s.propose(next)

	transfer := make(chan error, 1)
	go func() { transfer <- s.group.Transfer(string(next.id)) }() // ended by raft's answer
	s.commitsNothing(2 * electionTimeout)

	s.end(nil)
	if err := <-transfer; err != nil {
		t.Error(err)
	}
	n.caughtUp()
}

func TestACommitWaitsForAFollowersSync(t *testing.T) {
	t.Parallel()
	for name, result := range map[string]error{"it returns": nil, "it fails": syscall.EIO} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newLAN(t, 0, 0)
			s := n.stallFollower()
			third := n.nodes[slices.IndexFunc(n.nodes, func(h *host) bool { return h != s.host && h != s.leader })]
			third.separate(true)
			entry := s.propose(s.host)
			s.commitsNothing(answersArrive)

			if s.end(result); result != nil {
				<-s.group.Failed()
				s.commitsNothing(answersArrive)
				third.separate(false)
			}
			if err := entry.Error(); err != nil && result == nil {
				t.Error(err)
			}
		})
	}
}

// tellOfCommit plays the leader on a second connection. On the first, raft's own server reads nothing until the
// follower has answered.
func (s *stall) tellOfCommit(index uint64) {
	s.t.Helper()
	l := s.lan.wire("leader").transport()
	defer func() { _ = l.Close() }()
	term := s.leader.group.Raft.CurrentTerm()
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(s.leader.id), Addr: []byte(s.leader.id)}
	args := &raft.AppendEntriesRequest{
		RPCHeader: head, Term: term, PrevLogEntry: index, PrevLogTerm: term, LeaderCommitIndex: index,
	}
	var resp raft.AppendEntriesResponse
	if err := l.AppendEntries(raft.ServerID(s.id), s.id, args, &resp); err != nil || !resp.Success {
		s.t.Fatal("the follower does not hear of the commit:", err)
	}
}

// The others commit without it. A data file that has passed its log would not start again.
func TestAFollowerAppliesOnlyWhatItHasSynced(t *testing.T) {
	t.Parallel()
	for name, result := range map[string]error{"the sync returns": nil, "the sync fails": syscall.EIO} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newLAN(t, 0, 0)
			s := n.stallFollower()
			if err := s.propose(s.host).Error(); err != nil {
				t.Fatal(err)
			}
			s.tellOfCommit(s.synced + 1)
			s.staysBehindSync(answersArrive, "applied", s.group.FSM.Applied)

			if s.end(result); result != nil {
				<-s.group.Failed()
				s.staysBehindSync(answersArrive, "applied", s.group.FSM.Applied)
				s.anew()
			}
			n.caughtUp()
		})
	}
}

// If the file were compared with the disk alone, it would replace an entry that the node is about to acknowledge.
func TestADataFileWaitsForTheSyncOfTheLog(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallFollower()
	if err := s.propose(s.host).Error(); err != nil {
		t.Fatal(err)
	}

	term := s.group.log.Term()
	file, err := s.group.snaps.Create(raft.SnapshotVersionMax, s.synced+1, term, raft.Configuration{}, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Cancel() }()
	time.AfterFunc(answersArrive, func() { s.end(nil) })
	if _, err := file.Write([]byte{0}); !errors.Is(err, transport.ErrHere) {
		t.Error("the file is taken:", err)
	}
}

// A barrier reaches no state machine, but the next snapshot ends with it. A start would empty a shorter log.
func TestASnapshotWaitsForTheSyncOfABarrier(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallFollower()
	if err := s.leader.group.Raft.Barrier(patience).Error(); err != nil {
		t.Fatal(err)
	}
	n.until("it has the barrier", func() bool { return s.group.Raft.LastIndex() > s.synced })
	s.tellOfCommit(s.synced + 1)

	taken := make(chan error, 1)
	time.AfterFunc(answersArrive/3, func() { taken <- s.group.Snapshot() })
	s.staysBehindSync(answersArrive, "in a snapshot", s.group.snaps.end)
	s.end(nil)
	if err := <-taken; err != nil {
		t.Error(err)
	}
}

func TestANodeWhoseLogStallsAsksForNoVotes(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	s := n.stallFollower()
	s.propose(s.host)
	n.until("it is barred", func() bool { return errors.Is(s.group.barred(), errStalled) })
	s.end(nil)
	n.until("it may lead again", func() bool { return s.group.barred() == nil })
}

// A commit of the data file takes two syncs, during which no push is answered.
func TestADataFileIsCommittedLaterBesideOtherVoters(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		isReplicated bool
		sync, want   time.Duration
	}{
		{false, 3 * time.Millisecond, 100 * time.Millisecond},
		{true, 300 * time.Microsecond, 100 * time.Millisecond},
		{true, 3 * time.Millisecond, 600 * time.Millisecond},
		{true, 30 * time.Millisecond, time.Second},
		{true, 300 * time.Millisecond, 3 * time.Second},
	} {
		c := clock.NewFake(time.UnixMilli(1))
		f, err := openFile(filepath.Join(t.TempDir(), stateFile), c)
		if err != nil {
			t.Fatal(err)
		}
		f.isReplicated = func() bool { return x.isReplicated }
		f.syncTime = func() time.Duration { return x.sync }
		f.ApplyBatch([]*raft.Log{{Index: 1, Term: 1, Data: entryOf(0)}})

		waited := time.Duration(0)
		for ; f.committed.Load() == 0 && waited < time.Minute; waited += shortestDelay {
			c.Advance(shortestDelay)
		}
		if err := f.Close(); waited != x.want || err != nil {
			t.Errorf("%+v: it has waited for %s: %v", x, waited, err)
		}
	}
}

func TestOnlyTheNodeWithANewJobWaitsForItsCommit(t *testing.T) {
	t.Parallel()
	f, err := openFile(filepath.Join(t.TempDir(), stateFile), clock.NewFake(time.UnixMilli(1)))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	var waits func(node string) bool
	f.announce = func(_ uint64, awaits func(string) bool) { waits = awaits }
	apply := func(c command.Command) command.Result {
		b, err := c.Append(nil)
		if err != nil {
			t.Fatal(err)
		}
		l := &raft.Log{Index: f.Applied() + 1, Term: 1, Data: command.AppendEntry(nil, command.Entry{Commands: b})}
		return f.ApplyBatch([]*raft.Log{l})[0].(*Outcome).Leader[0]
	}

	definitions, hash := (&queue.Definitions{AutoCreate: true}).Encode()
	apply(command.Command{Op: command.Define, Definitions: definitions, Hash: hash})
	session := apply(command.Command{Op: command.OpenSession, Node: "a", Number: 1}).Session
	apply(command.Command{Op: command.Push, Queue: "q"})
	reserve := command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: 1}
	if apply(reserve); !waits("a") || waits("b") {
		t.Error("after a job for a:", waits("a"), waits("b"))
	}
	if apply(reserve); waits("a") {
		t.Error("it waits without a job")
	}
}

// Entries that wait for a slow disk must not keep raft from committing an earlier one.
func TestASyncedEntryIsCommittedWhileTheNextWriteStalls(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	first := n.stallLeader()
	entry := first.propose(n.others(first.host))
	n.until("the write stalls", func() bool { return first.group.Latency().Pending >= disk.SlowSync })

	second := first.stall(first.host)
	later := second.propose()
	n.until("raft has it", func() bool { return first.group.Raft.LastIndex() > second.synced })
	first.end(nil)
	n.until("the first is committed", func() bool { return first.group.Raft.CommitIndex() == second.synced })

	second.end(nil)
	if err := errors.Join(entry.Error(), later.Error()); err != nil {
		t.Error(err)
	}
}
