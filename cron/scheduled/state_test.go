package scheduled

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

func TestATaskFailsUntilItSucceeds(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start))
	w.report(w.ended(w.begun("a"), Failed, "first"))
	since := w.now
	w.report(w.ended(w.begun("a"), CutOff, "\nsecond\ntrace"))
	w.report(w.ended(w.begun("a"), Unknown, ""), Change{Kind: Skipped, Task: "a", Skip: Skip{w.now + 1, "down"}})
	w.restart()

	h := w.history("a")
	if h.FailingSince != since || h.Problem != "second" || h.Runs != 3 || h.Failed != 2 || h.Skip.Reason != "down" {
		t.Errorf("%+v", h.Status)
	}
	if h.Kept[2].Text != (Text{"first", "said first"}) || w.state.Counts("app") != (Counts{1, 1}) {
		t.Errorf("%+v", h.Kept)
	}

	w.report(w.ended(w.begun("a"), OK, ""))
	if h := w.history("a"); h.HasTrouble() || h.Problem != "" {
		t.Errorf("%+v", h.Status)
	}
}

func TestARepeatedReportCountsOnce(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start))
	var events []Change
	for i := range 3 * KeptRuns {
		run := w.begun("a")
		events = append(events, run, w.ended(run, []Outcome{OK, Failed, OK}[i%3], fmt.Sprint(i)))
	}
	events = append(events, w.begun("a"))

	w.report(events...)
	once := w.history("a")
	w.restart()
	w.report(events...)
	if twice := w.history("a"); !reflect.DeepEqual(once, twice) || once.Runs != 3*KeptRuns {
		t.Errorf("once  %+v\ntwice %+v", once, twice)
	}
}

func TestOldRunsGoButTheLastFailureStays(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start))
	slow := w.begun("a")
	slow.Run.Background = true
	w.report(slow, w.ended(w.begun("a"), Failed, "rare"))
	for range 3 * KeptRuns {
		w.report(w.ended(w.begun("a"), OK, ""))
	}

	kept := w.history("a").Kept
	if len(kept) != KeptRuns+1 || kept[KeptRuns-1].Error != "rare" || w.stored(textsBucket) != KeptRuns {
		t.Errorf("%+v", kept)
	}

	// Newer runs have not pushed out the one that still runs.
	w.now++
	w.report(w.ended(slow, Failed, "at last"))
	if h := w.history("a"); h.Problem != "at last" || len(h.Kept) != KeptRuns {
		t.Errorf("%+v", h)
	}
}

func TestTheEndOfTheSchedulesRunEndsItsTask(t *testing.T) {
	w := newWorld(t)
	w.list(listed("own", start), listed("background", start), listed("later", start))
	own, background, later := w.begun("own"), w.begun("background"), w.begun("later")
	background.Run.Background, later.Run.Slot = true, start+minute
	w.report(background, own, later)
	w.restart()

	w.state.RunFailed("other", start, Text{Error: "another schedule"})
	w.state.RunFailed("app", start, Text{Error: "killed"})
	w.state.RunSucceeded("app", start+minute)
	for key, want := range map[string]Outcome{"own": CutOff, "background": Running, "later": Unknown} {
		if h := w.history(key); h.Last.Outcome != want || h.HasTrouble() != (want == CutOff) {
			t.Errorf("%s: %+v", key, h)
		}
	}

	// The run's own word goes before a guess.
	w.report(w.ended(own, OK, ""))
	if h := w.history("own"); h.HasTrouble() || h.Runs != 1 || h.Failed != 0 || len(h.Kept) != 1 {
		t.Errorf("%+v", h)
	}
}

func TestTheEndOfItsNodeCutsOffARunInTheBackground(t *testing.T) {
	w := newWorld(t)
	w.list(listed("lost", start), listed("elsewhere", start))
	lost, elsewhere := w.begun("lost"), w.begun("elsewhere")
	lost.Run.Background, elsewhere.Run.Background = true, true
	w.sender = 1
	w.report(lost)
	w.sender = 2
	w.report(elsewhere)
	w.restart()

	w.state.SessionEnded()
	w.restart()
	if a, b := w.history("lost"), w.history("elsewhere"); !a.HasTrouble() || b.Last.Outcome != Running {
		t.Errorf("%+v\n%+v", a, b)
	}

	// Its node was only out of touch.
	w.report(lost, w.ended(lost, OK, ""))
	if h := w.history("lost"); h.HasTrouble() || h.Runs != 1 || h.Failed != 0 {
		t.Errorf("%+v", h)
	}
}

func TestAnotherAttemptCutsOffWhatTheFirstWasRunning(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start), listed("b", start))
	w.report(w.begun("a"), w.begun("b"))
	if a, b := w.history("a").Last, w.history("b").Last; a.Outcome != CutOff || b.Outcome != Running {
		t.Errorf("%+v, %+v", a, b)
	}
}

func TestRunsWhoseEndsNeverComeAreBounded(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start))
	inBackground := func() Change {
		c := w.begun("a")
		c.Run.Background = true
		return c
	}
	for range 2 * MaxRunning {
		w.report(inBackground())
	}
	w.report(w.ended(w.begun("a"), OK, ""))
	if h := w.history("a"); len(h.Kept) != MaxRunning+1 || h.Last.Outcome != OK {
		t.Errorf("%+v", h)
	}

	w.pass(longestRun)
	w.report(inBackground())
	if h := w.history("a"); len(h.Kept) != KeptRuns+1 || h.Kept[1].Outcome != Unknown || h.FailingSince != 0 {
		t.Errorf("%+v", h)
	}
}

func TestOnlyChangesOfAListAreProposed(t *testing.T) {
	w := newWorld(t)
	var all []Change
	for i := range MaxTasks + 5 {
		all = append(all, listed(fmt.Sprint(i), start))
	}
	if leftOut := w.list(all...); leftOut != 5 || w.items != MaxTasks {
		t.Errorf("%d are left out, and %d were proposed", leftOut, w.items)
	}

	w.items = 0
	w.list(all...)
	all[7].Next += minute
	if leftOut := w.list(all[2:]...); leftOut != 3 || w.items != 2+2+1 {
		t.Errorf("%d are left out, and %d were proposed", leftOut, w.items)
	}

	// Another node may have found room that is gone by now.
	more := Change{Kind: Listed, Task: ID("other", "a")}
	r := w.state.Apply(&command.Command{Key: "other", Items: tagged.Item(nil, more.Encode())})
	if r.Count != 1 || len(w.state.byID) != MaxTasks {
		t.Errorf("%+v", r)
	}
}

func TestTasksGoWithTheirListOrSchedule(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start), listed("b", start), listed("c", start))
	for _, key := range []string{"a", "b", "c"} {
		w.report(w.ended(w.begun(key), Failed, key))
	}
	w.restart()

	w.list(listed("b", start), listed("c", start))
	w.report(w.ended(w.begun("a"), Failed, "of a process from before the deployment"))
	w.ok(w.client.Forget(t.Context(), ID("app", "b")))
	if tasks, texts := w.stored(tasksBucket), w.stored(textsBucket); tasks != 1 || texts != 1 {
		t.Errorf("%d tasks and %d texts", tasks, texts)
	}

	delete(w.paused, "app")
	w.state.Prune()
	if tasks, texts := w.stored(tasksBucket), w.stored(textsBucket); tasks != 0 || texts != 0 {
		t.Errorf("%d tasks and %d texts", tasks, texts)
	}
	if _, err := w.client.Report(t.Context(), Report{Schedule: "app"}); !errors.Is(err, ErrNoSchedule) {
		t.Error(err)
	}
}

func TestTextIsCutAndBadTimesAreRefused(t *testing.T) {
	w := newWorld(t)
	long := "begin\xff" + strings.Repeat("é", 10_000) + "end"
	w.list(Change{Kind: Listed, Task: "a", Label: Label{long, long, long}})
	w.report(w.ended(w.begun("a"), Failed, long))

	h := w.history("a")
	for text, most := range map[string]int{h.Name: MaxLabel, h.Kept[0].Error: MaxError, h.Kept[0].Output: MaxOutput} {
		if len(text) > most || len(text) < most-4 || !utf8.ValidString(text) {
			t.Errorf("%d bytes, and the limit is %d", len(text), most)
		}
	}
	if !strings.HasPrefix(h.Problem, "begin") || !strings.HasSuffix(h.Kept[0].Output, "end") {
		t.Errorf("%+v", h)
	}

	w.items = 0
	bad := Report{Schedule: "app", HasList: true, List: []Change{listed("b", start), listed("c", latestTime+1)}}
	if _, err := w.client.Report(t.Context(), bad); !errors.Is(err, ErrInvalid) || w.items > 0 {
		t.Errorf("%v, and %d were proposed", err, w.items)
	}
}

func TestAClockThatWasAheadKeepsNoRunOut(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start))
	w.now += 1000 * minute
	for range 2 * KeptRuns {
		w.report(w.ended(w.begun("a"), OK, ""))
	}

	w.now = start
	w.report(w.ended(w.begun("a"), Failed, "seen"))
	if h := w.history("a"); h.Problem != "seen" || h.Next == 0 {
		t.Errorf("%+v", h.Status)
	}
}
