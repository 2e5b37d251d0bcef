package cluster_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// trouble is what comes over the node that leads, under load.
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
			d.strike(diskFault{files: ".wal", delay: 450 * time.Millisecond})
		}
	}
	s.c.nodes[old].slowReads(100, 200*time.Millisecond)
	pause(ctx, 100*time.Millisecond) // it looks every 20 ms

	err := s.succeed(ctx, 0)
	s.c.nodes[old].slowReads(0, 0)
	pause(ctx, 50*time.Millisecond) // the successor's first sync has begun
	for _, d := range s.disks {
		d.heal()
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
	notTwice(t)
	times := envInt(t, "POGOD_SUCCESSIONS", 3)
	for name, h := range map[string]trouble{
		"a heartbeat in between": heartbeatInBetween, "entries that nobody else got": leftAlone,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := h.siege(t)
			if err := s.again(times, h); err != nil {
				t.Fatalf("succession %d: %v", s.number, err)
			}
			r, err := s.c.judge(s.l, nil)
			if err := s.differ(); err != nil {
				t.Error(err)
			}
			r.shared = s.compare.shared
			r.consistent(t, err)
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
	notTwice(t)
	for run := range differRuns {
		s := h.siege(t, bugEnv+"="+bug)
		err := s.again(successions, h)
		for _, n := range s.c.nodes {
			n.kill()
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
	l := c.usualLoad(calmRate)
	return &siege{c: c, l: l, disks: disks, compare: compare(c.nodes)}
}

// busyAgain is how many entries the nodes apply before the next succession.
const busyAgain = 100

// again lets something happen so often, and compares the nodes.
func (s *siege) again(times int, h trouble) error {
	ctx := s.c.t.Context()
	for range times {
		busy := len(s.compare.entries) + busyAgain
		if err := s.watch(ctx, readyWithin,
			func() bool { return len(s.compare.entries) >= busy && s.leader() >= 0 }); err != nil {
			return err
		}
		if s.leader() < 0 {
			return fmt.Errorf("no node leads and is busy within %s", readyWithin)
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
		if err := errors.Join(s.c.exited(), s.differ()); err != nil {
			return err
		}
		if so() {
			return nil
		}
		if !pause(ctx, 2*time.Millisecond) {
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
	if err := s.c.nodes[old].freeze(); err != nil {
		return err
	}
	err := s.watch(ctx, electedWithin, func() bool { i := s.leader(); return i >= 0 && i != old })
	pause(ctx, more)
	return errors.Join(err, s.c.nodes[old].cmd.Process.Signal(unix.SIGCONT))
}
