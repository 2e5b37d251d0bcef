package raftfsm_test

import (
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

const dayMillis = 24 * hour

var weekly = queue.Rate{Count: 1, Per: 7 * 24 * time.Hour}

// idleQueue is a queue that a push has made. Its only job is done.
type idleQueue struct {
	*applier
	path    string
	session uint64
}

func newIdleQueue(t *testing.T, level uint64, limits queue.Limits) *idleQueue {
	t.Helper()
	q := &idleQueue{path: filepath.Join(t.TempDir(), "f")}
	q.applier = newApplier(t, q.path)
	t.Cleanup(func() { _ = q.fsm.Close() })

	d := queue.Definitions{AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Minute, Limits: limits}}
	encoded, hash := d.Encode()
	q.leader(command.Command{Op: command.SetLevel, Number: level})
	q.leader(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
	q.session = q.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session

	if !q.startsJob() {
		t.Fatal("the first job does not start")
	}
	job := q.held(q.session)[0]
	q.leader(command.Command{Op: command.Ack, Queue: "q", Job: job.Job, Lease: job.Lease})
	return q
}

// startsJob pushes a job, and reports whether a job is then reserved.
func (q *idleQueue) startsJob() bool {
	options := command.Options{Group: "g"}
	q.leader(command.Command{Op: command.Push, Queue: "q", Options: options.Encode()})
	return q.leader(command.Command{Op: command.Reserve, Queue: "q", Session: q.session, Count: 1}).Count > 0
}

// rest lets days pass, each with a restart and a Tick.
func (q *idleQueue) rest(days int) {
	for range days {
		now := q.time
		q.reopen(q.path)
		q.time = now + dayMillis
		q.leader(command.Command{Op: command.Tick})
	}
}

func (q *idleQueue) exists() bool {
	_, exists := q.fsm.Queues().Number("q")
	return exists
}

func TestAnIdleQueueStaysWhileItHoldsJobsBack(t *testing.T) {
	t.Parallel()
	const week = uint64(7 * dayMillis)

	for name, c := range map[string]struct {
		limits queue.Limits
		pause  command.Command
	}{
		"its rate":            {limits: queue.Limits{Rate: weekly}},
		"the rate of a group": {limits: queue.Limits{GroupRate: weekly}},
		"a pause":             {pause: command.Command{Op: command.Pause, Queue: "q", Delay: week}},
		"the hold of a group": {pause: command.Command{Op: command.Pause, Queue: "q", Key: "g", Delay: week}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			after := func(days int) *idleQueue {
				q := newIdleQueue(t, command.MaxLevel(), c.limits)
				if c.pause.Op != 0 {
					q.leader(c.pause)
				}
				q.rest(days)
				return q
			}

			if after(6).startsJob() {
				t.Error("a second job starts within the week")
			}
			if after(10).exists() {
				t.Error("the queue stays after the week")
			}
		})
	}
}

func TestAnIdleQueueKeepsItsOverride(t *testing.T) {
	t.Parallel()
	q := newIdleQueue(t, command.MaxLevel(), queue.Limits{})
	one := queue.Override{Concurrency: new(uint64(1))}
	q.leader(command.Command{Op: command.SetLimits, Queue: "q", Payload: one.Encode(), Delay: uint64(7 * dayMillis)})

	q.rest(6)
	if !q.startsJob() || q.startsJob() {
		t.Error("the queue does not run one job at a time")
	}
}

// A rate says how long, so the week does not end when time is set forward.
func TestAnIdleQueueKeepsItsRateWhenTimeIsSet(t *testing.T) {
	t.Parallel()
	q := newIdleQueue(t, command.MaxLevel(), queue.Limits{Rate: weekly})
	q.leader(command.Command{Op: command.SetTime, Time: q.time + 30*dayMillis})
	q.time += 30 * dayMillis

	q.rest(6)
	if q.startsJob() {
		t.Error("a second job starts within the week")
	}
}

// Members of an earlier release remove the queue, so all must.
func TestAnIdleQueueGoesWithItsRateAtLevel2(t *testing.T) {
	t.Parallel()
	q := newIdleQueue(t, 2, queue.Limits{Rate: weekly})
	q.rest(2)
	if q.exists() {
		t.Error("the queue stays")
	}
}
