//go:build !race

package raftfsm_test

import (
	"maps"
	"slices"
	"testing"

	"pogod/internal/command"
)

// These tests are not parallel, because they change the table of levels.

// sendersRules are the rules that no state machine reads, with the reason.
var sendersRules = map[command.Rule]string{
	command.FormatMarked:     notReplicated[command.FormatMarked],
	command.LagsNoted:        "it lets the leader write a Lag, and a replica follows any Lag that an entry has",
	command.CreditsAhead:     notReplicated[command.CreditsAhead],
	command.OrdersKept:       notReplicated[command.OrdersKept],
	command.RepeatsWithdraw:  notReplicated[command.RepeatsWithdraw],
	command.SupervisorsHeard: notReplicated[command.SupervisorsHeard],
}

func TestARuleForcedOnFailsAReplayOfTheLevelBefore(t *testing.T) {
	for level := uint64(1); level < command.MaxLevel(); level++ {
		replays := goldenReplays(t, level)
		for _, rule := range machinesRulesOf(level + 1) {
			if !failsWithFlipped(t, replays, level, rule) {
				t.Errorf("rule %d could act at level %d unnoticed; add its case to replayPlans, "+
					"and run scripts/replays.sh %.8s", rule, level, releaseOf(replays))
			}
		}
	}
}

func TestARuleForcedOffFailsAReplayOfItsLevel(t *testing.T) {
	for level := uint64(2); level <= command.MaxLevel(); level++ {
		replays := goldenReplays(t, level)
		for _, rule := range machinesRulesOf(level) {
			if replays != nil && !failsWithFlipped(t, replays, level, rule) {
				t.Errorf("rule %d could be lost at level %d unnoticed; add its case to replayPlans, "+
					"and run scripts/replays.sh %.8s", rule, level, releaseOf(replays))
			}
		}
	}
}

// This also shows that it is the rule which fails a replay above, and not the change of the table.
func TestNoReplayDependsOnASendersRule(t *testing.T) {
	for level := uint64(1); level <= command.MaxLevel(); level++ {
		if failsWithFlipped(t, goldenReplays(t, level), level, slices.Collect(maps.Keys(sendersRules))...) {
			t.Errorf("level %d: a state machine reads one of sendersRules, or TestGoldenReplays fails too", level)
		}
	}
}

// machinesRulesOf returns the rules that a level adds for state machines.
func machinesRulesOf(level uint64) (rules []command.Rule) {
	for _, n := range numbersIn(command.At(level).Rules &^ command.At(level-1).Rules) {
		if sendersRules[command.Rule(n)] == "" {
			rules = append(rules, command.Rule(n))
		}
	}
	return rules
}

// failsWithFlipped reports whether a replay fails while a level has those of the rules that it lacks, and lacks those
// that it has.
func failsWithFlipped(t *testing.T, replays []goldenReplay, level uint64, rules ...command.Rule) bool {
	f := command.At(level)
	defer func(before command.Set) { f.Rules = before }(f.Rules)
	for _, rule := range rules {
		f.Rules ^= 1 << rule
	}

	for _, g := range slices.Backward(replays) { // the stagings come last by name, and meet the most rules
		if g.check(t) != nil {
			return true
		}
	}
	return false
}

func releaseOf(replays []goldenReplay) string {
	if replays == nil {
		return "COMMIT"
	}
	return replays[0].Release
}
