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

// fromEachRelease runs a test for each. A sample has only the newest.
func fromEachRelease(t *testing.T, test func(*testing.T, oldRelease)) {
	for _, from := range harness.FirstOf(t, oldReleases) {
		t.Run(from.commit, func(t *testing.T) {
			t.Parallel()
			test(t, from)
		})
	}
}

func (r oldRelease) pogod(t *testing.T) string {
	t.Helper()
	return filepath.Join(harness.Released(t, r.commit), "pogod")
}

// holdLevel returns the variable that keeps a cluster at a level, if one member has it.
func holdLevel(level int) string { return fmt.Sprint("POGOD_FEATURE_LEVEL=", level) }

// TestRollingUpgrade replaces three nodes of a release by this version, one at a time,
// under the load of jobs, schedules and sockets. One goes back before the level rises. No call
// may fail and nothing may be lost. Locks, values, groups and limits are under load from the level
// that has them. Below it, the first two are refused, and the others ignored. Steps and outboxes are under load if
// the release has them. Otherwise they are refused until the level has risen, and then a job that the release has
// pushed does its steps. Remote workers too are either under load or refused until then. If the release has them, one
// keeps its lease and its tied lock through the whole upgrade. Children, progress, results and numbered calls are under
// load if the release has them. Otherwise the first three are refused until the level has risen, and then a job that
// the release has pushed uses them. At the end the release is refused.
func TestRollingUpgrade(t *testing.T) {
	t.Parallel()
	fromEachRelease(t, func(t *testing.T, from oldRelease) {
		u := newUpgrade(t, from, from.pogod(t), harness.Build(t, ""), func(*harness.Node) {})
		u.startLoads(harness.LoadSpec{Consumers: 60, Late: 4})
		u.roll()
		u.judge(nil)
		u.releaseIsRefused()
	})
}

// upgrade is a cluster that begins with a release, and its loads.
type upgrade struct {
	*harness.Cluster
	from             oldRelease
	release, current string // the paths of the two pogods

	jobs     *harness.Loader
	options  *optionLoad
	hub      *hubLoad
	compares *compareLoad
	begin    time.Time // of the slots that are judged
	restarts int

	// These begin at limitsLevel.
	limits *limitLoad
	keys   *keyLoad
	kept   *keptKeys

	// A release with stepsLevel has the two loads, and any other has the job that waits for that level.
	stepped *stepLoad
	rows    *outboxLoad
	steps   *keptSteps

	// A release with remoteLevel has the load and the lease, and any other has the job that waits for that level.
	workers *remoteLoad
	lease   *keptLease
	remote  earlyRemoteJob

	// A release with childrenLevel has the two loads, and any other has the job that waits for that level.
	families *familyLoad
	numbered *numberedLoad
	family   *keptFamily
}

// newUpgrade starts three nodes of the release. It takes the paths of both pogods, and prepare as NewCluster does.
func newUpgrade(t *testing.T, from oldRelease, release, current string, prepare func(*harness.Node)) *upgrade {
	t.Helper()
	u := &upgrade{from: from, release: release, current: current}
	u.Cluster = harness.NewCluster(t, u.release, func(n *harness.Node) {
		prepare(n)
		declareOptionQueues(n)
		declareStepQueues(n)
		declareFamilyQueues(n)
		if from.level >= remoteLevel {
			admitRemoteWorkers(n)
			declareLeaseQueue(n)
		} else {
			declareRemoteQueues(n)
		}
		if from.level >= stepsLevel {
			declareOutboxQueue(n)
		}
		if from.level >= childrenLevel {
			declareNumberedQueue(n)
			declareResultQueue(n)
		}
		n.PHP += from.limitSections() + eachSecond() + hubApp
	})
	for _, n := range u.Nodes {
		reaches(n, from.level)
	}
	u.begin = time.Now()
	return u
}

// startLoads starts all loads that the release can take. spec names the consumers of the jobs.
func (u *upgrade) startLoads(spec harness.LoadSpec) {
	spec.Seed, spec.Producers, spec.Outstanding, spec.Rate = harness.NewSeed(u.T), 12, 16, 100
	hubsMeet(u.Cluster)
	u.hub = startHubLoad(u.Cluster, spec.Seed, fullHub)
	u.jobs = u.StartLoad(spec)
	u.options = startOptionLoad(u.Cluster, spec.Seed)
	u.compares = startCompareLoad(u.Cluster)
	if u.from.level >= limitsLevel {
		u.startLimitsAndKeys(5 * time.Second)
	}

	stepQueues := []string{harness.QueueSteps}
	if u.from.level >= remoteLevel {
		stepQueues = append(stepQueues, harness.QueueStepsRemote)
	}
	if u.from.level >= stepsLevel {
		u.stepped = startStepLoad(u.Cluster, spec.Seed, stepPace/2, stepQueues)
		u.rows = startOutboxLoad(u.Cluster, spec.Seed, transactionPace)
	} else {
		u.steps = pushForSteps(u.Nodes[0])
	}

	if u.from.level >= remoteLevel {
		u.lease = keepLease(u.Nodes[0])
		u.workers = startRemoteLoad(u.stepped, remotePace)
		u.limits.shareWithRemoteWorkers(u.from.level)
	} else {
		u.remote = pushForRemote(u.Nodes[0])
	}

	if u.from.level >= childrenLevel {
		u.families = startFamilyLoad(u.Cluster, spec.Seed, familyPace)
		u.numbered = startNumberedLoad(u.Cluster)
		u.workers.startResultWorker()
	} else {
		u.family = pushForFamily(u.Nodes[0])
	}
	u.options.hasRemoteWorkers.Store(u.from.level >= startsLevel)
}

// startLimitsAndKeys starts the loads that need limitsLevel. They will run for at least so long.
func (u *upgrade) startLimitsAndKeys(lasts time.Duration) {
	seed := harness.NewSeed(u.T)
	u.limits = startLimitLoad(u.Cluster, seed)
	u.keys = startKeyLoad(u.Cluster, seed, lasts)
	u.kept = keepKeys(u.Nodes[0])
}

// roll takes the cluster through the upgrade. Each version leads in each mixture.
func (u *upgrade) roll() {
	level := u.from.level
	u.replace(0, u.current)
	u.worksUnder(level, 1, 0)
	u.replace(1, u.current)
	u.worksUnder(level, 2, 0)
	viewsAt(u.Nodes[0], level)

	// All have this version, and only a follower's setting holds the level.
	u.replace(2, u.current, holdLevel(level))
	u.worksUnder(level, 0)

	// The leader goes back, to a log and a data file that this version has written.
	u.replace(0, u.release)
	u.replace(2, u.current)
	u.worksUnder(level, 1, 0)

	u.replace(0, u.current)
	u.worksUnder(currentLevel, 0)
	if level < limitsLevel {
		u.startLimitsAndKeys(0)
	}
	viewsAt(u.Nodes[0], currentLevel)

	for _, n := range u.Nodes {
		u.kept.areOn(n)
		hasNoEarlyKeys(n)
	}
	if level < stepsLevel {
		u.beginStepsAndOutboxes()
	}
	if level < remoteLevel {
		u.remote.runsOn(u.Nodes...)
	} else {
		u.lease.endsOn(u.Nodes[1])
	}
	if level < childrenLevel {
		u.family.beginOn(u.Nodes[1])
		u.family.endOn(u.Nodes[2])
	}
}

// beginStepsAndOutboxes uses what was refused before the level rose.
func (u *upgrade) beginStepsAndOutboxes() {
	u.steps.beginOn(u.Nodes[1])
	for _, n := range u.Nodes {
		u.steps.areOn(n)
	}
	u.steps.endOn(u.Nodes[2])
	pushesRowsOnce(u.Cluster)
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
		u.declareLimitsFor(n, bin)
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
		if u.workers != nil {
			u.workers.deliversAgain()
		}

		for _, n := range u.Nodes {
			n.Done("push", harness.QueueRanked, "with options", "--priority", "9", "--tag", "t", "--max-attempts", "5")
			reaches(n, level)
			if n.Bin == u.current && level < limitsLevel {
				refusesKeys(n)
				ignoresGroups(n)
			}
			if n.Bin == u.current && level < stepsLevel {
				u.steps.areRefusedOn(n)
				refusesOutboxes(n)
			}
			if n.Bin == u.current && level < remoteLevel {
				u.remote.isRefusedOn(n)
			}
			if n.Bin == u.current && level < childrenLevel {
				u.family.isRefusedOn(n, level)
			}
			if u.lease != nil {
				u.lease.isOn(n)
			}
			if u.kept != nil {
				u.kept.areOn(n)
			}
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
			version = u.from.commit
		}
		versions = append(versions, version)
	}
	return strings.Join(versions, ", ")
}

// judge ends the loads and checks what each has seen. extra is as for cluster.judge.
func (u *upgrade) judge(extra func(*harness.History) error) {
	t := u.T
	t.Helper()
	if u.from.level >= childrenLevel {
		u.families.windDown(0)
		u.numbered.windDown()
	}
	if u.workers != nil {
		u.workers.calmDown()
	}
	u.compares.finish()
	u.hub.judge()

	found := slices.Concat(u.options.finish(), u.limits.finish(), u.keys.finish(), finishSchedules(u.Cluster, u.begin))
	if u.from.level >= stepsLevel {
		found = slices.Concat(found, u.stepped.finish(), u.rows.finish())
	}
	if u.workers != nil {
		found = append(found, u.workers.finish()...)
	}
	if u.from.level >= childrenLevel {
		found = slices.Concat(found, u.families.finish(), u.numbered.finish())
		if u.workers.signsSoFar()[signResult] == 0 {
			t.Error("no result was read by its handle")
		}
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
	u.declareLimitsFor(n, u.release)
	refusesTheRelease(n, u.from)
	u.declareLimitsFor(n, u.current)

	fresh := harness.NewNode(t, u.release, "")
	fresh.Enter(u.LAN, 1)
	if err := fresh.Configure(); err != nil {
		t.Fatal(err)
	}
	want := joinRefusal(u.from.level, currentLevel)
	if said := fresh.Refused("cluster", "join", u.Nodes[0].Addr, tokenOf(u.Nodes[0])); !strings.Contains(said, want) {
		t.Error(said)
	}

	// At that address, a join would have replaced the member.
	n.Start()
	u.Whole()
	requireSameState(u.Cluster)
}

// refusesTheRelease starts the release on the data of a stopped node whose level has risen.
func refusesTheRelease(n *harness.Node, from oldRelease) {
	n.T.Helper()
	counted := []string{"/lock", "/node.json"} // a member counts its start there, before it opens the data
	current, before := n.Bin, harness.Contents(n.T, n.Dir, counted...)
	n.Bin = from.pogod(n.T)
	n.Start()
	if from.level == firstLevel {
		refuses(n, "the data file was written by a newer pogod: format 2, this pogod reads up to 1; "+
			"run the pogod that wrote it")
	} else {
		refuses(n, dataRefusal(from.level, currentLevel))
	}
	harness.Unchanged(n.T, before, harness.Contents(n.T, n.Dir, counted...))
	n.Bin = current
}
