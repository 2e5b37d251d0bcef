package faults_test

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
)

// stepCalls are what a handler does with one delivery, over the link or as a remote worker.
type stepCalls interface {
	list() stepAnswer
	keep(step, result, child string) stepAnswer
	keepLate(step, result, child string) stepAnswer // from another goroutine, through any node
	sleep(name string, lasts time.Duration) stepAnswer
	wait(name string, timeout time.Duration) stepAnswer

	ack()
	release()
	fail()
	die()   // as if its process had died
	stall() // until it has lost its lease
}

// stepAttempt is a handler of stepLoad. It makes the calls that Pogod\Job makes. Its methods report whether the attempt
// goes on.
type stepAttempt struct {
	load     *stepLoad
	calls    stepCalls
	delivery stepDelivery
	job      stepJob
	ended    map[string]string // the results of what the job was past when the attempt began, by kind and name
}

// work makes one attempt, if there is a job.
func (l *stepLoad) work(k *stepCaller) {
	d, ok := k.reserve(harness.QueueSteps)
	if !ok {
		return
	}

	lost := 0
	if d.attempts > 1 {
		lost = lostAttempts(k.nodes[0], d.Queue, d.Job, d.attempts)
	}
	l.handle(linkSteps{l, k, d}, d, lost)
}

// handle makes one attempt. lost is that of its StepEvent.
func (l *stepLoad) handle(calls stepCalls, d stepDelivery, lost int) {
	a := &stepAttempt{load: l, calls: calls, delivery: d, ended: map[string]string{}}
	if err := json.Unmarshal([]byte(d.payload), &a.job); err != nil {
		harness.Errorf(l.c.T, "job %s: %v", d.Job, err)
	}

	began := a.event(harness.JobBegan)
	began.Attempts, began.Lost = d.attempts, lost
	l.note(began)

	if a.readSteps() && a.step(1) && a.step(2) && a.sleep() && a.step(3) && a.wait() && a.step(4) && a.step(5) {
		l.note(a.event(harness.JobDone))
		calls.ack()
	}
}

func (a *stepAttempt) event(what harness.StepWhat) harness.StepEvent {
	return harness.StepEvent{What: what, Job: a.job.Number, ID: a.delivery.Job.String(), Lease: a.delivery.Lease}
}

// noteResult notes a result or a signal's value. One that is no number counts as 0.
func (a *stepAttempt) noteResult(what harness.StepWhat, step int, result string) {
	e := a.event(what)
	e.Step = step
	e.Value, _ = strconv.ParseUint(result, 10, 64)
	a.load.note(e)
}

func (a *stepAttempt) goesOnAfter(call string, answer stepAnswer) bool {
	if !answer.accepted() && !answer.NotHeld {
		a.load.unexpected(call, a.job.Number, answer)
	}
	return answer.accepted() && !answer.Suspended
}

func (a *stepAttempt) readSteps() bool {
	answer := a.calls.list()
	for _, s := range answer.Steps {
		switch {
		case s.Result != nil:
			a.ended[s.Kind+" "+s.Name] = *s.Result
		case s.EndedAt != nil:
			a.ended[s.Kind+" "+s.Name] = ""
		}
	}
	return a.goesOnAfter("the list of steps", answer)
}

func (a *stepAttempt) step(number int) bool {
	if result, isKept := a.ended[fmt.Sprint("step ", number)]; isKept {
		a.noteResult(harness.StepPassed, number, result)
		return true
	}

	a.reviveEarlier(number)
	return a.survive(number) && a.keep(number, a.calls.keep)
}

func (a *stepAttempt) keep(step int, call func(step, result, child string) stepAnswer) bool {
	d := &a.delivery
	child := asJSON(stepChild{a.job.Number, step, d.Lease})

	a.noteResult(harness.StepRan, step, "")
	answer := call(fmt.Sprint(step), fmt.Sprint(d.Lease), child)
	goesOn := a.goesOnAfter("a step", answer)
	if goesOn {
		a.noteResult(harness.StepPassed, step, answer.Result)
	}
	return goesOn
}

// survive ends some attempts within a step.
func (a *stepAttempt) survive(step int) bool {
	switch luck := testseed.N(100); {
	case step == a.job.StallsAt && a.delivery.attempts == 1:
		a.abandon(step)
		a.calls.stall()
	case luck < 2:
		a.abandon(step)
		a.calls.die()
	case luck < 6:
		a.noteResult(harness.StepRan, step, "")
		a.load.note(a.event(harness.JobThrew))
		a.calls.release()
	case luck < 9:
		a.noteResult(harness.StepRan, step, "")
		a.calls.fail()
	default:
		return true
	}
	return false
}

func (a *stepAttempt) abandon(step int) {
	a.load.mu.Lock()
	defer a.load.mu.Unlock()
	a.load.abandoned[[2]int{a.job.Number, step}] = a
}

// reviveEarlier lets an attempt that was abandoned in this step finish it, through any node. This is the worst moment:
// the job is reserved again, and lacks the step.
func (a *stepAttempt) reviveEarlier(step int) {
	l, at := a.load, [2]int{a.job.Number, step}
	l.mu.Lock()
	earlier, isAbandoned := l.abandoned[at]
	delete(l.abandoned, at)
	l.mu.Unlock()

	if isAbandoned {
		earlier.keep(step, earlier.calls.keepLate)
	}
}

func (a *stepAttempt) sleep() bool {
	if _, hasSlept := a.ended["sleep nap"]; hasSlept {
		return true
	}
	return a.goesOnAfter("its sleep", a.calls.sleep("nap", harness.StepSleep))
}

func (a *stepAttempt) wait() bool {
	value, hasEnded := a.ended["signal "+signalName]
	if !hasEnded {
		timeout := time.Duration(a.job.Timeout * float64(time.Second))
		answer := a.calls.wait(signalName, timeout)
		if !a.goesOnAfter("its wait", answer) {
			return false
		}
		value = answer.Result
	}

	a.noteResult(harness.JobWaited, 0, value)
	return true
}

// linkSteps are the stepCalls of a worker on a node.
type linkSteps struct {
	load     *stepLoad
	caller   *stepCaller
	delivery stepDelivery
}

func (s linkSteps) list() stepAnswer { return s.caller.ask(s.delivery.request(link.Steps)) }

func (s linkSteps) keep(step, result, child string) stepAnswer {
	return s.caller.ask(s.delivery.keeping(step, result, child))
}

func (s linkSteps) keepLate(step, result, child string) stepAnswer {
	return s.load.askAny(s.delivery.keeping(step, result, child))
}

func (s linkSteps) sleep(name string, lasts time.Duration) stepAnswer {
	return s.caller.ask(s.delivery.suspending(link.Sleep, name, lasts))
}

func (s linkSteps) wait(name string, timeout time.Duration) stepAnswer {
	return s.caller.ask(s.delivery.suspending(link.WaitFor, name, timeout))
}

func (s linkSteps) ack()     { s.caller.call(s.delivery.request(link.Ack)) }
func (s linkSteps) release() { s.caller.call(s.delivery.request(link.Release).Int(0)) }
func (s linkSteps) fail()    { s.caller.call(s.delivery.request(link.Fail).String("on purpose")) }
func (s linkSteps) die()     { s.caller.close() }
func (s linkSteps) stall()   {} // its time-out takes the lease
