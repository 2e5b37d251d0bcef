//go:build !race

package raftfsm_test

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// A random test finds only what it generates. So the logs of the twins' fixed seeds are checked against the table of
// levels, and against the list of meetings.

// notInTheLog are the lists of command.Features that no entry carries.
var notInTheLog = []string{"PeerFrames", "HubPackets", "HubFields"}

// notReplicated are the rules that change nothing in a replica, with the reason.
var notReplicated = map[command.Rule]string{
	command.FormatMarked: "each rise marks the format, so nothing asks for it",
	command.CreditsAhead: "credits go from a node to the leader, and never into the log",
	command.OrdersKept:   "it says what a node puts into a value of the vault, which no replica looks into",

	command.LargeValuesApart: "it says where the data file puts a value, which no reader and no hash sees",
	command.RepeatsWithdraw:  "it says what a node answers, and leads only to an ordinary Release",
	command.SupervisorsHeard: "beats go from node to node, and lead only to an ordinary Release",
}

// countsItsWork are the commands that are accepted also when they find nothing to do. Their result has a Count.
var countsItsWork = []command.Op{
	command.Tick, command.Reserve, command.Clear, command.Delete, command.DeleteMany, command.ForgetFailed,
	command.PurgeFailed, command.RetryAll, command.RetryMany, command.PromoteMany, command.ClearValues,
	command.ForgetReceipts, command.RemoveOutbox,
}

// generated is the log of a seed, and the files that it leads to.
type generated struct {
	log   []step
	files []fileSum // before each restore, which deletes the sessions, and at the end
}

// generate plays a plan on one replica, which is much quicker than on twins.
func generate(t testing.TB, p plan) generated {
	r := newReplica(t, "only")
	defer r.close()
	return generateOn(r, p, r.take)
}

// generateAndWatch also reports the moments of the log.
func generateAndWatch(t testing.TB, p plan, see func(*moment)) generated {
	r := newReplica(t, "watched")
	defer r.close()
	w := witness{replica: r, see: see, applied: map[uint64]uint64{}}
	return generateOn(r, p, w.take)
}

func generateOn(r *replica, p plan, take func(*step) *difference) generated {
	var files []fileSum
	log, found := p.play(r.fsm, func(s *step) *difference {
		if s.restores {
			files = append(files, r.hash())
		}
		return take(s)
	})
	if found != nil {
		r.t.Fatalf("seed %d: %s", p.seed, found)
	}
	return generated{log, append(files, r.hash())}
}

// It is not parallel, because it takes rules out of the table of levels.
func TestTwinsMeetAllThatLevelsHave(t *testing.T) {
	var runs []generated
	reached := met{}
	for seed := range seedsOf(twinRounds) {
		runs = append(runs, generateAndWatch(t, newPlan(seed), reached.see))
	}

	reached.check(t)
	for level := uint64(1); level <= command.MaxLevel(); level++ {
		checkUse(t, level, usedAt(level, runs))
	}
	for _, n := range numbersIn(command.At(command.MaxLevel()).Rules) {
		checkRule(t, command.Rule(n), runs)
	}
}

func numbersIn(s command.Set) (all []uint64) {
	for n := range uint64(64) {
		if s.Has(n) {
			all = append(all, n)
		}
	}
	return all
}

// checkUse fails for all that a level has and that was not used at that level.
func checkUse(t *testing.T, level uint64, used *command.Features) {
	has := command.At(level)
	for _, op := range slices.Sorted(maps.Keys(has.Commands)) {
		fields, isUsed := used.Commands[op]
		if !isUsed {
			t.Errorf("level %d: command %d never does anything; add it to the generator's moves", level, op)
		} else if unused := numbersIn(has.Commands[op] &^ fields); unused != nil {
			t.Errorf("level %d: command %d is never accepted with the fields %v; add them to the generator",
				level, op, unused)
		}
	}

	// By reflection, so that a further list in Features is not overlooked.
	for field, all := range reflect.ValueOf(*has).Fields() {
		if field.Name == "Commands" || field.Name == "Rules" || slices.Contains(notInTheLog, field.Name) {
			continue
		}
		some := reflect.ValueOf(*used).FieldByName(field.Name)
		if unused := numbersIn(command.Set(all.Uint() &^ some.Uint())); unused != nil {
			t.Errorf("level %d: no accepted command has the %s %v; add them to the generator", level, field.Name, unused)
		}
	}
}

// usedAt collects what the accepted commands of a level had.
func usedAt(level uint64, runs []generated) *command.Features {
	used := &command.Features{Commands: map[command.Op]command.Set{}}
	worked := map[command.Op]bool{}
	for _, run := range runs {
		for _, s := range run.log {
			if s.level != level {
				continue
			}
			for _, a := range s.answers() {
				if a.result.Code == command.Accepted {
					noteUse(used, a)
					worked[a.Op] = worked[a.Op] || a.result.Count > 0
				}
			}
		}
	}

	for _, op := range countsItsWork {
		if !worked[op] {
			delete(used.Commands, op)
		}
	}
	return used
}

func noteUse(used *command.Features, a answered) {
	used.Commands[a.Op] |= tagsIn(fieldsOf(a.encoded))
	used.Options |= tagsIn(a.Options)
	if a.Op == command.Release {
		used.Causes |= 1 << a.Cause
	}
	if a.Op != command.Define {
		return
	}

	used.Definitions |= tagsIn(a.Definitions)
	d, _ := queue.DecodeDefinitions(a.Definitions) // it was accepted
	for _, def := range d.Queues {
		used.QueueSettings |= settingsIn(def)
	}
	for _, schedule := range d.Schedules {
		used.ScheduleSettings |= tagsIn([]byte(schedule))
	}
}

// settingsIn returns the tags of a queue's definition. Only Definitions can encode it.
func settingsIn(def queue.Definition) command.Set {
	encoded, _ := (&queue.Definitions{Default: def}).Encode()
	r := tagged.Read(encoded)
	for range r.Tags() {
		return tagsIn(r.Bytes())
	}
	return 0
}

func tagsIn(fields []byte) (tags command.Set) {
	r := tagged.Read(fields)
	for tag := range r.Tags() {
		tags |= 1 << tag
	}
	return tags
}

// checkRule fails unless a rule has decided something: without it, one of the logs must lead to another outcome or
// another file.
func checkRule(t *testing.T, rule command.Rule, runs []generated) {
	if notReplicated[rule] != "" {
		return
	}
	runs = slices.DeleteFunc(slices.Clone(runs), func(run generated) bool {
		return !command.At(run.log[len(run.log)-1].level).Follows(rule)
	})

	defer takeOut(rule)()
	if !slices.ContainsFunc(runs, func(run generated) bool { return !repeats(t, run) }) {
		t.Errorf("rule %d never decides anything; let the generator make the case that it is for", rule)
	}
}

// takeOut takes a rule out of all levels, until putBack is called.
func takeOut(rule command.Rule) (putBack func()) {
	before := map[*command.Features]command.Set{}
	for level := uint64(1); level <= command.MaxLevel(); level++ {
		f := command.At(level)
		before[f] = f.Rules
		f.Rules &^= 1 << rule
	}

	return func() {
		for f, rules := range before {
			f.Rules = rules
		}
	}
}

// repeats reports whether a log leads to the same outcomes and the same files again.
func repeats(t *testing.T, run generated) bool {
	r := newReplica(t, "repeating")
	defer r.close()

	var files []fileSum
	for _, s := range run.log {
		if s.restores {
			files = append(files, r.hash())
		}
		if !r.fsm.Features().Follows(command.LagsNoted) { // the leader follows this rule, when it writes an entry
			s.lag = command.NoLag
		}
		if r.follow(&s) != nil {
			return false
		}
	}
	return slices.Equal(append(files, r.hash()), run.files)
}

// Otherwise each rule would seem to decide something.
func TestAGeneratedLogRepeats(t *testing.T) {
	t.Parallel()
	for seed := range seedsOf(twinRoundsShort) {
		if !repeats(t, generate(t, newPlan(seed))) {
			t.Errorf("the log of seed %d has another effect the second time", seed)
		}
	}
}
