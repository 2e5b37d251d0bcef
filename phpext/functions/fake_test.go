package functions

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/leaktest"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/workers/tasks"
)

func TestMain(m *testing.M) {
	leaktest.Main(m)
}

// fakeQueue answers every call with what the test set, and notes it.
type fakeQueue struct {
	Queue // nil: cluster_test calls the other functions from PHP

	mu    sync.Mutex // guards the rest
	calls []string
	err   error
	id    command.JobID
	count uint64
	jobs  []*queue.Job
	stats []queue.Stats
	big   []byte // the last payload
}

func (q *fakeQueue) note(format string, args ...any) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.calls = append(q.calls, fmt.Sprintf(format, args...))
	return q.err
}

func (q *fakeQueue) StartPush(
	_ context.Context, name string, payload []byte, o client.PushOptions, then func(client.Pushed, error),
) {
	q.mu.Lock()
	q.big = append([]byte(nil), payload...)
	q.mu.Unlock()
	then(client.Pushed{ID: q.id}, q.note("push %s %d %s", name, len(payload), o.Delay))
}

func (q *fakeQueue) Ack(_ context.Context, name, delivery string) error {
	return q.note("ack %s %s", name, delivery)
}

func (q *fakeQueue) Release(_ context.Context, name, delivery string, delay time.Duration, reason string) error {
	return q.note("release %s %s %s%s", name, delivery, delay, reason)
}

func (q *fakeQueue) Postpone(_ context.Context, name, delivery string, delay time.Duration, holds command.Holds) error {
	return q.note("postpone %s %s %s %v", name, delivery, delay, holds)
}

func (q *fakeQueue) Pause(_ context.Context, name string) error { return q.note("pause %s", name) }

func (q *fakeQueue) PauseFor(_ context.Context, name string, d time.Duration) error {
	return q.note("pause %s for %s", name, d)
}

func (q *fakeQueue) PauseName(_ context.Context, name, jobName string, d time.Duration) error {
	return q.note("pause %s of %s for %s", jobName, name, d)
}

func (q *fakeQueue) ResumeName(_ context.Context, name, jobName string) error {
	return q.note("resume %s of %s", jobName, name)
}

func (q *fakeQueue) Fail(_ context.Context, name, delivery, reason string) error {
	return q.note("fail %s %s %s", name, delivery, reason)
}

func (q *fakeQueue) RetryFailed(_ context.Context, name, id string) (command.JobID, error) {
	return q.id, q.note("retry %s %s", name, id)
}

func (q *fakeQueue) ForgetFailed(_ context.Context, name, id string) (uint64, error) {
	return q.count, q.note("forget %s %s", name, id)
}

func (q *fakeQueue) PurgeFailed(_ context.Context, name string) (uint64, error) {
	return q.count, q.note("purge %s", name)
}

func (q *fakeQueue) Failed(_ context.Context, name string, limit int) ([]*queue.Job, error) {
	return q.jobs, q.note("failed %s %d", name, limit)
}

func (q *fakeQueue) Stats(_ context.Context, name string) ([]queue.Stats, error) {
	return q.stats, q.note("stats %s", name)
}

// last returns the last call.
func (q *fakeQueue) last() string {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.calls) == 0 {
		return ""
	}
	return q.calls[len(q.calls)-1]
}

// fakeRunners answers at once and notes what it was told; it is the hosts too.
type fakeRunners struct {
	mu     sync.Mutex // guards calls and handling
	calls  []string
	closed chan struct{}
	host   chan link.Op

	handling func() context.Context // nil: no attempt runs
}

func (f *fakeRunners) note(format string, args ...any) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.calls = append(f.calls, fmt.Sprintf(format, args...))
}

func (f *fakeRunners) Next(c *link.Conn, worker string) error {
	f.note("next %s", worker)
	return c.Answer(0, nil)
}

func (f *fakeRunners) Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error {
	f.note("wait %s %s %t %d", worker, wait, take, unstarted)
	return c.Answer(1, nil)
}

func (f *fakeRunners) ReserveAhead(c *link.Conn, queues []string, inCluster bool) error {
	f.note("reserve ahead %v %t", queues, inCluster)
	return c.Answer(1, []byte("null"))
}

func (f *fakeRunners) Fill(c *link.Conn, _ string) error   { return c.Answer(1, nil) }
func (f *fakeRunners) Keep(c *link.Conn, _ uint64) error   { return c.Answer(1, nil) }
func (f *fakeRunners) Accept(c *link.Conn, _ uint64) error { return c.Answer(1, nil) }

func (f *fakeRunners) Revision(_ int, revision string) bool { return revision != "new" }

func (f *fakeRunners) Follow(_ *link.Conn, worker string, forwards map[string]string) {
	f.note("follow %s %v", worker, forwards)
}

func (f *fakeRunners) Ended(c *link.Conn, worker string, lease uint64, status int64, text string) error {
	f.note("ended %s %d %d %s", worker, lease, status, text)
	return c.Answer(1, nil)
}

func (f *fakeRunners) JobOf(*link.Conn) (job command.Origin, ok bool) { return job, false }

func (f *fakeRunners) Handling(*link.Conn) context.Context {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.handling == nil {
		return nil
	}
	return f.handling()
}

func (f *fakeRunners) CallOff(*link.Conn) {}

func (f *fakeRunners) Closed(*link.Conn) { f.closed <- struct{}{} }

func (f *fakeRunners) Serve(_ *link.Conn, op link.Op, _ *link.Fields) error {
	f.host <- op
	return nil
}

// bench is a Server on a real link.
type bench struct {
	t       *testing.T
	queue   *fakeQueue
	runners *fakeRunners
	path    string
	client  *link.Client
	server  *Server
	link    *link.Server
	locks   *fakeLocks
}

func newBench(t *testing.T, ready bool) *bench {
	t.Helper()
	b := &bench{
		t: t, queue: &fakeQueue{id: command.JobID{Millis: 1763849472123, Seq: 57}},
		runners: &fakeRunners{closed: make(chan struct{}, 100), host: make(chan link.Op, 100)},
	}
	dir, err := os.MkdirTemp("", "p") // a short path, for the socket
	if err != nil {
		t.Fatal(err)
	}
	b.path = filepath.Join(dir, "s")
	pools := tasks.NewDispatch(tasks.DispatchConfig{Clock: clock.System(), Log: slog.New(slog.DiscardHandler)})
	s := New(context.Background(), b.queue, b.runners, pools, b.runners, func() bool { return ready })
	b.server, b.locks = s, newFakeLocks()
	s.KV = b.locks
	server, err := link.Listen(b.path, s, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	b.link = server
	t.Cleanup(func() {
		server.Close()
		_ = os.RemoveAll(dir)
	})
	b.client = b.dial(link.RolePHP)
	return b
}

func (b *bench) dial(role link.Role) *link.Client {
	b.t.Helper()
	c, err := link.Dial(b.t.Context(), b.path, role, "x")
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(c.Close)
	return c
}

// call returns the answer to a request.
func (b *bench) call(f link.Builder) (code int32, body string) {
	b.t.Helper()
	code, p, err := b.client.Call(f)
	if err != nil {
		b.t.Fatal(err)
	}
	return code, string(p)
}

// object parses a JSON object.
func object(t *testing.T, body string) map[string]any {
	t.Helper()
	var m map[string]any
	if err := json.Unmarshal([]byte(body), &m); err != nil {
		t.Fatalf("%s: %v", body, err)
	}
	return m
}
