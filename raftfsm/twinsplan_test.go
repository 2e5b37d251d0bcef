//go:build !race

package raftfsm_test

import (
	"math/rand/v2"
	"slices"

	"pogod/internal/command"
)

// plan is what a seed stands for. Each entry and each move has a seed of its own, so the others stay much the same
// when one is left out.
type plan struct {
	seed    uint64
	level   uint64 // of the cluster; 0: it rises during the run
	highest uint64 // the level up to which it rises
	crowd   crowd
	entries []plannedEntry

	withoutRestores bool
}

type plannedEntry struct {
	seed    uint64
	moves   []uint64
	staging *staging // comes before the entry; mostly nil
}

// crowd is what a run has so much of that it meets a limit: of the state, or of the work of one entry.
type crowd int

const (
	noCrowd crowd = iota
	manyJobs
	largeJobs
	manyLocks
	manyNodes
	manyQueues
	manySteps
	manyLeftovers
)

// A crowd makes entries slow, so its runs are short.
var entriesWith = map[crowd]int{
	noCrowd: 120, manyJobs: 16, largeJobs: 8, manyLocks: 16, manyNodes: 10, manyQueues: 2, manySteps: 8,
	manyLeftovers: 4,
}

// crowdOfRound repeats after twinRounds. The rounds that it lacks have no crowd.
var crowdOfRound = map[uint64]crowd{
	5: manyJobs, 7: manyLocks, 9: manyNodes, 11: largeJobs, 12: manyLeftovers, 13: manyQueues, 15: manySteps,
}

const mostMoves = 6 // of one entry

func newPlan(seed uint64) plan {
	round := seed / seedsOf(1)
	p := plan{seed: seed, level: seed % (command.MaxLevel() + 1), highest: command.MaxLevel()}
	p = p.withEntries(crowdOfRound[round%twinRounds])
	if p.crowd == noCrowd {
		p.addStagings(round)
	}
	return p
}

// withEntries returns the plan with a crowd, and random entries after it.
func (p plan) withEntries(c crowd) plan {
	p.crowd = c
	random := rand.New(rand.NewPCG(p.seed, 0))
	for range entriesWith[p.crowd] {
		e := plannedEntry{seed: random.Uint64()}
		for range 1 + random.IntN(mostMoves) {
			e.moves = append(e.moves, random.Uint64())
		}
		p.entries = append(p.entries, e)
	}
	return p
}

// stagingsRepeatAfter is in rounds. So the fixed seeds try each staging several times at each level.
const stagingsRepeatAfter = 3

// addStagings spreads a round's share of the stagings over the entries.
func (p plan) addStagings(round uint64) {
	for i := int(round % stagingsRepeatAfter); i < len(stagings); i += stagingsRepeatAfter {
		p.entries[i*len(p.entries)/len(stagings)].staging = &stagings[i]
	}
}

// shrink leaves out entries, and then moves, wherever the plan still fails without them. Its last call of fails that
// returns true has the smallest plan.
func (p plan) shrink(fails func(smaller plan) bool) {
	try := func(entries []plannedEntry) {
		smaller := p
		smaller.entries = entries
		if fails(smaller) {
			p = smaller
		}
	}

	for size := len(p.entries) / 2; size > 0; size /= 2 {
		for i := len(p.entries) - size; i >= 0; i -= size {
			try(slices.Delete(slices.Clone(p.entries), i, i+size))
		}
	}

	for i := range p.entries {
		for j := len(p.entries[i].moves) - 1; j >= 0; j-- {
			entries := slices.Clone(p.entries)
			entries[i].moves = slices.Delete(slices.Clone(entries[i].moves), j, j+1)
			try(entries)
		}
	}
}
