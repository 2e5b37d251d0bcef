package faults_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// stepAttempt is a handler of stepLoad. It makes the calls that Pogod\Job makes. Its methods report whether the attempt
// goes on.
type stepAttempt struct {
	load     *stepLoad
	caller   *stepCaller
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
	a := &stepAttempt{load: l, caller: k, delivery: d, ended: map[string]string{}}
	if err := json.Unmarshal([]byte(d.payload), &a.job); err != nil {
		l.c.T.Errorf("job %s: %v", d.Job, err)
	}

	began := a.event(harness.JobBegan)
	began.Attempts = d.attempts
	if d.attempts > 1 {
		began.Lost = lostAttempts(k.nodes[0], d.Queue, d.Job)
	}
	l.note(began)

	if a.readSteps() && a.step(1) && a.step(2) && a.sleep() && a.step(3) && a.wait() && a.step(4) && a.step(5) {
		l.note(a.event(harness.JobDone))
		k.call(d.request(link.Ack))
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

func (a *stepAttempt) ask(call string, request link.Builder) (answer stepAnswer, goesOn bool) {
	answer = a.caller.ask(request)
	if !answer.accepted() && !answer.NotHeld {
		a.load.unexpected(call, a.job.Number, answer)
	}
	return answer, answer.accepted() && !answer.Suspended
}

func (a *stepAttempt) readSteps() bool {
	answer, goesOn := a.ask("the list of steps", a.delivery.request(link.Steps))
	for _, s := range answer.Steps {
		switch {
		case s.Result != nil:
			a.ended[s.Kind+" "+s.Name] = *s.Result
		case s.EndedAt != nil:
			a.ended[s.Kind+" "+s.Name] = ""
		}
	}
	return goesOn
}

func (a *stepAttempt) step(number int) bool {
	if result, isKept := a.ended[fmt.Sprint("step ", number)]; isKept {
		a.noteResult(harness.StepPassed, number, result)
		return true
	}

	a.reviveEarlier(number)
	return a.survive(number) && a.keep(number)
}

func (a *stepAttempt) keep(step int) bool {
	d := &a.delivery
	child := asJSON(stepChild{a.job.Number, step, d.Lease})

	a.noteResult(harness.StepRan, step, "")
	answer, goesOn := a.ask("a step", d.keeping(fmt.Sprint(step), fmt.Sprint(d.Lease), child))
	if goesOn {
		a.noteResult(harness.StepPassed, step, answer.Result)
	}
	return goesOn
}

// survive ends some attempts within a step.
func (a *stepAttempt) survive(step int) bool {
	d := &a.delivery
	switch luck := rand.IntN(100); {
	case step == a.job.StallsAt && d.attempts == 1: // until its time-out has taken its lease
		a.abandon(step)
	case luck < 2: // as if its process had died
		a.abandon(step)
		a.caller.close()
	case luck < 6:
		a.noteResult(harness.StepRan, step, "")
		a.load.note(a.event(harness.JobThrew))
		a.caller.call(d.request(link.Release).Int(0))
	case luck < 9:
		a.noteResult(harness.StepRan, step, "")
		a.caller.call(d.request(link.Fail).String("on purpose"))
	default:
		return true
	}
	return false
}

func (a *stepAttempt) abandon(step int) {
	a.load.mu.Lock()
	defer a.load.mu.Unlock()
	a.load.abandoned[[2]int{a.job.Number, step}] = a.delivery
}

// reviveEarlier lets an attempt that was abandoned in this step finish it, through any node. This is the worst moment:
// the job is reserved again, and lacks the step.
func (a *stepAttempt) reviveEarlier(step int) {
	l, at := a.load, [2]int{a.job.Number, step}
	l.mu.Lock()
	d, isAbandoned := l.abandoned[at]
	delete(l.abandoned, at)
	l.mu.Unlock()

	if isAbandoned {
		earlier := &stepAttempt{load: l, caller: l.caller(l.c.Nodes...), delivery: d, job: a.job}
		defer earlier.caller.close()
		earlier.keep(step)
	}
}

func (a *stepAttempt) sleep() bool {
	if _, hasSlept := a.ended["sleep nap"]; hasSlept {
		return true
	}
	_, goesOn := a.ask("its sleep", a.delivery.suspending(link.Sleep, "nap", harness.StepSleep))
	return goesOn
}

func (a *stepAttempt) wait() bool {
	value, hasEnded := a.ended["signal "+signalName]
	if !hasEnded {
		timeout := time.Duration(a.job.Timeout * float64(time.Second))
		answer, goesOn := a.ask("its wait", a.delivery.suspending(link.WaitFor, signalName, timeout))
		if !goesOn {
			return false
		}
		value = answer.Result
	}

	a.noteResult(harness.JobWaited, 0, value)
	return true
}
