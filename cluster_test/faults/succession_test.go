package faults_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
)

// trouble is what comes over the node that leads, under load. Its environment widens a race that normally lasts a few
// microseconds, or less than a follower's fsync. Without that, the controls do not find their bugs.
type trouble struct {
	env []string // of the nodes
	do  func(ctx context.Context, s *siege) error
}

// heartbeatInBetween stops the leader until another node leads, between its look at its role and
// what it does in that role. The successor's heartbeat comes first then.
var heartbeatInBetween = trouble{[]string{"POGOD_SEEDED_STALL=300ms"}, func(ctx context.Context, s *siege) error {
	l := s.compare.ledgers[s.leader()]
	before := l.stalls
	if err := s.watch(ctx, electedWithin, func() bool { return l.stalls > before }); err != nil {
		return err
	}
	return s.succeed(ctx, 150*time.Millisecond)
}}

// leftAlone stops the leader while its log is slow to read, so that it has entries that nobody
// else got. It wakes while its successor writes its first entry, which takes long, and which one
// of the others gets late.
var leftAlone = trouble{[]string{"POGOD_SEEDED_SECOND_READ=60ms"}, func(ctx context.Context, s *siege) error {
	old := s.leader()
	for i, d := range s.disks {
		if i != old {
			d.Strike(harness.DiskFault{Files: ".wal", Delay: 450 * time.Millisecond})
		}
	}
	slowReads(s.c.Nodes[old], 100, 200*time.Millisecond)
	harness.Pause(ctx, 100*time.Millisecond) // it looks every 20 ms

	err := s.succeed(ctx, 0)
	slowReads(s.c.Nodes[old], 0, 0)
	harness.Pause(ctx, 50*time.Millisecond) // the successor's first sync has begun
	for _, d := range s.disks {
		d.Heal()
	}
	return err
}}

// TestControlPlainHeartbeat takes nodes on which raft's own heartbeat handler changes term and
// role beside raft's main goroutine: the entry that a deposed leader is about to write is of its
// successor's term.
func TestControlPlainHeartbeat(t *testing.T) { heartbeatInBetween.makesDiffer(t, bugPlainHeartbeat) }

// TestControlEarlyCommit takes nodes that tell a follower of a commit before they have sent the
// entry: it applies what it was left alone with.
func TestControlEarlyCommit(t *testing.T) { leftAlone.makesDiffer(t, bugEarlyCommit) }

// TestLeadersThatSucceedEachOther has the same happen to nodes without a bug: they never differ.
// POGOD_SUCCESSIONS says how often.
func TestLeadersThatSucceedEachOther(t *testing.T) {
	t.Parallel()
	times := harness.EnvInt(t, "POGOD_SUCCESSIONS", 3)
	for name, h := range map[string]trouble{
		"a heartbeat in between": heartbeatInBetween, "entries that nobody else got": leftAlone,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := h.siege(t)
			if err := s.again(times, h); err != nil {
				t.Fatalf("succession %d: %v", s.number, err)
			}
			r, err := s.c.Judge(s.l, nil)
			if err := s.differ(); err != nil {
				t.Error(err)
			}
			r.Shared = s.compare.shared
			r.Consistent(t, err)
		})
	}
}

// differRuns is how many runs a bug may take to make two nodes differ, and successions is how
// often it happens in each.
const (
	differRuns  = 10
	successions = 8
)

// makesDiffer requires that nodes with a bug are found to differ when this happens to them.
func (h trouble) makesDiffer(t *testing.T, bug string) {
	t.Helper()
	t.Parallel()
	for run := range differRuns {
		s := h.siege(t, bugEnv+"="+bug)
		err := s.again(successions, h)
		for _, n := range s.c.Nodes {
			n.Kill()
		}
		switch {
		case errors.Is(err, errDiffer):
			t.Logf("run %d, succession %d: %v", run+1, s.number, err)
			return
		case err != nil:
			t.Fatalf("run %d, succession %d: %v", run+1, s.number, err)
		}
	}
	t.Errorf("the bug was not found in %d runs", differRuns)
}

// calmRate is how many pushes a second the load makes: few enough that raft's main goroutine
// mostly waits.
const calmRate = 50

// siege makes a cluster that this can happen to, and its load.
func (h trouble) siege(t *testing.T, env ...string) *siege {
	t.Helper()
	c, disks := newFrail(t, nil, append(env, h.env...)...)
	l := c.UsualLoad(calmRate)
	return &siege{c: c, l: l, disks: disks, compare: compare(c.Nodes)}
}

// busyAgain is how many entries the nodes apply before the next succession.
const busyAgain = 100

// again lets something happen so often, and compares the nodes.
func (s *siege) again(times int, h trouble) error {
	ctx := s.c.T.Context()
	for range times {
		busy := len(s.compare.entries) + busyAgain
		if err := s.watch(ctx, harness.ReadyWithin,
			func() bool { return len(s.compare.entries) >= busy && s.leader() >= 0 }); err != nil {
			return err
		}
		if s.leader() < 0 {
			return fmt.Errorf("no node leads and is busy within %s", harness.ReadyWithin)
		}
		s.number++
		if err := h.do(ctx, s); err != nil {
			return err
		}
	}
	return s.watch(ctx, time.Second, func() bool { return false })
}

// watch compares the nodes until something is so, or for as long at most.
func (s *siege) watch(ctx context.Context, most time.Duration, so func() bool) error {
	for begin := time.Now(); time.Since(begin) < most; {
		if err := errors.Join(s.c.Exited(), s.differ()); err != nil {
			return err
		}
		if so() {
			return nil
		}
		if !harness.Pause(ctx, 2*time.Millisecond) {
			return ctx.Err()
		}
	}
	return nil
}

// succeed stops the node that leads until another one does, and for so long more.
func (s *siege) succeed(ctx context.Context, more time.Duration) error {
	old := s.leader()
	if old < 0 {
		return nil // it has just lost an election
	}
	if err := s.c.Nodes[old].Freeze(); err != nil {
		return err
	}
	err := s.watch(ctx, electedWithin, func() bool { i := s.leader(); return i >= 0 && i != old })
	harness.Pause(ctx, more)
	return errors.Join(err, s.c.Nodes[old].Cmd.Process.Signal(unix.SIGCONT))
}

// makeLeader makes a node the leader.
func makeLeader(c *harness.Cluster, i int) {
	c.T.Helper()
	var said string
	harness.Until(c.T, func() bool { // an election can fail a transfer, or undo it
		leader := c.Leader()
		if leader != i {
			said, _ = c.Nodes[leader].Try("cluster", "transfer", c.Nodes[i].ID())
		}
		return leader == i
	}, func() string { return fmt.Sprintf("node %d does not lead; the last transfer said: %s", i, said) })
}
