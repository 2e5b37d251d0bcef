package client_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/storage"
)

// laravelNode counts how often the state is locked for a read. Each such read is bounded.
type laravelNode struct {
	*queuetest.Node
	*client.Laravel
	client  *client.Client
	t       *testing.T
	clock   *clock.Fake
	session uint64
	reads   int
}

func (n *laravelNode) Inspect(f func(*queue.Reader, *storage.Tx) error) error {
	n.reads++
	return n.Node.Inspect(f)
}

func newLaravelNode(t *testing.T, level uint64) *laravelNode {
	n := &laravelNode{Node: &queuetest.Node{Machine: queuetest.MachineOf(t, queue.Definition{})}, t: t}
	n.Crash() // so that its definitions have not begun the index
	n.Level = level
	n.session = n.OpenSession()
	n.Define(&queue.Definitions{AutoCreate: true, Default: queue.Definition{VisibilityTimeout: time.Hour}})
	n.client = client.New(n, n)
	n.Laravel = n.client.Laravel
	n.clock = clock.NewFake(time.Unix(0, 0))
	n.Laravel.Clock = n.clock
	return n
}

func laravelPayload(uuid string) string { return `{"uuid":"` + uuid + `","job":"J"}` }

// fail returns the id of the last job.
func (n *laravelNode) fail(name string, payloads ...string) (last command.JobID) {
	push := &command.Command{Op: command.PushMany, Queue: name}
	for _, payload := range payloads {
		push.Items = tagged.Item(push.Items, payload)
	}
	n.Apply(push)
	for _, d := range n.Reserve(name, n.session, uint64(len(payloads))) {
		n.Apply(queuetest.Settle(command.Fail, &d))
		last = d.Job
	}
	return last
}

// failMany makes jobs with the UUIDs "NAME 0" and so on, and after each 499 one that is not Laravel's.
func (n *laravelNode) failMany(name string, jobs int) {
	for from := 0; from < jobs; from += 499 {
		var payloads []string
		for i := from; i < min(from+499, jobs); i++ {
			payloads = append(payloads, laravelPayload(fmt.Sprint(name, " ", i)))
		}
		n.fail(name, append(payloads, `{"uuid":"foreign"}`)...)
		n.Commit()
	}
}

func (n *laravelNode) wantFound(name, idOrUUID, want string) {
	n.t.Helper()
	j, in, err := n.Find(n.t.Context(), name, idOrUUID)
	n.OK(err)
	got := ""
	if j != nil {
		got = in + " " + string(j.Payload)
	}
	if got != want {
		n.t.Fatalf("%q in %q is %q, want %q", idOrUUID, name, got, want)
	}
}

func (n *laravelNode) wantCount(name string, want uint64) {
	n.t.Helper()
	if got, err := n.Count(n.t.Context(), name); got != want || err != nil {
		n.t.Fatalf("%q has %d jobs, want %d: %v", name, got, want, err)
	}
}

func TestLaravelFindsTheJobsOfEarlierLevelsWhileTicksIndexThem(t *testing.T) {
	t.Parallel()
	n := newLaravelNode(t, 6)
	n.failMany("a", 1500)
	foreign := n.fail("b", "plain text")
	twin := n.fail("b", laravelPayload("a 7"))
	jobs := uint64(1501)

	check := func() (reads int) {
		n.Restart()
		n.Check()
		n.wantFound("", twin.String(), "b "+laravelPayload("a 7"))
		n.wantFound("a", twin.String(), "")
		n.wantFound("", foreign.String(), "")
		n.wantFound("", "foreign", "")
		n.wantFound("", "a 7", "b "+laravelPayload("a 7"))
		n.wantFound("a", "a 7", "a "+laravelPayload("a 7"))
		n.wantFound("unknown", "a 7", "")

		n.reads = 0
		n.wantFound("", "a 1499", "a "+laravelPayload("a 1499"))
		n.wantCount("", jobs)
		return n.reads
	}
	unindexed := check()

	n.Level = 7
	n.Push("c", "")
	ticks := 0
	for ; n.State.NextDue() == 0 && ticks < 10; ticks++ {
		n.fail("a", laravelPayload("meanwhile"))
		jobs++
		check()
		n.Tick(n.Now)
	}
	if indexed := check(); ticks != 2 || indexed != 3 || unindexed < 10 {
		t.Errorf("after %d Ticks it takes %d reads, and took %d", ticks, indexed, unindexed)
	}
}

// queue:retry pushes no copy of a job that it no longer finds, and Laravel then has that job deleted.
func TestLaravelCatchesUpBeforeItMissesAnID(t *testing.T) {
	t.Parallel()
	n := newLaravelNode(t, 7)
	n.Push("a", laravelPayload("late"))
	d := n.Reserve("a", n.session, 1)[0]

	n.Err = command.ErrNotAccepted
	_, _, err := n.Find(t.Context(), "", d.Job.String())
	queuetest.Want(t, "without a leader", err, n.Err)
	n.wantFound("", "unknown UUID", "")

	n.Err, n.During = nil, func() { n.Apply(queuetest.Settle(command.Fail, &d)) }
	n.wantFound("", d.Job.String(), "a "+laravelPayload("late"))
	n.Err = command.ErrNotAccepted
	n.wantFound("", d.Job.String(), "a "+laravelPayload("late"))
}

func TestLaravelCatchesUpWithoutAnEntryIfItCan(t *testing.T) {
	t.Parallel()
	n := newLaravelNode(t, 7)
	n.Push("a", laravelPayload("late"))
	d := n.Reserve("a", n.session, 1)[0]

	n.Err, n.client.CatchesUp = command.ErrNotAccepted, func(context.Context) bool { return false }
	_, _, err := n.Find(t.Context(), "", d.Job.String())
	queuetest.Want(t, "without a proof", err, n.Err)

	n.client.CatchesUp = func(context.Context) bool {
		n.Apply(queuetest.Settle(command.Fail, &d))
		return true
	}
	n.wantFound("", d.Job.String(), "a "+laravelPayload("late"))
}

func TestLaravelDeletesNoLongerThanAProxyWaits(t *testing.T) {
	t.Parallel()
	n := newLaravelNode(t, 7)
	n.failMany("a", 1200)
	n.failMany("b", 1200)
	n.During = func() { n.clock.Advance(4 * time.Second) } // a commit

	prune := func(ctx context.Context, name string) (uint64, bool, error) { return n.Prune(ctx, name, n.Now+1) }
	for name, remove := range map[string]func(context.Context, string) (uint64, bool, error){"a": n.Flush, "b": prune} {
		first, more, err := remove(t.Context(), name)
		n.OK(err)
		rest, stillMore, err := remove(t.Context(), name)
		if first != 750 || !more || rest != 450 || stillMore || err != nil {
			t.Errorf("%s: %d, %v, and then %d, %v: %v", name, first, more, rest, stillMore, err)
		}
	}
}

func TestLaravelListsAndDeletesOnlyItsOwnJobs(t *testing.T) {
	t.Parallel()
	for _, level := range []uint64{6, 7} {
		n, ctx := newLaravelNode(t, level), t.Context()
		n.failMany("a", 10_500)
		n.failMany("b", 10)
		n.Now++
		n.fail("a", laravelPayload("young"))

		listed, pages := map[command.JobID]int{}, 0
		for next := (client.LaravelCursor{}); pages == 0 || next != (client.LaravelCursor{}); pages++ {
			page, after, err := n.List(ctx, "", next)
			n.OK(err)
			for _, j := range page {
				listed[j.ID]++
			}
			next = after
		}
		if len(listed) != 10_511 || pages > 2 {
			t.Errorf("level %d: %d pages have %d jobs", level, pages, len(listed))
		}

		want := func(jobs uint64, commands int) func(uint64, bool, error) {
			n.Proposed = nil
			return func(got uint64, more bool, err error) {
				t.Helper()
				if got != jobs || more || err != nil || len(n.Proposed) > commands {
					t.Fatalf("level %d: %d commands have deleted %d jobs, want %d: %v", level, len(n.Proposed), got, jobs, err)
				}
			}
		}
		n.wantFound("", "a 0", "a "+laravelPayload("a 0")) // it is in another segment than the newest
		want(0, 0)(n.Prune(ctx, "", n.Now-1))
		want(10, 1)(n.Flush(ctx, "b"))
		want(10_500, 100)(n.Prune(ctx, "", n.Now))
		n.wantFound("", "young", "a "+laravelPayload("young"))
		want(1, 1)(n.Flush(ctx, ""))

		n.Restart()
		n.Check()
		n.wantCount("", 0)
		if a, b := n.Stats("a").Gauges.Failed, n.Stats("b").Gauges.Failed; a != 22 || b != 1 {
			t.Errorf("level %d: %d and %d other jobs are left", level, a, b)
		}
	}
}
