//go:build !race

package raftfsm_test

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
)

// Twin replicas get the same random log, and are treated as differently as nodes can be. Nothing but the log may
// decide a result, so they must be equal after each entry.
//
//	twinsplan_test.go      what a seed stands for, and how a failure is shrunk
//	generator*_test.go     turn a plan into entries; add a new command, field, option, setting or rule there
//	twinsmeetings_test.go  rare meetings of features, and how each is told from the state
//	twinsreplicas_test.go  the replicas, and what happens to each
//	twinscompare_test.go   what must be equal
//	twinscoverage_test.go  fails for a meeting, or anything in the table of levels, that the fixed seeds lack

// Of the fixed seeds, each round has one for each level, and one in which the level rises.
const (
	twinRounds      = 20
	twinRoundsShort = 4
)

// POGOD_SEED=n begins with that seed. POGOD_TWIN_SECONDS=n runs seed after seed for so long.
func TestTwinsAgree(t *testing.T) {
	t.Parallel()
	if seconds, isLong := numberIn(t, "POGOD_TWIN_SECONDS"); isLong {
		runTwinsFor(t, testseed.Or(uint64(time.Now().UnixMilli())), seconds)
		return
	}

	for seed := range testseed.Series(int(seedsOf(twinRoundsShort))) {
		runTwins(t, seed)
	}
}

// With these, the fixed seeds reach all that the levels have.
func TestTwinsAgreeInLaterRounds(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("it takes minutes")
	}
	for seed := seedsOf(twinRoundsShort); seed < seedsOf(twinRounds); seed++ {
		runTwins(t, seed)
	}
}

// seedsOf returns how many seeds so many rounds have.
func seedsOf(rounds uint64) uint64 { return rounds * (command.MaxLevel() + 1) }

func numberIn(t *testing.T, variable string) (n uint64, isSet bool) {
	t.Helper()
	text := os.Getenv(variable)
	if text == "" {
		return 0, false
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		t.Fatalf("%s: %v", variable, err)
	}
	return n, true
}

func runTwinsFor(t *testing.T, first, seconds uint64) {
	end := time.Now().Add(time.Duration(seconds) * time.Second)
	seed, entries := first, 0
	for ; time.Now().Before(end); seed++ {
		entries += runTwins(t, seed)
	}
	t.Logf("%d entries, with the seeds from %d to %d", entries, first, seed-1)
}

// runTwins returns how many entries the twins have agreed on. It ends the test if they differ.
func runTwins(t *testing.T, seed uint64) int {
	defer func() {
		if t.Failed() { // also if a replica cannot be opened, which ends the test at once
			t.Logf("repeat it with: POGOD_SEED=%d go test ./raftfsm -run TestTwinsAgree$", seed)
		}
	}()

	p := newPlan(seed)
	log, found := playOnTwins(t, p)
	if found == nil {
		return len(log)
	}

	t.Errorf("step %d: %s", len(log), found.kind)
	p.shrink(func(smaller plan) bool {
		shorter, again := playOnTwins(t, smaller)
		if again == nil || again.kind != found.kind {
			return false
		}
		log, found = shorter, again
		return true
	})
	t.Fatalf("shrunk to %d steps:\n%s\n%s", len(log), describeSteps(log), found)
	return 0
}

// playOnTwins returns the steps up to the first difference, and that difference or nil.
func playOnTwins(t *testing.T, p plan) ([]step, *difference) {
	w := newTwins(t)
	defer w.close()

	log, found := p.play(w.steady.fsm, w.take)
	if found == nil {
		found = w.compareFiles(w.late)
	}
	return log, found
}

// difference is what a run has found. Runs that find the same fault have the same kind.
type difference struct{ kind, detail string }

func (d *difference) String() string { return fmt.Sprintf("%s\n%.4000s", d.kind, d.detail) }

// A failure must be readable whatever its log holds.
func TestEachGeneratedLogCanBeDescribed(t *testing.T) {
	t.Parallel()
	for seed := range seedsOf(1) {
		text := describeSteps(generate(t, newPlan(seed)).log)
		if !strings.Contains(text, "push a: ") || strings.Contains(text, "%!") {
			t.Errorf("seed %d: %.2000s", seed, text)
		}
	}
}
