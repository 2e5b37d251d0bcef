package faults_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// A random plan may lack a rare kind of fault, the clock may cut that kind off, and a fault may be skipped. This file
// adds the faults that a run then lacks.

// triesOfKind is how often a missing kind is tried. A try misses if, for example, no node leads just then.
const triesOfKind = 5

// tally counts the faults that have struck.
type tally struct {
	required []strikeKind
	counts   map[string]int // by kind
}

// mayMiss reports whether a fault of that kind can begin and yet do nothing. It counts only when its effect is seen.
func mayMiss(kind string) bool {
	return slices.Contains([]string{
		harness.FaultFlip, harness.FaultDisk, harness.FaultFull, harness.FaultReload, harness.FaultDiffer,
		harness.FaultTransfer,
	}, kind)
}

func (t *tally) add(kind string) {
	if t.counts == nil {
		t.counts = map[string]int{}
	}
	t.counts[kind]++
}

// complete runs the plan, and then a fault of each required kind that has not struck.
func (t *tally) complete(seed uint64, plan []strike, run func([]strike) error) error {
	r := rand.New(rand.NewPCG(seed, 2))

	// A flip cannot wait until the end, because the data files outgrow verifiedAtStart.
	flip := slices.IndexFunc(t.required, func(k strikeKind) bool { return k.kind == harness.FaultFlip })
	if flip >= 0 {
		if err := t.ensure(r, t.required[flip], run); err != nil {
			return err
		}
	}

	if err := run(plan); err != nil {
		return err
	}

	for _, k := range t.required {
		if err := t.ensure(r, k, run); err != nil {
			return err
		}
	}
	return nil
}

// ensure runs faults of a kind until one has struck. Each runs alone, so no other fault is in its way.
func (t *tally) ensure(r *rand.Rand, k strikeKind, run func([]strike) error) error {
	for try := 0; try < triesOfKind && t.counts[k.kind] == 0; try++ {
		if err := run([]strike{k.draw(r, time.Second)}); err != nil {
			return err
		}
	}
	return nil
}

// verdict fails unless every required kind has struck.
func (t *tally) verdict() error {
	var missing []string
	for _, k := range t.required {
		if t.counts[k.kind] == 0 {
			missing = append(missing, k.kind)
		}
	}
	if len(missing) > 0 {
		return fmt.Errorf("these kinds of faults never struck: %s", strings.Join(missing, ", "))
	}
	return nil
}

// rehearse returns the verdict on a plan of 20 minutes, of which the clock leaves only so many faults. It starts no
// node: hits says whether a fault strikes.
func rehearse(seed uint64, reached int, hits func(strike) bool) error {
	count := tally{required: allStrikeKinds}
	plan := newStrikes(rand.New(rand.NewPCG(seed, 1)), 20*time.Minute, allStrikeKinds)

	err := count.complete(seed, plan[:reached], func(plan []strike) error {
		for _, p := range plan {
			if hits(p) {
				count.add(p.kind)
			}
		}
		return nil
	})
	return errors.Join(err, count.verdict())
}

func TestEveryKindStrikesOnASlowMachine(t *testing.T) {
	t.Parallel()
	for seed := range uint64(100) {
		for _, reached := range []int{0, 10, 100} {
			tries := map[string]int{}
			err := rehearse(seed, reached, func(p strike) bool {
				tries[p.kind]++
				if p.kind == harness.FaultFlip && len(tries) > 1 {
					return false // the data file has grown
				}
				return tries[p.kind] > 1
			})
			if err != nil {
				t.Errorf("seed %d, cut after %d faults: %v", seed, reached, err)
			}
		}
	}
}

func TestAKindThatNeverStrikesFailsTheRun(t *testing.T) {
	t.Parallel()
	for _, k := range allStrikeKinds {
		err := rehearse(81, 100, func(p strike) bool { return p.kind != k.kind })
		if err == nil || !strings.HasSuffix(err.Error(), "never struck: "+k.kind) {
			t.Errorf("without %s: %v", k.kind, err)
		}
	}
}
