package faults_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue"
)

// relative is the payload of a parent or a child. testdata/app/workers/family-load.php reads it too.
type relative struct {
	Queue    string
	Mishap   mishap     `json:",omitzero"`
	Children []relative `json:",omitzero"`

	// Its pusher sets these.
	Plan    harness.FamilyPlan `json:",omitzero"`
	Name    string             `json:",omitzero"`
	Root    remoteID           `json:",omitzero"` // zero in a root
	IsRerun bool               `json:",omitzero"` // a job above it was retried
}

// mishap is what a job does until a retry has made it, or a job above it.
type mishap string

const (
	failsOnce     mishap = "fails"
	hangs         mishap = "hangs"
	deletesItself mishap = "deletes itself"
	deletesRoot   mishap = "deletes the root" // and hangs
	timesOut      mishap = "times out"
)

// newFamily returns a root with three generations. Each of its jobs is in any of these queues.
func newFamily(plan harness.FamilyPlan, r *rand.Rand, queues []string) relative {
	job := func(m mishap, children ...relative) relative {
		return relative{Queue: queues[r.IntN(len(queues))], Mishap: m, Children: children}
	}
	of := map[harness.FamilyPlan]struct{ root, child, grandchild mishap }{
		harness.SomeFail:     {"", failsOnce, failsOnce},
		harness.SomeRetried:  {"", failsOnce, failsOnce},
		harness.ChildDeleted: {"", deletesItself, ""},
		harness.RootDeleted:  {"", hangs, deletesRoot},
		harness.RootTimesOut: {timesOut, hangs, hangs},
	}[plan]

	root := job(of.root, job(""), job(of.child), job("", job(""), job(of.grandchild)))
	root.Plan = plan
	return root
}

// familyAttempt is a handler of familyLoad. Its methods that return a bool report whether the attempt goes on.
type familyAttempt struct {
	load     *familyLoad
	calls    familyCalls
	delivery *stepDelivery
	job      relative
}

func (l *familyLoad) handle(calls familyCalls, d *stepDelivery) {
	a := &familyAttempt{load: l, calls: calls, delivery: d}
	if err := json.Unmarshal([]byte(d.payload), &a.job); err != nil {
		harness.Errorf(l.c.T, "job %s: %v", d.Job, err)
	}
	a.job.IsRerun = a.job.IsRerun || d.Retried

	l.note(a.event(harness.RelativeBegan))
	if a.meetMishap() && a.runChildren() && a.survive() {
		l.note(a.event(harness.RelativeDone))
		calls.complete(fmt.Sprint(d.Lease))
	}
}

func (a *familyAttempt) event(what harness.FamilyWhat) harness.FamilyEvent {
	d := a.delivery
	return harness.FamilyEvent{
		What: what, Plan: a.job.Plan, Name: a.job.Name, Queue: d.Queue, ID: d.Job.String(), Lease: d.Lease,
		Retried: d.Retried, Children: len(a.job.Children),
	}
}

func (a *familyAttempt) self() remoteID { return remoteID{a.delivery.Queue, a.delivery.Job.String()} }

func (a *familyAttempt) goesOnAfter(call string, answer stepAnswer) bool {
	if answer.accepted() {
		return !answer.Suspended
	}
	if !answer.NotHeld {
		a.load.unexpected(call, a.job.Name, answer)
	}
	a.calls.abandon() // a job that was deleted is still reserved
	return false
}

func (a *familyAttempt) survive() bool {
	survives := testseed.N(20) > 0
	if !survives {
		a.calls.abandon()
	}
	return survives
}

func (a *familyAttempt) fail(failedStep string) {
	a.load.note(a.event(harness.RelativeFails))
	a.calls.fail(fmt.Sprint(a.delivery.Lease), failedStep)
}

func (a *familyAttempt) meetMishap() bool {
	if a.job.IsRerun {
		return true
	}

	switch a.job.Mishap {
	case failsOnce:
		a.fail("")
		return false
	case hangs:
		return a.hang()
	case deletesItself:
		return a.delete(a.self()) && a.hang()
	case deletesRoot:
		a.load.note(a.event(harness.RelativeDeletes))
		return a.delete(a.job.Root) && a.hang()
	}
	return true
}

// hang leaves the job in its queue, unless it is cancelled.
func (a *familyAttempt) hang() bool { return a.goesOnAfter("its sleep", a.calls.sleep(queue.Forever)) }

func (a *familyAttempt) delete(job remoteID) bool {
	k := a.load.caller(a.load.c.Nodes...)
	defer k.close()

	code, _ := k.call(link.Request(nil, link.Delete).String(job.Queue).String(job.ID))
	if code != command.Accepted {
		a.calls.abandon()
	}
	return code == command.Accepted
}

func (a *familyAttempt) runChildren() bool {
	if a.job.Children == nil {
		return true
	}
	answer := a.calls.pushChildren(a.children())
	if !a.goesOnAfter("the push of its children", answer) || !a.survive() {
		return false
	}
	if answer.Stage == queue.StageEnded {
		return a.takeOutcomes(answer)
	}

	if joined := a.calls.join(a.timeout()); a.goesOnAfter("its wait", joined) {
		a.load.unexpected("its wait, which must end the attempt,", a.job.Name, joined)
	}
	return false
}

func (a *familyAttempt) children() (all []newChild) {
	for i, child := range a.job.Children {
		key := fmt.Sprint(i)
		child.Plan = a.job.Plan
		child.Name = harness.ChildName(a.job.Name, key, a.self().ID)
		child.Root = cmp.Or(a.job.Root, a.self())
		child.IsRerun = a.job.IsRerun
		all = append(all, newChild{key, child.Queue, asJSON(child)})
	}
	return all
}

func (a *familyAttempt) timeout() time.Duration {
	switch {
	case a.job.Mishap != timesOut:
		return queue.Forever
	case a.job.IsRerun: // a quick retry takes over the children that hang, before they are cancelled
		return 20 * time.Second
	}
	return time.Second
}

// takeOutcomes sleeps once, so the job reads them twice. A child may be retried by hand in between.
func (a *familyAttempt) takeOutcomes(answer stepAnswer) bool {
	e := a.event(harness.ParentWentOn)
	e.Outcomes, e.TimedOut = answer.Outcomes, answer.TimedOut
	a.load.note(e)
	if !a.goesOnAfter("its sleep", a.calls.sleep(300*time.Millisecond)) {
		return false
	}

	if slices.ContainsFunc(e.Outcomes, func(o harness.ChildOutcome) bool { return o.State != "completed" }) {
		a.fail(childrenStep)
		return false
	}
	return true
}
