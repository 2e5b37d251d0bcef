package faults_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// shortLog makes the log of nodes that were built with the patches short, so that a
// member soon lags behind it.
const shortLog = "POGOD_SEEDED_LOG_BYTES=262144"

// newShortLog is NewCluster of nodes with a short log, and perhaps a bug.
func newShortLog(t *testing.T, env ...string) *harness.Cluster {
	t.Helper()
	return harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		declareStepQueues(n)
		n.Env = append(env, shortLog)
	})
}

// outgrow pushes until the log of the node that leads begins behind the entry.
func outgrow(c *harness.Cluster, entry uint64) {
	c.T.Helper()
	n := c.Nodes[c.Leader()]
	k := n.Caller(link.RoleTool, "test")
	for i := range 100_000 {
		k.MustPush(harness.QueuePHP, strings.Repeat(fmt.Sprint(i%10), 8000))
		if i%20 != 0 {
			continue
		}
		if doc, err := n.Document(c.T.Context(), ""); err == nil && doc.Storage.LogFirst > entry+1 {
			return
		}
	}
	c.T.Fatal("the log does not lose its beginning")
}

// applied returns how far a node is.
func applied(n *harness.Node) uint64 {
	n.T.Helper()
	return n.AwaitDocument().Raft.Applied
}

// lastEntry returns the index of the last entry of a node's log.
func lastEntry(n *harness.Node) uint64 {
	n.T.Helper()
	return n.AwaitDocument().Storage.LogLast
}

// wipe removes the data directory of a node that is down and lets it join again, in its
// own place.
func wipe(c *harness.Cluster, i int) {
	c.T.Helper()
	n := c.Nodes[i]
	if err := os.RemoveAll(n.Dir); err != nil {
		c.T.Fatal(err)
	}
	n.Snapshot = 0
	at := c.Nodes[(i+1)%3]
	var token string
	harness.Until(c.T, func() bool {
		token = regexp.MustCompile(`pogod1_\S+`).FindString(at.Run("cluster", "token"))
		return token != ""
	}, func() string { return "no token" })
	if out := n.Run("cluster", "join", at.Addr, token); !strings.Contains(out, "it replaces node ") {
		c.T.Errorf("pogod cluster join says %q", out)
	}
}

// requireSameState fails the test unless all nodes have the same state.
func requireSameState(c *harness.Cluster) {
	c.T.Helper()
	if _, differ := c.SameState(); len(differ) > 0 {
		c.T.Errorf("%v", differ)
	}
}

// TestFollowerWipedUnderLoad takes a follower's data away while jobs are pushed and worked
// off. It comes back as a new node, from a stream, which also brings locks, values, steps, sleeps and signals.
func TestFollowerWipedUnderLoad(t *testing.T) {
	t.Parallel()
	c := newShortLog(t)
	keys, steps := keepKeys(c.Nodes[0]), keepSteps(c.Nodes[0])
	l := c.StartLoad(harness.LoadSpec{
		Seed: harness.NewSeed(t), Producers: harness.Producers, Consumers: harness.Consumers, Late: harness.Lates,
		Outstanding: harness.Outstanding, Rate: pushRate,
	})
	for round := 1; round <= harness.EnvInt(t, "POGOD_WIPE_ROUNDS", 2); round++ {
		i := (c.Leader() + round) % 3
		if i == c.Leader() {
			i = (i + 1) % 3
		}
		if err := l.Tell(fmt.Sprint("fault ", round, " ", harness.FaultWipe, " ", i)); err != nil {
			t.Fatal(err)
		}
		if err := c.Killed(l, i, round); err != nil {
			t.Fatal(err)
		}
		wipe(c, i)
		for _, other := range []int{(i + 1) % 3, (i + 2) % 3} {
			harness.Until(t, func() bool {
				doc, err := c.Nodes[other].Document(t.Context(), "")
				return err == nil && doc.Storage.LogFirst > 1
			}, func() string { return "the log has its beginning" })
		}
		c.Nodes[i].Start()
		c.Whole()
		if doc, err := c.Nodes[i].Document(t.Context(), ""); err != nil || doc.Storage.Received == 0 {
			t.Errorf("it came back without a stream: %+v %v", doc, err)
		}
		keys.areOn(c.Nodes[i])
		steps.areOn(c.Nodes[i])
		if err := l.Tell(fmt.Sprint("heal ", round)); err != nil {
			t.Fatal(err)
		}
	}
	steps.endOn(c.Nodes[0])
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
}

// TestFollowerPausedPastTheLog pauses a follower while more is written than the log keeps.
func TestFollowerPausedPastTheLog(t *testing.T) {
	t.Parallel()
	c := newShortLog(t)
	i := (c.Leader() + 1) % 3
	n := c.Nodes[i]
	at := applied(n)
	if err := n.Freeze(); err != nil {
		t.Fatal(err)
	}
	outgrow(c, at)
	n.GoOn()
	harness.Until(t, func() bool {
		doc, err := n.Document(t.Context(), "")
		return err == nil && doc.Storage.Received > 0
	}, func() string { return "it is not sent the data file" })
	c.Whole()
	n.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, "from there")
	requireSameState(c)
}

// TestAWipedNodeDoesNotHelpElectALeaderWithoutAnAcceptedEntry: one of the two that have an
// entry is gone, the other one was wiped and kept its id. Together with the third it could
// elect a leader that has never seen the entry.
func TestAWipedNodeDoesNotHelpElectALeaderWithoutAnAcceptedEntry(t *testing.T) {
	t.Parallel()
	for name, spoil := range map[string][]string{
		"all but its id": {"log", "state.db", "snapshot.json"},
		"the log":        {"log"},
		"the data file":  {"state.db"}, // and this one comes back, with the entry
	} {
		t.Run(name, func(t *testing.T) {
			c := harness.NewCluster(t, harness.Build(t, ""), nil)
			a := c.Leader()
			b, wiped := (a+1)%3, (a+2)%3
			for _, w := range []harness.Way{
				{From: a, To: b}, {From: b, To: a}, {From: b, To: wiped}, {From: wiped, To: b},
			} {
				c.LAN.Cut(w)
			}
			k := c.Nodes[a].Caller(link.RoleTool, "test")
			k.MustPush(harness.QueueNow, "accepted")
			c.Nodes[a].Kill()
			c.Nodes[wiped].Stop()
			for _, file := range spoil {
				if err := os.RemoveAll(filepath.Join(c.Nodes[wiped].Dir, file)); err != nil {
					t.Fatal(err)
				}
			}
			for _, w := range []harness.Way{
				{From: a, To: b}, {From: b, To: a}, {From: b, To: wiped}, {From: wiped, To: b},
			} {
				c.LAN.Heal(w)
			}
			c.Nodes[wiped].Start()
			if name == "the data file" {
				c.Nodes[wiped].Serving()
				doc, err := c.Nodes[wiped].Document(t.Context(), "?consistent=1")
				if err != nil || doc.Queue(harness.QueueNow).Enqueued != 1 {
					t.Errorf("without the third: %+v %v", doc, err)
				}
			} else {
				refuses(c.Nodes[wiped], "pogod cluster join")
				if c.Leads() >= 0 {
					t.Error("there is a leader")
				}
			}
			c.Nodes[a].Start()
			if c.Nodes[wiped].Cmd == nil {
				for _, i := range []int{a, b} {
					c.Nodes[i].Serving()
				}
				wipe(c, wiped)
				c.Nodes[wiped].Start()
			}
			c.Whole()
			for i, n := range c.Nodes {
				doc, err := n.Document(t.Context(), "?consistent=1")
				if err != nil || doc.Queue(harness.QueueNow).Enqueued != 1 || doc.Queue(harness.QueueNow).Pending != 1 {
					t.Errorf("node %d: %+v %v", i, doc.Queue(harness.QueueNow), err)
				}
			}
			requireSameState(c)
		})
	}
}

// refuses waits until a node that was started has ended, with one line that says this.
func refuses(n *harness.Node, text string) {
	n.T.Helper()
	select {
	case <-n.Exited:
	case <-time.After(harness.EndWithin):
		n.T.Fatal("the node runs")
	}
	n.Cmd = nil
	if line := n.LastLine(); n.Err == nil || !strings.Contains(line, text) {
		n.T.Errorf("it ended with %v and says %q", n.Err, line)
	}
}

// TestFlippedBits flips bits at places of a node's data file, and of its log, one after the
// other: the node finds it and is made good again, or nothing is lost by it. POGOD_FLIPS
// says at how many places each, 6 without. Many places are harmless, so it goes on until one is not.
func TestFlippedBits(t *testing.T) {
	t.Parallel()
	const mostFlips = 60
	places := harness.EnvInt(t, "POGOD_FLIPS", 6)
	r := rand.New(rand.NewPCG(harness.NewSeed(t), 0))
	c := newShortLog(t)
	outgrow(c, 1)
	for _, k := range []struct {
		what, files string
	}{{"data file", "state.db"}, {"log", "log/*"}} {
		found, harmless := 0, 0
		for tried := 0; tried < places || (found == 0 && tried < mostFlips); tried++ {
			i := (c.Leader() + 1 + r.IntN(2)) % 3
			n := c.Nodes[i]
			for range 5 { // what is there to be found
				n.Caller(link.RoleTool, "test").MustPush(harness.QueueNow, strings.Repeat("x", 3000))
			}
			n.Stop()
			where := flip(n, r, k.files)
			n.Start()
			err := n.Ready()
			switch {
			case errors.Is(err, harness.ErrExited):
				found++
				if line := n.LastLine(); !strings.Contains(line, "pogod cluster join") {
					t.Errorf("%s: it ends with %q", where, line)
				}
				n.Cmd = nil
				wipe(c, i)
				n.Start()
			case err != nil:
				t.Fatalf("%s: %v", where, err)
			default:
				doc, err := n.Document(t.Context(), "")
				if err != nil {
					t.Fatal(err)
				}
				if doc.Storage.Received > 0 {
					found++
				} else {
					harmless++
				}
			}
			c.Whole()
			if _, differ := c.SameState(); len(differ) > 0 {
				t.Fatalf("%s: %v", where, differ)
			}
		}
		t.Logf("%s: %d flips found, %d harmless", k.what, found, harmless)
		if found == 0 {
			t.Errorf("%s: no flip was found", k.what)
		}
	}
}

// flip changes a bit of something that was written into one of these files, and says where.
func flip(n *harness.Node, r *rand.Rand, pattern string) string {
	n.T.Helper()
	files, err := filepath.Glob(filepath.Join(n.Dir, pattern))
	if err != nil || len(files) == 0 {
		n.T.Fatal(pattern, err)
	}
	path := files[r.IntN(len(files))]
	b, err := os.ReadFile(path)
	if err != nil {
		n.T.Fatal(err)
	}
	end := len(bytes.TrimRight(b, "\x00"))
	for {
		at := r.IntN(end)
		if b[at] == 0 {
			continue // nothing, as a rule
		}
		bit := byte(1) << r.IntN(8)
		f, err := os.OpenFile(path, os.O_WRONLY, 0)
		if err != nil {
			n.T.Fatal(err)
		}
		_, err = f.WriteAt([]byte{b[at] ^ bit}, int64(at))
		if err = errors.Join(err, f.Close()); err != nil {
			n.T.Fatal(err)
		}
		return fmt.Sprintf("byte %d of %s, bit %d", at, filepath.Base(path), bit)
	}
}
