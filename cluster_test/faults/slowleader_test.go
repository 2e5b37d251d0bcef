package faults_test

import (
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// At 300 ms a sync the leader hands over. A slower one must resign before the sessions of the others are overdue.
func TestASlowLeaderGivesWay(t *testing.T) {
	t.Parallel()
	for delay, logs := range map[time.Duration]string{
		300 * time.Millisecond:  "handing leadership",
		1500 * time.Millisecond: "steps down",
		2 * time.Second:         "steps down",
	} {
		t.Run(delay.String(), func(t *testing.T) {
			t.Parallel()
			s := newSlowCluster(t)
			slow, healthy := s.c.Nodes[s.first], s.node(1)
			s.throttle(delay, 0)
			began := time.Now()

			harness.Eventually(t, "pushes are quick again", func() bool { return s.probe(healthy) < 50*time.Millisecond })
			took := time.Since(began)
			t.Logf("pushes were quick again after %.1f s", took.Seconds())
			if took > 15*time.Second {
				t.Error("that is too late")
			}

			t.Log(slow.Logged(t, "WARN", "this node", "disk", logs))
			s.awaitJobs(healthy)
			awaitDiskNotice(s.c.Nodes[healthy])
			awaitDiskNote(s.c.Nodes[healthy])
			s.judge()
		})
	}
}

func awaitDiskNotice(n *harness.Node) {
	harness.Eventually(n.T, "another node has a notice", func() bool {
		open, _ := n.Get(n.T.Context(), "/api/v1/notices")
		return strings.Count(string(open), `"disk_slow"`) == 1
	})
}

func awaitDiskNote(n *harness.Node) {
	harness.Eventually(n.T, "another node's status names it", func() bool {
		said, _ := n.Try("status")
		return strings.Count(said, "the disk of node ") == 1
	})
}

// The stall outlasts a session. If the leader kept its place, the other nodes would interrupt their jobs.
func TestAStalledLeaderLeavesTheOthersTheirSessions(t *testing.T) {
	t.Parallel()
	for _, files := range []string{"log", "state.db"} {
		t.Run(files, func(t *testing.T) {
			t.Parallel()
			s := newSlowCluster(t)
			stall := harness.Stall(stallLasts)
			stall.Files = "data/" + files
			s.record(harness.FaultStall, 0)
			s.strike(stall, []int{0})

			var longest time.Duration
			for time.Now().Before(stall.Until) {
				longest = max(longest, s.probe(s.node(1)))
				harness.Pause(t.Context(), 50*time.Millisecond)
			}
			t.Logf("the longest push took %.1f s", longest.Seconds())
			if longest >= 6*time.Second {
				t.Error("its session was overdue")
			}
			s.c.Nodes[s.first].Logged(t, "WARN", "steps down: a write to its disk has not returned")
			s.judge()
		})
	}
}

// POGOD_SLOW_SECONDS says for how long.
func TestALeaderStaysIfAllDisksAreSlow(t *testing.T) {
	t.Parallel()
	s := newSlowCluster(t)
	s.record(harness.FaultSlow, 0, 1, 2) // which is no excuse for a lost session
	s.strike(harness.DiskFault{Delay: 500 * time.Millisecond}, []int{0, 1, 2})
	end := time.Now().Add(time.Duration(harness.EnvInt(t, "POGOD_SLOW_SECONDS", 20)) * time.Second)

	var longest time.Duration
	for i := 0; time.Now().Before(end); i++ {
		longest = max(longest, s.probe(i%voters))
		s.awaitJobs(i % voters)
	}
	t.Logf("%d elections; the longest push took %.1f s", s.elections(), longest.Seconds())
	if s.elections() > 1 || longest >= harness.PushTimeout {
		t.Error("that is too much")
	}
	s.judge()
}

// The follower must have kept up, because nothing is committed without it once the leader is dead.
func TestASlowFollowerKeepsUpWithManyEntries(t *testing.T) {
	t.Parallel()
	s := newSlowCluster(t)
	s.throttle(500*time.Millisecond, 1)
	for range 6000 { // in appends of 64, they take it 47 s
		s.probe(s.first)
	}

	s.killNode(s.first)
	killed := time.Now()
	harness.Eventually(t, "a push is accepted", func() bool { return s.probe(s.node(2)) < harness.PushTimeout })
	took := time.Since(killed)
	t.Logf("a push was accepted after %.1f s", took.Seconds())
	if took > harness.AcceptedWithin {
		t.Error("that is too late")
	}
	s.judge()
}

// To each leader in turn, that write looks like a stall of its own disk.
func TestAJobThatIsSlowOnAllDisksDeposesAtMostOneLeader(t *testing.T) {
	t.Parallel()
	c, disks := onFaultyDisks(t)
	pusher, term := c.Nodes[(c.Leader()+1)%voters], c.Term()
	for _, d := range disks {
		d.Strike(harness.DiskFault{Files: "data/log/", PerMiB: 4 * time.Second})
	}

	pusher.Caller(link.RoleTool, "test").Push(harness.QueuePHP, strings.Repeat("x", 900<<10)) // may take too long
	harness.Eventually(t, "the job is stored", func() bool {
		harness.Pause(t.Context(), 200*time.Millisecond)
		doc, err := pusher.Document(t.Context(), "")
		return err == nil && doc.Queue(harness.QueuePHP).Pending == 1
	})
	if risen := c.Term() - term; risen > 2 { // the votes may be split once
		t.Errorf("the term has risen by %d", risen)
	}
}
