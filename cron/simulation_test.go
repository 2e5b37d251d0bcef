package cron_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/storage"
)

// world is a state with a leader in front of it, whose time the test moves.
type world struct {
	t       *testing.T
	store   *storage.Store
	state   *cron.State
	planner *cron.Planner
	counter uint64
	now     int64
	full    bool             // the queue refuses
	jobs    map[string][]int // by payload, which has name and slot: in which order they came
	pushed  int
	late    []command.Command // that were proposed, and come again
}

func newWorld(t *testing.T) *world {
	t.Helper()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	return &world{
		t: t, store: store, state: cron.NewState(), planner: &cron.Planner{}, now: start.UnixMilli(),
		jobs: map[string][]int{},
	}
}

var start = time.Date(2026, 5, 1, 12, 0, 0, 500_000_000, time.UTC)

func (w *world) env() *cron.Env {
	queues := pushes(func(payload []byte) (command.Result, error) {
		if w.full {
			return command.Result{Code: command.Full}, nil
		}
		w.pushed++
		w.jobs[string(payload)] = append(w.jobs[string(payload)], w.pushed)
		return command.Result{Code: command.Accepted, Job: command.JobID{Millis: w.now, Seq: uint64(w.pushed)}}, nil
	})
	return &cron.Env{Now: w.now, Counter: &w.counter, Queues: queues, KeepsGaps: true}
}

// pushes stands for queues whose jobs end at once. raftfsm tests schedules with the real ones.
type pushes func(payload []byte) (command.Result, error)

func (p pushes) Push(_ string, _ *cron.Definition, payload []byte) (command.Result, error) {
	return p(payload)
}

func (pushes) Progress(string, command.JobID) (waits, runs bool, err error) { return false, false, nil }
func (pushes) DelayReplacement(string, command.JobID) error                 { return nil }
func (pushes) MakeWay(*cron.Definition, command.JobID) error                { return nil }
func (pushes) DropRuns(string) error                                        { return nil }

func (w *world) define(all map[string]cron.Definition) {
	w.t.Helper()
	encoded := map[string]string{}
	for name, d := range all {
		encoded[name] = d.Encode()
	}
	if err := cron.Check(encoded); err != nil {
		w.t.Fatal(err)
	}
	if err := w.state.Define(w.env(), encoded); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) apply(c command.Command) command.Result {
	w.t.Helper()
	r, err := w.state.Apply(w.env(), &c)
	if err != nil {
		w.t.Fatal(err)
	}
	return r
}

// lead does what a leader does, until nothing is due.
func (w *world) lead() {
	w.t.Helper()
	for w.state.Next() <= w.now {
		steps := w.planner.Plan(w.state.Due(w.now, 3), w.now, "")
		if len(steps) == 0 {
			w.t.Fatal("schedules are due, and nothing is done")
		}
		for _, s := range steps {
			w.apply(s.Command)
			w.late = append(w.late, s.Command)
		}
	}
}

// restart goes on with what the data file has.
func (w *world) restart() {
	w.t.Helper()
	before := w.state.All()
	tx, err := w.store.Tx()
	if err == nil {
		err = w.state.Flush(tx)
	}
	if err == nil {
		err = w.store.Commit()
	}
	w.state, w.planner = cron.NewState(), &cron.Planner{}
	if err == nil {
		err = w.store.View(w.state.Load)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	if after := w.state.All(); !slices.Equal(before, after) {
		w.t.Fatalf("after a restart\n%+v\nbefore\n%+v", after, before)
	}
}

// The naive model looks at each second that passed: it has a slot, or not. Whatever happens,
// outages, full queues, commands that come twice or late, restarts, another rule: each slot is
// fired once or missed, never both, and where each is caught up with none is missed.
func TestEachSlotIsFiredOnceOrMissed(t *testing.T) {
	t.Parallel()
	for seed := range testseed.Series(40) {
		random := rand.New(rand.NewPCG(seed, 1))
		w := newWorld(t)
		all := map[string]cron.Definition{}
		every := map[string]int64{} // seconds
		for i, catchUp := range []cron.CatchUp{cron.CatchUpAll, cron.CatchUpLast, cron.CatchUpNone} {
			for k, seconds := range []int64{1, 7, 60} {
				name := fmt.Sprint(i, k)
				d := cron.Definition{
					Every: time.Duration(seconds) * time.Second, Queue: "q", Payload: name + " " + cron.Slot,
					CatchUp: catchUp, Window: 24 * time.Hour,
				}
				if seconds == 60 {
					d.Every, d.Cron = 0, "* * * * *"
				}
				all[name], every[name] = d, seconds
			}
		}
		w.define(all)
		for range 60 {
			switch random.IntN(8) {
			case 0:
				w.now += random.Int64N(300_000) // nobody leads
			case 1:
				w.full = !w.full
			case 2:
				w.restart()
			case 3:
				for range min(len(w.late), 5) {
					w.apply(w.late[random.IntN(len(w.late))])
				}
			case 4:
				w.now -= random.Int64N(5_000) // it was set back
			case 5:
				w.define(all)
			}
			w.now += random.Int64N(3_000)
			w.lead()
		}
		w.full = false
		w.now += 20_000
		w.lead()
		w.judge(seed, all, every)
	}
}

func (w *world) judge(seed uint64, all map[string]cron.Definition, every map[string]int64) {
	w.t.Helper()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		d := all[name]
		st := w.status(name)
		slots, fired, order := uint64(0), uint64(0), 0
		for second := start.Unix() + 1; second < st.Next.Unix(); second++ {
			if second%every[name] != 0 {
				continue
			}
			slots++
			came := w.jobs[name+" "+time.Unix(second, 0).UTC().Format(time.RFC3339)]
			if len(came) > 1 {
				w.t.Errorf("seed %d: schedule %s fired the slot %d %d times", seed, name, second, len(came))
			}
			if len(came) > 0 {
				fired++
				if came[0] < order {
					w.t.Errorf("seed %d: schedule %s fired the slot %d before an earlier one", seed, name, second)
				}
				order = came[0]
			}
		}
		if fired != st.Fired || fired+st.Missed != slots {
			w.t.Errorf("seed %d: schedule %s: %d jobs came and %d slots passed, but it says %d fired and %d missed",
				seed, name, fired, slots, st.Fired, st.Missed)
		}
		if d.CatchUp == cron.CatchUpAll && st.Missed > 0 {
			w.t.Errorf("seed %d: schedule %s missed %d", seed, name, st.Missed)
		}
	}
}

// All nodes were down for an hour and a bit: what each catch_up makes of it.
func TestWhatIsCaughtUpWith(t *testing.T) {
	t.Parallel()
	each := func(c cron.CatchUp, window time.Duration) cron.Definition {
		return cron.Definition{
			Cron: "*/10 * * * *", Queue: "q", Payload: fmt.Sprint(c, window) + " " + cron.Slot,
			CatchUp: c, Window: window,
		}
	}
	all := map[string]cron.Definition{
		"all": each(cron.CatchUpAll, 24*time.Hour), "some": each(cron.CatchUpAll, 24*time.Minute),
		"last": each(cron.CatchUpLast, time.Hour), "late": each(cron.CatchUpLast, time.Minute),
		"none": each(cron.CatchUpNone, time.Hour),
	}
	w := newWorld(t)
	w.define(all)
	w.lead()
	w.now = time.Date(2026, 5, 1, 13, 5, 0, 0, time.UTC).UnixMilli() // 12:10, 12:20, ... 13:00 have passed
	w.lead()
	for name, want := range map[string][2]uint64{
		"all": {6, 0}, "some": {2, 4}, "last": {1, 5}, "late": {0, 6}, "none": {0, 6},
	} {
		if st := w.status(name); st.Fired != want[0] || st.Missed != want[1] {
			t.Errorf("%s: %d fired and %d missed, want %v; %s", name, st.Fired, st.Missed, want, st.MissedReason)
		}
	}
	w.now = time.Date(2026, 5, 1, 13, 10, 10, 0, time.UTC).UnixMilli() // an election
	w.lead()
	for _, st := range w.state.All() {
		if want := time.Date(2026, 5, 1, 13, 10, 0, 0, time.UTC); !st.Last.Equal(want) || st.Late() != 10*time.Second {
			t.Errorf("%s fired %s last, %s late", st.Name, st.Last, st.Late())
		}
	}
}

// A refused push is tried again until the window ends; then the slot is missed, with the reason.
func TestARefusedSlotStaysDue(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.define(map[string]cron.Definition{"a": {Cron: "@hourly", Queue: "q", Window: time.Minute}})
	w.lead()
	w.now, w.full = time.Date(2026, 5, 1, 13, 0, 0, 0, time.UTC).UnixMilli(), true
	w.lead()
	if st := w.status("a"); st.Refused != "queue q is full" ||
		st.Missed+st.Fired > 0 || w.state.Next() != w.now+1000 {
		t.Errorf("%+v, due at %d", st, w.state.Next())
	}
	w.restart()
	w.now += 60_000
	w.lead()
	w.now += 1000
	w.lead()
	if st := w.status("a"); st.Missed != 1 || st.MissedReason != "queue q is full" || st.Next.Hour() != 14 {
		t.Errorf("%+v", st)
	}
	w.now, w.full = time.Date(2026, 5, 1, 14, 0, 0, 0, time.UTC).UnixMilli(), false
	w.lead()
	if st := w.status("a"); st.Fired != 1 || st.Refused != "" {
		t.Errorf("%+v", st)
	}
}

// A slot that is due when its schedule is changed is fired, if the new times have it, too.
func TestAChangeLosesNoSlot(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := cron.Definition{Cron: "0 13 * * *", Queue: "q", Payload: cron.Slot}
	w.define(map[string]cron.Definition{"a": d, "b": d})
	w.lead()
	w.now = time.Date(2026, 5, 1, 13, 0, 0, 5_000_000, time.UTC).UnixMilli()
	stale := w.planner.Plan(w.state.Due(w.now, 10), w.now, "")
	d.Cron = "0 * * * *"
	w.define(map[string]cron.Definition{"a": d})
	for _, s := range stale {
		if r := w.apply(s.Command); r.Code != command.Failure {
			t.Errorf("%+v was taken for other times", s.Command)
		}
	}
	w.lead()
	if st := w.status("a"); len(w.jobs["2026-05-01T13:00:00Z"]) != 1 || st.Next.Hour() != 14 {
		t.Errorf("%v, %+v", w.jobs, st)
	}
	w.restart()
	if all := w.state.All(); len(all) != 1 {
		t.Errorf("%+v", all)
	}
}

// What passes while a schedule is paused is nobody's.
func TestPause(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.define(map[string]cron.Definition{
		"a": {Every: time.Minute, Queue: "q", CatchUp: cron.CatchUpAll, Window: time.Hour},
	})
	w.lead()
	due := w.state.Due(w.now+60_000, 1)
	w.apply(command.Command{Op: command.PauseSchedule, Number: due[0].Number})
	w.now += 600_000
	if w.lead(); w.state.Next() != cron.Never {
		t.Error("it is due")
	}
	w.restart()
	for _, s := range w.planner.Plan(due, w.now, "") {
		w.apply(s.Command)
	}
	w.apply(command.Command{Op: command.ResumeSchedule, Number: due[0].Number})
	w.lead()
	if st := w.status("a"); st.Fired+st.Missed > 0 || st.Next.UnixMilli() <= w.now {
		t.Errorf("%+v", st)
	}
	w.now += 60_000
	w.lead()
	if st := w.status("a"); st.Fired != 1 {
		t.Errorf("%+v", st)
	}
}

// While the leader's disk has no room nothing is pushed, and what its window does not save is missed
// for that.
func TestWithoutRoomSlotsStayDue(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.define(map[string]cron.Definition{
		"a": {Every: time.Minute, Queue: "q", CatchUp: cron.CatchUpAll, Window: 90 * time.Second},
	})
	w.lead()
	w.now += 60_000
	if steps := w.planner.Plan(w.state.Due(w.now, 1), w.now, "no room"); len(steps) > 0 {
		t.Errorf("%+v", steps)
	}
	w.now += 120_000
	for _, s := range w.planner.Plan(w.state.Due(w.now, 1), w.now, "no room") {
		w.apply(s.Command)
	}
	if st := w.status("a"); st.Missed != 1 || st.Fired != 0 || st.MissedReason != "no room" {
		t.Errorf("%+v", st)
	}
	w.lead()
	if st := w.status("a"); st.Missed != 1 || st.Fired != 2 {
		t.Errorf("%+v", st)
	}
}

// Cluster time that is set ahead by ten years leaves nobody counting for long.
func TestTimeThatLeaps(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	all := map[string]cron.Definition{}
	for c, name := range []string{"last", "all", "none"} {
		all[name] = cron.Definition{Cron: "* * * * * *", Queue: "q", CatchUp: cron.CatchUp(c), Window: time.Minute}
	}
	w.define(all)
	w.lead()
	w.now += 10 * 365 * 24 * time.Hour.Milliseconds()
	w.lead()
	// the last ten seconds, or the minute, and the slot before
	for name, want := range map[string]uint64{"last": 11, "all": 61, "none": 11} {
		if st := w.status(name); st.Fired+1 < want ||
			st.Fired > want || st.Missed < 10_000 || st.Next.UnixMilli() <= w.now {
			t.Errorf("%s: %+v", name, st)
		}
	}
}

func (w *world) status(name string) cron.Status {
	all := w.state.All()
	return all[slices.IndexFunc(all, func(st cron.Status) bool { return st.Name == name })]
}
