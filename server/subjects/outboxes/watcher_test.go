package outboxes

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/storage"
)

const (
	second = time.Second
	minute = time.Minute
	shop   = "mysql/shop"
)

// world is the real state of the queues without a log, with two clocks that the test moves.
type world struct {
	client.Proposer // nil: outboxes need only the methods below

	t       *testing.T
	cluster time.Time
	own     time.Time
	limit   time.Duration
	inTouch bool
	lags    error
	store   *client.Outboxes
	watcher *Watcher

	state   *queue.State
	tx      *storage.Tx
	counter uint64
}

func newWorld(t *testing.T) *world {
	t.Parallel()
	w := &world{
		t: t, cluster: time.Unix(1_800_000_000, 0), own: time.Unix(1000, 0), limit: minute, inTouch: true,
		state: queue.NewState(),
	}
	file, err := storage.Open(filepath.Join(t.TempDir(), "state"))
	w.ok(err)
	t.Cleanup(func() { _ = file.Close() })
	w.tx, err = file.Tx()
	w.ok(err)

	d := queue.Definitions{AutoCreate: true}
	encoded, hash := d.Encode()
	_, err = w.Propose(t.Context(), &command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	w.ok(err)

	c := client.New(w, w)
	c.Now = func() int64 { return w.cluster.UnixMilli() }
	w.store = c.Outboxes
	w.restart()
	return w
}

func (w *world) restart() {
	w.watcher = &Watcher{
		Store: w.store, Limit: func() time.Duration { return w.limit }, InTouch: func() bool { return w.inTouch },
		CatchUp:     func(context.Context) error { return w.lags },
		ClusterTime: func() int64 { return w.cluster.UnixMilli() }, OwnTime: func() time.Time { return w.own },
	}
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	return w.state.Apply(&queue.Env{
		Tx: w.tx, Now: w.cluster.UnixMilli(), Counter: &w.counter, Budget: queue.EntryBudget, Features: command.At(3),
	}, c)
}

func (w *world) ProposeAll(
	ctx context.Context, all []*command.Command, _ func([]command.Result),
) ([]command.Result, error) {
	r, err := w.Propose(ctx, all[0])
	return []command.Result{r}, err
}

func (w *world) LastIndex() uint64                                      { return 0 }
func (w *world) WaitApplied(context.Context, uint64) error              { return w.lags }
func (w *world) Queues() *queue.Table                                   { return w.state.Table() }
func (w *world) Consult(f func(*queue.Reader, *storage.Tx) error) error { return w.Inspect(f) }
func (w *world) Inspect(f func(*queue.Reader, *storage.Tx) error) error {
	return f(&w.state.Reader, w.tx)
}
func (w *world) Marked(func(*queue.Reader, queue.Mark)) error { return errors.ErrUnsupported }
func (w *world) View(f func(*storage.Tx) error) error         { return f(w.tx) }

func (w *world) sweep(name string, found queue.OutboxReport) {
	_, err := w.store.Sweep(w.t.Context(), name, "web1:7", found)
	w.ok(err)
}

func (w *world) push() {
	row := client.OnePush{Queue: "mail", Payload: []byte("x"), Row: fmt.Sprint(w.counter)}
	outcomes, err := w.store.Push(w.t.Context(), shop, 0, []client.OnePush{row})
	w.ok(err)
	w.ok(outcomes[0].Err)
}

// busy is an outbox at work: its report has a row that is pushed a moment later.
func (w *world) busy() {
	w.sweep(shop, queue.OutboxReport{Waiting: 1, Oldest: 5 * time.Millisecond})
	w.push()
}

// stuck returns a sweeper that finds rows which have waited since that long ago.
func (w *world) stuck(age time.Duration) func() {
	since := w.own.Add(-age)
	return func() { w.sweep(shop, queue.OutboxReport{Waiting: 3, Oldest: w.own.Sub(since)}) }
}

func (w *world) swept() { w.sweep(shop, queue.OutboxReport{}) }

func nothing() {}

func (w *world) skip(d time.Duration) { w.cluster, w.own = w.cluster.Add(d), w.own.Add(d) }

// pass lets time pass in steps of five seconds, and returns the first outbox after the last.
func (w *world) pass(d time.Duration, each func()) api.Outbox {
	for end := w.own.Add(d); w.own.Before(end); {
		w.skip(5 * second)
		each()
		if _, err := w.watcher.List(w.t.Context()); !errors.Is(err, w.lags) {
			w.t.Fatal(err)
		}
	}
	return w.watcher.Last().Outboxes[0]
}

// stays is pass, and demands that trouble at each step.
func (w *world) stays(want api.OutboxTrouble, d time.Duration, each func()) (o api.Outbox) {
	w.t.Helper()
	for passed := 5 * second; passed <= d; passed += 5 * second {
		if o = w.pass(5*second, each); o.Trouble != want || (o.Problem == "") != (want == "") {
			w.t.Fatalf("after %s: want %q, got %+v", passed, want, o)
		}
	}
	return o
}

func TestRowsPileUp(t *testing.T) {
	w := newWorld(t)
	w.stays("", 5*minute, w.busy)

	stuck := w.stuck(0)
	if o := w.stays("", minute, stuck); !o.Suspect {
		t.Error("near its limit, it is not suspect")
	}
	if o := w.stays(api.PiledUp, minute, stuck); *o.OldestAge != 120 || o.Stale || w.watcher.Last().Troubled != 1 {
		t.Errorf("%+v", o)
	}

	w.limit = 0
	w.stays("", minute, stuck)
	w.limit = minute
	if o := w.stays("", minute, w.swept); o.Suspect || o.OldestAge != nil {
		t.Errorf("%+v", o)
	}
}

func TestRowsOfALongTransactionGetTimeToDrain(t *testing.T) {
	w := newWorld(t)
	w.stays("", 5*minute, w.busy)
	w.stays("", 25*second, w.stuck(time.Hour))
	w.stays("", minute, w.busy)
}

func TestARowAgesWithoutASweep(t *testing.T) {
	w := newWorld(t)
	w.stays("", 20*second, w.stuck(0))

	o := w.stays("", 40*second, nothing)
	if !o.Stale || *o.SweptAgo != 40 || *o.OldestAge != 60 || o.Waiting != 3 {
		t.Errorf("%+v", o)
	}
	w.stays(api.PiledUp, 135*second, nothing)
	w.stays(api.Unswept, 2*time.Hour, nothing)
	w.stays("", minute, w.swept)
}

func TestPushesGoOnWithoutASweep(t *testing.T) {
	w := newWorld(t)
	w.limit = 0
	w.stays("", minute, w.busy)
	w.stays("", 175*second, w.push)
	w.stays(api.Unswept, minute, w.push)

	w.stays(api.Unswept, 55*minute, nothing)
	w.pass(5*minute, nothing)
	w.stays("", minute, nothing)
}

func TestAnOutboxThatWasNeverSwept(t *testing.T) {
	w := newWorld(t)
	w.stays("", 3*minute, w.push)
	if o := w.stays(api.Unswept, minute, w.push); o.SweptAgo != nil || !o.Stale || o.Receipts != 48 {
		t.Errorf("%+v", o)
	}
}

func TestAnOutboxThatIsSwitchedOffHasNoTrouble(t *testing.T) {
	w := newWorld(t)
	w.stays("", minute, w.busy)
	w.stays("", minute, w.push) // from processes with the old code
	if o := w.stays("", 2*time.Hour, nothing); !o.Stale || o.OldestAge != nil || o.Suspect {
		t.Errorf("%+v", o)
	}
}

func TestAnOutageCausesNoTrouble(t *testing.T) {
	for name, outage := range map[string]func(*world){
		"restart": func(w *world) { w.restart(); w.skip(time.Hour) },
		"freeze":  func(w *world) { w.skip(time.Hour) },
		"no leader": func(w *world) {
			w.inTouch = false
			w.pass(forgetAfter, nothing)
			w.stays("", time.Hour, nothing)
			w.inTouch = true
		},
		"lag": func(w *world) {
			w.lags = context.DeadlineExceeded
			if o := w.stays("", time.Hour, nothing); !o.Stale || *o.SweptAgo != 3600 {
				w.t.Errorf("%+v", o)
			}
			w.lags = nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.stays("", 15*second, w.stuck(0))
			outage(w)

			if o := w.stays("", 10*second, w.push); !o.Suspect {
				t.Error("it is too early to know, but it is not suspect")
			}
			w.stays("", 15*second, w.stuck(time.Hour))
			w.stays("", 5*minute, w.busy)
		})
	}
}

func TestAClockThatIsSetNeitherCausesNorHidesTrouble(t *testing.T) {
	for _, by := range []time.Duration{24 * time.Hour, -24 * time.Hour} {
		t.Run(by.String(), func(t *testing.T) {
			w := newWorld(t)
			w.stays("", 5*minute, w.busy)
			w.cluster = w.cluster.Add(by)

			if o := w.stays("", 175*second, w.push); !o.Stale || *o.SweptAgo < 175 {
				t.Errorf("%+v", o)
			}
			w.stays(api.Unswept, minute, w.push)
			if o := w.stays("", minute, w.busy); o.Stale {
				t.Errorf("%+v", o)
			}
		})
	}
}

func TestOnlyAnUnusedOutboxIsRemoved(t *testing.T) {
	w := newWorld(t)
	remove := func(want error) uint64 {
		t.Helper()
		receipts, err := w.watcher.Remove(t.Context(), shop)
		if !errors.Is(err, want) {
			t.Fatalf("got %v, want %v", err, want)
		}
		return receipts
	}

	for _, use := range []func(){w.swept, w.push} {
		use()
		w.skip(staleAfter - second)
		remove(ErrInUse)
		w.skip(second)
	}
	w.lags = command.ErrNotAccepted
	remove(w.lags)

	w.lags = nil
	if receipts := remove(nil); receipts != 1 {
		t.Error(receipts)
	}
	remove(queue.ErrNoOutbox)
}

func TestManyOutboxes(t *testing.T) {
	w := newWorld(t)
	w.stays("", 20*second, w.stuck(0))
	w.pass(minute, nothing)
	for i := range 400 {
		w.sweep(fmt.Sprintf("a%03d", i), queue.OutboxReport{})
	}

	l, err := w.watcher.List(t.Context())
	w.ok(err)
	first := l.First(2)
	if len(l.Outboxes) != 401 || first.Total != 401 ||
		first.Outboxes[0].Name != shop || first.Outboxes[1].Name != "a000" {
		t.Errorf("%+v", first)
	}

	_, err = w.watcher.Remove(t.Context(), shop)
	w.ok(err)
	if l, _ := w.watcher.List(t.Context()); l.Total != 400 || l.Troubled != 0 {
		t.Errorf("after a removal there are %d", l.Total)
	}
}
