package queue_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// diary is an Observer that writes everything down.
type diary []string

func (d *diary) note(what ...any)        { *d = append(*d, strings.TrimSpace(fmt.Sprintln(what...))) }
func (d *diary) Pushed(j queue.Observed) { d.note("pushed", j.Queue, j.Name) }
func (d *diary) Failed(j queue.Observed) { d.note("failed", j.Queue, j.Name) }

func (d *diary) Started(_ queue.Observed, waited int64, place uint64) {
	d.note("waited", waited, place > 0)
}
func (d *diary) Ended(_ queue.Observed, how queue.Outcome, ran int64) { d.note(how, ran) }

func TestObserver(t *testing.T) {
	t.Parallel()
	m := queuetest.NewMachine(t, filepath.Join(t.TempDir(), "data"))
	defer m.Close()
	m.Define(&queue.Definitions{Queues: map[string]queue.Definition{"mail": {VisibilityTimeout: time.Minute}}})
	session, byLeader := m.OpenSession(), false

	// apply applies a command some milliseconds later. It is for the job that is reserved, if there is one.
	apply := func(after int64, c command.Command, want ...string) {
		t.Helper()
		m.Now += after
		c.Queue, c.Session, c.Count = "mail", session, 1
		for _, d := range m.State.Reserved(nil, session) {
			c.Job, c.Lease = d.Job, d.Lease
		}

		var got diary
		env := m.Env()
		env.Observer, env.ByLeader = &got, byLeader
		if _, err := m.State.Apply(env, &c); err != nil || !slices.Equal(got, want) {
			t.Fatalf("%v: %q, not %q: %v", c.Op, got, want, err)
		}
	}
	reserve := command.Command{Op: command.Reserve}
	named := command.Options{Name: "Send", Expires: time.Hour}
	push := command.Command{Op: command.Push, Options: named.Encode()}

	apply(1, push, "pushed mail Send")
	apply(5, reserve, "waited 5 false")
	apply(7, command.Command{Op: command.Release, Cause: command.Interrupted}, "interrupted 7")
	apply(2, reserve, "waited 2 false")
	apply(9, command.Command{Op: command.Release, Cause: command.Asked, Delay: 1000}, "released 9")
	apply(1000, command.Command{Op: command.Tick})
	apply(3, reserve, "waited 3 true")
	apply(4, command.Command{Op: command.Fail}, "failed 4", "failed mail Send")

	apply(1, command.Command{Op: command.RetryAll}, "pushed mail Send")
	apply(6, reserve, "waited 6 false")
	apply(8, command.Command{Op: command.Ack}, "acked 8")

	apply(1, push, "pushed mail Send")
	apply(6, reserve, "waited 6 false")
	byLeader = true
	apply(9000, command.Command{Op: command.Ack}, "acked -1")
	byLeader = false

	apply(1, push, "pushed mail Send")
	m.Apply(&command.Command{Op: command.Pause, Queue: "mail"})
	if got := m.State.Backlogs(nil); !slices.Equal(got, []queue.Backlog{{Queue: "mail", Ready: 1}}) {
		t.Error(got)
	}
	apply(time.Hour.Milliseconds(), command.Command{Op: command.Tick}, "failed mail Send")
}

// pushes is a diary that keeps all that it is told of a new job.
type pushes struct {
	diary
	jobs []queue.Observed
}

func (p *pushes) Pushed(j queue.Observed) { p.jobs = append(p.jobs, j) }

func TestAnObserverCanTellADeadLetter(t *testing.T) {
	t.Parallel()
	m := queuetest.NewMachine(t, filepath.Join(t.TempDir(), "data"))
	defer m.Close()
	m.Define(&queue.Definitions{Queues: map[string]queue.Definition{"mail": {FailedTo: "failures"}, "failures": {}}})

	var got pushes
	expires := command.Options{Expires: time.Second}
	push := command.Command{Op: command.Push, Queue: "mail", Options: expires.Encode()}
	for _, c := range []command.Command{push, {Op: command.Tick}} {
		env := m.Env()
		env.Observer = &got
		if _, err := m.State.Apply(env, &c); err != nil {
			t.Fatal(err)
		}
		m.Now += time.Minute.Milliseconds()
	}

	want := []queue.Observed{{Queue: "mail"}, {Queue: "failures", IsDeadLetter: true}}
	if !slices.Equal(got.jobs, want) {
		t.Errorf("got %v, want %v", got.jobs, want)
	}
}
