package queue_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// Among all commands, few random steps take one job through several sleeps, signals and retries. Here most steps do.
func TestStepsAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, oneOf(drawer(rt), command.MaxLevel(), command.MaxLevel(), 3))
		defer p.close()
		p.names = []string{"a", "a", "a", "b"}
		p.defineForSteps(rt)

		actions := map[string]func(*rapid.T){
			"": p.compare, "with": p.pushWith, "groups": p.pushInGroups, "settle": p.settle, "postpone": p.postpone,
			"handle2": p.handle, "handle3": p.handle, "handle4": p.handle, "signal2": p.signal, "signal3": p.signal,
			"tick": p.tick, "tick2": p.tick, "set": p.setTime, "define": p.defineForSteps,
			"retry": p.onFailed, "retryAll": p.retryAll, "rerun": p.runAgain, "listed": p.moveListed,
			"delete": p.delete, "many": p.deleteMany, "clear": p.clear, "remove": p.remove,
			"session": p.replaceSession, "commit": p.commit, "restart": p.restart,
		}
		maps.Copy(actions, p.stepActions())
		rt.Repeat(actions)
		if drawer(rt)(16) == 15 { // it is slow
			p.fill(rt)
		}
		if drawer(rt)(2) == 0 { // with what level 3 has stored
			p.riseToLastLevel(rt)
		}
		rt.Repeat(actions)
		p.drain()
	})
}

// If a queue refused a push after the rehearsal, every node would stop. Here queues are nearly full, and pushes share
// few keys. The model makes the pushes one by one, on a copy of itself.
func TestAPushThatPassesItsRehearsalIsAccepted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, command.MaxLevel())
		defer p.close()
		p.define(modelDefinitions{queues: map[string]modelLimits{"parent": {timeout: modelDay}}})
		p.m.Budget, p.model.room = queue.EntryBudget, queue.EntryBudget
		p.apply(&command.Command{Op: command.Push, Queue: "parent"})
		p.apply(&command.Command{Op: command.Reserve, Queue: "parent", Session: p.all[0], Count: 1})
		parent := p.handed[0]

		intN := drawer(rt)
		for i := range 24 {
			p.names = oneOf(intN, []string{"a"}, []string{"a", "b"}, []string{"a", "c", "made"})
			if i%6 == 0 {
				p.defineTightly(rt)
			}
			oneOf(intN, p.pushWith, p.setTime, p.remove, p.clearAll)(rt)

			c := &command.Command{Op: command.KeepStep, Queue: "parent", Job: parent.Job, Lease: parent.Lease}
			c.Step, c.Pushes = strconv.Itoa(i), p.somePushes(rt, 1+intN(4))
			p.apply(c)
			p.compare(rt)
		}
	})
}

func (p *pair) defineTightly(t *rapid.T) {
	intN := drawer(t)
	tight := func() modelLimits {
		return modelLimits{
			messages: uint64(intN(8)), bytes: oneOf[uint64](intN, 0, 3, 30), payload: oneOf[uint64](intN, 0, 0, 2),
			keys: uint64(intN(3)), timeout: 1000,
		}
	}
	d := modelDefinitions{defaults: tight(), auto: intN(4) < 3, queues: map[string]modelLimits{}}
	for _, name := range []string{"a", "b", "c"}[:intN(4)] {
		d.queues[name] = tight()
	}
	p.define(d)
}

func (p *pair) clearAll(t *rapid.T) { p.apply(&command.Command{Op: command.Clear, Queue: p.name(t)}) }

func (p *pair) stepActions() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){"handle": p.handle, "step": p.stepOfAnyLease, "signal": p.signal}
}

// defineForSteps gives the queues limits that still let most jobs run.
func (p *pair) defineForSteps(t *rapid.T) {
	intN := drawer(t)
	limits := func() modelLimits {
		return p.withRetention(t, modelLimits{
			messages: oneOf[uint64](intN, 0, 0, 6), bytes: oneOf[uint64](intN, 0, 0, 40, 150),
			attempts: oneOf[uint64](intN, 0, 1, 2), failed: oneOf[uint64](intN, 0, 0, 1),
			completed: oneOf[uint64](intN, 0, 1, 4), failedTo: oneOf(intN, "", "", "b"), timeout: 1000,
			caps: modelCaps{groupConcurrency: oneOf[uint64](intN, 0, 1, 1, 2)},
		})
	}
	p.define(modelDefinitions{
		defaults: limits(), auto: intN(2) == 0, queues: map[string]modelLimits{"a": limits(), "b": limits()},
	})
}

// One name begins with another. The last two are refused.
var someStepNames = []string{
	"s", "s", "s", "s", "ss", "ss", "t", "t", "é\x00", strings.Repeat("n", 256), strings.Repeat("n", 257), "",
	modelTry + "1-2", modelTry, modelTry,
}

func someResult(intN func(int) int) []byte {
	return []byte(oneOf(intN, "7", "7", "null", `{"charge":"ch_12345678"}`, ""))
}

// somePushes returns the pushes of a step.
func (p *pair) somePushes(t *rapid.T, n int) (encoded []byte) {
	intN := drawer(t)
	for range n {
		c := &command.Command{
			Op: command.Push, Queue: p.name(t), Payload: []byte(oneOf(intN, "x", "", "child")),
			Delay: oneOf[uint64](intN, 0, 0, 50),
		}
		switch intN(12) {
		case 0, 1:
		case 2:
			inGroups(c, intN)
		case 3:
			c.Queue = oneOf(intN, "made", "made", "c", "a b", "")
		case 11: // more than a step lists
			c.Op, c.Payload = command.PushMany, nil
			c.Items = slices.Repeat(tagged.Item(nil, "m"), modelListed-1+intN(3))
		default:
			withOptions(c, intN)
			if p.m.Level > 6 {
				withOnDuplicate(c, intN)
			}
		}

		var err error
		encoded, err = c.Append(encoded)
		p.m.OK(err)
	}
	return encoded
}

// onSteps applies a KeepStep, a Sleep or a WaitFor under a lease.
func (p *pair) onSteps(t *rapid.T, op command.Op, d *queue.Delivery) {
	intN := drawer(t)
	c := &command.Command{Op: op, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Step: oneOf(intN, someStepNames...)}
	if c.Step == modelTry {
		c.Step += d.Job.String()
	}
	if op == command.KeepStep {
		c.Payload, c.Pushes = someResult(intN), p.somePushes(t, oneOf(intN, 0, 0, 1, 3))
	} else {
		c.Delay, c.Output = oneOf[uint64](intN, 30, 3000, 0, 1<<62), oneOf(intN, "", "zz")
		p.compareAwaitable(c)
	}
	p.apply(c)
}

// handle runs the next job as a handler would, and may retry it at once. It pushes one if there is none.
func (p *pair) handle(t *rapid.T) {
	intN, name := drawer(t), p.name(t)
	if q := p.model.queue(name); q != nil && p.model.next(q) == nil {
		o := command.Options{UniqueKey: oneOf(intN, "", "k", "l"), Name: oneOf(intN, "", "Order")}
		p.apply(&command.Command{Op: command.Push, Queue: name, Payload: []byte("x"), Options: o.Encode()})
	}
	before := len(p.handed)
	p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: p.all[len(p.all)-1], Count: 1})
	if len(p.handed) == before {
		return
	}

	d := p.handed[before]
	for range intN(4) {
		p.meanwhile(t, d)
		p.onSteps(t, command.KeepStep, &d)
	}

	op := oneOf(intN, command.WaitFor, command.WaitFor, command.Sleep, command.Fail, command.Ack, command.Touch)
	if op == command.Sleep || op == command.WaitFor {
		p.onSteps(t, op, &d)
		return
	}
	p.apply(&command.Command{Op: op, Queue: name, Job: d.Job, Lease: d.Lease})
	if op == command.Fail && intN(2) == 0 {
		p.apply(&command.Command{Op: command.RetryFailed, Queue: name, Job: d.Job, FromStart: p.fromStart(t)})
	}
}

// meanwhile is what may happen between two steps of an attempt.
func (p *pair) meanwhile(t *rapid.T, d queue.Delivery) {
	switch drawer(t)(24) {
	case 0, 1, 3, 4:
		p.signalTo(t, &command.Command{Queue: d.Queue, Job: d.Job})
	case 2: // an earlier attempt still runs
		d.Lease--
		p.onSteps(t, command.KeepStep, &d)
	case 8:
		p.apply(&command.Command{Op: command.Delete, Queue: d.Queue, Job: d.Job})
	case 9: // the job is stored as it runs, and must be stored again
		p.m.Commit()
		p.onSteps(t, command.KeepStep, &d)
		p.m.Restart()
	}
}

func (p *pair) fromStart(t *rapid.T) bool {
	return p.m.Level > 2 && rapid.Bool().Draw(t, "from the start")
}

// stepOfAnyLease names one of the last deliveries, which may have ended, or a running job with another lease.
func (p *pair) stepOfAnyLease(t *rapid.T) {
	if len(p.handed) == 0 {
		t.Skip("none")
	}
	intN := drawer(t)
	d := p.handed[max(0, len(p.handed)-1-intN(4))]
	if held := p.model.in(nil, isReserved); len(held) > 0 && intN(2) == 0 {
		j := oneOf(intN, held...)
		d = queue.Delivery{Queue: j.queue.name, Job: j.id, Lease: oneOf(intN, j.lease, j.lease-1, 0)}
	}
	if intN(10) == 9 {
		d.Queue = p.name(t)
	}
	p.onSteps(t, oneOf(intN, command.KeepStep, command.KeepStep, command.Sleep, command.WaitFor), &d)
}

// signal prefers jobs that have steps. It names one by its id, an earlier id or its key.
func (p *pair) signal(t *rapid.T) {
	intN := drawer(t)
	c := &command.Command{Queue: p.name(t)}
	jobs := slices.DeleteFunc(slices.Clone(p.model.jobs), func(j *modelJob) bool { return len(j.steps) == 0 })
	if len(jobs) == 0 || intN(4) == 3 {
		jobs = p.model.jobs
	}

	switch {
	case len(jobs) > 0 && intN(8) < 7:
		j := oneOf(intN, jobs...)
		c.Queue, c.Job = j.queue.name, oneOf(intN, append([]*modelJob{j}, j.replaced...)...).id
		if j.options.UniqueKey != "" && intN(2) == 0 {
			c.Key, c.Job = j.options.UniqueKey, command.JobID{}
		}
	case len(p.ids) > 0:
		c.Job = oneOf(intN, p.ids...)
		c.Job.Millis += int64(intN(2))
	}
	p.signalTo(t, c)
}

func (p *pair) signalTo(t *rapid.T, c *command.Command) {
	intN := drawer(t)
	c.Op, c.Step = command.Signal, oneOf(intN, someStepNames...)
	c.Payload = someResult(intN)
	c.Origin = oneOf(intN, command.Origin{}, command.Origin{Kind: command.FromAPI, Name: "shop"}).Encode()
	p.apply(c)
}

// fill takes a running job to one of its limits or just short of it, and then asks for more.
func (p *pair) fill(t *rapid.T) {
	p.apply(&command.Command{Op: command.Push, Queue: "a"})
	p.apply(&command.Command{Op: command.Reserve, Queue: "a", Session: p.all[len(p.all)-1], Count: 1})
	intN, held := drawer(t), p.model.in(nil, isReserved)
	if len(held) == 0 {
		return
	}

	j := oneOf(intN, held...)
	d := &queue.Delivery{Queue: j.queue.name, Job: j.id, Lease: j.lease}
	keep := func(name string, size int) {
		p.apply(&command.Command{
			Op: command.KeepStep, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Step: name, Payload: make([]byte, size),
		})
	}
	if intN(2) == 0 {
		keep("b", modelMostBytes-j.steps.bytes()-intN(12))
	} else {
		for i := range modelMostSteps - len(j.steps) - intN(3) {
			keep(strconv.Itoa(i), 1)
		}
	}

	for range intN(3) {
		p.onSteps(t, command.KeepStep, d)
		p.signalTo(t, &command.Command{Queue: d.Queue, Job: d.Job})
	}
	p.onSteps(t, oneOf(intN, command.WaitFor, command.Sleep), d)
	p.signalTo(t, &command.Command{Queue: d.Queue, Job: d.Job})
}

// compareAwaitable compares what a node reads before it proposes a Sleep or a WaitFor.
func (p *pair) compareAwaitable(c *command.Command) {
	q := p.model.queue(c.Queue)
	if q == nil {
		return
	}
	ended, err := p.m.State.Awaitable(p.m.Tx(), c)

	var wantErr error
	var wantEnded bool
	leased := func(j *modelJob) bool { return j.id == c.Job && j.lease == c.Lease }
	held, step := p.model.in(q, isReserved), stepOf(c)
	switch i := slices.IndexFunc(held, leased); {
	case i < 0:
		wantErr = queue.ErrNotHeld
	case held[i].steps.like(step) != nil && held[i].steps.like(step).ended != 0:
		wantEnded = true
	case !held[i].steps.with(step).fit():
		wantErr = queue.ErrStepLimit
	}
	if !errors.Is(err, wantErr) || (ended != nil) != wantEnded {
		p.Fatalf("before %+v, a node reads %+v, %v; want ended: %v, %v", c, ended, err, wantEnded, wantErr)
	}
}

// compareSteps compares the steps of a job, its relatives, and what it awaits.
func (p *pair) compareSteps(w *modelJob) {
	j, _, err := p.m.State.Follow(p.m.Tx(), w.queue.name, w.id, p.m.Now)
	p.m.OK(err)

	p.compareRelatives(j, w)

	awaits := &modelStep{}
	if w.awaits != nil {
		awaits = w.awaits
	}
	got := fmt.Sprintln(j.State, j.Kept.Count, len(j.Steps), j.Kept.Bytes, j.Awaits.Kind, j.Awaits.Name)
	want := fmt.Sprintln(queue.JobState(w.place), len(w.steps), len(w.steps), w.steps.bytes(), awaits.kind, awaits.name)
	if got != want {
		p.Fatalf("the steps of %s are %swant %s", w.id, got, want)
	}

	for i, s := range j.Steps {
		if !w.steps[i].matches(&s) {
			p.Fatalf("step %d of %s is %.500s, want %.500s", i, w.id, fmt.Sprint(s), fmt.Sprint(*w.steps[i]))
		}
	}
}

func (s *modelStep) matches(got *queue.Step) bool {
	sameJob := func(a modelPushed, b queue.PushedJob) bool { return a == modelPushed(b) }
	return s.kind == got.Kind.String() && s.name == got.Name && s.attempt == got.Attempt &&
		s.started == got.StartedAt && s.lasts == got.Lasts.Milliseconds() && s.ended == got.EndedAt &&
		s.result == got.Result && s.sentBy == got.SentBy &&
		uint64(len(s.pushed)) == got.PushedCount && slices.EqualFunc(s.listed(), got.Pushed, sameJob)
}
