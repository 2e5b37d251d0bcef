package compare

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/raftfsm"
)

func TestComparesAfterAnUpgradeAndAtTheInterval(t *testing.T) {
	inWorld(t, func(w *world) {
		w.comparesWithin(time.Minute, 1)
		w.change(func() { w.level++ })
		w.comparesWithin(time.Second, 1)
		w.start("b", "1")
		w.comparesWithin(5*time.Minute, 0)
		w.start("b", "2")
		w.comparesWithin(5*time.Minute, 1)

		w.change(func() { w.leader = "c" }) // it knows when the last one was
		w.comparesWithin(every-10*time.Minute, 0)
		w.comparesWithin(20*time.Minute, 1)
	})
}

func TestTheOddMemberRepairsItselfOnce(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].state, w.members["w"].state = state("y"), state("y") })
		r := w.shows("b", "", Agrees, Differs, Agrees, Differs)
		const want = `the state of the nodes name-b and name-w differs from the others in "jobs"`
		if what, _ := r.Problem(); what != want || r.Differences != 1 {
			w.t.Error(what, r.Differences)
		}
		if got := w.repairing(); got != "bw" || !slices.Equal(w.members["b"].marked, []string{"a", "c"}) {
			w.t.Errorf("%q repair themselves, and b fetches from %q", got, w.members["b"].marked)
		}
		if a, b := w.members["a"].FileOrigin(), w.members["b"].FileOrigin(); a.AgreedAt != r.Entry || b.AgreedAt != 0 {
			w.t.Errorf("a has agreed at %d, and b at %d", a.AgreedAt, b.AgreedAt)
		}

		// A difference stands while its member is away.
		w.change(func() { w.members["b"].down, w.members["w"].down = true, true })
		w.shows("c", "", Agrees, Differs, Agrees, Differs)
		w.comparesWithin(10*time.Minute, 0)

		w.change(func() { w.members["b"].state, w.members["w"].state = state("x"), state("x") })
		w.start("b", "1")
		w.start("w", "1")
		w.comparesWithin(10*time.Minute, 1)
		r = w.members["a"].Last()
		if what, _ := r.Problem(); what != "" || w.repairing() != "" || r.Differences != 1 || r.member("b").DifferedAt == nil {
			w.t.Errorf("after the repair: %q, %+v", what, r)
		}
	})
}

func TestADifferenceEndsWithItsMember(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["w"].state = state("y") })
		w.shows("a", "", Agrees, Agrees, Agrees, Differs)
		w.change(func() { w.ids = w.ids[:3] })
		w.comparesWithin(10*time.Minute, 1)
		if what, _ := w.members["a"].Last().Problem(); what != "" {
			w.t.Error(what)
		}
	})
}

func TestWithoutAMajorityNothingIsReplaced(t *testing.T) {
	inWorld(t, func(w *world) {
		// The worker node agrees with a, and does not count.
		w.change(func() { w.members["b"].state, w.members["c"].down = state("y"), true })
		r := w.shows("a", "", Undecided, Undecided, Unchecked, Undecided)
		if _, advice := r.Problem(); !strings.Contains(advice, "--trust") || w.repairing() != "" {
			w.t.Error(advice, w.repairing())
		}

		for _, trusted := range []string{"w", "nobody"} {
			if _, err := w.members["a"].Comparer.Compare(w.t.Context(), trusted); !errors.Is(err, ErrRefused) {
				w.t.Error(trusted, err)
			}
		}
		w.shows("a", "c", Undecided, Undecided, Unchecked, Undecided)
		w.shows("a", "name-b", Differs, Agrees, Unchecked, Differs)
		if got := w.repairing(); got != "aw" {
			w.t.Errorf("%q repair themselves", got)
		}
	})
}

func TestAMajorityCountsBeforeTrust(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["a"].state = state("y") })
		w.shows("b", "a", Differs, Agrees, Agrees, Agrees)
	})
}

func TestAMemberWithoutADigestIsNoAlarm(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].hashTakes = time.Minute })
		whole := w.shows("a", "", Agrees, Agrees, Agrees, Agrees)

		w.change(func() { w.members["b"].behind, w.members["w"].down = true, true })
		w.shows("a", "", Agrees, Unchecked, Agrees, Unchecked)

		w.change(func() { w.members["b"].down, w.members["c"].down = true, true })
		r := w.shows("a", "", Unchecked, Unchecked, Unchecked, Unchecked)
		if r.Differences > 0 || !r.CompleteAt.Equal(whole.At) || r.Missing() != "the nodes name-a, name-b and name-c" {
			w.t.Errorf("%+v", r)
		}

		// The voters that have missed it are compared when they return.
		w.change(func() { w.members["b"].behind, w.members["b"].hashTakes = false, 0 })
		w.start("b", "1")
		w.start("c", "1")
		w.comparesWithin(10*time.Minute, 1)
	})
}

func TestARequestOutlastsTheLeader(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["c"].hashTakes = 5 * time.Second })
		time.AfterFunc(2*time.Second, func() { w.change(func() { w.leader = "" }) })
		time.AfterFunc(4*time.Second, func() { w.change(func() { w.leader = "b" }) })
		if r := w.shows("w", "", Agrees, Agrees, Agrees, Agrees); r.Entry != 2 {
			w.t.Errorf("the result is of entry %d", r.Entry)
		}

		w.change(func() { w.leader = "" })
		if _, err := w.members["w"].Comparer.Compare(w.t.Context(), ""); !errors.Is(err, errDown) {
			w.t.Error("without a leader:", err)
		}
	})
}

// c returns with a copy of a's file.
func TestCopiesDecideNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.shows("a", "", Agrees, Agrees, Agrees, Agrees)
		w.change(func() { w.members["b"].state, w.members["c"].down = state("y"), true })
		w.shows("a", "", Undecided, Undecided, Unchecked, Undecided)
		w.start("c", "1")
		w.shows("a", "", Undecided, Undecided, Undecided, Undecided)

		// Nor do they overturn the operator's word before they are repaired.
		w.change(func() { w.members["c"].down = true })
		w.members["a"].stop()
		w.change(func() { w.leader = "b" })
		if what, _ := w.shows("b", "b", Differs, Agrees, Differs, Differs).Problem(); strings.Contains(what, "decided") {
			w.t.Error(what)
		}
		w.start("c", "1")
		w.start("a", "1") // its repair is called off
		r := w.shows("b", "", Differs, Agrees, Differs, Differs)
		if !strings.Contains(r.WhyNeeded("b"), "the only voter") || r.WhyNeeded("a") != "" {
			w.t.Error(r.soundVoters())
		}

		for _, id := range []string{"a", "c", "w"} {
			w.copyFile("b", id)
			w.start(id, "1")
		}
		if w.shows("b", "", Agrees, Agrees, Agrees, Agrees).WhyNeeded("b") != "" {
			w.t.Error("after the repair")
		}
	})
}

// threeStates begins with a difference that only the operator can decide.
func (w *world) threeStates() {
	w.change(func() { w.members["b"].state, w.members["c"].state = state("y"), state("z") })
	w.shows("a", "", Undecided, Undecided, Undecided, Undecided)
}

func TestANodeWithAnotherFileIsNoLongerTheTrustedOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		w.shows("a", "c", Differs, Differs, Agrees, Differs)
		w.copyFile("a", "c")
		w.start("a", "1")
		w.start("b", "1")
		w.shows("a", "", Undecided, Undecided, Undecided, Differs)
	})
}

func TestTheOperatorIsToldOnceThatTheNamedFileWasReplaced(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		w.copyFile("a", "c")
		w.shows("a", "", Undecided, Undecided, Undecided, Undecided)

		r := w.shows("a", "c", Undecided, Undecided, Undecided, Undecided)
		if _, advice := r.Problem(); !strings.Contains(advice, "node name-c was not trusted") {
			w.t.Error(advice)
		}
		w.shows("a", "c", Agrees, Differs, Agrees, Agrees)
	})
}

// Each would wait for the other's file.
func TestAStateThatIsBeingReplacedCannotBeTrusted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		w.shows("a", "a", Agrees, Differs, Differs, Agrees)
		w.shows("a", "b", Unchecked, Differs, Differs, Unchecked)
		if got := w.repairing(); got != "bc" {
			w.t.Errorf("%q repair themselves", got)
		}
	})
}

func TestOnlyTheResultThatFindsADifferenceBeginsARepair(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].state = state("y") })
		w.shows("a", "", Agrees, Differs, Agrees, Agrees)
		w.shows("a", "", Agrees, Differs, Agrees, Agrees)

		stored := w.members["a"].Comparison()
		if b, c := Find(stored, "b"), Find(stored, "c"); b.DiffersAt != 0 || !b.Disputed || !c.Open || c.Disputed {
			w.t.Errorf("%+v, %+v", b, c)
		}
	})
}

func TestAllKnowOfAKeptFileUntilItIsDeleted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].kept = []string{"folder"} })
		r := w.shows("a", "", Agrees, Agrees, Agrees, Agrees)
		if r.Keepers("a") != "node name-b" || r.Keepers("b") != "" {
			w.t.Errorf("%+v", r)
		}
		w.comparesWithin(10*time.Minute, 0)

		w.change(func() { w.members["b"].kept = nil })
		w.comparesWithin(10*time.Minute, 1)
		if got := w.members["a"].Last().Keepers("a"); got != "" {
			w.t.Error(got)
		}
	})
}

func TestMembersOfOneNameAreCalledByTheirIDs(t *testing.T) {
	t.Parallel()
	r := Result{Members: []Member{{ID: "1", Name: "vm"}, {ID: "2", Name: "vm"}, {ID: "3", Name: "own"}}}
	if got := r.titles(r.Members); got != "the nodes 1, 2 and own" {
		t.Error(got)
	}
}

func TestAWorkerNodeAloneDoesNotUpholdTheOperatorsWord(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		w.shows("a", "a", Agrees, Differs, Differs, Agrees)
		w.change(func() { w.members["a"].down, w.leader = true, "b" })
		w.members["a"].stop()
		w.start("b", "1") // both repairs are called off
		w.start("c", "1")
		w.shows("b", "", Unchecked, Undecided, Undecided, Undecided)
	})
}

func TestTheOperatorsWordOutlastsAMissingDigest(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].state, w.members["c"].down = state("y"), true })
		w.shows("a", "", Undecided, Undecided, Unchecked, Undecided)
		w.change(func() { w.members["b"].behind, w.members["w"].behind = true, true })
		w.shows("a", "a", Agrees, Differs, Unchecked, Unchecked) // w had the same state
		if got := w.repairing(); got != "b" {
			w.t.Errorf("%q repair themselves", got)
		}

		w.change(func() { w.members["b"].behind, w.members["w"].behind = false, false })
		w.start("c", "1")
		w.copyFile("b", "c")
		w.shows("a", "", Agrees, Differs, Differs, Agrees)
		if got := w.repairing(); got != "bc" {
			w.t.Errorf("%q repair themselves", got)
		}
	})
}

func TestNoUndecidedVoterMayLeave(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		if r := w.members["a"].Last(); !strings.Contains(r.WhyNeeded("b"), "--trust") || r.WhyNeeded("w") != "" {
			w.t.Error(r.WhyNeeded("b"), r.WhyNeeded("w"))
		}
	})
}

func TestAMemberThatMissedADifferenceIsDoubtedUntilItAgrees(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].state, w.members["c"].down, w.members["w"].down = state("y"), true, true })
		w.shows("a", "a", Agrees, Differs, Unchecked, Unchecked)
		w.copyFile("a", "b")
		w.start("b", "1")
		w.shows("a", "", Agrees, Agrees, Unchecked, Unchecked)
		found := func(id string) raftfsm.Finding { return Find(w.members["a"].Comparison(), id) }
		if c := found("c"); c.Open || c.DoubtedAt == 0 || found("b").DoubtedAt > 0 {
			w.t.Errorf("%+v", c)
		}

		w.start("w", "1")
		w.comparesWithin(10*time.Minute, 1)
		if found("w").DoubtedAt > 0 {
			w.t.Error("after it has agreed")
		}
	})
}

func TestAnAbsentMemberWithTheNamedStateIsNoAlarm(t *testing.T) {
	inWorld(t, func(w *world) {
		w.threeStates()
		w.change(func() { w.members["w"].down = true })
		w.shows("a", "", Undecided, Undecided, Undecided, Undecided)
		w.shows("a", "a", Agrees, Differs, Differs, Unchecked)
	})
}

func TestTheStateThatWasNamedFirstIsKeptAfterACallOff(t *testing.T) {
	inWorld(t, func(w *world) {
		w.change(func() { w.members["b"].state, w.members["c"].down, w.members["w"].down = state("y"), true, true })
		w.copyFile("b", "c")
		w.shows("a", "a", Agrees, Differs, Unchecked, Unchecked)

		w.members["a"].stop()
		w.change(func() { w.members["a"].down, w.leader = true, "b" })
		w.start("b", "1")
		w.start("c", "1")
		w.shows("b", "b", Unchecked, Agrees, Agrees, Unchecked)
		if a := Find(w.members["b"].Comparison(), "a"); a.Open || a.DoubtedAt == 0 {
			w.t.Errorf("%+v", a)
		}
	})
}
