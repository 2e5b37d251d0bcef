package scheduled

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// world is the real state and its client without a log, with a clock that the test moves.
type world struct {
	t      *testing.T
	now    int64
	paused map[string]bool // has all schedules, whose names are their ids
	over   int64           // a slot whose run has ended
	sender uint64          // the session of reports; only later ones are live too

	schedule string // of reports
	isOlder  bool   // the feature level has no remote schedulers

	state  *State
	tx     *storage.Tx
	client Client
	items  int // that were proposed
}

const (
	minute = int64(60_000)
	start  = 30_000_000 * minute
)

func newWorld(t *testing.T) *world {
	t.Parallel()
	store, err := storage.Open(filepath.Join(t.TempDir(), "state"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })

	w := &world{t: t, now: start, schedule: "app", paused: map[string]bool{"app": false, "other": false}}
	w.state, w.client = NewState(w), Client{w, w}
	w.tx, err = store.Tx()
	w.ok(err)
	return w
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) Now() int64                                            { return w.now }
func (w *world) Sender() uint64                                        { return w.sender }
func (w *world) IsLive(session uint64) bool                            { return session >= w.sender }
func (w *world) LastIndex() uint64                                     { return 0 }
func (w *world) WaitApplied(context.Context, uint64) error             { return nil }
func (w *world) ViewScheduled(f func(*State, *storage.Tx) error) error { return f(w.state, w.tx) }

func (w *world) Schedule(id string) (name string, paused, ok bool) {
	paused, ok = w.paused[id]
	return id, paused, ok
}

func (w *world) ScheduleID(name string) (id string, ok bool) {
	_, ok = w.paused[name]
	return name, ok
}

func (w *world) SlotIsOver(_ string, slot int64) bool { return slot == w.over }

func (w *world) HasRemoteSchedulers() bool { return !w.isOlder }

func (w *world) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	_, err := c.Append(nil)
	w.items += c.Jobs()
	return w.state.Apply(c), err
}

// restart leaves only what is stored.
func (w *world) restart() {
	w.ok(w.state.Flush(w.tx))
	w.state = NewState(w)
	w.ok(w.state.Load(w.tx))
}

// pass lets time pass with an entry each minute.
func (w *world) pass(d time.Duration) { w.now += d.Milliseconds() }

// leap lets it pass without any.
func (w *world) leap(d time.Duration) {
	w.pass(d)
	w.state.TimeMoved(d.Milliseconds())
}

func listed(key string, next int64) Change {
	return Change{Kind: Listed, Task: key, Label: Label{Name: key}, Next: next}
}

func (w *world) list(tasks ...Change) (leftOut int) {
	w.t.Helper()
	leftOut, err := w.client.Report(w.t.Context(), Report{Schedule: w.schedule, HasList: true, List: tasks})
	w.ok(err)
	return leftOut
}

func (w *world) report(events ...Change) {
	w.t.Helper()
	_, err := w.client.Report(w.t.Context(), Report{Schedule: w.schedule, Events: events})
	w.ok(err)
}

// begun is a run of the first slot that begins now, and is next due in a day.
func (w *world) begun(key string) Change {
	w.now++
	return Change{Kind: Ran, Task: key, Next: start + 24*60*minute, Run: Run{Slot: start, StartedAt: w.now}}
}

// ended is that run with an end of now.
func (w *world) ended(c Change, how Outcome, text string) Change {
	c.Run.EndedAt, c.Run.Outcome, c.Text = w.now, how, Text{Error: text, Output: "said " + text}
	return c
}

func (w *world) history(key string) History {
	w.t.Helper()
	h, err := w.client.History(w.t.Context(), ID(w.schedule, key))
	w.ok(err)
	return h
}

// expectStayedOut takes 0 for a task that has not.
func (w *world) expectStayedOut(key string, due int64, when string) {
	w.t.Helper()
	w.restart()
	if got := w.history(key).StayedOut; got != due {
		w.t.Errorf("%s, %s has stayed out at %d, want %d", when, key, got, due)
	}
}

// stored counts the values in a bucket.
func (w *world) stored(bucket []byte) (n int) {
	w.restart()
	w.ok(w.tx.Each(bucket, func(_, _ []byte) error { n++; return nil }))
	return n
}
