package notices

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/server/status"
	"pogod/server/subjects/supervisors"
	"pogod/server/web/https"
	"pogod/server/web/traffic"
	"pogod/storage"
)

// world is the real state of the queues without a log, with a clock that the test moves, and a receiver.
type world struct {
	client.Proposer // nil: notices need only Propose and LastIndex

	t          testing.TB
	now        time.Time
	rules      config.Notices
	schedules  []cron.Status
	tasks      []scheduled.Status
	remote     []queue.Delivery
	daemons    map[string][]string
	workers    map[string][]string
	slowDisks  map[string]time.Duration
	comparison *api.Comparison
	backup     lastbackup.Record
	domains    []https.Entry
	members    []cluster.Member
	silent     []supervisors.Silence
	unserved   []string
	pages      traffic.RecentPages
	outboxes   []api.Outbox
	queues     *client.Client
	nodes      []*Watcher         // all take themselves for the leader
	lists      []*status.Problems // theirs

	state   *queue.State
	tx      *storage.Tx
	counter uint64
	pushes  int    // of notices
	during  func() // called once, before the next push of a notice is applied
	unknown bool   // the outcome of a push is unknown

	down     atomic.Bool // the receiver
	arrivals chan arrival
	heard    []arrival
}

type arrival struct {
	ID, Kind, Subject, State, Text, Link string
	Since                                time.Time

	body      []byte
	signature string
}

const session = 1

func newWorld(t testing.TB) *world {
	w := &world{t: t, now: time.Unix(1_800_000_000, 0), state: queue.NewState(), arrivals: make(chan arrival, 1)}
	receiver := httptest.NewServer(http.HandlerFunc(func(res http.ResponseWriter, req *http.Request) {
		a := arrival{signature: req.Header.Get("Pogod-Signature")}
		if a.body, _ = io.ReadAll(req.Body); w.down.Load() || json.Unmarshal(a.body, &a) != nil {
			res.WriteHeader(http.StatusBadGateway)
			return
		}
		w.arrivals <- a
	}))
	t.Cleanup(receiver.Close)
	w.rules = config.Notices{
		WebhookURL: receiver.URL, Wait: 5 * time.Minute, Failures: 10, FailuresWithin: 5 * time.Minute,
		OverAfter: 2 * time.Minute,
	}

	store, err := storage.Open(filepath.Join(t.TempDir(), "state"))
	w.ok(err)
	t.Cleanup(func() { _ = store.Close() })
	w.tx, err = store.Tx()
	w.ok(err)

	d := queue.Definitions{AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Minute}}
	d.Queues = map[string]queue.Definition{config.NoticeQueue: {MaxCompleted: config.KeptNotices, MaxAttempts: 1}}
	encoded, hash := d.Encode()
	w.apply(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})

	w.queues = client.New(w, w)
	w.restart()
	w.pass(10 * time.Second)
	return w
}

func (w *world) ok(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) apply(c command.Command) command.Result {
	r, err := w.state.Apply(&queue.Env{
		Tx: w.tx, Now: w.now.UnixMilli(), Counter: &w.counter, Budget: queue.EntryBudget,
		Live: func(uint64) bool { return true }, Node: func(uint64) string { return "node" }, Features: command.At(2),
	}, &c)
	w.ok(err)
	return r
}

func (w *world) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	w.pushes++
	if during := w.during; during != nil {
		w.during = nil
		during()
	}
	r := w.apply(*c)
	if w.unknown {
		return command.Result{}, command.ErrOutcomeUnknown
	}
	return r, nil
}

func (w *world) LastIndex() uint64                                      { return 0 }
func (w *world) WaitApplied(context.Context, uint64) error              { return nil }
func (w *world) Queues() *queue.Table                                   { return w.state.Table() }
func (w *world) Consult(f func(*queue.Reader, *storage.Tx) error) error { return w.Inspect(f) }
func (w *world) Inspect(f func(*queue.Reader, *storage.Tx) error) error {
	return f(&w.state.Reader, w.tx)
}
func (w *world) Marked(func(*queue.Reader, queue.Mark)) error { return errors.ErrUnsupported }
func (w *world) View(f func(*storage.Tx) error) error         { return f(w.tx) }

func (w *world) check(node int) error { return w.nodes[node].Check(w.t.Context(), &w.rules, w.now) }

// pass lets time pass, with a check every ten seconds, and posts the notices that are ready.
func (w *world) pass(d time.Duration) {
	w.t.Helper()
	for end := w.now.Add(d); w.now.Before(end); {
		w.now = w.now.Add(10 * time.Second)
		w.apply(command.Command{Op: command.Tick})
		for i := range w.nodes {
			w.ok(w.check(i))
		}
		for w.Queues().Ready(config.NoticeQueue) > 0 {
			w.post()
		}
	}
}

func (w *world) post() {
	d := w.take(config.NoticeQueue)
	if Post(w.t.Context(), w.queues, w.nodes[0].cfg.Kinds, &w.rules, d.Payload) != nil {
		w.apply(command.Command{Op: command.Release, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Cause: command.Broke})
		return
	}
	w.heard = append(w.heard, <-w.arrivals)
	w.settle(command.Ack, d, 0)
}

func (w *world) push(name string, delay time.Duration) {
	w.apply(command.Command{Op: command.Push, Queue: name, Payload: []byte("x"), Delay: uint64(delay.Milliseconds())})
}

func (w *world) take(name string) queue.Delivery {
	w.apply(command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 1})
	return w.state.Reserved(nil, session)[0]
}

func (w *world) settle(op command.Op, d queue.Delivery, delay time.Duration) {
	w.apply(command.Command{Op: op, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Delay: uint64(delay.Milliseconds())})
}

func (w *world) work(name string) { w.settle(command.Ack, w.take(name), 0) }

func (w *world) fail(name string, jobs int) {
	for range jobs {
		w.push(name, 0)
		w.settle(command.Fail, w.take(name), 0)
	}
}

// hears lets time pass, and expects just these notices meanwhile, each as "state kind subject".
func (w *world) hears(d time.Duration, want ...string) []arrival {
	w.t.Helper()
	w.heard = nil
	w.pass(d)

	var got []string
	for _, a := range w.heard {
		got = append(got, fmt.Sprint(a.State, " ", a.Kind, " ", a.Subject))
	}
	if !slices.Equal(got, want) {
		w.t.Fatalf("heard %q, want %q", got, want)
	}
	return w.heard
}
