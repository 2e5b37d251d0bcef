package faults_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestControlSnapshotRace takes nodes that name a stream by their last snapshot and not by
// what it holds: no member gets in by it.
func TestControlSnapshotRace(t *testing.T) {
	t.Parallel()
	c := newShortLog(t, bugEnv+"="+bugSnapshotRace)

	// A snapshot that is still due may follow the last push. It then names the file rightly, and the bug has no effect.
	const mostTransfers = 20
	for range mostTransfers {
		n, goOn := lagging(c)
		leader := c.Nodes[c.Leader()]
		leader.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "after the snapshot")
		last := lastEntry(leader)
		goOn()

		isFound := false
		harness.Eventually(t, "the member has taken or refused the file", func() bool {
			log, _ := os.ReadFile(n.LogPath()) // without it, nothing is found
			isFound = bytes.Contains(log, []byte("the received data file does not match its sender's description"))
			doc, err := n.Document(t.Context(), "")
			return isFound || err == nil && doc.Raft.Applied >= last
		})
		if isFound {
			return
		}
	}
	t.Errorf("the bug was not found in %d transfers", mostTransfers)
}

// TestControlRestoreSkipped takes nodes that do not use the data file that they received:
// their states differ from then on.
func TestControlRestoreSkipped(t *testing.T) {
	t.Parallel()
	c := newShortLog(t, bugEnv+"="+bugRestoreSkipped)
	n, pause := lagging(c)
	pause()
	harness.Until(t, func() bool {
		doc, err := n.Document(t.Context(), "")
		return err == nil && doc.Storage.Received > 0 && doc.Raft.Applied > doc.Storage.Snapshot || c.Exited() != nil
	}, func() string { return "it does not go on" })
	if c.Exited() != nil {
		return // it found out itself
	}
	if hash, differ := c.SameState(); len(differ) == 0 {
		t.Errorf("the bug is not found: all have %s", hash)
	}
}

// TestANodeThatJoinsHasNoVoteBeforeItsData has a follower lose its data and join again: until
// it has been started it cannot have a vote.
func TestANodeThatJoinsHasNoVoteBeforeItsData(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	if voter := emptyVoter(c); voter != "" {
		t.Errorf("node %s has a vote, and no data", voter)
	}
	for _, n := range c.Nodes {
		if n.Cmd == nil {
			n.Start()
		}
	}
	c.Whole()
}

// TestControlEarlyPromotion takes nodes that give a member its vote before it has the data.
func TestControlEarlyPromotion(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "seeded")
	for range controlRounds {
		c := harness.NewCluster(t, bin, func(n *harness.Node) { n.Env = []string{bugEnv + "=" + bugEarlyPromotion} })
		if emptyVoter(c) != "" {
			return
		}
		for _, n := range c.Nodes {
			n.Kill()
		}
	}
	t.Errorf("the bug was not found in %d runs: nothing votes that has no data", controlRounds)
}

// looksFor is how long a leader is given to promote: some of its looks, twice a second.
const looksFor = 3 * time.Second

// emptyVoter lets a follower join again without its data, does not start it, and returns the
// id of a node that has got a vote so; "" when none has.
func emptyVoter(c *harness.Cluster) string {
	c.T.Helper()
	leader := c.Leader()
	i := (leader + 1) % 3
	c.Nodes[i].Kill()
	wipe(c, i)
	for begin := time.Now(); time.Since(begin) < looksFor; harness.Pause(c.T.Context(), harness.LookPause) {
		doc, err := c.Nodes[leader].Document(c.T.Context(), "")
		if err != nil {
			continue
		}
		if at := slices.IndexFunc(doc.Raft.Members,
			func(m harness.Member) bool { return m.Voter && m.Address == c.Nodes[i].Addr }); at >= 0 {
			return doc.Raft.Members[at].ID
		}
	}
	return ""
}

// lagging pauses a follower until it lags behind the log, and returns how it goes on.
func lagging(c *harness.Cluster) (n *harness.Node, goOn func()) {
	c.T.Helper()
	n = c.Nodes[(c.Leader()+1)%3]
	id := n.ID()
	if err := n.Freeze(); err != nil {
		c.T.Fatal(err)
	}

	// Until the others give its connections up, they send it entries, which it finds when it goes on.
	var sent uint64
	for _, other := range c.Nodes {
		if other == n {
			continue
		}
		harness.Eventually(c.T, "the paused node counts as down", func() bool {
			doc, err := other.Document(c.T.Context(), "")
			return err == nil && slices.ContainsFunc(doc.Raft.Members, func(m harness.Member) bool {
				return m.ID == id && !m.Up
			})
		})
		sent = max(sent, lastEntry(other))
	}
	outgrow(c, sent)
	outgrow(c, lastEntry(c.Nodes[c.Leader()])) // until now, the leader could read entries that wait for a connection
	return n, n.GoOn
}

// TestStreamsThatAreCutOff has a follower that was away sent the data file. In the middle of
// it the receiver is killed, the sender is, or the sender is paused until another node
// leads. What was accepted is there in the end, on all.
func TestStreamsThatAreCutOff(t *testing.T) {
	t.Parallel()
	c := newShortLog(t)
	s := &cutOff{c: c}
	k := c.Nodes[c.Leader()].Caller(link.RoleTool, "test")
	for range harness.EnvInt(t, "POGOD_STREAM_MB", 60) {
		k.MustPush(harness.QueuePHP, strings.Repeat("x", 1<<20))
		s.accepted++
	}
	s.run("the receiver is killed", func(_, receiver *harness.Node) {
		receiver.Kill()
		receiver.Start()
	})
	s.run("the sender is killed", func(sender, _ *harness.Node) {
		sender.Kill()
		c.Leader()
		sender.Start()
	})
	s.run("the leader changes", func(sender, _ *harness.Node) {
		if err := sender.Freeze(); err != nil {
			t.Fatal(err)
		}
		harness.Until(t, func() bool { i := c.Leads(); return i >= 0 && c.Nodes[i] != sender },
			func() string { return "nobody else leads" })
		sender.GoOn()
	})
	requireSameState(c)
}

// cutOff is a cluster whose streams are cut off.
type cutOff struct {
	c        *harness.Cluster
	accepted int
}

// run strikes in the middle of a stream. One that is over before it is seen is tried again.
func (s *cutOff) run(name string, strike func(sender, receiver *harness.Node)) {
	t, c := s.c.T, s.c
	t.Helper()
	for range 20 {
		leader := c.Leader()
		sender, receiver := c.Nodes[leader], c.Nodes[(leader+1)%3]
		s.outgrow(sender) // the log is not kept any more for who was sent a file before
		receiver.Kill()
		s.outgrow(sender)
		receiver.Start()
		middle := false
		harness.Until(t, func() bool {
			if doc, err := sender.Document(t.Context(), ""); err == nil && len(doc.Storage.Streams) > 0 {
				d := doc.Storage.Streams[0]
				t.Logf("%s: %d of %d bytes to %s", name, d.Bytes, d.Total, d.Node)
				middle = d.Sending && d.Bytes < d.Total
				return true
			}
			// entries may have waited for it that the log does not have any more
			doc, err := receiver.Document(t.Context(), "")
			return err == nil && (doc.Storage.Received > 0 || doc.Raft.Applied >= lastEntry(sender))
		}, func() string { return name + ": no stream begins" })
		if middle {
			strike(sender, receiver)
		}
		c.Whole()
		for i, n := range c.Nodes {
			if q := n.Figures(harness.QueuePHP); q.Pending != s.accepted {
				t.Errorf("%s: node %d has %+v, and %d were accepted", name, i, q, s.accepted)
			}
		}
		if middle {
			return
		}
	}
	t.Errorf("%s: no stream was seen in its middle: this has shown nothing", name)
}

// outgrow pushes until the log of a node that leads begins behind what it held.
func (s *cutOff) outgrow(n *harness.Node) {
	s.c.T.Helper()
	at := lastEntry(n)
	k, payload := n.Caller(link.RoleTool, "test"), strings.Repeat("x", 16<<10)
	for i := 0; ; i++ {
		doc, err := n.Document(s.c.T.Context(), "")
		if err != nil {
			s.c.T.Fatal(err)
		}
		if doc.Storage.LogFirst > at {
			return
		}
		if i > 100 { // a snapshot that was refused is tried again within a second
			time.Sleep(100 * time.Millisecond)
		}
		k.MustPush(harness.QueuePHP, payload)
		s.accepted++
	}
}

// TestADiskThatFailsUnderAReceivedFile has the first sync fail of a data file that a follower was
// sent. It waits for its disk as at any other time, and does not end.
func TestADiskThatFailsUnderAReceivedFile(t *testing.T) {
	t.Parallel()
	disks := map[*harness.Node]*harness.FaultyDisk{}
	c := harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.Env, disks[n] = []string{shortLog}, onFaultyDisk(n)
	})
	n, goOn := lagging(c)

	disks[n].Strike(harness.DiskFault{Files: "data/state.db", Sync: syscall.EIO, Fresh: true})
	goOn()
	if text := hasFailed(n); !strings.Contains(text, "received data file") {
		t.Error(text)
	}

	disks[n].Heal()
	c.Whole()
	if _, differ := c.SameState(); len(differ) > 0 {
		t.Error(differ)
	}
}
