package queue_test

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// Here most jobs are parents, children or both.
func TestChildrenAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, command.MaxLevel())
		defer p.close()
		p.names = []string{"a", "a", "a", "b", "made"}
		p.defineForSteps(rt)

		actions := map[string]func(*rapid.T){
			"": p.compare, "family2": p.runFamily, "family3": p.runFamily, "family4": p.runFamily,
			"parent2": p.retryParent, "parent3": p.retryParent, "budget": p.changeBudget,
			"with": p.pushWith, "reserve": p.reserve, "settle": p.settle, "postpone": p.postpone,
			"handle": p.handle, "signal": p.signal, "override": p.override,
			"tick": p.tick, "tick2": p.tick, "set": p.setTime, "define": p.defineForSteps,
			"retry": p.onFailed, "retryAll": p.retryAll, "rerun": p.runAgain, "listed": p.moveListed,
			"delete": p.delete, "many": p.deleteMany, "clear": p.clearAll, "remove": p.emptyAndRemove,
			"session": p.replaceSession, "commit": p.commit, "restart": p.restart,
		}
		maps.Copy(actions, p.childActions())
		maps.Copy(actions, p.remoteActions())
		for range 2 {
			p.runFamily(rt)
			rt.Repeat(actions)
		}
		p.drain()
	})
}

func (p *pair) childActions() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){"family": p.runFamily, "parent": p.retryParent, "children": p.childrenOfAnyLease}
}

func (p *pair) changeBudget(t *rapid.T) {
	p.m.Budget = oneOf(drawer(t), queue.EntryBudget, 60, 20_000, 0)
	p.model.room = p.m.Budget
}

func (p *pair) emptyAndRemove(*rapid.T) {
	for _, op := range []command.Op{command.Clear, command.PurgeFailed, command.RemoveQueue} {
		p.apply(&command.Command{Op: op, Queue: "made"})
	}
}

// runFamily runs the next jobs of some queues as handlers would. It pushes one where there is none.
func (p *pair) runFamily(t *rapid.T) {
	intN := drawer(t)
	for range 2 + intN(4) {
		name := p.name(t)
		if q := p.model.queue(name); q == nil || p.model.next(q) == nil {
			p.apply(someRelative(name, intN))
		}
		for _, j := range p.reserveJobs(name, 1) {
			if (j.child == nil && len(j.steps) == 0) || intN(4) == 3 {
				p.fanOut(t, j)
			} else {
				p.endAttempt(t, j)
			}
		}
	}
}

func (p *pair) reserveJobs(name string, n uint64) []*modelJob {
	before := p.m.Counter
	p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: p.all[len(p.all)-1], Count: n})
	return slices.DeleteFunc(p.model.in(nil, isReserved), func(j *modelJob) bool { return j.lease <= before })
}

func (j *modelJob) command(op command.Op) *command.Command {
	return &command.Command{Op: op, Queue: j.queue.name, Job: j.id, Lease: j.lease}
}

func (p *pair) endAttempt(t *rapid.T, j *modelJob) {
	c := j.command(oneOf(drawer(t), command.Fail, command.Ack, command.Ack, command.Touch))
	switch c.Op {
	case command.Ack:
		c.Result = someResult(drawer(t))
		if j.standsForChild() && drawer(t)(16) == 9 {
			c.Result = make([]byte, j.child.family.room()+1)
		}
	case command.Fail:
		c.Reason = oneOf(drawer(t), "boom", "it threw")
	}
	p.apply(c)
}

func (p *pair) endNextJobs(t *rapid.T) {
	for _, j := range p.reserveJobs(p.name(t), 4) {
		p.endAttempt(t, j)
	}
}

// fanOut mostly lets the job wait for its children.
func (p *pair) fanOut(t *rapid.T, j *modelJob) {
	intN := drawer(t)
	push, wait := j.command(command.PushChildren), j.command(command.AwaitChildren)
	push.Step = oneOf(intN, "s", "s", "s", "ss")
	p.pushChildren(t, push)
	switch intN(6) {
	case 4:
		p.endAttempt(t, j)
		return
	case 5: // the children may end before it waits
		p.endNextJobs(t)
	}

	wait.Step, wait.Delay = push.Step, oneOf[uint64](intN, 1<<62, 3000, 30, 0)
	p.apply(wait)
}

const childOfLaravel = `"pogodChild":"notify"`

func someRelative(name string, intN func(int) int) *command.Command {
	c := &command.Command{Op: command.Push, Queue: name, Payload: []byte(oneOf(intN, "x", childOfLaravel))}
	if intN(4) == 3 {
		c.Delay = oneOf[uint64](intN, 0, 50)
		withOptions(c, intN)
		withOnDuplicate(c, intN)
	}
	if intN(3) == 2 {
		inGroups(c, intN)
	}
	return c
}

func (p *pair) pushChildren(t *rapid.T, c *command.Command) {
	intN := drawer(t)
	for i := range oneOf(intN, 2, 1, 3, 0) {
		key := strconv.Itoa(i)
		if intN(16) == 9 {
			key = oneOf(intN, "0", "", strings.Repeat("k", 256), strings.Repeat("k", 257))
		}
		c.Items = tagged.Item(c.Items, key)

		var err error
		c.Pushes, err = someRelative(p.name(t), intN).Append(c.Pushes)
		p.m.OK(err)
	}

	before := len(p.model.jobs)
	p.apply(c)
	for _, j := range p.model.jobs[min(before, len(p.model.jobs)):] {
		p.ids = append(p.ids, j.id)
	}
}

// retryParent ends the jobs that can run, retries a failed parent, and lets that ask for its children again.
func (p *pair) retryParent(t *rapid.T) {
	p.endNextJobs(t)
	p.endNextJobs(t)
	parents := slices.DeleteFunc(p.model.in(nil, isFailed), func(j *modelJob) bool { return len(j.families()) == 0 })
	if len(parents) == 0 {
		return
	}

	old := oneOf(drawer(t), parents...)
	p.apply(&command.Command{Op: command.RetryFailed, Queue: old.queue.name, Job: old.id})
	for range 3 {
		for _, j := range p.reserveJobs(old.queue.name, 4) {
			if j.first == old.first {
				p.compareSteps(j)
				p.fanOut(t, j)
				return
			}
		}
	}
}

// childrenOfAnyLease may name a lease that is stale, offered or remote, or whose job was deleted.
func (p *pair) childrenOfAnyLease(t *rapid.T) {
	intN := drawer(t)
	c := p.someReserved(t).command(command.PushChildren)
	if intN(4) == 3 {
		c = queuetest.Settle(c.Op, &p.handed[intN(len(p.handed))])
	}
	c.Step = oneOf(intN, someStepNames...)

	wait := *c
	wait.Op, wait.Delay = command.AwaitChildren, 3000
	for range intN(3) {
		p.pushChildren(t, new(*c))
	}
	if intN(2) == 0 {
		p.apply(&wait)
	}
}

// successor returns the number of the job that has replaced j in the machine, or 0.
func (p *pair) successor(j *modelJob) uint64 {
	next, _, err := p.m.State.Follow(p.m.Tx(), j.queue.name, j.id, p.m.Now)
	if err != nil {
		return 0
	}
	return next.ID.Seq
}

// compareRelatives compares a job's link to its parent, and its families.
func (p *pair) compareRelatives(j *queue.Job, w *modelJob) {
	var want *queue.Parent
	if c := w.child; c != nil && !c.family.dropped && slices.Contains(p.model.queues, c.family.parent.queue) {
		want = &queue.Parent{Queue: c.family.parent.queue.name, Job: c.family.parent.id, Step: c.family.step, Key: c.key}
	}
	if fmt.Sprint(j.Parent) != fmt.Sprint(want) {
		p.Fatalf("the parent of %s is %v, want %v", j.ID, j.Parent, want)
	}

	for _, step := range w.steps {
		if step.family != nil {
			p.compareFamily(w, step.family)
			p.compareOffspring(w, step)
		}
	}
}

func outcomeOf(c queue.Child) modelOutcome {
	return modelOutcome{c.Key, c.State.String(), c.Result, c.Reason}
}

func (p *pair) compareFamily(parent *modelJob, w *modelFamily) {
	f, children, err := p.m.State.Children(p.m.Tx(), parent.queue.name, parent.id, w.step, math.MaxInt)
	p.m.OK(err)
	got := fmt.Sprint(f.Parent, f.Total, f.Completed, f.Failed, f.Cancelled, f.Closed, f.TimedOut)
	want := fmt.Sprint(
		w.parent.id, len(w.children), w.count("completed"), w.count("failed"), w.count("cancelled"), w.closed, w.timedOut)
	if got != want {
		p.Fatalf("the family of %s is %s, want %s", parent.id, got, want)
	}

	for i, c := range children {
		want := w.children[i]
		sameJob := c.Job == want.job.id || !slices.Contains(p.model.jobs, want.job)
		if outcomeOf(c) != want.modelOutcome || c.Queue != want.job.queue.name || !sameJob {
			p.Fatalf("a child of %s is %+v, want %+v", parent.id, c, want)
		}
		if w.closed && outcomeOf(c.Outcome()) != w.outcomes[i] {
			p.Fatalf("an outcome of %s is %+v, want %+v", parent.id, c.Outcome(), w.outcomes[i])
		}
	}
}

// compareOffspring compares what the handler of a running job reads.
func (p *pair) compareOffspring(j *modelJob, step *modelStep) {
	if j.place != isReserved {
		return
	}
	c := j.command(command.PushChildren)
	c.Step = step.name
	got, err := p.m.State.OffspringOf(p.m.Tx(), c, math.MaxInt)
	p.m.OK(err)

	same := string(got.Stage) == j.stage(step)
	switch f := step.family; got.Stage {
	case queue.StageRetried:
		same = same && slices.Equal(got.Gone, p.model.gone(f))
	case queue.StageEnded:
		isLike := func(c queue.Child, o modelOutcome) bool { return outcomeOf(c) == o }
		same = same && got.TimedOut == f.timedOut && slices.EqualFunc(got.Outcomes, f.outcomes, isLike)
	}
	if !same {
		p.Fatalf("%s reads %+v, want %s of %+v", j.id, got, j.stage(step), step.family)
	}
}
