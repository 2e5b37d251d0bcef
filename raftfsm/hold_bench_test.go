package raftfsm_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/storage"
)

// BenchmarkLongestHold says how long the state machine's lock was held at most, in ms, by
// whatever a node does beside much of something. It counts the processor's time, and the data
// file is in memory where that can be had, so that neither a busy machine nor a sync is in the
// figures. A push waits for so long, and for the disk.
func BenchmarkLongestHold(b *testing.B) {
	for _, c := range []struct {
		name string
		of   func(h *holds)
	}{
		{"due=1000/MiB=1", (*holds).due},
		{"queues=20000", (*holds).queues},
		{"failed=100000", (*holds).failed},
		{"running=3000", (*holds).running},
		{"free=2GiB", (*holds).free},
		{"jobs=1000/steps=1000", func(h *holds) { h.steps(queue.MaxSteps-1, 1) }},
		{"jobs=1000/stepMiB=1", func(h *holds) { h.steps(1, queue.MaxStepBytes-100) }},
		{"receipts=300000", (*holds).receipts},
		{"parents=1000/MiB=1", (*holds).wakeParents},
		{"cancelledChildren=10000", (*holds).cancelDescendants},
		{"retriedChildren=1000/MiB=1", (*holds).retryChildren},
		{"erasedChildren=100000", (*holds).eraseFamilies},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				h := newHolds(b)
				c.of(h)
				h.report()
			}
		})
	}
}

// holds measures calls of a state machine, each of which takes the lock once.
type holds struct {
	*raftfsm.FSM
	b       *testing.B
	dir     string
	index   uint64
	time    int64
	session uint64
	longest map[string]time.Duration
	batches uint64
}

func newHolds(b *testing.B) *holds {
	b.Helper()
	dir, err := os.MkdirTemp("/dev/shm", "pogod")
	if err != nil {
		dir = b.TempDir()
	}
	store, err := storage.Open(filepath.Join(dir, "state.db"))
	if err != nil {
		b.Fatal(err)
	}
	f, err := raftfsm.OpenFSM(store, clock.System())
	if err != nil {
		b.Fatal(err)
	}
	h := &holds{FSM: f, b: b, dir: dir, time: 1000, longest: map[string]time.Duration{}}
	h.define(queue.Definition{VisibilityTimeout: time.Hour})
	h.session = h.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session
	h.longest = map[string]time.Duration{}
	return h
}

func (h *holds) report() {
	for what, d := range h.longest {
		h.b.ReportMetric(float64(d.Microseconds())/1000, what+"-ms")
	}
	if err := errors.Join(h.Close(), os.RemoveAll(h.dir)); err != nil {
		h.b.Fatal(err)
	}
}

func (h *holds) of(what string, f func()) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	begin := processor()
	f()
	h.longest[what] = max(h.longest[what], processor()-begin)
}

// processor is how long this thread has run.
func processor() time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &t) // never fails
	return time.Duration(t.Nano())
}

func (h *holds) apply(what string, e command.Entry) (o *raftfsm.Outcome) {
	h.index++
	e.Time = h.time
	l := &raft.Log{Index: h.index, Term: 1, Type: raft.LogCommand, Data: command.AppendEntry(nil, e)}
	h.of(what, func() { o = h.ApplyBatch([]*raft.Log{l})[0].(*raftfsm.Outcome) })
	h.of("next-tick", func() { h.NextTick() })
	if o.Err != nil {
		h.b.Fatal(o.Err)
	}
	return o
}

func (h *holds) leader(c command.Command) command.Result {
	b, err := c.Append(nil)
	if err != nil {
		h.b.Fatal(err)
	}
	return h.apply("tick", command.Entry{Commands: b}).Leader[0]
}

// batch applies commands of a node, which are one entry.
func (h *holds) batch(what string, all ...command.Command) []command.Result {
	var b []byte
	for i := range all {
		var err error
		if b, err = all[i].Append(b); err != nil {
			h.b.Fatal(err)
		}
	}
	h.batches++
	return h.apply(what, command.Entry{
		Batch: command.AppendBatch(nil, command.Batch{
			Session: h.session, Number: h.batches, Watermark: h.batches - 1, Commands: b,
		}),
	}).Results
}

func (h *holds) define(d queue.Definition) {
	defs := queue.Definitions{Default: d, AutoCreate: true, Queues: map[string]queue.Definition{"q": d}}
	encoded, hash := defs.Encode()
	h.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
}

func push(name string, payload int, delay uint64) command.Command {
	return command.Command{Op: command.Push, Queue: name, Payload: []byte(strings.Repeat("x", payload)), Delay: delay}
}

func times(n int, c command.Command) (all []command.Command) {
	for range n {
		all = append(all, c)
	}
	return all
}

// ticks ticks until nothing is due, with a push and a look beside each.
func (h *holds) ticks() {
	for {
		if due, _ := h.NextTick(); due > h.time {
			return
		}
		h.leader(command.Command{Op: command.Tick})
		h.batch("push", push("q", 256, 0))
		h.of("reserved", func() { h.Reserved(nil, h.session) })
	}
}

// forget begins the measurement anew: what was before is how it came to be there.
func (h *holds) forget() {
	if err := h.View(func(*storage.Tx) error { return nil }); err != nil { // commits
		h.b.Fatal(err)
	}
	clear(h.longest)
}

func (h *holds) due() {
	for range 100 {
		h.batch("push", times(10, push("q", 1<<20, 1))...)
	}
	h.forget()
	h.time++
	h.ticks()
}

func (h *holds) queues() {
	for i := range 19_600 { // those below must fit too
		h.batch("push", push(fmt.Sprint("queue-", i), 256, 0))
	}
	h.forget()
	for i := range 300 {
		h.batch("push", push(fmt.Sprint("another-", i), 256, 1))
	}
	h.time++
	h.ticks()
	if all, err := client.New(nil, looks{h}).Seen(""); err != nil || len(all) < 19_600 {
		h.b.Fatal(len(all), err)
	}
}

// looks measures what a status does.
type looks struct{ *holds }

func (l looks) Inspect(f func(s *queue.Reader, tx *storage.Tx) error) (err error) {
	l.of("status", func() { err = l.FSM.Inspect(f) })
	return err
}

func (h *holds) failed() {
	for range 200 {
		h.batch("push", times(500, push("q", 256, 0))...)
		h.leader(command.Command{Op: command.Reserve, Queue: "q", Session: h.session, Count: 500})
		held, _ := h.Reserved(nil, h.session)
		var all []command.Command
		for _, d := range held {
			all = append(all, command.Command{Op: command.Fail, Queue: "q", Job: d.Job, Lease: d.Lease, Reason: "boom"})
		}
		h.batch("push", all...)
	}
	h.forget()
	h.batch("push", push("q", 256, 0))
	h.define(queue.Definition{VisibilityTimeout: time.Hour, MaxFailed: 1})
	h.ticks()
}

func (h *holds) running() {
	for range 3 {
		h.batch("push", times(1000, push("q", 1000, 0))...)
		h.leader(command.Command{Op: command.Reserve, Queue: "q", Session: h.session, Count: 1000})
	}
	h.forget()
	var buf []queue.Delivery
	for range 1000 {
		h.batch("push", push("q", 256, 0))
		h.of("reserved", func() { buf, _ = h.Reserved(buf[:0], h.session) })
	}
}

func (h *holds) free() {
	for range 32 {
		for range 8 {
			h.batch("push", times(8, push("q", 1<<20, 0))...)
		}
	}
	for h.batch("push", command.Command{Op: command.Clear, Queue: "q"})[0].More {
	}
	h.forget()
	for range 20 {
		h.batch("push", push("q", 256, 0))
		h.of("commit", h.commit)
	}
	st, err := h.StoreStats()
	if err != nil {
		h.b.Fatal(err)
	}
	h.b.ReportMetric(float64(st.FreeBytes>>20), "free-MiB")
}

// steps ends a thousand jobs with so many steps of a size, in each way that deletes the steps or wakes the jobs.
func (h *holds) steps(count, size int) {
	endAll := func(what string, end command.Command) (ids []string) {
		var all []command.Command
		for _, d := range h.withSteps(count, size) {
			end.Queue, end.Job = d.Queue, d.Job
			end.Lease = d.Lease
			all, ids = append(all, end), append(ids, d.Job.String())
		}
		h.batch(what, all...)
		h.of(what+"-commit", h.commit)
		return ids
	}
	repeat := func(what string, c command.Command) {
		for r := (command.Result{More: true}); r.More; c.From = r.Next {
			r = h.batch(what, c)[0]
		}
	}

	endAll("sleep", command.Command{Op: command.Sleep, Step: "nap", Delay: 1})
	h.time++
	h.ticks()
	repeat("clear", command.Command{Op: command.Clear, Queue: "q"})

	endAll("fail", command.Command{Op: command.Fail})
	repeat("purge", command.Command{Op: command.PurgeFailed, Queue: "q"})

	for left := endAll("fail", command.Command{Op: command.Fail}); len(left) > 0; {
		retry := command.Command{Op: command.RetryMany, Queue: "q", FromStart: true}
		for _, id := range left {
			retry.Items = tagged.Item(retry.Items, id)
		}
		left = left[h.batch("restart", retry)[0].Next:]
	}
	repeat("clear", command.Command{Op: command.Clear, Queue: "q"})

	endAll("ack", command.Command{Op: command.Ack})
	h.ticks()
	repeat("clear", command.Command{Op: command.Clear, Queue: "q"})

	endAll("fail", command.Command{Op: command.Fail})
	h.define(queue.Definition{VisibilityTimeout: time.Hour, MaxFailed: 1})
	h.ticks()
}

// withSteps returns a thousand running jobs that have kept their steps.
func (h *holds) withSteps(count, size int) []queue.Delivery {
	h.batch("push", times(1000, push("q", 256, 0))...)
	h.leader(command.Command{Op: command.Reserve, Queue: "q", Session: h.session, Count: 1000})
	held, _ := h.Reserved(nil, h.session)

	for _, d := range held {
		all := times(count, command.Command{
			Op: command.KeepStep, Queue: "q", Job: d.Job, Lease: d.Lease, Payload: make([]byte, size),
		})
		for i := range all {
			all[i].Step = fmt.Sprint(i)
		}
		h.batch("step", all...)
	}
	h.of("commit", h.commit)
	return held
}

// receipts measures calls of a thousand pushes, with and without an outbox, and forgets a thousand receipts at a time.
func (h *holds) receipts() {
	var places []uint64 // each is above the receipts of the calls before
	pushRows := func() {
		rows := times(command.MaxRecords, push("q", 256, 0))
		for i := range rows {
			rows[i].Outbox, rows[i].Key = "shop", fmt.Sprintf("%016d-%016x-%08d", len(places), rand.Uint64(), 1)
		}
		places = append(places, h.batch("rows", rows...)[0].Job.Seq)
		h.of("rows-commit", h.commit)
	}
	for range 300 {
		pushRows()
	}
	h.forget()

	for range 20 {
		h.batch("pushes", times(command.MaxRecords, push("q", 256, 0))...)
		h.of("pushes-commit", h.commit)
		pushRows()
	}
	for _, place := range places[1:21] {
		r := h.batch("forget", command.Command{Op: command.ForgetReceipts, Outbox: "shop", To: place})[0]
		if r.Count != command.MaxRecords {
			h.b.Fatalf("%+v", r)
		}
		h.of("forget-commit", h.commit)
	}
}

func (h *holds) commit() {
	if err := h.View(func(*storage.Tx) error { return nil }); err != nil {
		h.b.Fatal(err)
	}
}
