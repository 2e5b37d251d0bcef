package raftfsm_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// runningJobs is a state machine whose jobs are all reserved at first.
type runningJobs struct {
	*applier
	session uint64
	held    []queue.Delivery
}

// newRunningJobs asks payload for the size of each job.
func newRunningJobs(t testing.TB, level uint64, jobs int, payload func(i int) int) *runningJobs {
	t.Helper()
	w := &runningJobs{applier: newApplier(t, filepath.Join(t.TempDir(), "state.db"))}
	t.Cleanup(func() { _ = w.fsm.Close() })

	w.leader(command.Command{Op: command.SetLevel, Number: level})
	d := queue.Definitions{Default: queue.Definition{VisibilityTimeout: time.Hour}, AutoCreate: true}
	encoded, hash := d.Encode()
	w.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	w.session = w.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session

	for i := range jobs {
		w.leader(command.Command{Op: command.Push, Queue: "q", Payload: make([]byte, payload(i))})
		w.leader(command.Command{Op: command.Reserve, Queue: "q", Session: w.session, Count: 1})
	}
	w.held, _ = w.fsm.Reserved(nil, w.session)
	return w
}

// on makes c a command for one of the jobs.
func (w *runningJobs) on(i int, c command.Command) command.Command {
	c.Queue, c.Job = "q", w.held[i].Job
	if c.Op != command.Delete && c.Op != command.Signal && c.Op != command.RetryFailed {
		c.Lease = w.held[i].Lease
	}
	return c
}

// onEach returns c for the first job, and for every nth after it.
func (w *runningJobs) onEach(nth int, c command.Command) (all []command.Command) {
	for i := 0; i < len(w.held); i += nth {
		all = append(all, w.on(i, c))
	}
	return all
}

func (w *runningJobs) keepSteps(i, steps, size int) {
	var all []command.Command
	for n := range steps {
		step := command.Command{Op: command.KeepStep, Step: strconv.Itoa(n), Payload: make([]byte, size)}
		all = append(all, w.on(i, step))
	}
	w.entry(all...)
}

// entry applies commands in one entry. Each must be accepted.
func (w *runningJobs) entry(all ...command.Command) {
	w.t.Helper()
	var encoded []byte
	for _, c := range all {
		var err error
		if encoded, err = c.Append(encoded); err != nil {
			w.t.Fatal(err)
		}
	}

	o := w.apply(command.Entry{Time: w.time, Commands: encoded})
	if o.Err != nil {
		w.t.Fatal(o.Err)
	}
	for i, r := range o.Leader {
		if r.Code != command.Accepted {
			w.t.Fatalf("command %d answers %+v", i, r)
		}
	}
}

// commit commits, and returns how many bytes the process has written so far.
func (w *runningJobs) commit() (written int) {
	w.t.Helper()
	if err := w.fsm.View(func(*storage.Tx) error { return nil }); err != nil {
		w.t.Fatal(err)
	}

	text, err := os.ReadFile("/proc/self/io")
	if err != nil {
		w.t.Skip(err)
	}
	if _, err := fmt.Sscanf(string(text), "rchar: %d\nwchar: %d", new(int), &written); err != nil {
		w.t.Fatal(err)
	}
	return written
}

// writtenBy returns the bytes that the commit of one entry writes.
func (w *runningJobs) writtenBy(entry ...command.Command) int {
	w.t.Helper()
	before := w.commit()
	w.entry(entry...)
	return w.commit() - before
}

// A pogod that knows only level 3 must be able to take the data file back. It cannot read a value that is stored apart.
func TestLargeValuesStayInTheirLeavesBelowLevel4(t *testing.T) {
	const large = 300_000
	w := newRunningJobs(t, 3, 2, func(i int) int { return i * large })
	if written := w.writtenBy(w.on(0, command.Command{Op: command.Ack})); written < large {
		t.Errorf("only %d bytes were written", written)
	}
}
