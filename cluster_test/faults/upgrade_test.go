//go:build upgrade

package faults_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

func (r oldRelease) pogod(t *testing.T) string {
	t.Helper()
	return filepath.Join(harness.Released(t, r.commit), "pogod")
}

// holdLevel returns the variable that keeps a cluster at a level, if one member has it.
func holdLevel(level int) string { return fmt.Sprint("POGOD_FEATURE_LEVEL=", level) }

// TestRollingUpgrade replaces three nodes of the previous release by this version, one at a time, under all loads. One
// goes back before the level rises. No call may fail and nothing may be lost, and a remote worker keeps its lease and
// its tied lock throughout. A pause by name and a replacing push are refused until the level rises. At the end the
// release is refused.
func TestRollingUpgrade(t *testing.T) {
	t.Parallel()
	u := newUpgrade(t, previous.pogod(t), harness.Build(t, ""), func(*harness.Node) {})
	u.startLoads(harness.LoadSpec{Consumers: 60, Late: 4})
	u.roll()
	u.judge(nil)
	u.releaseIsRefused()
}

// upgrade is a cluster that begins with a release, and its loads.
type upgrade struct {
	*harness.Cluster
	release, current string // the paths of the two pogods

	jobs     *harness.Loader
	options  *optionLoad
	hub      *hubLoad
	compares *compareLoad
	begin    time.Time // of the slots that are judged
	restarts int

	limits   *limitLoad
	keys     *keyLoad
	stepped  *stepLoad
	rows     *outboxLoad
	workers  *remoteLoad
	families *familyLoad
	numbered *numberedLoad

	kept  *keptKeys
	lease *keptLease
}

// newUpgrade starts three nodes of the release. It takes the paths of both pogods, and prepare as NewCluster does.
func newUpgrade(t *testing.T, release, current string, prepare func(*harness.Node)) *upgrade {
	t.Helper()
	u := &upgrade{release: release, current: current}
	u.Cluster = harness.NewCluster(t, u.release, func(n *harness.Node) {
		prepare(n)
		declareOptionQueues(n)
		declareStepQueues(n)
		declareFamilyQueues(n)
		admitRemoteWorkers(n)
		declareLeaseQueue(n)
		declareOutboxQueue(n)
		declareNumberedQueue(n)
		declareResultQueue(n)
		declareAsideQueue(n)
		n.PHP += limitSections() + eachSecond() + hubApp
	})
	for _, n := range u.Nodes {
		reaches(n, previous.level)
	}
	u.begin = time.Now()
	return u
}

// startLoads starts all loads. spec names the consumers of the jobs.
func (u *upgrade) startLoads(spec harness.LoadSpec) {
	spec.Seed, spec.Producers, spec.Outstanding, spec.Rate = harness.NewSeed(u.T), 12, 16, 100
	hubsMeet(u.Cluster)
	u.hub = startHubLoad(u.Cluster, spec.Seed, fullHub)
	u.jobs = u.StartLoad(spec)
	u.options = startOptionLoad(u.Cluster, spec.Seed)
	u.compares = startCompareLoad(u.Cluster)
	u.limits = startLimitLoad(u.Cluster, spec.Seed)
	u.keys = startKeyLoad(u.Cluster, spec.Seed, 5*time.Second)
	u.kept = keepKeys(u.Nodes[0])

	stepQueues := []string{harness.QueueSteps, harness.QueueStepsRemote}
	u.stepped = startStepLoad(u.Cluster, spec.Seed, stepPace/2, stepQueues)
	u.rows = startOutboxLoad(u.Cluster, spec.Seed, transactionPace)

	u.lease = keepLease(u.Nodes[0])
	u.workers = startRemoteLoad(u.stepped, remotePace, remoteQueues)
	u.limits.hasRemoteWorkers.Store(true)

	u.families = startFamilyLoad(u.Cluster, spec.Seed, familyPace)
	u.numbered = startNumberedLoad(u.Cluster)
	u.workers.startResultWorker()
	u.options.hasRemoteWorkers.Store(true)
}

// roll takes the cluster through the upgrade. Each version leads in each mixture.
func (u *upgrade) roll() {
	level := previous.level
	u.replace(0, u.current)
	u.worksUnder(level, 1, 0)
	u.replace(1, u.current)
	u.worksUnder(level, 2, 0)
	hasViews(u.Nodes[0])

	// All have this version, and only a follower's setting holds the level.
	u.replace(2, u.current, holdLevel(level))
	u.worksUnder(level, 0)

	// The leader goes back, to a log and a data file that this version has written.
	u.replace(0, u.release)
	u.replace(2, u.current)
	u.worksUnder(level, 1, 0)

	u.replace(0, u.current)
	u.worksUnder(currentLevel, 0)
	hasViews(u.Nodes[0])

	for _, n := range u.Nodes {
		u.kept.areOn(n)
	}
	u.lease.endsOn(u.Nodes[1])
}

// replace stops a node under load, and starts that pogod on its data.
func (u *upgrade) replace(i int, bin string, env ...string) {
	u.T.Helper()
	n := u.Nodes[i]
	u.hub.calm.Store(false) // clients move, also to the node that returns
	if err := u.jobs.Tell("burst"); err != nil {
		u.T.Fatal(err)
	}
	u.restarts++
	restartNow(u.Cluster, u.jobs, i, u.restarts, func() {
		n.Bin, n.Env = bin, env
		n.Start()
	})

	hubsMeet(u.Cluster)
	harness.Eventually(u.T, "the node has sockets again", func() bool { return u.hub.hasClientOn(i) })
	u.hub.calm.Store(true)
}

// worksUnder lets these nodes lead in turn. Under each, all must work and agree, at that level.
func (u *upgrade) worksUnder(level int, leaders ...int) {
	t := u.T
	t.Helper()
	for _, leader := range leaders {
		began := time.Now()
		makeLeader(u.Cluster, leader)
		u.hub.reachesAll()
		firesAgain(t, u.Nodes[leader])
		u.workers.deliversAgain()

		for _, n := range u.Nodes {
			n.Done("push", harness.QueueRanked, "with options", "--priority", "9", "--tag", "t", "--max-attempts", "5")
			reaches(n, level)
			u.lease.isOn(n)
			u.kept.areOn(n)
			u.setsAsideOrRefuses(n, level)
		}

		hash, differ := u.SameState()
		if len(differ) > 0 {
			t.Fatalf("%s: %v", u, differ)
		}
		t.Logf("%s; node %d leads; level %d; all have %s; checked in %s",
			u, leader, level, hash, time.Since(began).Round(time.Millisecond))
	}
	harness.Until(t, func() bool { return u.hub.presenceDiffers() == "" }, u.hub.presenceDiffers)
}

// String names the version of each node.
func (u *upgrade) String() string {
	var versions []string
	for _, n := range u.Nodes {
		version := "current"
		if n.Bin == u.release {
			version = previous.commit
		}
		versions = append(versions, version)
	}
	return strings.Join(versions, ", ")
}

// judge ends the loads and checks what each has seen. extra is as for cluster.judge.
func (u *upgrade) judge(extra func(*harness.History) error) {
	t := u.T
	t.Helper()
	u.families.windDown(0)
	u.numbered.windDown()
	u.workers.calmDown()
	u.compares.finish()
	u.hub.judge()

	found := slices.Concat(u.options.finish(), u.limits.finish(), u.keys.finish(), finishSchedules(u.Cluster, u.begin),
		u.stepped.finish(), u.rows.finish(), u.workers.finish(), u.families.finish(), u.numbered.finish())
	if u.workers.signsSoFar()[signResult] == 0 {
		t.Error("no result was read by its handle")
	}
	if u.options.duplicates == 0 || u.options.rounds == 0 {
		t.Error("the load of options was too thin")
	}

	r, err := u.Cluster.Judge(u.jobs, extra)
	r.Violations = append(r.Violations, found...)
	r.Consistent(t, err)
	unhurt(t, r)
}

// releaseIsRefused tries the release on a member's data, and as a new member. The cluster stays as it is.
func (u *upgrade) releaseIsRefused() {
	t, n := u.T, u.Nodes[1]
	n.Stop()
	refusesTheRelease(n)

	fresh := harness.NewNode(t, u.release, "")
	fresh.Enter(u.LAN, 1)
	if err := fresh.Configure(); err != nil {
		t.Fatal(err)
	}
	want := joinRefusal(previous.level, currentLevel)
	if said := fresh.Refused("cluster", "join", u.Nodes[0].Addr, tokenOf(u.Nodes[0])); !strings.Contains(said, want) {
		t.Error(said)
	}

	// At that address, a join would have replaced the member.
	n.Start()
	u.Whole()
	requireSameState(u.Cluster)
}

// refusesTheRelease starts the release on the data of a stopped node whose level has risen.
func refusesTheRelease(n *harness.Node) {
	n.T.Helper()
	counted := []string{"/lock", "/node.json"} // a member counts its start there, before it opens the data
	current, before := n.Bin, harness.Contents(n.T, n.Dir, counted...)
	n.Bin = previous.pogod(n.T)
	n.Start()
	refuses(n, dataRefusal(previous.level, currentLevel))
	harness.Unchanged(n.T, before, harness.Contents(n.T, n.Dir, counted...))
	n.Bin = current
}
