package raftfsm_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/storage"
)

const (
	steadyEvery = time.Second / 300
	steadyFor   = 5 * time.Second // at least
)

// BenchmarkLongestPush says how long the pushes of a steady 300 a second take beside much of
// something, through proposer, leader, log and data file on the disk. A push counts from when it
// was due, and waits for none before it. Meanwhile 4 KiB are appended to another file and synced,
// every 10 ms: the disk's own time.
func BenchmarkLongestPush(b *testing.B) {
	for _, c := range []struct {
		name string
		of   func(s steady)
	}{
		{"nothing", func(s steady) { s.beside(func() {}) }},
		{"due=1000", steady.due},
		{"queues=20000", steady.queues},
		{"failed=100000", steady.failed},
		{"running=3000", steady.running},
		{"free=2GiB", steady.free},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				skewed := &clock.Skewed{}
				n, err := startWithClock(b, b.TempDir(), skewed)
				if err != nil {
					b.Fatal(err)
				}

				s := steady{n, b, skewed}
				s.define(0)
				c.of(s)
				s.stop(b)
			}
		})
	}
}

// steady is a node that is measured. What there is much of is in the queue q.
type steady struct {
	*node
	b     *testing.B
	clock *clock.Skewed // the leader's
}

// due has 1,000 jobs of 1 MiB come due at once: the clock is set ahead.
func (s steady) due() {
	s.fill(1000, 1<<20, time.Hour)
	s.beside(func() {
		s.clock.Set(2 * time.Hour)
		s.until(func(g queue.Gauges) bool { return g.Ready == 1000 })
	})
}

// queues makes more of them, reads the status of all, and changes the definition of one.
func (s steady) queues() {
	create := func(i int) error {
		_, err := s.queue.Push(s.b.Context(), fmt.Sprint("queue-", i), make([]byte, 256), 0)
		return err
	}
	s.each(19_900, create) // those below must fit too
	s.beside(func() {
		for i := range 10 {
			_, err := s.queue.Seen("")
			s.check(errors.Join(err, create(19_900+i)))
		}
		s.define(1)
	})
}

// failed has max_failed end all but one.
func (s steady) failed() {
	for range 100 {
		held := s.run(1000)
		s.each(len(held), func(i int) error { return s.queue.Fail(s.b.Context(), "q", held[i].ID(), "boom") })
	}
	s.beside(func() {
		s.define(1)
		s.until(func(g queue.Gauges) bool { return g.Failed == 1 })
	})
}

// running asks after each entry what the node holds, as package workers does.
func (s steady) running() {
	held := s.run(3000)
	applied := s.group.FSM.Watch()
	s.beside(func() {
		for begin := time.Now(); time.Since(begin) < steadyFor; <-applied {
			held, _ = s.group.FSM.Reserved(held[:0], s.proposer.Session())
		}
	})
}

func (s steady) free() {
	s.fill(2048, 1<<20, 0)
	_, err := s.queue.Clear(s.b.Context(), "q")
	s.check(err)
	s.beside(func() {})

	st, err := s.group.FSM.StoreStats()
	s.check(err)
	s.b.ReportMetric(float64(st.FreeBytes>>20), "free-MiB")
}

// beside pushes while work runs, and reports.
func (s steady) beside(work func()) {
	// The disk is to be done with what was prepared, and with removing the last case's files.
	s.check(s.group.FSM.View(func(*storage.Tx) error { return nil }))
	dir, err := os.Open(s.dir.Path)
	s.check(errors.Join(err, unix.Syncfs(int(dir.Fd())), dir.Close()))

	ctx, stop := context.WithCancel(s.b.Context())
	var pushes, syncs []time.Duration
	var wg sync.WaitGroup
	wg.Go(func() { pushes = s.pushes(ctx) }) // both ended by stop
	wg.Go(func() { syncs = s.syncs(ctx) })
	least := time.After(steadyFor)
	work()
	<-least
	stop()
	wg.Wait()

	for what, all := range map[string][]time.Duration{"push": pushes, "sync": syncs} {
		slices.Sort(all)
		s.b.ReportMetric(all[len(all)/2].Seconds()*1000, what+"-p50-ms")
		s.b.ReportMetric(all[len(all)-1].Seconds()*1000, what+"-max-ms")
	}
}

func (s steady) pushes(ctx context.Context) (took []time.Duration) {
	var mu sync.Mutex // guards took
	var wg sync.WaitGroup
	for due := time.Now(); ctx.Err() == nil; due = due.Add(steadyEvery) {
		time.Sleep(time.Until(due))
		wg.Go(func() { // ended by the answer
			_, err := s.queue.Push(s.b.Context(), "steady", make([]byte, 256), 0)
			s.check(err)
			mu.Lock()
			defer mu.Unlock()
			took = append(took, time.Since(due))
		})
	}
	wg.Wait()
	return took
}

func (s steady) syncs(ctx context.Context) (took []time.Duration) {
	f, err := os.Create(filepath.Join(s.b.TempDir(), "probe"))
	s.check(err)
	defer f.Close()

	for page := make([]byte, 4096); ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		begin := time.Now()
		_, err := f.Write(page)
		s.check(errors.Join(err, unix.Fdatasync(int(f.Fd()))))
		took = append(took, time.Since(begin))
	}
	return took
}

func (s steady) check(err error) {
	s.b.Helper()
	if err != nil {
		s.b.Error(err)
	}
}

func (s steady) define(maxFailed uint64) {
	q := queue.Definition{VisibilityTimeout: time.Hour, MaxFailed: maxFailed}
	encoded, hash := (&queue.Definitions{AutoCreate: true, Queues: map[string]queue.Definition{"q": q}}).Encode()
	s.check(s.leader.Redefine(s.b.Context(), encoded, hash, s.group.FSM.DefinitionsHash()))
}

// each makes n calls, many at a time.
func (s steady) each(n int, call func(i int) error) {
	const callers = 64
	var wg sync.WaitGroup
	for first := range callers {
		wg.Go(func() {
			for i := first; i < n; i += callers {
				s.check(call(i))
			}
		})
	}
	wg.Wait()
}

func (s steady) fill(jobs, size int, delay time.Duration) {
	payload := make([]byte, size)
	s.each(jobs, func(int) error {
		_, err := s.queue.Push(s.b.Context(), "q", payload, delay)
		return err
	})
}

// run pushes jobs and has them reserved for the node.
func (s steady) run(jobs int) []queue.Delivery {
	s.fill(jobs, 256, 0)
	s.leader.SetCredits(leader.Credits{
		Session: s.proposer.Session(), Applied: s.group.FSM.Applied(),
		Workers: []leader.Worker{{Name: "p", Queues: []string{"q"}, Free: jobs}},
	})
	s.until(func(g queue.Gauges) bool { return g.Reserved == uint64(jobs) })
	held, _ := s.group.FSM.Reserved(nil, s.proposer.Session())
	return held
}

func (s steady) until(ok func(queue.Gauges) bool) {
	for applied := s.group.FSM.Watch(); !s.b.Failed(); <-applied {
		all, err := s.queue.Seen("q")
		if s.check(err); err == nil && ok(all[0].Gauges) {
			return
		}
	}
}
