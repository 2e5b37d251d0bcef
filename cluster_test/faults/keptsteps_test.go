package faults_test

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// keptSteps are two jobs whose steps have to outlast what a test does to a cluster. One sleeps. The other has a signal
// that came early, and waits for another one.
type keptSteps struct {
	waiter  string                 // its id
	first   []queuejson.StepStatus // its step and its early signal
	sleeper queuejson.JobStatus
	waits   int // that the waiter has begun
}

// stepVisit is a connection to one node, whose calls must go well.
type stepVisit struct {
	*stepCaller
	t *testing.T
}

// visitForSteps connects until the test ends.
func visitForSteps(n *harness.Node) stepVisit {
	ctx, cancel := context.WithTimeout(n.T.Context(), harness.DrainWithin)
	n.T.Cleanup(cancel)
	return stepVisit{&stepCaller{ctx: ctx, nodes: []*harness.Node{n}}, n.T}
}

func (v stepVisit) must(request link.Builder) stepAnswer {
	v.t.Helper()
	a := v.ask(request)
	if !a.accepted() {
		v.t.Fatalf("%q was answered %+v", request, a)
	}
	return a
}

// take reserves the only job that is ready.
func (v stepVisit) take(id string) *stepDelivery {
	v.t.Helper()
	var d stepDelivery
	harness.Eventually(v.t, "job "+id+" is delivered", func() (ok bool) {
		d, ok = v.reserve(harness.QueueSteps)
		return ok
	})
	if d.Job.String() != id {
		v.t.Fatalf("job %s is delivered, and not %s", d.Job, id)
	}
	return &d
}

// suspend makes a call that must end its attempt.
func (v stepVisit) suspend(request link.Builder) {
	v.t.Helper()
	if a := v.must(request); !a.Suspended {
		v.t.Fatalf("%q was answered %+v", request, a)
	}
}

// sleeper returns the job that sleeps. The node must have caught up.
func (v stepVisit) sleeper() queuejson.JobStatus {
	v.t.Helper()
	jobs := v.must(listing(harness.QueueSteps, queue.IsDelayed)).Jobs
	i := slices.IndexFunc(jobs, func(j queuejson.JobStatus) bool { return j.Awaits != nil && j.Awaits.Kind == "sleep" })
	if i < 0 {
		v.t.Fatalf("no job sleeps: %+v", jobs)
	}
	return jobs[i]
}

// keepSteps leaves the two jobs.
func keepSteps(n *harness.Node) *keptSteps {
	n.T.Helper()
	k := &keptSteps{waiter: visitForSteps(n).must(pushingOnce(harness.QueueSteps, "waits", "waiter", 0)).ID}
	k.beginOn(n)
	return k
}

// beginOn lets both jobs do their first step.
func (k *keptSteps) beginOn(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	d := v.take(k.waiter)
	if steps := v.must(d.request(link.Steps)).Steps; len(steps) > 0 {
		n.T.Fatalf("the job has steps already: %+v", steps)
	}

	v.must(d.keeping("charge", `"first"`, "of the waiter"))
	v.must(receiver{queue: d.Queue, key: "waiter"}.signalling("early", `"kept"`))
	k.first = v.must(d.request(link.Steps)).Steps
	if len(k.first) != 2 {
		n.T.Fatalf("the job has the steps %+v", k.first)
	}
	k.waitAgain(v, d)

	d = v.take(v.must(pushingOnce(harness.QueueSteps, "sleeps", "sleeper", 0)).ID)
	v.must(d.keeping("charge", `"first"`, "of the sleeper"))
	v.suspend(d.suspending(link.Sleep, "nap", keptFor))
	n.Figures(harness.QueueSteps) // and so the node has applied it all
	k.sleeper = v.sleeper()
}

func (k *keptSteps) waitAgain(v stepVisit, d *stepDelivery) {
	v.t.Helper()
	k.waits++
	v.suspend(d.suspending(link.WaitFor, fmt.Sprint("go ", k.waits), queue.Forever))
}

// areOn checks that a node has both jobs as they were. It wakes the waiter, which then waits again.
func (k *keptSteps) areOn(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	k.waitAgain(v, k.wake(v))

	if children := n.Figures(harness.QueueChildren); children.Enqueued != 2 || children.Pending != 2 {
		n.T.Errorf("two steps have pushed a job each: %+v", children)
	}
	is, was := v.sleeper(), k.sleeper
	if is.ID != was.ID || is.StepCount != 2 || is.Attempts != 0 || is.DueAt.Sub(*was.DueAt).Abs() > time.Minute {
		n.T.Errorf("the sleeper was\n%+v\nand is\n%+v", was, is)
	}
}

// wake signals the waiter, and takes it past all that it has kept.
func (k *keptSteps) wake(v stepVisit) *stepDelivery {
	v.t.Helper()
	name := fmt.Sprint("go ", k.waits)
	v.must(receiver{queue: harness.QueueSteps, key: "waiter"}.signalling(name, `"now"`))
	d := v.take(k.waiter)

	steps := v.must(d.request(link.Steps)).Steps
	if len(steps) != len(k.first)+k.waits || !reflect.DeepEqual(steps[:len(k.first)], k.first) {
		v.t.Errorf("the steps began with\n%s\nand after %d waits they are\n%s", asJSON(k.first), k.waits, asJSON(steps))
	}
	for want, request := range map[string]link.Builder{
		`"first"`: d.keeping("charge", `"second"`, "once more"),
		`"kept"`:  d.suspending(link.WaitFor, "early", keptFor),
		`"now"`:   d.suspending(link.WaitFor, name, keptFor),
	} {
		if a := v.must(request); a.Result != want {
			v.t.Errorf("%q was answered %+v, want %s", request, a, want)
		}
	}
	return d
}

// endOn lets the waiter end, and removes the other jobs.
func (k *keptSteps) endOn(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	if code, _ := v.call(k.wake(v).request(link.Ack)); code != command.Accepted {
		n.T.Errorf("the ack of the waiter was answered %d", code)
	}

	for _, name := range []string{harness.QueueSteps, harness.QueueChildren} {
		v.must(link.Request(nil, link.Clear).String(name))
	}
}
