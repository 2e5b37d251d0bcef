package faults_test

import (
	"fmt"
	"maps"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/testseed"
)

const (
	// Most leases outlast all faults, so nothing excuses their loss. The others may run out.
	longTimeout  = time.Hour
	shortTimeout = time.Second
)

var (
	remoteQueues   = []string{harness.QueueStepsRemote, harness.QueueRemote}
	remotePatterns = []string{harness.QueueStepsRemote + "*", harness.QueueRemote + "*"} // for the same two
)

// remoteSettles are the ways in which the attempts of jobs without steps end. Each is followed by an ack.
var remoteSettles = []struct {
	call string
	body jsonObject
}{
	{"release", jsonObject{"delay": 0, "output": "printed"}},
	{"fail", jsonObject{"reason": "on purpose"}},
	{"postpone", jsonObject{"delay": 0}},
	{"release", jsonObject{"cause": "abandoned"}},
	{"release", jsonObject{"reason": "on purpose"}},
	{"postpone", jsonObject{"delay": 0.05, "hold": "queue"}},
	{"release", jsonObject{"cause": "crashed"}},
	{"release", jsonObject{"cause": "timed_out"}},
}

// remoteWorker is a worker of remoteLoad. A node sees the same of its death as of a killed process: its connection
// closes, and its name never polls again.
type remoteWorker struct {
	load      *remoteLoad
	caller    *remoteCaller
	queues    []string
	pod, life int
	offer     *remoteID    // nil: it has none
	next      *acceptedJob // likewise
}

// acceptedJob is the answer to an accept or an ack.
type acceptedJob struct {
	got   remoteAnswer
	by    remoteID      // the offer, or the delivery that was acked
	asked time.Duration // when that call was first sent
}

func (w *remoteWorker) name() string { return fmt.Sprintf("pod-%d:%d", w.pod, w.life) }

func (w *remoteWorker) work() {
	defer w.caller.close()
	for w.load.working.Err() == nil {
		if w.next != nil {
			w.goOn()
			continue
		}
		if w.offer == nil {
			w.poll()
			continue
		}

		offer := *w.offer
		w.offer = nil
		goesBackAlone := !strings.HasSuffix(offer.ID, "-withdrawn") // that of a repeated ack stands for a lease
		switch {
		case goesBackAlone && w.isTurnOf(signKilledOffered, 31):
			w.die(signKilledOffered)
		case w.isTurnOf(signDeclined, 13):
			w.decline(offer)
		default:
			w.take(offer)
		}
	}
}

// isTurnOf is true for one in so many of all workers' calls, until the load calms down.
func (w *remoteWorker) isTurnOf(choice string, oneIn int) bool {
	return w.load.rough.Err() == nil && w.load.turn(choice, oneIn) == 0
}

func (w *remoteWorker) die(sign string) {
	w.caller.close()
	w.life++
	w.load.count(sign)
}

func (w *remoteWorker) poll() {
	request := polling(w.name(), time.Duration(min(testseed.N(8), 1))*time.Second, w.queues...)
	if request.wait > 0 && w.isTurnOf(signKilledPolling, 29) {
		w.caller.try(request, testseed.N(50*time.Millisecond))
		w.die(signKilledPolling)
		return
	}

	switch a := w.caller.try(request, request.wait+answerWithin); {
	case a.accepted():
		w.offer = a.Offer
		return
	case a.isFinal():
		w.load.unexpected(request, a)
	}
	w.caller.close()
	harness.Pause(w.load.working, repeatAfter)
}

func (w *remoteWorker) decline(offer remoteID) {
	w.roam()
	if a := w.caller.ask(offer.declining()); a.accepted() {
		w.load.count(signDeclined)
	} else if !a.NotHeld {
		w.load.unexpected(offer.declining(), a)
	}
}

// roam sends some calls to another node than the one before, as a balancer does.
func (w *remoteWorker) roam() {
	if testseed.N(6) == 0 {
		w.caller.close()
	}
}

// take accepts an offer, and runs its job.
func (w *remoteWorker) take(offer remoteID) {
	l, timeout := w.load, longTimeout
	if w.isTurnOf("a short time-out", 3) {
		timeout = shortTimeout
	}

	w.roam()
	request, asked := offer.accepting(w.name(), timeout), l.now()
	got := w.caller.ask(request)
	mayHaveRunOut := l.now() > asked+harness.SureGrace
	if got.isFinal() && got.forgotten != "" && got.ID != got.forgotten && !mayHaveRunOut {
		l.violate(harness.LeaseLost, "an accept gave %s, and its repetition %s", got.forgotten, got)
	}

	switch {
	case got.NotHeld:
		l.count(signOfferGone)
		if got.repeated && mayHaveRunOut {
			l.note(harness.RemoteEvent{What: harness.RemoteMissed, Job: offer.job()})
		}
		return
	case !got.accepted():
		l.unexpected(request, got)
		return
	case got.repeated:
		l.count(signAcceptedAgain)
	}

	w.begin(acceptedJob{got, offer, asked})
}

// goOn runs the job that the last ack has accepted, or gives it back. The record then has no attempt of it.
func (w *remoteWorker) goOn() {
	job := *w.next
	w.next = nil
	if !w.isTurnOf(signGivenBack, 4) {
		w.load.count(signAcceptedByAck)
		w.begin(job)
		return
	}

	w.roam()
	request := remoteID{job.got.Queue, job.got.ID}.calling("release", jsonObject{"cause": "unstarted"})
	if a := w.caller.ask(request); a.accepted() || a.NotHeld && a.repeated {
		w.load.count(signGivenBack)
	} else {
		w.load.unexpected(request, a)
	}
}

func (w *remoteWorker) begin(job acceptedJob) {
	l, got := w.load, job.got
	a := &remoteAttempt{load: l, caller: w.caller, worker: w.name(), id: remoteID{got.Queue, got.ID}}
	a.begin(job.by, got, job.asked)
	if got.Queue == harness.QueueStepsRemote {
		delivery := stepDelivery{a.id.parsed(), got.Payload, got.Attempts}
		l.stepped.handle(remoteSteps{w, a}, delivery, -1) // the RemoteChecker judges its attempts
	} else {
		w.run(a, got.Payload)
	}
}

// run is the handler of a job without steps.
func (w *remoteWorker) run(a *remoteAttempt, payload string) {
	_, lock, _ := strings.Cut(payload, " ")
	hasLock := a.takeLock(lock)
	if w.isTurnOf(signTouched, 4) {
		w.roam()
		a.touch()
	}

	harness.Pause(w.load.rough, testseed.N(100*time.Millisecond))
	if w.isTurnOf(signLongRun, 23) && harness.Pause(w.load.rough, ttl+testseed.N(harness.RemoteGrace)) {
		w.load.count(signLongRun)
		a.lookAtLock()
	}
	if w.isTurnOf(signKilledRunning, 11) {
		w.dieWith(a)
		return
	}

	if hasLock && w.isTurnOf(signUntied, 5) {
		a.untie()
		defer a.unlock()
	}
	if w.isTurnOf("no ack", 2) {
		settle := remoteSettles[w.load.turn("a settle", len(remoteSettles))]
		w.settle(a, settle.call, maps.Clone(settle.body))
	} else {
		w.settle(a, "ack", jsonObject{})
	}
	a.lookAtLock()
}

func (w *remoteWorker) settle(a *remoteAttempt, call string, body jsonObject) {
	if w.load.rough.Err() == nil && testseed.N(3) > 0 { // a lost answer would keep the next job for 5 s
		next := jsonObject{"worker": w.name(), "queues": w.queues}
		if a.acceptsNext && a.until > w.load.now()+longTimeout/2 { // so the next lease outlasts all faults too
			next["accept"], next["timeout"] = true, longTimeout.Seconds()
		}
		body["next"] = next
	}

	w.roam()
	asked := w.load.now()
	answer := a.end(call, body)
	if answer.Delivery != nil {
		w.next = &acceptedJob{*answer.Delivery, a.id, asked}
	}
	w.offer = answer.Offer
	if w.offer != nil {
		w.load.count(signNext)
	}
}

// dieWith leaves an attempt to the operator, who frees it soon, or when it has had the time to run out.
func (w *remoteWorker) dieWith(a *remoteAttempt) {
	l, after := w.load, testseed.N(time.Second)
	if a.id.Queue == harness.QueueRemote && a.until < l.now()+time.Minute {
		after = 2 * time.Minute
	}
	w.die(signKilledRunning)

	orphan := a.through(l.caller(atOwnSocket))
	l.workers.Go(func() { // ended by finish
		defer orphan.caller.close()
		harness.Pause(l.rough, after)
		orphan.free()
		orphan.lookAtLock()
		orphan.settleTooLate()
	})
}

// remoteSteps are the stepCalls of a remote worker.
type remoteSteps struct {
	worker  *remoteWorker
	attempt *remoteAttempt
}

func (s remoteSteps) list() stepAnswer {
	s.worker.roam()
	return s.attempt.ask(s.attempt.id.calling("steps", nil)).stepAnswer
}

func (s remoteSteps) keep(step, result, child string) stepAnswer {
	s.worker.roam()
	return s.attempt.keep(step, result, child)
}

func (s remoteSteps) keepLate(step, result, child string) stepAnswer {
	late := s.attempt.through(s.attempt.load.caller(atPort))
	defer late.caller.close()
	return late.caller.ask(late.keeping(step, result, child)).stepAnswer
}

func (s remoteSteps) sleep(name string, lasts time.Duration) stepAnswer {
	return s.attempt.end("sleep", jsonObject{"name": name, "delay": lasts.Seconds()}).stepAnswer
}

func (s remoteSteps) wait(name string, timeout time.Duration) stepAnswer {
	body := jsonObject{"name": name}
	if timeout == harness.StepTimeout { // the others have none
		body["timeout"] = timeout.Seconds()
	}
	return s.attempt.end("wait", body).stepAnswer
}

func (s remoteSteps) ack()     { s.worker.settle(s.attempt, "ack", jsonObject{}) }
func (s remoteSteps) release() { s.worker.settle(s.attempt, "release", jsonObject{"delay": 0}) }
func (s remoteSteps) fail()    { s.worker.settle(s.attempt, "fail", jsonObject{"reason": "on purpose"}) }
func (s remoteSteps) die()     { s.worker.dieWith(s.attempt) }
func (s remoteSteps) stall()   { s.die() }
