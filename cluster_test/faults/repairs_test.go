//go:build samples

package faults_test

import (
	"strings"
	"sync"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// What happens while the node is held. Each releases it.
var repairEvents = []struct {
	name   string
	happen func(r *repair)
}{
	{"restart", (*repair).restart},
	{"kill", (*repair).kill},
	{"full-disk", (*repair).fillDisk},
	{"lagging-node", (*repair).leaveBehind},
	{"leave", (*repair).leave},
}

// Who names the right state. It is the operator if two of the three nodes are odd.
var repairDeciders = []struct {
	name string
	odd  int
}{{"majority", 1}, {"operator", 2}}

// repairsAtOnce bounds the clusters that run beside each other.
const repairsAtOnce = 4

// TestRepairs crosses each stage of a repair with each event. Each cell must end with the right state on all members,
// and with a copy of every other state. It runs a sample of the cells, and make test-repairs runs all.
func TestRepairs(t *testing.T) {
	sample := harness.NewSample(t, len(repairStages)*len(repairDeciders), len(repairEvents))
	var cells sync.WaitGroup
	defer cells.Wait()

	running := make(chan struct{}, repairsAtOnce)
	for row := range len(repairStages) * len(repairDeciders) {
		stage, decider := repairStages[row/len(repairDeciders)], repairDeciders[row%len(repairDeciders)]
		for column, event := range repairEvents {
			if !sample.Has(row, column) {
				continue
			}
			running <- struct{}{}
			cells.Go(func() { // ended with its cell
				defer func() { <-running }()
				t.Run(stage+"-by-"+decider.name+"/"+event.name, func(t *testing.T) {
					r := newRepair(t, decider.odd)
					r.holdAt(stage)
					event.happen(r)
					r.requireEnded()
				})
			})
		}
	}
}

func (r *repair) restart() {
	if err := r.subject.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		r.T.Fatal(err)
	}
	r.release()
	if err := r.subject.Ended(); err != nil {
		r.T.Error("the node did not stop well:", err)
	}
	r.subject.Start()
}

func (r *repair) kill() {
	r.subject.Kill()
	r.release()
	r.subject.Start()
}

// fillDisk leaves the disk full until the node has restarted, and says what it waits for.
func (r *repair) fillDisk() {
	r.disk.Strike(harness.DiskFault{Write: syscall.ENOSPC})
	r.release()
	harness.Eventually(r.T, "the node says that its disk is full", func() bool {
		doc, err := r.subject.Document(r.T.Context(), "")
		return err == nil && strings.Contains(doc.Storage.Failure+doc.Storage.Damage, syscall.ENOSPC.Error())
	})
	r.disk.Heal()
}

// leaveBehind takes the sound node away, while the others write as much as they can: before the odd ones go on, and
// afterwards.
func (r *repair) leaveBehind() {
	r.sound.Kill()
	r.outgrowLogs()
	r.release()
	for _, n := range r.odd {
		harness.Eventually(r.T, "the odd node has restarted", func() bool {
			doc, err := n.Document(r.T.Context(), "")
			return err == nil && (doc.Storage.Damage != "" || doc.Storage.Received > 0)
		})
	}
	r.outgrowLogs()
	r.sound.Start()
}

// leave must be carried out, or be refused before the repair goes on.
func (r *repair) leave() {
	if doc := statusOf(r.subject); doc.Storage.Damage != "" {
		if said := r.subject.Refused("cluster", "leave", "--yes"); !strings.Contains(said, "fetches another data file") {
			r.T.Error(said)
		}
		r.release()
		return
	}

	if said, err := r.askToLeave(func() {}); err != nil {
		r.T.Fatalf("pogod cluster leave: %v\n%s", err, said)
	}
	if err := r.subject.Ended(); err != nil {
		r.T.Error("the node did not end well:", err)
	}
	r.release()
	r.Nodes = r.Nodes[1:]
}
