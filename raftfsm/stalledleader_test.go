package raftfsm

import (
	"testing"
	"time"

	"pogod/raftfsm/disk"
)

// A leader whose write stalls withholds the entries behind it, and nothing else.

func TestAStalledLeaderAnnouncesEarlierCommits(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	n.caughtUp() // a follower that stalls in an earlier entry would get no further one
	l := n.leader()
	a, b := n.others(l)
	ofA, ofB := a.stall(l), b.stall(l)
	entry := ofA.propose(a, b)
	index := l.group.Raft.LastIndex()
	_ = l.group.log.Drain()

	s := l.stall(l)
	s.propose()
	n.until("the write is slow", func() bool { return l.group.log.Pending.Age() >= disk.SlowSync })
	s.propose()
	time.Sleep(30 * time.Millisecond) // its senders wait by then

	ofA.end(nil)
	ofB.end(nil)
	if err := entry.Error(); err != nil {
		t.Fatal(err)
	}
	n.until("both apply it", func() bool { return min(a.group.FSM.Applied(), b.group.FSM.Applied()) >= index })
	s.end(nil)
	n.caughtUp()
}

func TestAStalledLeaderSendsCommittedEntries(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	l := n.commit(0)
	a, b := n.others(l)
	a.separate(true)
	for range 5 {
		n.commit(0, a)
	}

	s := l.stall(l)
	s.propose(b)
	n.until("the write is slow", func() bool { return l.group.log.Pending.Age() >= disk.SlowSync })
	s.propose()

	a.separate(false)
	n.until("it catches up", func() bool { return a.group.FSM.Applied() >= s.synced })
	s.end(nil)
	n.caughtUp()
}
