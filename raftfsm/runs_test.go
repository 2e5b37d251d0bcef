package raftfsm_test

import (
	"cmp"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
)

const runsOfA = command.RunQueues + "a"

// runner is a state with the schedule a, which is due each minute, and a node that takes all runs.
type runner struct {
	*applier
	path    string
	queue   string
	session uint64
}

func newRunner(t *testing.T, d cron.Definition) *runner {
	t.Helper()
	return newRunnerAt(t, command.MaxLevel(), d)
}

func newRunnerAt(t *testing.T, level uint64, d cron.Definition) *runner {
	t.Helper()
	path := filepath.Join(t.TempDir(), "data")
	r := &runner{applier: newApplier(t, path), path: path}
	t.Cleanup(func() { _ = r.fsm.Close() })

	r.leader(command.Command{Op: command.SetLevel, Number: level})
	r.session = r.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session
	r.queue = cmp.Or(d.Queue, runsOfA)
	d.Every, d.Queue, d.Payload, d.Window = time.Minute, r.queue, cron.Slot, time.Hour
	r.define(map[string]string{"a": d.Encode()})
	return r
}

func (r *runner) define(schedules map[string]string) {
	encoded, hash := (&queue.Definitions{AutoCreate: true, Schedules: schedules}).Encode()
	r.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
}

// minute fires what is due then, restarts, and returns the minutes of the slots that run. Those that
// are asked to stop have a mark.
func (r *runner) minute(n int64) (running string) {
	for _, s := range new(cron.Planner).Plan(r.fsm.DueSlots(n*60_000, 1), n*60_000, "") {
		r.at(n*60_000, s.Command)
	}
	r.reopen(r.path)
	r.time = n * 60_000

	ready := r.fsm.Ready(r.queue)
	got := r.leader(command.Command{Op: command.Reserve, Session: r.session, Queue: r.queue, Worker: "p", Count: 9})
	if got.Count != ready || r.fsm.Ready(r.queue) > 0 {
		r.t.Errorf("the leader sees %d runs ready, gets %d, and then sees %d", ready, got.Count, r.fsm.Ready(r.queue))
	}
	for _, d := range r.held(r.session) {
		slot, _ := time.Parse(time.RFC3339, string(d.Payload))
		if running += fmt.Sprint(slot.Minute()); d.Stopping {
			running += "!"
		}
	}
	return running
}

// end settles the oldest run.
func (r *runner) end(op command.Op) {
	d := r.held(r.session)[0]
	r.leader(command.Command{Op: op, Queue: d.Queue, Job: d.Job, Lease: d.Lease})
}

func (r *runner) status() (st cron.Status) {
	if err := r.fsm.Schedules(func(s *cron.State, _ int64) { st = s.All()[0] }); err != nil {
		r.t.Fatal(err)
	}
	return st
}

// The run of the first slot lasts beyond the third.
func TestOverlap(t *testing.T) {
	t.Parallel()
	for overlap, want := range map[cron.Overlap]string{
		cron.OverlapAllow:   "[1 12 123], then [23]; 0 skipped",
		cron.OverlapSkip:    "[1 1 1], then []; 2 skipped",
		cron.OverlapQueue:   "[1 1 1], then [2]; 1 skipped",
		cron.OverlapReplace: "[1 1! 1!], then [3]; 0 skipped",
	} {
		r := newRunner(t, cron.Definition{Overlap: overlap})
		before := []string{r.minute(1), r.minute(2), r.minute(3)}
		r.end(command.Release)
		if got := fmt.Sprintf("%v, then [%s]; %d skipped", before, r.minute(3), r.status().Skipped); got != want {
			t.Errorf("overlap %d: %s, want %s", overlap, got, want)
		}
	}
}

func TestAPushedReplacementWaitsForTheOldJob(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint64]string{4: "[1 1!2 1!2!3], then [2!3]", 5: "[1 1! 1!], then [3]"} {
		r := newRunnerAt(t, level, cron.Definition{Overlap: cron.OverlapReplace, Queue: "pushed"})
		before := []string{r.minute(1), r.minute(2), r.minute(3)}
		r.end(command.Ack)
		if got := fmt.Sprintf("%v, then [%s]", before, r.minute(3)); got != want {
			t.Errorf("level %d: %s, want %s", level, got, want)
		}
	}
}

func TestRunsThatAreCaughtUpWithTakeTurns(t *testing.T) {
	t.Parallel()
	r := newRunner(t, cron.Definition{Overlap: cron.OverlapSkip, CatchUp: cron.CatchUpAll})
	for _, want := range []string{"1", "2", "3"} {
		if got := r.minute(4); got != want {
			t.Fatalf("%q runs, want %s", got, want)
		}
		r.end(command.Ack)
	}
}

func TestAScheduleKnowsSinceWhenItFails(t *testing.T) {
	t.Parallel()
	r := newRunner(t, cron.Definition{})
	for n := range int64(2) {
		r.minute(n + 1)
		r.time += 3000
		r.end(command.Fail)
	}
	r.minute(3)
	if st := r.status(); st.Failed != 2 || st.FailingSince.Unix() != 63 || st.LastEnded.Duration() != 3*time.Second {
		t.Errorf("%+v", st)
	}

	r.end(command.Ack)
	if st := r.status(); !st.FailingSince.IsZero() || st.LastEnded.Outcome != cron.OK || st.LastEnded.Slot != 180_000 {
		t.Errorf("%+v", st)
	}
}

func TestAQueueOfRunsTakesNoPushAndGoesWithItsSchedule(t *testing.T) {
	t.Parallel()
	r := newRunner(t, cron.Definition{Overlap: cron.OverlapQueue})
	r.minute(1)
	r.minute(2)
	if got := r.leader(command.Command{Op: command.Push, Queue: runsOfA}); got.Code != command.UnknownQueue {
		t.Errorf("a push: %+v", got)
	}

	r.define(nil)
	if running := r.minute(3); running != "" || len(r.fsm.Queues().Names()) > 0 {
		t.Errorf("%q runs, and there are the queues %v", running, r.fsm.Queues().Names())
	}
}

func TestReplaceSparesARunThatIsCaughtUpWith(t *testing.T) {
	t.Parallel()
	r := newRunner(t, cron.Definition{Overlap: cron.OverlapReplace, CatchUp: cron.CatchUpAll})
	for _, want := range []string{"1", "2", "3", "4"} {
		if got := r.minute(4); got != want {
			t.Fatalf("%q runs, want %s", got, want)
		}
		r.end(command.Ack)
	}
}

func replacing(o command.Options) cron.Definition {
	return cron.Definition{Overlap: cron.OverlapReplace, Options: string(o.Encode())}
}

// runNow is a manual run.
func (r *runner) runNow() command.Result {
	number := r.fsm.DueSlots(cron.Never, 1)[0].Number
	return r.leader(command.Command{Op: command.RunSchedule, Number: number, Queue: runsOfA})
}

// Slot 2 replaces a job that runs, and slot 3 one that waits.
func TestAReplacementTakesTheUniqueKey(t *testing.T) {
	t.Parallel()
	for level, want := range map[uint64]string{
		1: "[1 1! 1!], then []; 2 skipped; the key is held: false",
		2: "[1 1! 1!], then [3]; 0 skipped; the key is held: true",
	} {
		r := newRunnerAt(t, level, replacing(command.Options{UniqueKey: "k"}))
		before := []string{r.minute(1), r.minute(2), r.minute(3)}
		r.end(command.Release)
		got := fmt.Sprintf("%v, then [%s]; %d skipped; the key is held: %t",
			before, r.minute(3), r.status().Skipped, r.runNow().Duplicate)
		if got != want {
			t.Errorf("level %d: %s, want %s", level, got, want)
		}
	}
}

func TestARunIsNotStoppedForASlotThatIsSkipped(t *testing.T) {
	t.Parallel()
	r := newRunner(t, replacing(command.Options{UniqueKey: "k", UniqueFor: 45 * time.Second}))
	r.minute(1)
	r.time += 50_000
	if r.runNow().Duplicate {
		t.Fatal("the key outlasts unique_for")
	}
	if running := r.minute(2); running != "1" || r.status().Skipped != 1 {
		t.Errorf("[%s] runs, and %d slots are skipped", running, r.status().Skipped)
	}
}

func TestTheKeyOfAReplacementIsHeldBack(t *testing.T) {
	t.Parallel()
	keyed := replacing(command.Options{UniqueKey: "k", UniqueFor: time.Hour, Timeout: time.Minute})
	for level, want := range map[uint64]cron.Definition{1: replacing(command.Options{Timeout: time.Minute}), 2: keyed} {
		if got := cron.Within(keyed.Encode(), command.At(level)); got != want.Encode() {
			t.Errorf("level %d: %q, want %q", level, got, want.Encode())
		}
	}
}
