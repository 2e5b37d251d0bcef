package faults_test

import (
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// pushRate is how many pushes a second the load of a cluster makes.
const pushRate = 300

// runOfMinutes is the length from which the loads of a run have floors for each minute.
const runOfMinutes = 2 * time.Minute

// runWithAllShares is the length from which a run must have a late ack, and a remote worker's job from each queue. A
// poll gets a job only while all consumers of its node are busy, which in some queues is rare.
const runWithAllShares = 10 * time.Minute

// longRun is the length from which a run ends by the clock. A fault waits until those before it have healed, so on a
// slow machine a plan takes several times its length.
const longRun = 5 * time.Minute

// TestClusterFaults puts three nodes under load and brings kills, pauses and partitions
// over them, as each seed has them. Whatever happened, no job may be lost, none invented
// or pushed twice, none repeated without a fault that justifies it, and in the end all
// nodes have the same state. The calls for locks and counters must be linearizable. Queues and groups must keep
// their limits and their order, and spend no attempt on that. The nodes compare their states all the time, and must
// find no difference but those that the test makes. A job that is retried again and again must stay one job. Jobs with
// steps must do each of them, push each child once, and get the signals that were accepted. Each row of an outbox must
// become one job. Remote workers must keep their leases and tied locks, and spend no attempt on an offer. They
// take jobs of the other loads too, and their late acks must count. A daemon that leaves children must never run twice.
// A numbered call must take effect once. A completed job that is kept must have its result. A parent must push each
// child once, go on only when all have ended, and get their outcomes. No job may get a lease while its name is paused.
// The jobs of a unique key must run one after the other, each with the last payload that was pushed to it.
//
// With POGOD_FAULTS=all, nodes are slow, disks fail and are full, data is wiped and flipped, clocks are set, calls are
// lost, files are reloaded, leadership is transferred, members get twins, and states differ, too.
// There is a worker node then, supervisors meet faults of their own, and all nodes serve sockets, and pages over HTTPS.
// That needs the build with PHP. POGOD_FAULTS can also name kinds of faults.
// POGOD_CLUSTER_SECONDS says how long the run takes.
//
// A long run fails unless each of its kinds has struck, and so does a run with named kinds. Those that the plan has not
// reached come after it.
func TestClusterFaults(t *testing.T) { runFaults(t, harness.NewSeed(t), os.Getenv("POGOD_FAULTS")) }

// TestFaultsOfAllKinds is TestClusterFaults with POGOD_FAULTS=all. Its short plan has a kill, partitions, slow nodes,
// and faults of disks and clocks.
func TestFaultsOfAllKinds(t *testing.T) { runFaults(t, 223128, "all") }

// runFaults needs the machine for itself, so its tests are not parallel.
func runFaults(t *testing.T, seed uint64, names string) {
	total := time.Duration(harness.EnvInt(t, "POGOD_CLUSTER_SECONDS", 35)) * time.Second
	s, kinds := &siege{}, strikeKinds
	stepQueues := []string{harness.QueueSteps, harness.QueueStepsRemote}
	var familiesInPHP []string
	if names != "" {
		s, kinds = newBesieged(t), strikeKindsOf(t, names)
		stepQueues = append(stepQueues, harness.QueueStepsPHP)
		familiesInPHP = []string{harness.QueueFamiliesPHP}
		s.pages.start()
		s.hub = startHubLoad(s.c, seed, lightHub)
		s.hub.calm.Store(false)
		s.supervised = startSupervisedLoad(s.c, seed, firstMachine)
		s.trays = startTrayLoads(s.supervised, seed)
	} else {
		s.c = harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
			declareOptionQueues(n)
			declareLimitQueues(n)
			declareAsideQueue(n)
			declareStepQueues(n)
			admitRemoteWorkers(n)
			declareOverdueQueue(n)
			declareNumberedQueue(n)
			declareResultQueue(n)
			declareFamilyQueues(n)
			declareOutboxQueue(n)
			declareBackfills(n)
			n.PHP += harness.UnrulyDaemon("sleep 5")
			n.FastWay = true
		})
	}

	s.keys, s.limits = startKeyLoad(s.c, seed, total), startLimitLoad(s.c, seed)
	s.stepped = startStepLoad(s.c, seed, stepPace, stepQueues)
	s.remote = startRemoteLoad(s.stepped, remotePace, remotePatterns)
	s.families = startFamilyLoad(s.c, seed, familyPace, familiesInPHP...)
	s.limits.hasRemoteWorkers.Store(true)
	s.aside = startAsideLoad(s.c, seed)
	s.rows = startOutboxLoad(s.c, seed, transactionPace)
	s.numbered = startNumberedLoad(s.c)
	s.fills = startBackfillLoad(s.c)
	s.remote.share(s.rows, s.fills)
	s.remote.startLateAcker()
	s.remote.startResultWorker()
	s.comparisons = startCompareLoad(s.c)
	plan := newStrikes(rand.New(rand.NewPCG(seed, 1)), total, kinds)
	if names == "all" { // also a short run has a transfer and a repair
		plan = append(plan, strike{at: total, kind: harness.FaultTransfer},
			strike{at: total, kind: harness.FaultDiffer, leader: true, pick: int(seed % (1 << 30))})
	}
	s.isOfMinutes = total >= runOfMinutes
	s.remote.needsSlowSigns = total >= runWithAllShares
	if total >= longRun {
		s.cutAfter = total
	}
	if total >= longRun || names != "" && names != "all" {
		s.tally.required = kinds
	}
	r, err := s.besiege(seed, plan, pushRate)
	s.comparisons.finish()
	for _, n := range s.c.Nodes {
		if len(n.UnrulyStarts()) == 0 {
			harness.Errorf(t, "a daemon has never started")
		}
	}
	r.Consistent(t, err)
	r.RequireFastWay(t)
	if total >= runWithAllShares {
		r.RequireRemoteShares(t)
	}
	if !t.Failed() {
		t.Logf("seed %d, %s of faults, %d pushes/s\n\n%s", seed, total, pushRate, r.Markdown())
	}
}

// besiege brings faults over a cluster under load, lets all be worked off, and judges.
func (s *siege) besiege(seed uint64, plan []strike, rate int) (*harness.Report, error) {
	c := s.c
	c.T.Helper()
	if s.disks != nil { // newBesieged has made it
		s.compare, s.reloads = compare(c.Nodes), startReloads(c)
	}
	s.l = c.StartLoad(harness.LoadSpec{
		Seed: seed, Producers: harness.Producers, Consumers: harness.Consumers, Late: harness.Lates, Long: 3,
		Overlap:     s.overlap,
		Outstanding: harness.Outstanding, Rate: rate, Options: true, Remote: s.remote != nil,
	})
	options := startOptionLoad(c, seed)
	options.hasRemoteWorkers.Store(s.remote != nil)
	term, begin := c.Term(), time.Now()
	run := func(plan []strike) error { return s.run(c.T.Context(), plan) }
	if err := s.tally.complete(seed, plan, run); err != nil {
		harness.Fatalf(c.T, "%v", err)
	}

	c.T.Logf("faults that have struck:\n%s", listSigns(s.tally.counts))
	if err := s.tally.verdict(); err != nil {
		harness.Errorf(c.T, "%v", err)
	}

	if s.supervised != nil {
		s.supervised.calmDown()
	}

	lasted := time.Since(begin)
	if !s.isOfMinutes { // what has stalled a short plan has stalled its loads too, and must not raise their floors
		lasted = min(lasted, runOfMinutes-time.Second)
	}
	if s.limits != nil {
		s.limits.requireEnough(lasted)
	}
	if s.aside != nil {
		s.aside.requireEnough(lasted)
	}
	if s.stepped != nil {
		s.stepped.requireEnough(lasted)
	}
	if s.families != nil {
		s.families.windDown(lasted)
	}
	if s.remote != nil {
		s.remote.windDown(lasted)
	}

	c.Whole()
	if line, err := s.l.Ask("stop", nil); err != nil || line != "stopped" {
		c.T.Fatal(line, err)
	}
	options.stop()
	if s.numbered != nil {
		s.numbered.windDown()
	}

	found := slices.Concat(s.fills.finish(), s.found)
	if s.aside != nil {
		found = append(found, s.aside.finish()...)
	}
	if s.keys != nil {
		found = append(found, s.keys.finish()...)
	}
	if s.limits != nil {
		found = append(found, s.limits.finish()...)
	}
	if s.stepped != nil {
		found = append(found, s.stepped.finish()...)
	}
	if s.remote != nil {
		found = append(found, s.remote.finish()...)
	}
	if s.numbered != nil {
		found = append(found, s.numbered.finish()...)
	}
	if s.families != nil {
		found = append(found, s.families.finish()...)
	}
	if s.rows != nil {
		found = append(found, s.rows.finish()...)
	}
	for _, l := range s.trays {
		found = append(found, l.finish()...)
	}
	if s.supervised != nil {
		found = append(found, s.supervised.finish()...)
	}
	if s.reloads != nil {
		c.Nodes[0].Run("cron", "pause", harness.RunsOften)
		found = slices.Concat(found, s.reloads.finish(), finishSchedules(c, begin))
	}
	if s.pages != nil {
		found = slices.Concat(found, s.hub.finish(), s.pages.finish())
	}

	// It drains by calls that do not wait. On a busy machine, those give up while the other loads still run.
	found = append(found, options.finish()...)
	if err := s.awaitFree(c.T.Context()); err != nil {
		c.T.Fatal(err)
	}

	r, err := c.Judge(s.l, nil)
	r.Losses = lostCalls(c)
	r.Violations = append(r.Violations, found...)
	r.Elections = c.Term() - term
	if err := s.differ(); err != nil {
		c.T.Fatal(err)
	}
	if s.compare != nil {
		if r.Shared = s.compare.shared; r.Shared.Entries == 0 || r.Shared.States == 0 {
			harness.Errorf(c.T, "the nodes were not compared: %+v", r.Shared)
		}
	}
	return r, err
}

// TestControlDroppedDedupe takes nodes whose sessions apply a batch as often as it comes:
// what is sent again when the leader dies must show as pushed twice.
func TestControlDroppedDedupe(t *testing.T) {
	var plan []strike
	for i := range 3 {
		plan = append(plan, strike{
			at: time.Duration(1+3*i) * time.Second, lasts: 500 * time.Millisecond, kind: harness.FaultKill,
			leader: true,
		})
	}
	control(t, bugDroppedDedupe, plan, harness.PushedTwice)
}

// TestControlLeaseCheck takes nodes that settle a job with whatever lease comes.
func TestControlLeaseCheck(t *testing.T) {
	control(t, bugNoFencing, []strike{{at: time.Second, lasts: 8 * time.Second, kind: harness.FaultPause}},
		harness.Stale)
}

// control requires that a bug is found within some runs.
func control(t *testing.T, bug string, plan []strike, want harness.Kind) {
	t.Helper()
	t.Parallel()
	bin := harness.Build(t, "seeded")
	for run := range controlRounds {
		c := harness.NewCluster(t, bin, func(n *harness.Node) {
			declareOptionQueues(n)
			n.Env = []string{bugEnv + "=" + bug}
		})
		r, err := (&siege{c: c, overlap: want == harness.Stale}).besiege(uint64(run+1), plan, 0)
		t.Logf("run %d\n%s", run, r)
		if err != nil {
			t.Logf("and as may be: %v", err)
		}
		if r.Count(want) > 0 {
			return
		}
		for _, n := range c.Nodes {
			n.Kill()
		}
	}
	t.Errorf("the bug was not found in %d runs: nothing is %q", controlRounds, want)
}
