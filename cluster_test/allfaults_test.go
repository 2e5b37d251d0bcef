package cluster_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// allStrikeKinds are those of strikeKinds, and what happens to disks, data, clocks, single calls and files.
var allStrikeKinds = append(slices.Clone(strikeKinds),
	strikeKind{faultWipe, 2, 0, 3 * time.Second},
	strikeKind{faultFlip, 2, 0, 3 * time.Second},
	strikeKind{faultDisk, 3, time.Second, 8 * time.Second},
	strikeKind{faultFull, 2, time.Second, 8 * time.Second},
	strikeKind{faultClock, 3, 2 * time.Second, 12 * time.Second},
	strikeKind{faultStop, 5, 100 * time.Millisecond, 2 * time.Second},
	strikeKind{faultSlow, 4, time.Second, 12 * time.Second},
	strikeKind{faultReads, 3, time.Second, 12 * time.Second},
	strikeKind{faultLoss, 5, 2 * time.Second, 12 * time.Second},
	strikeKind{faultStream, 2, 6 * time.Second, 6 * time.Second}, // as long as it needs: about that
	strikeKind{faultOutage, 1, 19 * time.Second, 24 * time.Second},
	strikeKind{faultReload, 5, 0, 0},
)

// strikeKindsOf returns the kinds that POGOD_FAULTS names: "all", or some, with commas between them.
func strikeKindsOf(t *testing.T, names string) (kinds []strikeKind) {
	t.Helper()
	if names == "all" {
		return allStrikeKinds
	}
	for name := range strings.SplitSeq(names, ",") {
		i := slices.IndexFunc(allStrikeKinds, func(k strikeKind) bool { return k.kind == name })
		if i < 0 {
			t.Fatalf("POGOD_FAULTS: there is no fault %q", name)
		}
		kinds = append(kinds, allStrikeKinds[i])
	}
	return kinds
}

// lonely reports whether nothing else may be wrong beside a fault: what a node has lost it
// must get from the two others. Streams and outages bring their own faults.
func lonely(kind string) bool {
	return slices.Contains([]string{faultWipe, faultFlip, faultStream, faultOutage}, kind)
}

// newFrail makes a cluster that can be struck by all kinds of faults: each node is on a disk
// that can fail, has a clock that can be set, a log that is short and can be slow to read, and
// writes down what it holds and applies. prepare is that of newCluster, and env more of the nodes' environment.
func newFrail(t *testing.T, prepare func(*node), env ...string) (c *cluster, disks []*faultyDisk) {
	t.Helper()
	c = newCluster(t, build(t, "seeded"), func(n *node) {
		n.declareOptionQueues()
		if prepare != nil {
			prepare(n)
		}
		disks = append(disks, n.onFaultyDisk())
		n.env = []string{
			skewEnv + "=" + n.skewFile(), slowReadsEnv + "=" + n.slowReadsFile(), ledgerEnv + "=" + n.ledgerFile(),
			lossesEnv + "=" + n.lossesFile(), "POGOD_SEEDED_LOG_BYTES=4194304",
		}
		n.env = append(n.env, env...)
	})
	return c, disks
}

// newBesieged is newFrail with the schedules and queues that streams, outages and reloads need.
func newBesieged(t *testing.T, env ...string) (c *cluster, disks []*faultyDisk) {
	t.Helper()
	var nodes []*node
	return newFrail(t, func(n *node) {
		nodes = append(nodes, n)
		n.php += eachSecond() + "\n[queue." + queueBallast + "]\nmax_failed = 1\n" +
			schedule(runsOften, "every = '1s'\noverlap = 'replace'\ntags = ['t']\ncommand = 'sleep 0.8'") +
			schedule(runsInOutage, fmt.Sprintf("%soverlap = 'allow'\ntimeout = '1m'\n"+
				"command = 'while test -e %s; do sleep 0.5; done'", byHand, nodes[0].outageFile())) +
			fileOf(len(nodes)-1, 0)
	}, env...)
}

// slowReadsEnv names the file that says how slow the log of a node is to be read that was built
// with the patches; see package controls.
const slowReadsEnv = "POGOD_SEEDED_SLOW_READS"

func (n *node) slowReadsFile() string { return filepath.Join(n.home, "slow-reads") }

// slowReads has so many in a hundred reads of the node's log take up to most.
func (n *node) slowReads(share int, most time.Duration) {
	n.t.Helper()
	writeFile(n.t, n.slowReadsFile(), fmt.Appendln(nil, share, most))
}

// strikeMore begins a fault of the kinds that strikeKinds has not.
func (s *siege) strikeMore(ctx context.Context, o *ongoing) error {
	n := s.c.nodes[o.node]
	switch o.kind {
	case faultWipe, faultFlip:
		return s.c.killed(s.l, o.node, o.number)
	case faultClock:
		n.skew([]time.Duration{
			10 * time.Minute, -10 * time.Minute, 365 * 24 * time.Hour, -365 * 24 * time.Hour,
		}[o.pick%4])
		return nil
	case faultLoss:
		s.loseCalls(ctx, o)
		return nil
	case faultSlow:
		s.disks[o.node].strike(slowSyncs(o.pick))
		return nil
	case faultReads: // all a little, or some much
		if o.pick%2 == 0 {
			n.slowReads(100, 200*time.Microsecond+time.Duration(o.pick%1800)*time.Microsecond)
		} else {
			n.slowReads(5, 40*time.Millisecond)
		}
		return nil
	}
	f := diskFaults[o.pick%3].diskFault
	if o.kind == faultFull {
		f = diskFault{files: "data/log/", write: syscall.ENOSPC}
	}
	if doc, err := n.document(ctx, ""); err == nil { // else it starts just now
		o.since = doc.Node.StartedAt
	}
	s.disks[o.node].strike(f)
	return nil
}

// slowSyncs are syncs of the log, or of all files, that take 50 to 500 ms.
func slowSyncs(pick int) diskFault {
	f := diskFault{delay: time.Duration(50+pick%451) * time.Millisecond}
	if pick%3 > 0 {
		f.files = "data/log/"
	}
	return f
}

// overMore ends such a fault, in steps, and says whether all is as before.
func (s *siege) overMore(ctx context.Context, o *ongoing) bool {
	n := s.c.nodes[o.node]
	switch {
	case o.kind == faultClock && o.starting:
		return len(s.ongoing) == 1 && s.c.right(ctx) // all nodes answer then
	case o.kind == faultLoss:
		for _, each := range s.c.nodes {
			each.lose(o.number)
		}
		return true
	case !o.starting:
		switch {
		case o.kind == faultClock:
			n.skew(0)
		case o.kind == faultReads:
			n.slowReads(0, 0)
		case o.kind == faultWipe && s.c.leads() < 0:
			return false // who would take it in?
		case o.kind == faultWipe:
			s.c.wipe(o.node)
			n.start()
		case o.kind == faultFlip:
			if st, err := os.Stat(filepath.Join(n.dir, "state.db")); err == nil && st.Size() <= verifiedAtStart {
				s.c.t.Logf("fault %d: %s", o.number, n.flip(rand.New(rand.NewPCG(uint64(o.pick), 0)), "state.db"))
			}
			n.start()
		default:
			s.disks[o.node].heal()
		}
		o.starting = true
		return false
	}
	ask, cancel := context.WithTimeout(ctx, healedFor)
	defer cancel()
	doc, err := n.document(ask, "")
	if err != nil || doc.Storage.Failure != "" {
		return false
	}
	if _, err := n.get(ask, "/readyz"); err != nil {
		return false
	}
	switch o.kind {
	case faultWipe:
		return len(doc.Raft.Members) == len(s.c.nodes) &&
			!slices.ContainsFunc(doc.Raft.Members, func(m member) bool { return !m.Voter })
	case faultDisk, faultFull: // it executes itself anew when it was refused something
		return s.disks[o.node].struck.Load() == 0 || !doc.Node.StartedAt.Equal(o.since)
	}
	return true
}

// verifiedAtStart is how large a data file is read whole at each start.
const verifiedAtStart = 64 << 20

// TestAllStrikes shows that all kinds come.
func TestAllStrikes(t *testing.T) {
	t.Parallel()
	count := map[string]int{}
	for _, s := range newStrikes(rand.New(rand.NewPCG(1, 1)), 30*time.Minute, allStrikeKinds) {
		count[s.kind]++
	}
	if len(count) != len(allStrikeKinds) {
		t.Error(count)
	}
}
