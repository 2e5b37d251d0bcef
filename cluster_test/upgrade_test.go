package cluster_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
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
// may fail and nothing may be lost. Once the level has risen, the release is refused.
func TestRollingUpgrade(t *testing.T) {
	notTwice(t)
	t.Parallel()
	u := newUpgrade(t, build(t, ""), func(*node) {})
	u.startLoads(loadSpec{Consumers: 60, Late: 4})
	u.roll()
	u.judge(nil)
	u.releaseIsRefused()
}

// upgrade is a cluster that begins with the last release, and its loads.
type upgrade struct {
	*cluster
	release, current string // the paths of the two pogods

	jobs     *loader
	options  *optionLoad
	hub      *hubLoad
	begin    time.Time // of the slots that are judged
	restarts int
}

// newUpgrade starts three nodes of the release. prepare is as for newCluster.
func newUpgrade(t *testing.T, current string, prepare func(*node)) *upgrade {
	t.Helper()
	u := &upgrade{release: filepath.Join(released(t, secondRelease), "pogod"), current: current}
	u.cluster = newCluster(t, u.release, func(n *node) {
		prepare(n)
		n.declareOptionQueues()
		n.php += eachSecond() + hubApp
	})
	u.begin = time.Now()
	return u
}

// startLoads starts all loads. spec names the consumers of the jobs.
func (u *upgrade) startLoads(spec loadSpec) {
	spec.Seed, spec.Producers, spec.Outstanding, spec.Rate = newSeed(u.t), 12, 16, 100
	u.hubsMeet()
	u.hub = u.startHubLoad(spec.Seed)
	u.jobs = u.startLoad(spec)
	u.options = u.startOptionLoad(spec.Seed)
}

// roll takes the cluster through the upgrade. Each version leads in each mixture.
func (u *upgrade) roll() {
	u.replace(0, u.current)
	u.worksUnder(releasedLevel, 1, 0)
	u.replace(1, u.current)
	u.worksUnder(releasedLevel, 2, 0)

	// All have this version, and only a follower's setting holds the level.
	u.replace(2, u.current, holdLevel)
	u.worksUnder(releasedLevel, 0)

	// The leader goes back, to a log and a data file that this version has written.
	u.replace(0, u.release)
	u.replace(2, u.current)
	u.worksUnder(releasedLevel, 1, 0)

	u.replace(0, u.current)
	u.worksUnder(currentLevel, 0)
}

// replace stops a node under load, and starts that pogod on its data.
func (u *upgrade) replace(i int, bin string, env ...string) {
	u.t.Helper()
	n := u.nodes[i]
	u.hub.calm.Store(false) // clients move, also to the node that returns
	if err := u.jobs.tell("burst"); err != nil {
		u.t.Fatal(err)
	}
	u.restarts++
	u.restartNow(u.jobs, i, u.restarts, func() {
		n.bin, n.env = bin, env
		n.start()
	})

	u.hubsMeet()
	eventually(u.t, "the node has sockets again", func() bool { return u.hub.hasClientOn(i) })
	u.hub.calm.Store(true)
}

// worksUnder lets these nodes lead in turn. Under each, all must work and agree, at that level.
func (u *upgrade) worksUnder(level int, leaders ...int) {
	t := u.t
	t.Helper()
	for _, leader := range leaders {
		began := time.Now()
		u.lead(leader)
		u.hub.reachesAll()
		u.nodes[leader].firesAgain(t)

		for _, n := range u.nodes {
			n.done("push", queueRanked, "with options", "--priority", "9", "--tag", "t", "--max-attempts", "5")
			n.reaches(level)
		}

		hash, differ := u.sameState()
		if len(differ) > 0 {
			t.Fatalf("%s: %v", u, differ)
		}
		t.Logf("%s; node %d leads; level %d; all have %s; checked in %s",
			u, leader, level, hash, time.Since(began).Round(time.Millisecond))
	}
	until(t, func() bool { return u.hub.presenceDiffers() == "" }, u.hub.presenceDiffers)
}

// reaches waits until a node has that feature level, and not a higher one.
func (n *node) reaches(level int) {
	n.t.Helper()
	eventually(n.t, fmt.Sprint("the level rises to ", level), func() bool { return n.level() >= level })
	if got := n.level(); got != level {
		n.t.Fatalf("the level has risen to %d, and should stay at %d", got, level)
	}
}

// String names the version of each node.
func (u *upgrade) String() string {
	var versions []string
	for _, n := range u.nodes {
		version := "current"
		if n.bin == u.release {
			version = secondRelease
		}
		versions = append(versions, version)
	}
	return strings.Join(versions, ", ")
}

// lead makes a node the leader.
func (c *cluster) lead(i int) {
	c.t.Helper()
	var said string
	until(c.t, func() bool { // an election can fail a transfer, or undo it
		leader := c.leader()
		if leader != i {
			said, _ = c.nodes[leader].try("cluster", "transfer", c.nodes[i].id())
		}
		return leader == i
	}, func() string { return fmt.Sprintf("node %d does not lead; the last transfer said: %s", i, said) })
}

// judge ends the loads and checks what each has seen. extra is as for cluster.judge.
func (u *upgrade) judge(extra func(*history) error) {
	t := u.t
	t.Helper()
	u.hub.judge()

	found := slices.Concat(u.options.finish(), u.finishSchedules(u.begin))
	if u.options.duplicates == 0 || u.options.rounds == 0 {
		t.Error("the load of options was too thin")
	}

	r, err := u.cluster.judge(u.jobs, extra)
	r.violations = append(r.violations, found...)
	r.consistent(t, err)
	r.unhurt(t)
}

// releaseIsRefused tries the release on a member's data, and as a new member. The cluster stays as it is.
func (u *upgrade) releaseIsRefused() {
	t, n := u.t, u.nodes[1]
	n.stop()
	n.refusesTheRelease(u.release)

	fresh := newNode(t, u.release, "")
	fresh.enter(u.lan, 1)
	if err := fresh.configure(); err != nil {
		t.Fatal(err)
	}
	const want = "its pogod knows feature level 1 and the cluster has level 2: run the newer pogod there"
	if said := fresh.refused("cluster", "join", u.nodes[0].addr, tokenOf(u.nodes[0])); !strings.Contains(said, want) {
		t.Error(said)
	}

	// At that address, a join would have replaced the member.
	n.start()
	u.whole()
	u.same()
}

// refusesTheRelease starts the release on the data of a stopped node whose level has risen.
func (n *node) refusesTheRelease(release string) {
	n.t.Helper()
	counted := []string{"/lock", "/node.json"} // a member counts its start there, before it opens the data
	current, before := n.bin, contents(n.t, n.dir, counted...)
	n.bin = release
	n.start()
	n.refuses("the data file was written by a newer pogod: format 2, this pogod reads up to 1; " +
		"run the pogod that wrote it")
	unchanged(n.t, before, contents(n.t, n.dir, counted...))
	n.bin = current
}
