package workers

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/workers/progress"
)

// killGrace of the benches.
const killGrace = 7 * time.Second

// bench is Runners on a real link.
type bench struct {
	t        testing.TB
	state    *fakeState
	clock    *spyClock // nil: the system's
	runners  *Runners
	stop     func() // closes runners
	path     string
	alone    bool
	budget   *memory.Budget
	room     atomic.Int64 // for processes
	progress *progress.Record
	closed   chan struct{} // Closed waits for it; nil: it does not
}

func newBench(t testing.TB, workers ...Worker) *bench {
	t.Helper()
	b := &bench{t: t, state: newFakeState(), clock: newSpyClock()}
	b.start(workers)
	return b
}

func (b *bench) start(workers []Worker) {
	b.t.Helper()
	if len(workers) == 0 {
		workers = []Worker{{Name: "mail", Queues: []string{"q"}, Script: "worker.php"}}
	}
	log := slog.New(slog.DiscardHandler)
	ticks := clock.System()
	if b.clock != nil {
		ticks = b.clock
	}
	s := b.state
	b.runners = NewRunners(Config{
		Workers: workers, Reservations: s, Session: s, Attempts: s, Leader: s, Processes: s,
		Payloads: s, Budget: b.budget, Touch: s.Touch, Room: func() int { return int(b.room.Load()) },
		IsSetAside: isParked,
		Untie:      s.Untie, Alone: b.alone, Progress: b.progress, KillGrace: killGrace, Clock: ticks, Log: log,
	})
	b.stop = sync.OnceFunc(b.runners.Close)
	dir, err := os.MkdirTemp("", "p") // a short path, for the socket
	if err != nil {
		b.t.Fatal(err)
	}
	b.path = filepath.Join(dir, "s")
	server, err := link.Listen(b.path, b, log)
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(func() {
		if b.closed != nil {
			select {
			case <-b.closed:
			default:
				close(b.closed)
			}
		}
		server.Close()
		b.stop()
		_ = os.RemoveAll(dir)
	})
	s.await(b.t, "Runners watches", func() bool { return len(s.watchers) == 1 })
}

func (b *bench) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	switch op {
	case link.Next:
		return b.runners.Next(c, f.String())
	case link.Wait:
		return b.runners.Wait(c, f.String(), time.Duration(f.Int())*time.Millisecond, f.Int() != 0, 0)
	case link.Accept:
		return b.runners.Accept(c, uint64(f.Int()))
	case link.Keep:
		return b.runners.Keep(c, uint64(f.Int()))
	case link.Reserve:
		return b.runners.Reserve(c, strings.Split(f.String(), "\n"), time.Duration(f.Int())*time.Millisecond, 0)
	case link.ReserveAhead:
		return b.runners.ReserveAhead(c, []string{f.String()}, f.Int() != 0)
	case link.Fill:
		return b.runners.Fill(c, f.String())
	case link.Watch:
		return b.runners.Watch(c, strings.Split(f.String(), "\n"), time.Duration(f.Int())*time.Millisecond)
	case link.ReserveMany:
		return b.runners.Reserve(c, []string{f.String()}, time.Duration(f.Int())*time.Millisecond, int(f.Int()))
	case link.AckAsync:
		b.runners.AckAsync(c, uint64(f.Int()))
		return nil
	case link.CallOff:
		b.runners.CallOff(c)
		return nil
	case link.Ended:
		worker, lease, status, text := f.String(), f.Int(), f.Int(), f.String()
		return b.runners.Ended(c, worker, uint64(lease), status, text)
	}
	return fmt.Errorf("%w: %d", link.ErrFrame, op)
}

func (b *bench) Closed(c *link.Conn) {
	if b.closed != nil {
		<-b.closed
	}
	b.runners.Closed(c)
}

// caller is a runner that runs a worker script.
type caller struct {
	b      *bench
	c      *link.Client
	worker string
}

// answer is what Next was answered.
type answer struct {
	code  int32
	lease uint64
	msg   string
	err   error
}

func (b *bench) runner(worker string) *caller {
	b.t.Helper()
	c, err := link.Dial(b.t.Context(), b.path, link.RoleWorker, worker)
	if err != nil {
		b.t.Fatal(err)
	}
	b.t.Cleanup(c.Close)
	return &caller{b, c, worker}
}

// call makes the call and returns its answer.
func (k *caller) call() answer {
	code, body, err := k.c.Call(link.Request(nil, link.Next).String(k.worker))
	a := answer{code: code, err: err}
	if err == nil && code == 1 {
		var msg []byte
		a.lease, msg, a.err = link.ParseDelivery(body)
		a.msg = string(msg)
	}
	return a
}

// next starts the call.
func (k *caller) next() <-chan answer {
	c := make(chan answer, 1)
	go func() { c <- k.call() }() // ended by the answer, or by closing the client
	return c
}

func (k *caller) ended(lease uint64, text string) {
	k.b.t.Helper()
	code, _, err := k.c.Call(link.Request(nil, link.Ended).String(k.worker).Int(int64(lease)).Int(255).String(text))
	if code != 1 || err != nil {
		k.b.t.Fatal(code, err)
	}
}

// get waits for an answer.
func get(t testing.TB, c <-chan answer) answer {
	t.Helper()
	select {
	case a := <-c:
		return a
	case <-time.After(patience):
		t.Fatal("Next was not answered")
		return answer{}
	}
}

// job of a queue for a worker.
func job(worker, name, payload string) queue.Delivery {
	return queue.Delivery{
		Queue: name, Worker: worker, Payload: []byte(payload), Timeout: 90 * time.Second, ReservedAt: clockStart,
	}
}

// deliver lets k run a job.
func (b *bench) deliver(k *caller, d queue.Delivery) queue.Delivery {
	b.t.Helper()
	c := k.next()
	b.state.await(b.t, "a credit", func() bool { return b.state.free(k.worker) > 0 })
	d = b.state.reserve(d)
	if a := get(b.t, c); a.code != 1 || a.lease != d.Lease || a.err != nil {
		b.t.Fatalf("%+v", a)
	}
	return d
}

// onlyEnd waits for the first release and checks it.
func (b *bench) onlyEnd(lease uint64, cause command.Cause, reason string) {
	b.t.Helper()
	s := b.state
	s.await(b.t, "the attempt's end", func() bool { return len(s.ends) > 0 })
	s.mu.Lock()
	defer s.mu.Unlock()
	if e := s.ends[0]; len(s.ends) != 1 || e.d.Lease != lease || e.cause != cause || e.reason != reason {
		b.t.Errorf("%d releases, the first of lease %d with cause %d: %q; want lease %d, cause %d: %q",
			len(s.ends), e.d.Lease, e.cause, e.reason, lease, cause, reason)
	}
}

// reconciled waits until Runners has looked at everything so far, and acted on it.
func (b *bench) reconciled() {
	b.t.Helper()
	s := b.state
	for range 2 { // what Runners does comes after its credits, so after the second the first is done
		s.apply(func() {})
		s.mu.Lock()
		applied := s.applied
		s.mu.Unlock()
		s.await(b.t, "a reconciliation", func() bool { return s.credits.Applied >= applied })
	}
}
