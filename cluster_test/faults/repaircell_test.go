package faults_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// The stages of a repair, at which a node can be held.
var repairStages = []string{
	"told",       // its data file is marked, and it may still lead
	"draining",   // its work ends
	"fetching",   // it has restarted, and a sound file begins to arrive
	"installing", // its own file is moved aside, and the sound one does not have that name yet
}

// repairLogBytes is the size of the logs in a repair's cluster, so that a node soon lags behind them.
const repairLogBytes = 256 << 10

// repair is a cluster whose first one or two nodes differ, and have not been compared yet.
type repair struct {
	*harness.Cluster
	odd     []*harness.Node
	subject *harness.Node       // the first odd one, which leads
	disk    *harness.FaultyDisk // of the subject
	sound   *harness.Node       // the last node
}

var rightPayloads = []string{"before", "odd", "after"}

func newRepair(t *testing.T, odd int) *repair {
	r := &repair{}
	r.Cluster = newOddCluster(t, odd, func(n *harness.Node) {
		n.Env = append(n.Env, repairsEnv+"="+n.Home, fmt.Sprint("POGOD_SEEDED_LOG_BYTES=", repairLogBytes))
		n.Settings += "push_timeout = '3s'\n"
		n.PHP = "[queue." + harness.QueueBallast + "]\nmax_failed = 1\n"
		if r.disk == nil {
			r.disk = onFaultyDisk(n)
		}
	})
	r.odd = slices.Clone(r.Nodes[:odd])
	r.subject, r.sound = r.Nodes[0], r.Nodes[voters-1]

	makeLeader(r.Cluster, 0)
	requireAllAgree(r.sound)
	for _, payload := range rightPayloads {
		r.sound.Insist("queue", "push", harness.QueueNow, payload, "--unique-key", payload)
	}
	return r
}

// decide has the states compared, until the odd nodes are told.
func (r *repair) decide() {
	args := []string{"cluster", "compare"}
	var said string
	harness.Until(r.T, func() bool {
		if len(r.odd) > 1 || strings.Contains(said, "no majority has decided") { // a busy node gives no digest
			args = []string{"cluster", "compare", "--trust", "n2"}
		}
		said, _ = r.sound.Try(args...)
		return strings.Contains(said, "differs from the others") && !strings.Contains(said, "nothing is known")
	}, func() string { return said })
}

// holdAt lets the repair go up to a stage. A second odd node waits before it resigns, unless the subject has restarted
// by then.
func (r *repair) holdAt(stage string) {
	hold(r.subject, stage)
	for _, other := range r.odd[1:] {
		if stage == "told" || stage == "draining" {
			hold(other, "told")
		}
	}

	r.decide()
	awaitHeld(r.subject)
}

func hold(n *harness.Node, stage string) {
	harness.WriteFile(n.T, filepath.Join(n.Home, "hold-"+stage), nil)
}

func (r *repair) release() {
	for _, n := range r.odd {
		release(n)
	}
}

func release(n *harness.Node) {
	for _, stage := range repairStages {
		if err := os.RemoveAll(filepath.Join(n.Home, "hold-"+stage)); err != nil {
			n.T.Fatal(err)
		}
	}
}

// outgrowLogs writes several times what the logs keep, for as long as a node that serves accepts that. A log keeps at
// least 16 entries.
func (r *repair) outgrowLogs() {
	const pushes = 64
	ballast := strings.Repeat("x", repairLogBytes/8)
	for _, n := range r.Nodes {
		if !servesSoon(n) {
			continue
		}
		k := n.Caller(link.RolePHP, "")
		defer k.C.Close()
		for range pushes {
			push := link.Request(nil, link.PushWith).String(harness.QueueBallast).String(ballast)
			if code, _, err := k.C.Call(push.String(harness.ExpiresAtOnce)); err != nil || code != 1 {
				break
			}
		}
		return
	}
}

// servesSoon reports whether a node is ready within the time of an election.
func servesSoon(n *harness.Node) bool {
	if n.Cmd == nil {
		return false
	}
	readyOr(n.T.Context(), n, 3*time.Second, func() bool { return false })
	_, err := n.Get(n.T.Context(), "/readyz")
	return err == nil
}

// askToLeave asks the subject while it is held. It releases it after meanwhile, and returns what the command says.
func (r *repair) askToLeave(meanwhile func()) (said string, err error) {
	var asking sync.WaitGroup
	asking.Go(func() { said, err = r.subject.Try("cluster", "leave", "--yes") }) // ended by the command

	r.subject.Logged(r.T, "this node was asked to leave")
	meanwhile()
	release(r.subject)
	asking.Wait()
	return said, err
}

// awaitHeld waits until a node has reached the stage at which it is held.
func awaitHeld(n *harness.Node) {
	harness.Eventually(n.T, "the repair has reached its stage", func() bool {
		_, err := os.Stat(filepath.Join(n.Home, "held"))
		return err == nil
	})
}

// requireEnded checks that the repair ends without another word of the operator.
func (r *repair) requireEnded() {
	r.T.Helper()
	for _, n := range r.odd {
		own := dataFileOf(n) // is the payload that only this node has
		if !slices.Contains(r.Nodes, n) {
			if !fileHas(dataFileOf(n), own) {
				r.T.Error("the node that has left has lost its state")
			}
			continue
		}
		harness.Eventually(r.T, "the node has a copy of its state", func() bool { return keeps(n, own) && !isMarked(n) })
	}

	r.Whole()
	if found := requireAllAgree(r.sound); found.Problem != "" {
		r.T.Error(found.Problem)
	}
	for _, n := range r.Nodes {
		if got := payloadsOn(n); !slices.Equal(got, rightPayloads) {
			r.T.Errorf("the node at %s has %q", n.Addr, got)
		}
	}
	r.sound.Insist("queue", "push", harness.QueueLater, "it serves")
}
