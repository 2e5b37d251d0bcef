package faults_test

import (
	"net/http"
	"path"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// remoteAttempt makes the calls of one delivery, and notes each in the record.
type remoteAttempt struct {
	load   *remoteLoad
	caller *remoteCaller
	worker string
	id     remoteID
	until  time.Duration // its lease does not run out before
	lock   string        // that it has asked for; "": none

	acceptsNext bool // its ack may accept a job
}

// begin notes the answer to an accept that was first sent at that time.
func (a *remoteAttempt) begin(offer remoteID, got remoteAnswer, asked time.Duration) {
	a.until = asked + time.Duration(got.Timeout*float64(time.Second)) + harness.SureGrace
	a.acceptsNext = got.AcceptsNext
	a.note(harness.RemoteEvent{
		What: harness.RemoteDelivered, Offer: offer.parsed().Lease, Attempts: got.Attempts, Until: a.until,
	})
	a.load.count(signDelivered)
}

// through returns the same attempt for another goroutine.
func (a *remoteAttempt) through(k *remoteCaller) *remoteAttempt {
	other := *a
	other.caller = k
	return &other
}

func (a *remoteAttempt) note(e harness.RemoteEvent) {
	e.Job, e.Lease, e.Lock = a.id.job(), a.id.parsed().Lease, a.lock
	a.load.note(e)
}

// ask makes a call that does not end the lease.
func (a *remoteAttempt) ask(request remoteRequest) remoteAnswer {
	answer := a.caller.ask(request)
	if answer.NotHeld {
		a.note(harness.RemoteEvent{What: harness.RemoteNotHeld, Call: path.Base(request.path)})
	} else if !answer.accepted() && answer.Code != command.Unmet {
		a.load.unexpected(request, answer)
	}
	return answer
}

func (a *remoteAttempt) touch() {
	asked := a.load.now()
	if answer := a.ask(a.id.calling("touch", jsonObject{"timeout": longTimeout.Seconds()})); answer.accepted() {
		a.until = asked + longTimeout
		a.note(harness.RemoteEvent{What: harness.RemoteTouched, Until: a.until})
		a.load.count(signTouched)
	}
}

func (a *remoteAttempt) keeping(step, result, child string) remoteRequest {
	pushes := []jsonObject{{"queue": harness.QueueChildren, "payload": child}}
	return a.id.calling("steps", jsonObject{"name": step, "result": result, "pushes": pushes})
}

func (a *remoteAttempt) keep(step, result, child string) stepAnswer {
	answer := a.ask(a.keeping(step, result, child))
	if answer.accepted() {
		a.load.count(signStep)
	}
	return answer.stepAnswer
}

// end settles, sleeps or waits.
func (a *remoteAttempt) end(call string, body jsonObject) remoteAnswer {
	request := a.id.calling(call, body)
	a.note(harness.RemoteEvent{What: harness.RemoteEnding, Call: call})
	answer := a.caller.ask(request)

	if (call == "sleep" || call == "wait") && answer.accepted() && !answer.Suspended {
		a.note(harness.RemoteEvent{What: harness.RemoteGoesOn})
	} else {
		a.noteEnd(request, answer)
	}
	return answer
}

// free ends the attempt as an operator does.
func (a *remoteAttempt) free() {
	request := a.id.freeing(a.worker)
	a.note(harness.RemoteEvent{What: harness.RemoteEnding, Call: "free"})
	answer := a.caller.ask(request)
	answer.NotHeld = answer.status == http.StatusConflict || answer.status == http.StatusNotFound
	a.noteEnd(request, answer)
}

func (a *remoteAttempt) noteEnd(request remoteRequest, answer remoteAnswer) {
	switch call := path.Base(request.path); {
	case answer.accepted():
		a.load.count(signEndedBy + call)
	case !answer.NotHeld:
		a.load.unexpected(request, answer)
		return
	case !answer.repeated:
		a.note(harness.RemoteEvent{What: harness.RemoteNotHeld, Call: call})
		a.load.count(signRanOut)
	}
	a.note(harness.RemoteEvent{What: harness.RemoteEnded})
}

// settleTooLate is the call of a worker that was only thought dead. If its lease may have run out, an ack may count.
func (a *remoteAttempt) settleTooLate() {
	switch {
	case a.load.now() < a.until:
		a.settleInVain("ack", jsonObject{})
	case a.id.Queue == harness.QueueRemote:
		a.ackLate()
	default: // its steps are not done
		a.settleInVain("release", jsonObject{"delay": 0})
	}
}

func (a *remoteAttempt) ackLate() {
	a.note(harness.RemoteEvent{What: harness.RemoteAckingLate})
	if answer := a.ask(a.id.acking()); answer.accepted() {
		a.note(harness.RemoteEvent{What: harness.RemoteAckedLate})
	} else if answer.NotHeld {
		a.load.count(signStaleAck)
	}
}

func (a *remoteAttempt) settleInVain(call string, body jsonObject) {
	if answer := a.ask(a.id.calling(call, body)); answer.accepted() {
		a.note(harness.RemoteEvent{What: harness.RemoteRevived, Call: call})
	} else if answer.NotHeld {
		a.load.count(signStaleAck)
	}
}

// takeLock reports whether the attempt is known to have the lock. After a lost answer it may have it anyway.
func (a *remoteAttempt) takeLock(name string) bool {
	a.lock = name
	answer := a.ask(a.id.locking(name))
	switch {
	case answer.accepted() && !answer.Tied:
		a.load.unexpected(a.id.locking(name), answer)
	case answer.accepted():
		a.note(harness.RemoteEvent{What: harness.RemoteLocked, Fence: answer.Fence})
		a.load.count(signLocked)
	case answer.Code == command.Unmet && !answer.repeated:
		a.load.count(signContended)
	}
	return answer.accepted()
}

func (a *remoteAttempt) untie() {
	if answer := a.ask(a.id.untying(a.lock)); answer.accepted() {
		a.note(harness.RemoteEvent{What: harness.RemoteUntied})
		a.load.count(signUntied)
	} else if answer.Code == command.Unmet {
		a.note(harness.RemoteEvent{What: harness.RemoteLacksLock})
	}
}

func (a *remoteAttempt) unlock() {
	a.note(harness.RemoteEvent{What: harness.RemoteUnlocking})
	a.ask(a.id.unlocking(a.lock))
}

// lookAtLock notes whether the attempt is the holder of the lock that it has asked for.
func (a *remoteAttempt) lookAtLock() {
	if a.lock == "" {
		return
	}
	if answer := a.ask(askingForHolder(a.lock)); answer.Lock.Owner == a.id.ID {
		a.note(harness.RemoteEvent{What: harness.RemoteHasLock})
	} else if answer.isFinal() {
		a.note(harness.RemoteEvent{What: harness.RemoteLacksLock})
	}
}
