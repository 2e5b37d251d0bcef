package queue_test

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// nursery is a machine for parents and their children. Its groups are ordered, and pushes make its queues.
type nursery struct {
	*queuetest.Machine
	session uint64
}

func newNursery(t testing.TB) nursery {
	m := queuetest.MachineOf(t, queue.Definition{})
	n := nursery{m, m.OpenSession()}
	n.define(queue.Definition{Limits: queue.Limits{GroupConcurrency: 1}})
	return n
}

func (n nursery) define(def queue.Definition) {
	def.VisibilityTimeout = time.Hour
	small := queue.Definition{MaxMessages: 1, MaxPayloadBytes: 1}
	n.Define(&queue.Definitions{AutoCreate: true, Default: def, Queues: map[string]queue.Definition{"small": small}})
}

func (n nursery) must(c *command.Command) command.Result {
	n.T.Helper()
	r := n.Apply(c)
	if r.Code != command.Accepted {
		n.T.Fatalf("%v answers %+v", c.Op, r)
	}
	return r
}

func jobIn(name string, o command.Options) command.Command {
	return command.Command{Op: command.Push, Queue: name, Options: o.Encode()}
}

func jobsIn(name string, count int) []command.Command {
	return slices.Repeat([]command.Command{{Op: command.Push, Queue: name}}, count)
}

func (n nursery) next(name string) *queue.Delivery {
	n.T.Helper()
	held := n.Reserve(name, n.session, 1)
	if len(held) == 0 {
		n.T.Fatalf("no job of %s can run", name)
	}
	return &held[0]
}

// parent returns a new job of the queue "parents", which runs.
func (n nursery) parent(o command.Options) *queue.Delivery {
	n.must(new(jobIn("parents", o)))
	return n.next("parents")
}

// children returns a PushChildren for the step "all". The keys count from 0.
func (n nursery) children(parent *queue.Delivery, pushes ...command.Command) *command.Command {
	c := stepWith(n.Machine, parent, "all", pushes...)
	c.Op, c.Payload = command.PushChildren, nil
	for i := range pushes {
		c.Items = tagged.Item(c.Items, strconv.Itoa(i))
	}
	return c
}

const childrenTimeout = time.Minute

func (n nursery) await(parent *queue.Delivery) {
	c := queuetest.Settle(command.AwaitChildren, parent)
	c.Step, c.Delay = "all", uint64(childrenTimeout.Milliseconds())
	n.must(c)
}

func (n nursery) fanOut(parent *queue.Delivery, pushes ...command.Command) {
	n.T.Helper()
	n.must(n.children(parent, pushes...))
	n.await(parent)
}

func (n nursery) ack(d *queue.Delivery, result string) {
	c := queuetest.Settle(command.Ack, d)
	c.Result = []byte(result)
	n.must(c)
}

func (n nursery) fail(d *queue.Delivery, reason string) {
	c := queuetest.Settle(command.Fail, d)
	c.Reason = reason
	n.must(c)
}

func (n nursery) onJob(op command.Op, d *queue.Delivery) {
	n.must(&command.Command{Op: op, Queue: d.Queue, Job: d.Job})
}

// failAndRetry returns the job that replaces a running one.
func (n nursery) failAndRetry(d *queue.Delivery) *queue.Delivery {
	n.fail(d, "")
	n.onJob(command.RetryFailed, d)
	return n.next(d.Queue)
}

// pass lets time pass, and applies all Ticks that are due.
func (n nursery) pass(d time.Duration) {
	n.Now += d.Milliseconds()
	for n.State.NextDue() <= n.Now {
		n.Tick(n.Now)
	}
}

func (n nursery) offspring(parent *queue.Delivery) queue.Offspring {
	o, err := n.State.OffspringOf(n.Tx(), n.children(parent), math.MaxInt)
	n.OK(err)
	return o
}

// wantOutcomes compares the state of each child, and the beginning of its result or reason.
func (n nursery) wantOutcomes(parent *queue.Delivery, want ...string) {
	n.T.Helper()
	var got []string
	for _, c := range n.offspring(parent).Outcomes {
		got = append(got, strings.TrimSpace(fmt.Sprintf("%s %.18s", c.State, c.Result+c.Reason)))
	}
	if !slices.Equal(got, want) {
		n.T.Fatalf("the outcomes are %q, want %q", got, want)
	}
	n.Check()
}

func (n nursery) wantReady(name string, want uint64) {
	n.T.Helper()
	if got := n.Stats(name).Gauges.Ready; got != want {
		n.T.Fatalf("%s has %d ready jobs, want %d", name, got, want)
	}
	n.Check()
}

var familyBuckets = []string{"families", "children", "family-chores"}

// stored returns a line for each record of all families.
func (n nursery) stored() (lines []string) {
	for _, bucket := range familyBuckets {
		n.OK(n.Tx().Each([]byte(bucket), func(key, value []byte) error {
			lines = append(lines, fmt.Sprintf("%s %x [%x]\n", bucket, key, value))
			return nil
		}))
	}
	return lines
}

func (n nursery) wantNoFamily() {
	n.T.Helper()
	if left := n.stored(); len(left) > 0 {
		n.T.Fatalf("%d records are left, such as %s", len(left), left[0])
	}
	n.Check()
}

func TestTheLastChildWakesItsParentWithEveryOutcome(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	parent := n.parent(command.Options{})
	n.fanOut(parent, append(jobsIn("kids", 4), jobIn("kids", command.Options{Expires: time.Second}))...)

	n.ack(n.next("kids"), "1")
	n.fail(n.next("kids"), "boom")
	deleted := n.next("kids")
	n.onJob(command.Delete, deleted)
	n.fail(deleted, "stopped")
	n.pass(time.Second)
	n.must(&command.Command{Op: command.PromoteMany, Queue: "parents", Items: tagged.Item(nil, parent.Job.String())})
	n.Restart()
	n.wantReady("parents", 0)

	n.must(&command.Command{Op: command.Clear, Queue: "kids"})
	n.wantOutcomes(n.next("parents"), "completed 1", "failed boom", "cancelled", "cancelled", "failed expired")
}

func TestChildrenArePushedOnceAndMayEndBeforeTheWait(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.must(n.children(n.parent(command.Options{}), jobsIn("kids", 1)...))
	n.ack(n.next("kids"), "1")

	clear(n.Live) // as a restore does
	n.OK(n.State.EndSessions(n.Env()))
	n.session = n.OpenSession()

	n.fanOut(n.next("parents"), jobsIn("kids", 1)...)
	n.wantReady("kids", 0)
	n.wantOutcomes(n.next("parents"), "completed 1")
}

func TestAChildThatIsRetriedByHandIsOpenAgain(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 2)...)
	first, second := n.next("kids"), n.next("kids")
	first = n.failAndRetry(first)
	n.ack(second, "2")
	n.wantReady("parents", 0)

	n.ack(first, "1")
	n.wantOutcomes(n.next("parents"), "completed 1", "completed 2")
}

func TestOutcomesAreFixedUntilTheParentIsRetried(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	kids := jobsIn("kids", 5)
	n.fanOut(n.parent(command.Options{}), kids...)
	n.ack(n.next("kids"), "0")
	byHand, failed, late := n.next("kids"), n.next("kids"), n.next("kids")
	n.fail(byHand, "boom")
	n.fail(failed, "boom")

	n.pass(childrenTimeout)
	n.ack(late, "3")
	n.onJob(command.RetryFailed, byHand)
	n.ack(n.next("kids"), "1")
	parent := n.next("parents")
	n.wantOutcomes(parent, "completed 0", "failed boom", "failed boom", "cancelled", "cancelled")

	n.fanOut(n.failAndRetry(parent), kids...)
	n.pass(0)
	n.wantReady("kids", 2)
	for _, d := range n.Reserve("kids", n.session, 2) {
		n.ack(&d, fmt.Sprint("retried: ", d.Retried))
	}
	n.wantOutcomes(n.next("parents"),
		"completed 0", "completed 1", "completed retried: true", "completed 3", "completed retried: false")
}

func TestAChildThatCannotBeRetriedFailsAgain(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	child := jobIn("kids", command.Options{UniqueKey: "k"})
	n.fanOut(n.parent(command.Options{}), child)
	n.fail(n.next("kids"), "boom")
	n.must(&child)

	n.fanOut(n.failAndRetry(n.next("parents")), child)
	n.pass(0)
	n.wantOutcomes(n.next("parents"), "failed it was not retried")
}

func TestAParentDoesNotBlockItsChildInAGroupThatHasBecomeOrdered(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.define(queue.Definition{})
	grouped := command.Options{Group: "g"}
	parent := n.parent(grouped)
	n.must(n.children(parent, jobIn("parents", grouped)))
	n.define(queue.Definition{Limits: queue.Limits{GroupConcurrency: 1}})
	n.await(parent)
	n.fail(n.next("parents"), "boom")

	n.fanOut(n.failAndRetry(n.next("parents")))
	n.pass(0)
	n.ack(n.next("parents"), "1")
	n.wantOutcomes(n.next("parents"), "completed 1")
}

func TestOnlyAParentThatIsCancelledOrRestartedEndsItsDescendants(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		expired bool
		end     command.Command
		runOn   uint64
	}{
		"deleted":   {end: command.Command{Op: command.Delete}},
		"cleared":   {end: command.Command{Op: command.Clear}},
		"forgotten": {expired: true, end: command.Command{Op: command.ForgetFailed}, runOn: 2},
		"purged":    {expired: true, end: command.Command{Op: command.PurgeFailed}, runOn: 2},
		"removed":   {expired: true, end: command.Command{Op: command.Delete}, runOn: 2},
		"restarted": {expired: true, end: command.Command{Op: command.RetryFailed, FromStart: true}},
		"trimmed":   {expired: true, end: command.Command{Op: command.Count}, runOn: 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.define(queue.Definition{RetainFailed: time.Second})
			parent := n.parent(command.Options{Expires: time.Second})
			n.fanOut(parent, jobsIn("kids", 1)...)
			n.fanOut(n.next("kids"), jobsIn("grandchildren", 2)...)
			if c.expired {
				n.pass(time.Second)
			}

			c.end.Queue, c.end.Job = parent.Queue, parent.Job
			n.applyInOneEntry(&c.end)
			n.pass(time.Second)
			n.wantReady("grandchildren", c.runOn)
			if c.runOn == 0 {
				n.wantNoFamily()
			}
		})
	}
}

func TestFamiliesGoWithAQueueOfRuns(t *testing.T) {
	t.Parallel()
	const runs = command.RunQueues + "nightly"
	n := newNursery(t)
	for range 3 {
		_, err := n.State.PushScheduled(n.Env(), queue.Scheduled{Queue: runs})
		n.OK(err)
		n.fanOut(n.next(runs), jobsIn("kids", 1)...)
	}

	n.OK(n.State.DropRuns(n.Env(), runs))
	n.ack(n.next("kids"), "1")
	n.Restart()
	n.Check()
	n.pass(0)
	n.wantNoFamily()
	n.wantReady("kids", 2)
}

func TestARestoreFindsAndExtendsTheWaitForChildren(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.fanOut(n.parent(command.Options{}), jobsIn("kids", 1)...)
	wantOverdueFrom := func(due int64) {
		for now, want := range map[int64]uint64{due - 1: 0, due: 1} {
			all, err := queue.TakeStock(n.State, n.Tx(), now, 0)
			n.OK(err)
			if parents := all[1]; parents.Overdue != want || parents.TimedOut+parents.Awaiting > 0 {
				t.Errorf("%d ms before the time-out: %+v", due-now, parents)
			}
		}
	}
	n.OK(queue.ExtendWaits(n.State, n.Tx(), n.Now)) // it shortens none
	wantOverdueFrom(n.Now + childrenTimeout.Milliseconds())

	until := n.Now + time.Hour.Milliseconds()
	n.OK(queue.ExtendWaits(n.State, n.Tx(), until))
	n.Restart()
	wantOverdueFrom(until)
	n.pass(time.Hour - time.Millisecond)
	n.wantReady("kids", 1)
	n.ack(n.next("kids"), "1")
	n.wantOutcomes(n.next("parents"), "completed 1")
}

func TestAChildThatDeclaresItsParentsQueueAnewDoesNotStandBehindIt(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	plain := queue.Definition{VisibilityTimeout: time.Hour}
	ordered := queue.Definition{VisibilityTimeout: time.Hour, Limits: queue.Limits{GroupConcurrency: 1}}
	declared := map[string]queue.Definition{"parents": plain}
	n.Define(&queue.Definitions{AutoCreate: true, Default: ordered, Queues: declared})
	parent := n.parent(command.Options{Group: "g"})
	n.Define(&queue.Definitions{AutoCreate: true, Default: ordered})

	n.must(n.children(parent, jobIn("parents", command.Options{Group: "g"})))
	n.await(parent)
	if n.Check(); len(n.Reserve("parents", n.session, 1)) != 1 {
		t.Error("the child waits for its parent")
	}
}
