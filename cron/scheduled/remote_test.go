package scheduled

import (
	"math"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

func TestOnlyItsOwnReportsEndTheRunsOfARemoteScheduler(t *testing.T) {
	w := newWorld(t)
	w.schedule, w.sender = Remote("shop"), 1
	w.list(listed("here", start), listed("there", start), listed("background", start))
	background := w.begun("background")
	background.Run.Background = true
	w.report(background, w.begun("here"), w.begun("there"))

	w.sender++
	w.state.SessionEnded()
	w.state.Prune()
	w.restart()
	for _, key := range []string{"here", "there", "background"} {
		if h := w.history(key); len(h.Kept) != 1 || h.Last.Outcome != Running || h.Schedule != "remote/shop" {
			t.Errorf("%+v", h)
		}
	}
}

func TestTheTasksOfAKilledRemoteSchedulerStayOutInAQuietCluster(t *testing.T) {
	w := newWorld(t)
	w.schedule = Remote("shop")
	w.list(listed("killed", start), listed("next", start))
	w.report(w.begun("killed"))
	tickUntil := func(end int64) {
		for w.state.Due() <= end {
			w.leap(time.Duration(w.state.Due()-w.now) * time.Millisecond)
		}
	}

	tickUntil(start + 60*minute)
	w.expectStayedOut("next", 0, "while the run may be slow")
	tickUntil(start + 70*minute)
	w.expectStayedOut("next", start, "after that")

	w.list()
	if w.state.Due() != math.MaxInt64 {
		t.Error("Ticks go on without a task")
	}
}

func TestALowerLevelHasNoRemoteScheduler(t *testing.T) {
	w := newWorld(t)
	w.isOlder = true
	change := listed(ID(Remote("shop"), "a"), start)
	c := command.Command{Op: command.ReportTasks, Key: Remote("shop"), Items: tagged.Item(nil, change.Encode())}
	if r := w.state.Apply(&c); r.Code != command.Failure {
		t.Errorf("%+v", r)
	}
}
