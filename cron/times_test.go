package cron_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/testseed"
)

// pass lets time go on under a leader.
func (w *world) pass(steps int, each time.Duration) {
	for range steps {
		w.now += each.Milliseconds()
		w.lead()
	}
}

// Time is a day ahead for a while, and is set back. The schedule goes on at once, and a day later it
// leaves out just those slots that it has fired.
func TestTimeThatIsSetBack(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.define(map[string]cron.Definition{"a": {Every: time.Minute, Queue: "q", Payload: cron.Slot}})
	w.pass(10, time.Minute)
	right := w.now
	w.pass(1, 24*time.Hour)
	w.pass(30, time.Minute)

	w.now = right
	w.state.SetBack(w.env())
	w.restart()
	w.pass(2*24*60, time.Minute)
	if want := 10 + 2*24*60; len(w.jobs) != want || w.pushed != want {
		t.Errorf("%d jobs for %d slots, want %d", w.pushed, len(w.jobs), want)
	}
}

func TestNoSlotTwiceHoweverTimeIsSet(t *testing.T) {
	t.Parallel()
	for seed := range testseed.Series(20) {
		random, w := rand.New(rand.NewPCG(seed, 2)), newWorld(t)
		d := cron.Definition{Every: time.Minute, Queue: "q", Payload: cron.Slot, Window: 3 * time.Minute}
		d.CatchUp = cron.CatchUp(seed % 3)
		for range 200 {
			w.define(map[string]cron.Definition{"a": d})
			w.pass(1+random.IntN(20), 10*time.Second)

			switch random.IntN(4) {
			case 0:
				w.now += random.Int64N(3_600_000)
			case 1:
				w.now -= random.Int64N(3_600_000)
				w.state.SetBack(w.env())
			case 2:
				d.Every = time.Duration(1+random.IntN(4)) * 30 * time.Second
			case 3:
				w.apply(w.late[random.IntN(len(w.late))])
			}
		}
		if w.pushed != len(w.jobs) || w.pushed < 50 {
			t.Errorf("seed %d: %d jobs for %d slots", seed, w.pushed, len(w.jobs))
		}
	}
}

// Jitter spreads schedules. It changes no slot, and makes none late.
func TestJitter(t *testing.T) {
	t.Parallel()
	w, all := newWorld(t), map[string]cron.Definition{}
	for i := range 100 {
		all[fmt.Sprint("s", i)] = cron.Definition{
			Cron: "@hourly", Jitter: 10 * time.Minute, Queue: "q", Payload: cron.Slot, CatchUp: cron.CatchUpNone,
		}
	}
	w.define(all)
	w.pass(71*60, time.Second)

	minutes := map[int]bool{}
	for _, st := range w.state.All() {
		minutes[st.FiredAt.Minute()] = true
		if late := st.FiredAt.Sub(st.Last) - st.Delay(); late < 0 || late > time.Second || st.Late() != late {
			t.Errorf("%s is %s late, and says %s", st.Name, late, st.Late())
		}
	}
	if len(w.jobs["2026-05-01T13:00:00Z"]) != 100 || len(minutes) != 10 {
		t.Errorf("%v in the minutes %v", w.jobs, minutes)
	}
}

// Each outage begins a span. However many there are, the day that time has leapt over stays free.
func TestOutagesWhileTimeIsAhead(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.define(map[string]cron.Definition{"a": {Every: time.Minute, Queue: "q", Payload: cron.Slot}})
	w.pass(10, time.Minute)
	right := w.now
	w.pass(1, 24*time.Hour)
	w.pass(10, 3*time.Minute)

	w.now = right
	w.state.SetBack(w.env())
	before := w.pushed
	if w.pass(60, time.Minute); w.pushed-before != 60 {
		t.Errorf("%d jobs in the hour after time was set back, want 60", w.pushed-before)
	}
}
