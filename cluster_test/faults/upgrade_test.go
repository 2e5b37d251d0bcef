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

// The feature levels that the second release and this version know.
const (
	releasedLevel = 1
	currentLevel  = 2
)

// holdLevel keeps the level of a cluster at that of the release, if one member has it.
const holdLevel = "POGOD_FEATURE_LEVEL=1"

// TestRollingUpgrade replaces three nodes of the last release by this version, one at a time,
// under the load of jobs, schedules and sockets. One goes back before the level rises. No call
// may fail and nothing may be lost. Locks and values are refused until the level has risen,
// and groups and limits are ignored. From then on they work, and the release is refused.
func TestRollingUpgrade(t *testing.T) {
	harness.NotTwice(t)
	t.Parallel()
	u := newUpgrade(t, harness.Build(t, ""), func(*harness.Node) {})
	u.startLoads(harness.LoadSpec{Consumers: 60, Late: 4})
	u.roll()
	u.judge(nil)
	u.releaseIsRefused()
}

// upgrade is a cluster that begins with the last release, and its loads.
type upgrade struct {
	*harness.Cluster
	release, current string // the paths of the two pogods

	jobs     *harness.Loader
	options  *optionLoad
	limits   *limitLoad // begins when the level has risen
	hub      *hubLoad
	begin    time.Time // of the slots that are judged
	restarts int
}

// newUpgrade starts three nodes of the release. prepare is as for NewCluster.
func newUpgrade(t *testing.T, current string, prepare func(*harness.Node)) *upgrade {
	t.Helper()
	u := &upgrade{release: filepath.Join(harness.Released(t, harness.SecondRelease), "pogod"), current: current}
	u.Cluster = harness.NewCluster(t, u.release, func(n *harness.Node) {
		prepare(n)
		declareOptionQueues(n)
		n.PHP += limitsOfRelease() + eachSecond() + hubApp
	})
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
}

// roll takes the cluster through the upgrade. Each version leads in each mixture.
func (u *upgrade) roll() {
	u.replace(0, u.current)
	u.worksUnder(releasedLevel, 1, 0)
	u.replace(1, u.current)
	u.worksUnder(releasedLevel, 2, 0)
	viewsAt(u.Nodes[0], releasedLevel)

	// All have this version, and only a follower's setting holds the level.
	u.replace(2, u.current, holdLevel)
	u.worksUnder(releasedLevel, 0)

	// The leader goes back, to a log and a data file that this version has written.
	u.replace(0, u.release)
	u.replace(2, u.current)
	u.worksUnder(releasedLevel, 1, 0)

	u.replace(0, u.current)
	u.worksUnder(currentLevel, 0)
	u.limits = startLimitLoad(u.Cluster, harness.NewSeed(u.T))
	viewsAt(u.Nodes[0], currentLevel)

	keys := keepKeys(u.Nodes[0])
	for _, n := range u.Nodes {
		keys.areOn(n)
		hasNoEarlyKeys(n)
	}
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

		for _, n := range u.Nodes {
			n.Done("push", harness.QueueRanked, "with options", "--priority", "9", "--tag", "t", "--max-attempts", "5")
			reaches(n, level)
			if n.Bin == u.current && level == releasedLevel {
				refusesKeys(n)
				ignoresGroups(n)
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

// reaches waits until a node has that feature level, and not a higher one.
func reaches(n *harness.Node, level int) {
	n.T.Helper()
	harness.Eventually(n.T, fmt.Sprint("the level rises to ", level), func() bool { return levelOf(n) >= level })
	if got := levelOf(n); got != level {
		n.T.Fatalf("the level has risen to %d, and should stay at %d", got, level)
	}
}

// String names the version of each node.
func (u *upgrade) String() string {
	var versions []string
	for _, n := range u.Nodes {
		version := "current"
		if n.Bin == u.release {
			version = harness.SecondRelease
		}
		versions = append(versions, version)
	}
	return strings.Join(versions, ", ")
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

// judge ends the loads and checks what each has seen. extra is as for cluster.judge.
func (u *upgrade) judge(extra func(*harness.History) error) {
	t := u.T
	t.Helper()
	u.hub.judge()

	found := slices.Concat(u.options.finish(), u.limits.finish(), finishSchedules(u.Cluster, u.begin))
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
	refusesTheRelease(n, u.release)
	u.declareLimitsFor(n, u.current)

	fresh := harness.NewNode(t, u.release, "")
	fresh.Enter(u.LAN, 1)
	if err := fresh.Configure(); err != nil {
		t.Fatal(err)
	}
	const want = "its pogod knows feature level 1 and the cluster has level 2: run the newer pogod there"
	if said := fresh.Refused("cluster", "join", u.Nodes[0].Addr, tokenOf(u.Nodes[0])); !strings.Contains(said, want) {
		t.Error(said)
	}

	// At that address, a join would have replaced the member.
	n.Start()
	u.Whole()
	requireSameState(u.Cluster)
}

// refusesTheRelease starts the release on the data of a stopped node whose level has risen.
func refusesTheRelease(n *harness.Node, release string) {
	n.T.Helper()
	counted := []string{"/lock", "/node.json"} // a member counts its start there, before it opens the data
	current, before := n.Bin, harness.Contents(n.T, n.Dir, counted...)
	n.Bin = release
	n.Start()
	refuses(n, "the data file was written by a newer pogod: format 2, this pogod reads up to 1; "+
		"run the pogod that wrote it")
	harness.Unchanged(n.T, before, harness.Contents(n.T, n.Dir, counted...))
	n.Bin = current
}
