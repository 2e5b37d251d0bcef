package scheduled

import (
	"testing"
	"time"
)

const tomorrow = start + 24*60*minute

func TestATaskStaysOutAfterTheGrace(t *testing.T) {
	w := newWorld(t)
	w.list(listed("silent", start), listed("passed", start), listed("skipped", start), listed("never", 0))
	w.report(Change{Kind: Skipped, Task: "skipped", Next: tomorrow, Skip: Skip{At: start}})
	w.pass(time.Minute)
	w.list(listed("silent", start), listed("passed", tomorrow), listed("skipped", tomorrow), listed("never", 0))

	w.pass(Grace - time.Minute)
	w.expectStayedOut("silent", 0, "within the grace")
	w.pass(time.Second)
	for key, due := range map[string]int64{"silent": start, "passed": start, "skipped": 0, "never": 0} {
		w.expectStayedOut(key, due, "after the grace")
	}

	w.report(w.begun("passed"))
	w.expectStayedOut("passed", 0, "after a run")
}

func TestASlowTaskMakesOthersLateButNotStayOut(t *testing.T) {
	w := newWorld(t)
	w.list(listed("slow", start), listed("same slot", start), listed("next slot", start+minute), listed("due", start))
	slow := w.begun("slow")
	w.report(slow)
	w.pass(2 * time.Minute)
	w.list(listed("slow", tomorrow), listed("same slot", tomorrow), listed("next slot", tomorrow), listed("due", start))

	w.pass(time.Hour)
	w.expectStayedOut("same slot", 0, "behind the slow one")
	w.expectStayedOut("due", 0, "behind the slow one")
	w.expectStayedOut("next slot", start+minute, "in a run of its own")

	w.report(w.ended(slow, CutOff, "killed"))
	w.expectStayedOut("same slot", 0, "right after the slow one")
	w.pass(Grace + time.Second)
	w.expectStayedOut("same slot", start, "long after the slow one")
}

func TestARunThatEndsWellAnswersForItsSlot(t *testing.T) {
	w := newWorld(t)
	w.list(listed("unreported", start), listed("earlier", start-minute))
	w.state.RunSucceeded("app", start)
	w.pass(time.Hour)
	w.list(listed("unreported", tomorrow), listed("earlier", tomorrow))

	w.expectStayedOut("unreported", 0, "after its slot's run")
	w.expectStayedOut("earlier", start-minute, "after another slot's run")
}

func TestAPauseMakesNoTaskStayOut(t *testing.T) {
	w := newWorld(t)
	w.list(listed("a", start+minute), listed("failing", start))
	w.report(w.ended(w.begun("failing"), Failed, "broken"))
	w.paused["app"] = true
	w.pass(time.Hour)
	if c := w.state.Counts("app"); c.Troubled != 0 {
		t.Errorf("%+v", c)
	}

	w.paused["app"] = false
	w.state.Resumed("app")
	w.list(listed("a", tomorrow), listed("failing", tomorrow))
	w.pass(time.Hour)
	w.expectStayedOut("a", 0, "after the pause")
	w.pass(24 * time.Hour)
	w.expectStayedOut("a", tomorrow, "a day later")
}

func TestTheGraceBeginsAgainAfterAnOutage(t *testing.T) {
	w := newWorld(t)
	w.list(listed("before", start-60*minute), listed("during", start+minute))
	w.leap(time.Hour)
	w.expectStayedOut("before", start-60*minute, "right after the outage")
	w.expectStayedOut("during", 0, "right after the outage")

	w.pass(Grace - time.Second)
	w.leap(time.Hour)
	w.expectStayedOut("during", 0, "after a second outage")
	w.pass(Grace + time.Second)
	w.expectStayedOut("during", start+minute, "long after it")
}

func TestABeginningThatComesAfterItsSlotHidesNoOtherTask(t *testing.T) {
	w := newWorld(t)
	w.list(listed("late", start), listed("left", start))
	w.over = start
	begun := w.begun("late")
	w.report(begun)

	w.pass(Grace + time.Minute)
	w.expectStayedOut("left", start, "beside a run that nothing ends")
	if last := w.history("late").Last; last.Outcome != Unknown {
		t.Errorf("%+v", last)
	}

	w.report(w.ended(begun, Failed, "its own word"))
	if h := w.history("late"); h.Last.Outcome != Failed || h.Runs != 1 {
		t.Errorf("%+v", h)
	}
}
