package faults_test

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

	"pogod/cluster_test/harness"
)

// allStrikeKinds are strikeKinds, grayKinds, and what happens to disks, data, clocks, calls, files, members and
// leadership.
var allStrikeKinds = append(slices.Concat(strikeKinds, grayKinds),
	strikeKind{harness.FaultWipe, 2, 0, 3 * time.Second},
	strikeKind{harness.FaultFlip, 2, 0, 3 * time.Second},
	strikeKind{harness.FaultDisk, 3, time.Second, 8 * time.Second},
	strikeKind{harness.FaultFull, 2, time.Second, 8 * time.Second},
	strikeKind{harness.FaultExit, 2, 0, 3 * time.Second},
	strikeKind{harness.FaultClock, 3, 2 * time.Second, 12 * time.Second},
	strikeKind{harness.FaultStop, 5, 100 * time.Millisecond, 2 * time.Second},
	strikeKind{harness.FaultSlow, 4, time.Second, 12 * time.Second},
	strikeKind{harness.FaultReads, 3, time.Second, 12 * time.Second},
	strikeKind{harness.FaultLoss, 5, 2 * time.Second, 12 * time.Second},
	strikeKind{harness.FaultStream, 2, 6 * time.Second, 6 * time.Second}, // as long as it needs: about that
	strikeKind{harness.FaultOutage, 1, 19 * time.Second, 24 * time.Second},
	strikeKind{harness.FaultReload, 5, 0, 0},
	transferKind,
	strikeKind{harness.FaultClone, 2, 0, 0},
	strikeKind{harness.FaultNamesake, 2, 0, 24 * time.Second}, // some for longer than a wiped voter waits for its name

	strikeKind{harness.FaultDiffer, 3, 15 * time.Second, 15 * time.Second}, // as long as it needs: about that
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
// must get from the two others. Streams, outages, twins, differences and exits bring their own faults.
func lonely(kind string) bool {
	return slices.Contains([]string{
		harness.FaultWipe, harness.FaultFlip, harness.FaultStream, harness.FaultOutage,
		harness.FaultClone, harness.FaultNamesake, harness.FaultDiffer, harness.FaultExit,
	}, kind)
}

// newFrail makes a cluster that can be struck by all kinds of faults: each node is on a disk
// that can fail, has a clock that can be set, a log that is short and can be slow to read, and
// writes down what it holds and applies. prepare is that of NewCluster, and env more of the nodes' environment.
func newFrail(
	t *testing.T, prepare func(*harness.Node), env ...string,
) (c *harness.Cluster, disks []*harness.FaultyDisk) {
	t.Helper()
	c = harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		declareOptionQueues(n)
		if prepare != nil {
			prepare(n)
		}
		disks = append(disks, makeFrail(n, env...))
	})
	return c, disks
}

func makeFrail(n *harness.Node, env ...string) *harness.FaultyDisk {
	n.Env = append([]string{
		harness.SkewEnv + "=" + n.SkewFile(), slowReadsEnv + "=" + slowReadsFile(n), ledgerEnv + "=" + ledgerFile(n),
		lossesEnv + "=" + lossesFile(n), repairsEnv + "=" + n.Home, "POGOD_SEEDED_LOG_BYTES=4194304",
		noticeSlowDisks,
	}, env...)
	return onFaultyDisk(n)
}

// firstMachine is the host of the first supervisor in a siege's network. The last host is pebble's.
const firstMachine = twinHost + 1

// newBesieged lets three frail voters and a worker node form a cluster. They serve pages and sockets, and have the
// schedules and queues that streams, outages and reloads need.
func newBesieged(t *testing.T) *siege {
	t.Helper()
	bin := harness.SeededWithPHP(t)
	c := &harness.Cluster{T: t, LAN: harness.NewLAN(t, firstMachine+supervisedMachines+1), Workers: 1}
	s := &siege{c: c, pages: newPageLoad(c)}

	for i := range voters + c.Workers {
		n, entry := harness.NewNode(t, bin, ""), foundingSecret
		if c.Nodes = append(c.Nodes, n); i >= voters {
			entry = credential(c.Nodes[0], "pool")
		}
		n.Enter(c.LAN, i)
		s.disks = append(s.disks, makeFrail(n, entry, quickOrders, bugEnv+"="+os.Getenv(bugEnv)))

		declareOptionQueues(n)
		declareLimitQueues(n)
		declareAsideQueue(n)
		declareStepQueues(n)
		admitRemoteWorkers(n)
		declareSupervisedQueues(n)
		declareTrayQueues(n, s.pages.app)
		declareOverdueQueue(n)
		declareNumberedQueue(n)
		declareResultQueue(n)
		declareFamilyQueues(n)
		declareOutboxQueue(n)
		declareBackfills(n)
		declareStepWorker(n, s.pages.app)
		declareFamilyWorker(n, s.pages.app)
		n.FastWay, n.NoScripts, n.Settings = true, true, fmt.Sprintf("name = 'n%d'\n", i)
		if i == 1 { // its large jobs take turns
			n.Settings += "memory_bytes = '128M'\n"
		}
		n.Cluster = foundingKeys(c.LAN) + "worker_timeout = '30s'\ncompare_every = '3s'\n"
		n.PHP += s.pages.settings() + hubApp + eachSecond() + "\n[queue." + harness.QueueBallast + "]\nmax_failed = 1\n" +
			harness.Schedule(harness.RunsOften,
				"every = '1s'\noverlap = 'replace'\ntags = ['t']\ncommand = 'sleep 0.8'") +
			harness.Schedule(harness.RunsInOutage, fmt.Sprintf("%soverlap = 'allow'\ntimeout = '1m'\n"+
				"command = 'while test -e %s; do sleep 0.5; done'", harness.ByHand, outageFile(c.Nodes[0]))) +
			harness.UnrulyDaemon("sleep 5") + fileOf(i, 0)
		n.Start()
	}

	c.Whole()
	hubsMeet(c)
	return s
}

// slowReadsEnv names the file that says how slow the log of a node is to be read that was built
// with the patches; see package controls.
const slowReadsEnv = "POGOD_SEEDED_SLOW_READS"

func slowReadsFile(n *harness.Node) string { return filepath.Join(n.Home, "slow-reads") }

// slowReads has so many in a hundred reads of the node's log take up to most.
func slowReads(n *harness.Node, share int, most time.Duration) {
	n.T.Helper()
	harness.WriteFile(n.T, slowReadsFile(n), fmt.Appendln(nil, share, most))
}

// strikeMore begins a fault of the kinds that strikeKinds has not.
func (s *siege) strikeMore(ctx context.Context, o *ongoing) error {
	n := s.c.Nodes[o.node]
	switch o.kind {
	case harness.FaultWipe, harness.FaultFlip:
		return s.c.Killed(s.l, o.node, o.number)
	case harness.FaultClock:
		n.Skew([]time.Duration{
			10 * time.Minute, -10 * time.Minute, 365 * 24 * time.Hour, -365 * 24 * time.Hour,
		}[o.pick%4])
		return nil
	case harness.FaultLoss:
		s.loseCalls(ctx, o)
		return nil
	case harness.FaultSlow:
		s.disks[o.node].Strike(slowSyncs(o.pick))
		return nil
	case harness.FaultReads: // all a little, or some much
		if o.pick%2 == 0 {
			slowReads(n, 100, 200*time.Microsecond+time.Duration(o.pick%1800)*time.Microsecond)
		} else {
			slowReads(n, 5, 40*time.Millisecond)
		}
		return nil
	}
	f := diskFaults[o.pick%3].DiskFault
	if o.kind == harness.FaultFull {
		f = harness.DiskFault{Files: "data/log/", Write: syscall.ENOSPC}
	}
	if doc, err := n.Document(ctx, ""); err == nil { // else it starts just now
		o.since = doc.Node.StartedAt
	}
	s.disks[o.node].Strike(f)
	return nil
}

// slowSyncs are syncs of the log, or of all files, that take 50 to 500 ms.
func slowSyncs(pick int) harness.DiskFault {
	f := harness.DiskFault{Delay: time.Duration(50+pick%451) * time.Millisecond}
	if pick%3 > 0 {
		f.Files = "data/log/"
	}
	return f
}

// overMore ends such a fault, in steps, and says whether all is as before.
func (s *siege) overMore(ctx context.Context, o *ongoing) bool {
	n := s.c.Nodes[o.node]
	switch {
	case o.kind == harness.FaultClock && o.starting:
		return len(s.ongoing) == 1 && clocksRight(ctx, s.c) // all nodes answer then
	case o.kind == harness.FaultLoss:
		for _, each := range s.c.Nodes {
			lose(each, o.number)
		}
		return true
	case !o.starting:
		switch {
		case o.kind == harness.FaultClock:
			n.Skew(0)
		case o.kind == harness.FaultReads:
			slowReads(n, 0, 0)
		case o.kind == harness.FaultWipe && s.c.Leads() < 0:
			return false // who would take it in?
		case o.kind == harness.FaultWipe && n.UnrulyRuns():
			return false // a node knows its earlier daemons by its data directory
		case o.kind == harness.FaultWipe && (o.node >= voters || o.pick%2 == 0 && slices.Contains(n.Env, foundingSecret)):
			wipeDisk(n)
			n.Snapshot = 0
			n.Start()
		case o.kind == harness.FaultWipe:
			wipe(s.c, o.node)
			n.Start()
		case o.kind == harness.FaultFlip:
			if st, err := os.Stat(filepath.Join(n.Dir, "state.db")); err == nil && st.Size() <= verifiedAtStart {
				s.c.T.Logf("fault %d: %s", o.number, flip(n, rand.New(rand.NewPCG(uint64(o.pick), 0)), "state.db"))
				s.tally.add(o.kind)
			}
			n.Start()
		default:
			s.disks[o.node].Heal()
			if mayMiss(o.kind) && s.disks[o.node].Struck.Load() > 0 {
				s.tally.add(o.kind)
			}
		}
		o.starting = true
		o.until = time.Now()
		return false
	}
	ask, cancel := context.WithTimeout(ctx, harness.HealedFor)
	defer cancel()
	doc, err := n.Document(ask, "")
	if err != nil || doc.Storage.Failure != "" {
		return false
	}
	if _, err := n.Get(ask, "/readyz"); err != nil {
		return false
	}
	switch o.kind {
	case harness.FaultWipe:
		lasting := slices.DeleteFunc(doc.Raft.Members, func(m harness.Member) bool { return m.Worker })
		return len(lasting) == voters && !slices.ContainsFunc(lasting, func(m harness.Member) bool { return !m.Voter })
	case harness.FaultDisk, harness.FaultFull: // it executes itself anew when it was refused something
		return s.disks[o.node].Struck.Load() == 0 || !doc.Node.StartedAt.Equal(o.since)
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
