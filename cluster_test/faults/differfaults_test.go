package faults_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"

	"pogod/cluster_test/harness"
)

// repairsEnv names the directory by which a test steers the repairs of a node; see package controls.
const repairsEnv = "POGOD_SEEDED_REPAIRS"

// differAfter is how many entries pass until the states differ. All odd nodes must have read their files by then.
const differAfter = 200

// difference is a fault in which the states of one or two nodes are made to differ.
type difference struct {
	*siege
	fault *ongoing
	ids   []string // of all nodes
	odd   []int
	sound int // a voter that the operator trusts, if no majority decides
}

// makeDiffer lets the cluster find the difference and repair it. Some repairs meet a kill: of the odd node, or of the
// sound one. In the end all nodes must have the sound state, and each odd state must be in a kept file.
func (s *siege) makeDiffer(ctx context.Context, o *ongoing) error {
	d := &difference{siege: s, fault: o, odd: []int{o.node}, sound: (o.node + 2) % voters}
	if o.node < voters && o.pick%2 == 0 {
		d.odd = append(d.odd, (o.node+1)%voters)
	}
	s.c.Whole()
	for _, n := range s.c.Nodes {
		d.ids = append(d.ids, n.ID())
	}

	var repairs []int
	for _, i := range d.odd {
		number, err := s.note(harness.FaultRepair, fmt.Sprint(i))
		if err != nil {
			return err
		}
		repairs = append(repairs, number)
	}

	s.comparisons.expectDifferences()
	d.begin()
	if len(d.odd) > 0 {
		s.tally.add(o.kind)
	}
	d.await("a repair has begun", func() bool { return len(d.odd) == 0 || hasBegunRepair(s.c.Nodes[d.odd[0]]) })
	if err := d.disturb(ctx); err != nil {
		return err
	}
	d.awaitEnd()

	s.c.Whole()
	s.comparisons.expectNoMore(requireAllAgree(s.c.Nodes[d.sound]).Differences, len(d.odd))
	return errors.Join(d.checkFiles(), s.heal(repairs...))
}

// word is what only that node stores.
func (d *difference) word(node int) string { return fmt.Sprintf("odd-%d-%d.", d.fault.number, node) }

// begin makes the states differ. A node that reads its file too late stays sound.
func (d *difference) begin() {
	entry := lastEntry(d.c.Nodes[d.elected()]) + differAfter
	for _, i := range d.odd {
		harness.WriteFile(d.c.T, filepath.Join(d.c.Nodes[i].Home, "oddity"), fmt.Appendln(nil, entry, d.word(i)))
	}

	d.odd = slices.DeleteFunc(d.odd, func(i int) bool {
		n := d.c.Nodes[i]
		harness.Eventually(d.c.T, "the node has committed the entry", func() bool {
			doc, err := n.Document(d.c.T.Context(), "")
			return hasBegunRepair(n) || err == nil && doc.Raft.Committed >= entry
		})
		// A read of the data file could miss the word, because each commit moves its page.
		return !hasBegunRepair(n) && !fileHas(filepath.Join(n.Home, "stored"), d.word(i))
	})
}

// await waits as the operator does, who names the sound node when asked to. No other may be found to differ.
func (d *difference) await(what string, done func() bool) {
	harness.Eventually(d.c.T, what, func() bool {
		found := d.found()
		for _, m := range found.Members {
			if i := slices.Index(d.ids, m.ID); m.Verdict == "differs" && !slices.Contains(d.odd, i) {
				d.c.T.Fatalf("node %d is sound, and is said to differ: %+v", i, found)
			}
		}
		if verdicts(&found)["undecided"] > 0 {
			change(d.c.T.Context(), d.c.Nodes[d.sound], comparePath+"?trust="+d.ids[d.sound])
		}
		return done()
	})
}

// awaitEnd bounds the time in which a repair makes no progress. Neither a transfer as a whole has a bound, nor the
// catching up after it, because the files grow with the length of the run.
func (d *difference) awaitEnd() {
	began := time.Now()
	seen := map[string]int64{}
	var incoming map[string]int64
	leastLag := uint64(math.MaxUint64) // since the last transfer
	for over := false; !over; {
		before := incoming
		d.await("the difference is over, a transfer begins, goes on or ends, or the lag halves", func() bool {
			if incoming, over = d.incomingSizes(), d.isOver(); over || !maps.Equal(incoming, before) {
				leastLag = math.MaxUint64
				return true
			}
			lag := d.lag()
			if lag >= leastLag/2 {
				return false
			}
			leastLag = lag
			return true
		})
		harness.Pause(d.c.T.Context(), harness.LookPause) // await does not rest while a file grows

		maps.Copy(seen, incoming)
		if len(seen) > harness.FilesPerRepair*len(d.odd) {
			d.c.T.Fatalf("the repair does not end: the nodes %v have begun to receive %d files", d.odd, len(seen))
		}
	}
	d.c.T.Logf("fault %d: the nodes %v were repaired in %s, with %d transfers",
		d.fault.number, d.odd, time.Since(began).Round(time.Second), len(seen))
}

// lag returns how many entries the last of the odd nodes has yet to apply. One that does not answer has applied none.
func (d *difference) lag() (most uint64) {
	applied := func(node int) uint64 {
		if doc, err := d.c.Nodes[node].Document(d.c.T.Context(), ""); err == nil {
			return doc.Raft.Applied
		}
		return 0
	}
	for _, i := range d.odd {
		odd, sound := applied(i), applied(d.sound)
		if sound == 0 {
			return math.MaxUint64
		}
		most = max(most, sound-min(odd, sound))
	}
	return most
}

// incomingSizes returns those of the files that the odd nodes are receiving, by path.
func (d *difference) incomingSizes() map[string]int64 {
	sizes := map[string]int64{}
	for _, i := range d.odd {
		maps.Copy(sizes, d.c.Nodes[i].IncomingSizes())
	}
	return sizes
}

// found returns what the sound node knows, or nothing if it does not answer.
func (d *difference) found() harness.Comparison {
	doc, err := d.c.Nodes[d.sound].Document(d.c.T.Context(), "")
	if err != nil {
		return harness.Comparison{}
	}
	return doc.Comparison
}

func (d *difference) disturb(ctx context.Context) error {
	victims := append([]int{-1, d.sound}, d.odd...)
	victim := victims[d.fault.pick/2%len(victims)]
	if victim < 0 {
		return nil
	}

	harness.Pause(ctx, time.Duration(d.fault.pick/8%2000)*time.Millisecond)
	killed, err := d.kill(victim)
	if err != nil {
		return err
	}
	harness.Pause(ctx, time.Duration(d.fault.pick/16%5000)*time.Millisecond)
	d.c.Nodes[victim].Start()
	d.c.Nodes[victim].Serving()
	return d.heal(killed)
}

func (d *difference) isOver() bool {
	found := d.found()
	unrepaired := slices.ContainsFunc(d.odd, func(i int) bool { return len(keptFolders(d.c.Nodes[i])) == 0 })
	return !unrepaired && len(found.Members) > 0 && found.Problem == ""
}

// checkFiles also deletes the kept files, as an operator would.
func (d *difference) checkFiles() (err error) {
	for _, i := range d.odd {
		if !keeps(d.c.Nodes[i], d.word(i)) {
			err = errors.Join(err, fmt.Errorf("node %d has kept no copy of its state", i))
		}
		if fileHas(dataFileOf(d.c.Nodes[d.sound]), d.word(i)) {
			err = errors.Join(err, fmt.Errorf("all nodes have the state of node %d", i))
		}
	}

	for _, n := range d.c.Nodes {
		for _, folder := range keptFolders(n) {
			err = errors.Join(err, os.RemoveAll(folder))
		}
	}
	return err
}

func dataFileOf(n *harness.Node) string { return filepath.Join(n.Dir, dataFile) }

func isMarked(n *harness.Node) bool {
	_, err := os.Stat(dataFileOf(n) + ".differs")
	return err == nil
}

func hasBegunRepair(n *harness.Node) bool { return isMarked(n) || len(keptFolders(n)) > 0 }

func keptFolders(n *harness.Node) []string {
	folders, _ := filepath.Glob(filepath.Join(n.Dir, "differed-*")) // the pattern is valid
	return folders
}

// keeps reports whether one of a node's kept data files has a text.
func keeps(n *harness.Node, text string) bool {
	return slices.ContainsFunc(keptFolders(n), func(folder string) bool {
		return fileHas(filepath.Join(folder, dataFile), text)
	})
}

func fileHas(path, text string) bool {
	b, err := os.ReadFile(path)
	return err == nil && bytes.Contains(b, []byte(text))
}
