package client_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// chain is a queue in which one job ends and is retried again and again.
type chain struct {
	*queuetest.Node
	t       *testing.T
	client  *client.Client
	session uint64
}

func newChain(t *testing.T, def queue.Definition) *chain {
	t.Helper()
	c, n, session := queuetest.NewClient(t, def)
	return &chain{n, t, c, session}
}

func (c *chain) pushWith(payload string, o command.Options) command.JobID {
	c.t.Helper()
	pushed, err := c.client.PushWith(c.t.Context(), "q", []byte(payload), client.PushOptions{Options: o})
	c.OK(err)
	return pushed.ID
}

func (c *chain) next() *queue.Delivery { return &c.Machine.Reserve("q", c.session, 1)[0] }

// end runs the next job, settles it that way, and returns its id.
func (c *chain) end(how command.Op) string {
	d := c.next()
	settle := queuetest.Settle(how, d)
	if how != command.Ack {
		settle.Reason = "reason of " + d.Job.String()
	}
	c.Apply(settle)
	return d.Job.String()
}

// failAndRetry returns the id of the new job.
func (c *chain) failAndRetry() command.JobID {
	c.t.Helper()
	id, err := c.client.RetryFailed(c.t.Context(), "q", c.end(command.Fail))
	c.OK(err)
	return id
}

func (c *chain) follow(id command.JobID) (*queue.Job, *queue.Trail) {
	c.t.Helper()
	j, trail, err := c.client.Follow(c.t.Context(), "q", id.String())
	c.OK(err)
	return j, trail
}

func (c *chain) leadsNowhere(id command.JobID) {
	c.t.Helper()
	_, _, err := c.client.Follow(c.t.Context(), "q", id.String())
	queuetest.Want(c.t, "follow "+id.String(), err, queue.ErrNoJob)
}

func TestEarlierAttemptsStayAndDoNotCount(t *testing.T) {
	t.Parallel()
	c := newChain(t, queue.Definition{MaxAttempts: 2, VisibilityTimeout: time.Minute})
	first := c.Push("q", "payload")
	c.end(command.Release)
	second := c.failAndRetry()
	third := c.failAndRetry()
	c.Restart()

	for _, id := range []command.JobID{first, second, third} {
		j, trail := c.follow(id)
		if j.ID != third || j.Attempts != 0 || len(j.History) != 0 || len(trail.Earlier) != 2 {
			t.Fatalf("%s leads to %+v, %+v", id, j, trail)
		}
		if e := trail.Earlier[0]; e.ID != first || len(e.History) != 2 || e.Reason != "reason of "+first.String() {
			t.Errorf("the first job is %+v", e)
		}
	}
	if d := c.next(); d.Attempts != 1 || d.Last || !d.Retried || d.Unfinished.Attempts != 0 {
		t.Errorf("the new job is delivered as %+v", d)
	}
	if j, _ := c.follow(second); j.State != queue.IsReserved {
		t.Errorf("while it runs, it is %s", j.State)
	}

	c.leadsNowhere(command.JobID{Millis: first.Millis + 1, Seq: first.Seq})
	c.leadsNowhere(command.JobID{Millis: second.Millis + 1, Seq: second.Seq})
}

func TestATrailIsBounded(t *testing.T) {
	t.Parallel()
	c := newChain(t, queue.Definition{})
	ids := []command.JobID{c.Push("q", "payload")}
	for range 103 {
		ids = append(ids, c.failAndRetry())
	}
	c.Check()

	j, trail := c.follow(ids[0])
	attempts := 0
	for _, e := range trail.Earlier {
		attempts += len(e.History)
	}
	if j.ID != ids[103] || len(trail.Earlier) != 100 || trail.Omitted != 3 || attempts != 20+1 ||
		len(trail.Earlier[80].History) != 1 {
		t.Errorf("job %s has %d earlier jobs with %d attempts, and omits %d",
			j.ID, len(trail.Earlier), attempts, trail.Omitted)
	}
	c.leadsNowhere(ids[2])
	c.follow(ids[3])
}

func TestATrailGoesWithItsJob(t *testing.T) {
	t.Parallel()
	apply := func(c *chain, op command.Op, id command.JobID) {
		c.Apply(&command.Command{Op: op, Queue: "q", Job: id})
	}
	for name, way := range map[string]struct {
		def    queue.Definition
		remove func(*chain, command.JobID)
	}{
		"delete":      {remove: func(c *chain, id command.JobID) { apply(c, command.Delete, id) }},
		"ack, unkept": {remove: func(c *chain, _ command.JobID) { c.end(command.Ack) }},
		"purge": {remove: func(c *chain, _ command.JobID) {
			c.end(command.Fail)
			apply(c, command.PurgeFailed, command.JobID{})
		}},
		"stopped before it began": {remove: func(c *chain, id command.JobID) {
			giveBack := queuetest.Settle(command.Release, c.next())
			giveBack.Cause = command.Unstarted
			apply(c, command.Delete, id)
			c.Apply(giveBack)
		}},
		"max_completed": {queue.Definition{MaxCompleted: 1}, func(c *chain, _ command.JobID) {
			c.Push("q", "later")
			c.end(command.Ack)
			c.end(command.Ack)
		}},
		"retain_failed": {queue.Definition{RetainFailed: time.Second}, func(c *chain, _ command.JobID) {
			c.end(command.Fail)
			c.Tick(c.Now + 1000)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newChain(t, way.def)
			first := c.Push("q", "payload")
			c.failAndRetry()
			way.remove(c, c.failAndRetry())

			c.Restart()
			c.Check() // it finds what is left of a trail
			c.leadsNowhere(first)
		})
	}
}

// The job that the first call has made ends before the second call, which must not take it for its own.
func TestARepeatAfterALostAnswerChangesNothing(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	for _, how := range []command.Op{command.Fail, command.Ack} {
		c := newChain(t, queue.Definition{MaxCompleted: 5})
		c.Push("q", "payload")
		old := c.end(how)

		c.Unknown = true
		_, err := c.client.Correct(ctx, "q", old, []byte("new"))
		queuetest.Want(t, "the first call", err, command.ErrOutcomeUnknown)
		c.Unknown = false
		c.end(how)
		before := c.Stats("q")

		_, err = c.client.Correct(ctx, "q", old, []byte("new"))
		queuetest.Want(t, "correct", err, queue.ErrNotEnded)
		_, err = c.client.Rerun(ctx, "q", old)
		queuetest.Want(t, "rerun", err, queue.ErrNotCompleted)
		_, err = c.client.RetryFailed(ctx, "q", old)
		queuetest.Want(t, "retry", err, queue.ErrUnknownJob)
		queuetest.Want(t, "delete", queuetest.DeleteJob(t, c.client, "q", old), queue.ErrNoJob)
		if n, err := c.client.ForgetFailed(ctx, "q", old); n != 0 || err != nil ||
			!reflect.DeepEqual(c.Stats("q"), before) {
			t.Errorf("forget: %d, %v; the queue is %+v", n, err, c.Stats("q"))
		}
	}
}

func TestAStoppedJobRunsAgainWithItsOptions(t *testing.T) {
	t.Parallel()
	c := newChain(t, queue.Definition{MaxCompleted: 5})
	options := command.Options{Group: "g", Expires: time.Minute, IdempotencyKey: "once"}
	first := c.pushWith("payload", options)
	d := c.next()
	c.OK(queuetest.DeleteJob(t, c.client, "q", first.String()))
	c.Apply(queuetest.Settle(command.Release, d))
	if j, _ := c.follow(first); !j.Stopped || j.State != queue.IsCompleted {
		t.Fatalf("the job is %+v", j)
	}

	c.Now += time.Hour.Milliseconds()
	second, err := c.client.Rerun(t.Context(), "q", first.String())
	c.OK(err)
	j, trail := c.follow(c.pushWith("payload", options)) // the idempotency key answers with the first id
	if j.ID != second || j.Stopped || j.Group() != "g" || j.ExpiresAt() != c.Now+60_000 ||
		trail.Earlier[0].Outcome != queue.Stopped || trail.Corrected {
		t.Errorf("the new job is %+v, after %+v", j, trail)
	}
	if st := c.Stats("q"); st.Counters.Enqueued != 2 || st.Counters.Retried != 0 || st.Gauges.Completed != 0 {
		t.Errorf("the queue is %+v", st)
	}
}

func TestARefusedJobStaysAsItIs(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	c := newChain(t, queue.Definition{MaxCompleted: 5, MaxPayloadBytes: 20_000, MaxBytes: 30_000})
	long := strings.Repeat("x", 16<<10)
	completed := func(payload string, o command.Options) string {
		c.pushWith(payload, o)
		return c.end(command.Ack)
	}
	cut, whole := completed(long+"x", command.Options{}), completed(long, command.Options{})
	unique := completed("", command.Options{UniqueKey: "k"})
	c.pushWith(long, command.Options{UniqueKey: "k"})
	before := c.Stats("q")

	for id, want := range map[string]error{
		cut: queue.ErrPayloadCut, whole: queue.ErrFull, unique: queue.ErrKeyTaken, "x": queue.ErrNotCompleted,
	} {
		_, err := c.client.Rerun(ctx, "q", id)
		queuetest.Want(t, "rerun", err, want)
	}
	for payload, want := range map[string]error{
		long + long: queue.ErrPayloadTooLarge, long: queue.ErrFull, "\xff": queue.ErrPayloadNotUTF8,
	} {
		_, err := c.client.Correct(ctx, "q", cut, []byte(payload))
		queuetest.Want(t, "correct", err, want)
	}
	if after := c.Stats("q"); !reflect.DeepEqual(after, before) {
		t.Errorf("the queue was %+v, and is %+v", before, after)
	}

	id, err := c.client.Correct(ctx, "q", cut, nil)
	c.OK(err)
	if j, trail := c.follow(id); len(j.Payload) != 0 || j.Omitted != 0 || !trail.Earlier[0].Corrected {
		t.Errorf("the corrected job is %+v, after %+v", j, trail)
	}
	c.Check()
}

func TestARunIsRunAgainButNotCorrected(t *testing.T) {
	t.Parallel()
	c := newChain(t, queue.Definition{})
	runs := command.RunQueues + "nightly"
	var ended []string
	env := func() *queue.Env {
		e := c.Env()
		e.Ended = func(j *queue.Job, _ queue.Outcome, _ int64) { ended = append(ended, j.Schedule) }
		return e
	}
	ack := func() {
		_, err := c.State.Apply(env(), queuetest.Settle(command.Ack, &c.Machine.Reserve(runs, c.session, 1)[0]))
		c.OK(err)
	}
	run, err := c.State.PushScheduled(env(), queue.Scheduled{Schedule: "nightly", Queue: runs})
	c.OK(err)
	ack()

	_, err = c.client.Correct(t.Context(), runs, run.Job.String(), []byte("other"))
	queuetest.Want(t, "correct", err, queue.ErrPayloadOfRun)
	_, err = c.client.Rerun(t.Context(), runs, run.Job.String())
	c.OK(err)
	ack()
	if fmt.Sprint(ended) != "[nightly nightly]" {
		t.Errorf("the schedule hears of %v", ended)
	}
}

func TestATrailBeginsWithLevel3(t *testing.T) {
	t.Parallel()
	c := newChain(t, queue.Definition{})
	c.Level = 2
	first := c.Push("q", "payload")
	second := c.failAndRetry()
	c.Check()
	c.leadsNowhere(first)
	if n := c.Stats("q").Gauges.Trails; n != 0 {
		t.Errorf("level 2 has %d trails", n)
	}

	c.Level = 3
	third := c.failAndRetry()
	c.Check()
	for _, id := range []command.JobID{first, second} {
		if j, trail := c.follow(id); j.ID != third || len(trail.Earlier) != 1 {
			t.Errorf("%s leads to %s, after %+v", id, j.ID, trail)
		}
	}
}
