package faults_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"

	"pogod/cluster_test/harness"
	"pogod/raftfsm/wal"
)

// powerCut is what happens in a round.
type powerCut struct {
	nodes  int  // how many lose their power; the leader always does
	isSlow bool // the leader's disk is the slowest
}

// powerCuts come in turn. The first six are all combinations.
var powerCuts = []powerCut{
	{1, true}, {2, true}, {3, true}, {1, false}, {2, false}, {3, false}, {1, false}, {2, false}, {3, false},
}

// comparesLogs reports whether the round reads the logs of the leader and a follower. Both must be down for that, and
// it takes a second.
func (p powerCut) comparesLogs() bool { return p.isSlow && p.nodes > 1 }

func (p powerCut) String() string {
	who := []string{"the leader alone", "the leader with a follower", "all three"}[p.nodes-1]
	if p.isSlow {
		return who + ", slow leader"
	}
	return who + ", equal disks"
}

// TestClusterPowerCuts cuts the power of the leader, of the leader with a follower, and of all three nodes, under load.
// In a third of the rounds, the leader's disk is the slowest. Each node must start again from its own directory, and
// the checker must find no violation. POGOD_POWERCUT_ROUNDS and POGOD_SEED set the rounds and the seed.
func TestClusterPowerCuts(t *testing.T) {
	rounds := harness.EnvInt(t, "POGOD_POWERCUT_ROUNDS", 6)
	tr := newCutTrial(t, harness.Build(t, ""))
	term := tr.c.Term()
	err := tr.run(rounds, powerCuts)
	t.Logf("\n%s", tr)
	if err != nil {
		harness.Fatalf(t, "%v", err)
	}

	r, err := tr.c.Judge(tr.l, nil)
	r.Elections = tr.c.Term() - term
	r.Consistent(t, err)
	if rounds > len(powerCuts) && len(tr.behind) == 0 {
		harness.Errorf(t, "no leader came back with a shorter log than its follower: no cut has met that window")
	}
}

// TestControlAnswerNotHeld takes a leader that commits before its own sync. TestClusterPowerCuts's trial must find a
// lost job, or a node that refuses to go on because entries are gone.
func TestControlAnswerNotHeld(t *testing.T) {
	tr := newCutTrial(t, harness.Build(t, "seeded"), bugEnv+"="+bugAnswerNotHeld)
	const rounds = 20 // a cut must come between a follower's sync and the leader's, and after the answer
	err := tr.run(rounds, []powerCut{{3, true}})
	t.Logf("\n%s", tr)
	refusal := regexp.MustCompile("but the log ends at|have continued without jobs that this node has")
	if errors.Is(err, harness.ErrExited) && refusal.MatchString(err.Error()) {
		t.Logf("as is to be expected: %v", err)
		return
	}
	if err != nil {
		t.Fatal(err)
	}

	r, err := tr.c.Judge(tr.l, nil)
	requireLoss(t, r, err)
}

// cutTrial is a cluster under load whose disks can lose their power.
type cutTrial struct {
	c      *harness.Cluster
	l      *harness.Loader
	disks  []*harness.SlowDisk
	rand   *rand.Rand
	faults int // so far, which numbers them in the record

	counted map[powerCut]int // rounds
	behind  map[powerCut]int // of these, the leader's log came back shorter than the quick follower's
	missed  int              // rounds that do not count
}

func newCutTrial(t *testing.T, bin string, env ...string) *cutTrial {
	t.Helper()
	tr := &cutTrial{
		rand: rand.New(rand.NewPCG(harness.NewSeed(t), 1)), counted: map[powerCut]int{}, behind: map[powerCut]int{},
	}
	tr.c = harness.NewCluster(t, bin, func(n *harness.Node) {
		d := harness.NewSlowDisk(t)
		t.Cleanup(n.Kill) // before the disk goes
		n.Dir, n.Env = d.Data(), env
		tr.disks = append(tr.disks, d)
	})
	tr.l = tr.c.UsualLoad(pushRate)
	return tr
}

// triesOfCut is how often a round is played before the trial gives up.
const triesOfCut = 10

// run plays each round until it counts.
func (tr *cutTrial) run(rounds int, cuts []powerCut) error {
	for i := range rounds {
		p := cuts[i%len(cuts)]
		for try, before := 0, tr.counted[p]; tr.counted[p] == before; try++ {
			if try == triesOfCut {
				return fmt.Errorf("round %d (%s): none of %d cuts has met a leader and a push", i+1, p, try)
			}
			if err := tr.round(i+1, p); err != nil {
				return fmt.Errorf("round %d (%s): %w", i+1, p, err)
			}
		}
	}
	return tr.c.Exited()
}

// round cuts the power in a burst of pushes, and starts the nodes again. It counts if the leader was cut, and pushes
// were in flight on the nodes that were.
func (tr *cutTrial) round(round int, p powerCut) error {
	c, ctx := tr.c, tr.c.T.Context()
	if err := errors.Join(c.Exited(), tr.l.Tell("loaded")); err != nil {
		return err
	}
	leader, step := c.Leader(), 1+tr.rand.IntN(2)
	quick, other := (leader+step)%voters, (leader+2*step)%voters
	cut := []int{leader, quick, other}[:p.nodes]

	if p.isSlow { // the third node lags a little too, so that only the quick follower has the newest entries
		delay := time.Duration(60+tr.rand.IntN(90)) * time.Millisecond
		tr.disks[leader].Strike(harness.DiskFault{Files: "data/log/", Delay: delay})
		tr.disks[other].Strike(harness.DiskFault{Files: "data/log/", Delay: delay / 3})
	}
	harness.Pause(ctx, time.Duration(tr.rand.IntN(500))*time.Millisecond)
	stillLeads := c.Leads() == leader

	first := tr.faults + 1
	for _, i := range cut {
		tr.faults++
		if err := tr.l.Tell(fmt.Sprint("fault ", tr.faults, " ", harness.FaultKill, " ", i)); err != nil {
			return err
		}
	}
	if err := tr.l.Tell("burst"); err != nil {
		return err
	}
	harness.Pause(ctx, harness.BurstFor/4+time.Duration(tr.rand.Int64N(int64(harness.BurstFor/2))))
	pushes, err := c.CutPower(tr.l, tr.disks, round, cut...)
	if err != nil {
		return err
	}
	tr.disks[other].Heal()

	if !stillLeads || pushes == 0 {
		tr.missed++
	} else {
		tr.counted[p]++
		if p.comparesLogs() && logEnd(c.Nodes[leader]) < logEnd(c.Nodes[quick]) {
			tr.behind[p]++
		}
	}

	// The quick follower comes last, so that what only it has is overwritten.
	if err := errors.Join(tr.start(leader, other), tr.start(quick)); err != nil {
		return err
	}
	for number := first; number <= tr.faults; number++ {
		err = errors.Join(err, tr.l.Tell(fmt.Sprint("heal ", number)))
	}
	return err
}

// start starts those of the nodes that are down, and waits until all of them are ready.
func (tr *cutTrial) start(nodes ...int) error {
	for _, i := range nodes {
		if n := tr.c.Nodes[i]; n.Cmd == nil {
			n.Start()
		}
	}
	for _, i := range nodes {
		if err := tr.c.Nodes[i].Ready(); err != nil {
			return errors.Join(fmt.Errorf("node %d did not start again: %w", i, err), tr.c.Exited())
		}
	}
	return nil
}

// logEnd returns the last entry of a node that is down. It opens a copy of the log, because opening mends a torn end,
// which the node must do itself.
func logEnd(n *harness.Node) uint64 {
	t := n.T
	t.Helper()
	dir := filepath.Join(n.Home, "log-copy")
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(n.Dir, "log"))); err != nil {
		t.Fatal(err)
	}
	log, err := wal.Open(dir, wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		harness.Fatalf(t, "the log of node %s after the cut: %v", n.Addr, err)
	}

	last, err := log.LastIndex()
	if err := errors.Join(err, log.Close(), os.RemoveAll(dir)); err != nil {
		t.Fatal(err)
	}
	return last
}

func (tr *cutTrial) String() string {
	var b strings.Builder
	b.WriteString("power cuts with pushes in flight:\n")
	for _, p := range powerCuts[:6] {
		fmt.Fprintf(&b, "  %-40s %4d", p, tr.counted[p])
		if p.comparesLogs() {
			fmt.Fprintf(&b, "; after %d, the leader's log was shorter than the follower's", tr.behind[p])
		}
		b.WriteByte('\n')
	}
	fmt.Fprintf(&b, "further cuts, which met no push or no leader: %d", tr.missed)
	return b.String()
}
