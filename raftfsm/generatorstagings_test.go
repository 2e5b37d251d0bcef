//go:build !race

package raftfsm_test

import (
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// staging leads to meetings (twinsmeetings_test.go), and on to what follows them. Unlike a scene it is not left to
// chance: each plan has its share of the stagings.
type staging struct {
	level uint64 // the lowest that has its commands
	play  func(g *generator)
}

var stagings = []staging{
	{1, stageRetryIntoFullQueue},
	{1, stageSlotOverPayloadLimit},
	{2, stageReplacementWithoutKey},
	{3, stageKeyHandedOver},
	{3, stageExpiryDuring(command.Sleep)},
	{3, stageExpiryDuring(command.WaitFor)},
	{3, stageSleeperDeleted},
	{3, stageJobThatStops},
	{3, stageLateSignal},
	{3, stageSignalAlongTrail},
	{3, stageKeyUsedAgain},
	{3, stageRetryOverMaxBytes(command.RetryFailed)},
	{3, stageRetryOverMaxBytes(command.RetryMany)},
	{3, stageRetryOverMaxBytes(command.RetryAll)},
	{3, stageStepWithoutRoomForKeys},
	{3, stageLongPayload},
	{3, stageStalledPusher},
	{4, stageSuccessor},
	{4, stageRemoteWorker},
	{4, stageLateWorkers},
	{4, stageRemoteJobReplaced},
	{4, stageSignalAfterExpiredWait},
	{5, stageBusyWorker},
	{5, stageCrashUnderSupervisor},
	{5, stageRetryAfterTries},
	{2, stageUnlockByFence},
	{2, stageValueExtended},
	{5, stageReservingBeyondBudget},
	{5, stageKeepingByAge},
	{5, stageParentRetried},
	{5, stageGrandparentDeleted},
	{5, stageGrandparentTimedOut},
	{5, stageWakingBeyondBudget},
	{5, stageRunWithChildren},
	{5, stageFailedFamilyEnded(command.Command{Op: command.ForgetFailed})},
	{5, stageFailedFamilyEnded(command.Command{Op: command.RetryFailed, FromStart: true})},
	{5, stageHalfDoneChildTimedOut},
	{5, stageResultsBesideOldJobs},
	{5, stageRetryAfterFallback},
	{1, stageDeadLettersAtCap},
	{1, stageUnseenEndsOfLaravel},
	{1, stageScriptsOutliveNode},
	{3, stageWaitRunEarly},
	{5, stageFloodOfResults},
	{7, stageTray},
	{3, stageManyErrors},
	{7, stageControls},
	{1, stageRise}, // the last, because a run that rises is past the lower levels afterwards
}

func (st *staging) playIfPossible(g *generator) {
	if g.fsm.Level() >= st.level {
		st.play(g)
	}
}

func stageRetryIntoFullQueue(g *generator) {
	s := newStage(g, queue.Definition{MaxMessages: 1})
	for range 2 {
		s.inAttempt(s.start(pushWith(command.Options{})), command.Command{Op: command.Fail})
	}
	s.onQueue(command.Command{Op: command.RetryAll})
}

// stageRetryAfterTries retries a job that has counted a step's try. The next job finds out whether it has that step.
func stageRetryAfterTries(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.start(pushWith(command.Options{}))
	try := command.Command{Op: command.KeepStep, Step: "s: try 1 of job " + job.String() + " failed"}
	s.inAttempt(job, try)
	s.inAttempt(job, command.Command{Op: command.Fail})

	job = s.onJob(job, command.Command{Op: command.RetryFailed}).Job
	s.reserve()
	s.inAttempt(job, try)
	s.inAttempt(job, command.Command{Op: command.Ack})
}

// stageRetryAfterFallback retries a job that has gone on after a failed try and a failed child.
func stageRetryAfterFallback(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.start(pushWith(command.Options{}))
	s.inAttempt(job, command.Command{Op: command.KeepStep, Step: "card: try 1 of job " + job.String() + " failed"})
	s.fanOut(job, 1, command.Options{})
	s.inAttempt(s.next(), command.Command{Op: command.Fail})
	s.inAttempt(s.next(), command.Command{Op: command.KeepStep, Step: "invoice"})
	s.inAttempt(job, command.Command{Op: command.Fail})

	s.onJob(job, command.Command{Op: command.RetryFailed})
	s.fanOut(s.next(), 1, command.Options{})
	g.tickWhileDue()
}

// stageDeadLettersAtCap lets jobs expire while the queue of their dead letters has reached the cap of all queues.
func stageDeadLettersAtCap(g *generator) {
	const failures = stageQueue + "-failed"
	s := newStage(g, queue.Definition{FailedTo: failures})
	d, _ := g.fsm.Definitions()
	before := g.defineWithin(d)
	d.Default.MaxMessages = 1
	d.Queues[failures] = d.Default
	s.playAll(g.defineWithin(d)...)

	for _, asks := range []bool{false, false, true} {
		s.play(pushWith(command.Options{Expires: time.Second, FailureNotice: asks}))
		s.tickAfter(time.Second)
		g.tickWhileDue()
	}
	s.play(command.Command{Op: command.Clear, Queue: failures})
	s.playAll(before...)
}

const laravelPayload = `{"uuid":"1","displayName":"App\\Job","maxTries":1,"maxExceptions":null}`

// stageUnseenEndsOfLaravel lets jobs of Laravel crash and exhaust the memory. Their pushes ask for no notice.
func stageUnseenEndsOfLaravel(g *generator) {
	s := newStage(g, queue.Definition{MaxCrashes: 1})
	push := pushWith(command.Options{})
	push.Payload = []byte(laravelPayload)

	for _, cause := range []command.Cause{command.Crashed, command.Broke} {
		s.inAttempt(s.start(push), command.Command{Op: command.Release, Cause: cause, Reason: "Allowed memory size of 1"})
		s.onQueue(command.Command{Op: command.Clear})
	}
}

func stageSlotOverPayloadLimit(g *generator) {
	s := newStage(g, queue.Definition{MaxPayloadBytes: 1})
	defer s.schedule(cron.Definition{})()
	s.fire()
}

// stageReplacementWithoutKey lets another job take the key of a run, after unique_for and before the next slot.
func stageReplacementWithoutKey(g *generator) {
	s := newStage(g, queue.Definition{})
	brief := command.Options{UniqueKey: s.key, UniqueFor: time.Second}
	defer s.schedule(cron.Definition{Overlap: cron.OverlapReplace, Options: string(brief.Encode())})()
	s.fire()
	s.reserve()

	s.tickAfter(brief.UniqueFor)
	s.play(pushWith(command.Options{UniqueKey: s.key}))
	s.fire()
}

// stageKeyHandedOver then ends the parent, which must not free the key.
func stageKeyHandedOver(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: g.below(2)})
	push := pushWith(command.Options{UniqueKey: s.key})
	parent := s.start(push)
	s.inAttempt(parent, stepThatPushes(push))

	s.inAttempt(parent, command.Command{Op: oneOf(g, command.Ack, command.Fail, command.Release)})
	s.play(push)
	s.onQueue(approval(s.key))
}

// stageSuccessor then lets a step of the predecessor push a duplicate, and ends the predecessor.
func stageSuccessor(g *generator) {
	s := newStage(g, queue.Definition{})
	first := s.start(pushWith(command.Options{UniqueKey: s.key}))
	successor := pushWith(command.Options{UniqueKey: s.key, TakesKeyFrom: first})
	s.play(successor)
	s.inAttempt(first, stepThatPushes(successor))

	s.inAttempt(first, command.Command{Op: oneOf(g, command.Ack, command.Fail, command.Release)})
	s.onQueue(approval(s.key))
}

// stageExpiryDuring then retries the job, which finds a step that has never ended.
func stageExpiryDuring(op command.Op) func(*generator) {
	return func(g *generator) {
		s := newStage(g, queue.Definition{FailedTo: oneOf(g, "", "a")})
		job := s.start(pushWith(command.Options{Expires: 2 * time.Second, Group: g.group()}))
		s.inAttempt(job, suspension(op, time.Minute))
		s.tickAfter(oneOf(g, 2*time.Second, time.Minute))

		job = s.onJob(job, command.Command{Op: command.RetryFailed}).Job
		s.reserve()
		s.inAttempt(job, suspension(op, time.Second))
	}
}

// stageSleeperDeleted then reserves the job that has waited behind the sleeper.
func stageSleeperDeleted(g *generator) {
	s := newStage(g, queue.Definition{Limits: queue.Limits{GroupConcurrency: 1}})
	push := pushWith(command.Options{Group: s.key})
	sleeper := s.start(push)
	s.play(push)
	s.inAttempt(sleeper, suspension(command.Sleep, time.Minute))

	s.onJob(sleeper, command.Command{Op: command.Delete})
	s.reserve()
}

func stageJobThatStops(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: g.below(2)})
	job := s.start(pushWith(command.Options{}))
	s.onJob(job, command.Command{Op: command.Delete})

	s.onJob(job, approval(""))
	s.inAttempt(job, stepThatPushes(pushWith(command.Options{})))
	s.inAttempt(job, suspension(oneOf(g, command.Sleep, command.WaitFor), time.Second))
}

// stageKeepingByAge switches it on and off while jobs are kept, and then lets them age.
func stageKeepingByAge(g *generator) {
	var s stage
	for _, bytes := range []uint64{0, 1200, 0, 1200} {
		s = newStage(g, queue.Definition{MaxCompleted: 4, MaxCompletedBytes: bytes, RetainCompleted: 5 * time.Second})
		for range 2 {
			job := s.start(pushWith(command.Options{Name: oneOf(g, "Invoice", "News", "News")}))
			s.inAttempt(job, command.Command{Op: command.Ack})
		}
		s.tickAfter(time.Second)
	}
	s.tickAfter(5 * time.Second)
}

// stageFloodOfResults fills a queue with results of one name, and then asks for the older job of another.
func stageFloodOfResults(g *generator) {
	newStage(g, queue.Definition{}) // it keeps none of the earlier jobs
	g.tickWhileDue()
	s := newStage(g, queue.Definition{MaxCompleted: 2, MaxCompletedBytes: 1 << 20})
	complete := func(name string) command.JobID {
		job := s.start(pushWith(command.Options{Name: name}))
		s.inAttempt(job, command.Command{Op: command.Ack, Result: []byte("1")})
		return job
	}

	old := complete("old")
	complete("export")
	complete("export")
	s.onJob(old, command.Command{Op: command.Rerun})
}

func stageWaitRunEarly(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.start(pushWith(command.Options{}))
	s.inAttempt(job, suspension(command.WaitFor, time.Minute))
	for _, spares := range []bool{true, false} {
		s.onQueue(command.Command{Op: command.PromoteMany, Items: tagged.Item(nil, job.String()), SparesWaits: spares})
	}
}

func stageLateSignal(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.start(pushWith(command.Options{}))
	s.inAttempt(job, suspension(command.WaitFor, time.Second))
	s.tickAfter(time.Second)
	s.onJob(job, approval(""))
}

func stageSignalAlongTrail(g *generator) {
	s := newStage(g, queue.Definition{})
	first := s.failWithStep(command.Options{}, 1)
	second := s.onJob(first, command.Command{Op: command.RetryFailed, FromStart: g.oneIn(2)}).Job
	s.reserve()
	s.inAttempt(second, command.Command{Op: command.Fail})
	s.onQueue(command.Command{Op: command.RetryMany, Items: tagged.Item(nil, second.String()), FromStart: true})

	s.onJob(second, approval(""))
}

// stageKeyUsedAgain repeats a signal by key after its job has ended, while an earlier job with that key is failed.
func stageKeyUsedAgain(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: 2})
	keyed := command.Options{UniqueKey: s.key}
	failed := s.failWithStep(keyed, 1)
	later := s.start(pushWith(keyed))
	s.onQueue(approval(s.key))
	s.inAttempt(later, command.Command{Op: command.Ack})

	s.onQueue(approval(s.key))
	s.onJob(failed, command.Command{Op: command.RetryFailed})
	s.onQueue(approval(s.key))
}

// stageRetryOverMaxBytes has a small failed job behind the large one. What is still failed afterwards starts again
// without its steps.
func stageRetryOverMaxBytes(op command.Op) func(*generator) {
	return func(g *generator) {
		const most = 100
		s := newStage(g, queue.Definition{MaxBytes: most})
		large := s.failWithStep(command.Options{}, most+1)
		small := s.failWithStep(command.Options{}, 1)

		both := tagged.Item(tagged.Item(nil, large.String()), small.String())
		retry := command.Command{Op: op}
		if op == command.RetryFailed {
			retry.Job = large
		}
		if op == command.RetryMany {
			retry.Items = both
		}
		s.onQueue(retry)
		s.onQueue(command.Command{Op: command.RetryMany, Items: both, FromStart: true})
		s.reserve()
	}
}

func stageStepWithoutRoomForKeys(g *generator) {
	s := newStage(g, queue.Definition{MaxIdempotencyKeys: 1})
	job := s.start(pushWith(command.Options{}))
	s.inAttempt(job, stepThatPushes(
		pushWith(command.Options{IdempotencyKey: s.key + "a"}), pushWith(command.Options{IdempotencyKey: s.key + "b"})))
}

// stageReservingBeyondBudget lets one entry ask for a job after a large one, which is then stored again and given back.
func stageReservingBeyondBudget(g *generator) {
	s := newStage(g, queue.Definition{})
	large := s.onQueue(command.Command{Op: command.Push, Payload: make([]byte, queue.EntryBudget)}).Job
	s.play(pushWith(command.Options{}))

	reserve := command.Command{Op: command.Reserve, Queue: stageQueue, Session: g.sessions[0], Count: 1}
	s.playAll(reserve, reserve)
	s.inAttempt(large, command.Command{Op: command.Touch, Delay: uint64(time.Hour.Milliseconds())})
	s.inAttempt(large, command.Command{Op: command.Release, Cause: command.Unstarted})
	s.onJob(large, command.Command{Op: command.Delete})
}

// stageLongPayload completes a job whose payload is too long to be kept, and tries to run it again.
func stageLongPayload(g *generator) {
	const long = 17 << 10
	s := newStage(g, queue.Definition{MaxCompleted: 1, MaxPayloadBytes: long})
	job := s.start(command.Command{Op: command.Push, Queue: stageQueue, Payload: make([]byte, long)})
	s.inAttempt(job, command.Command{Op: command.Ack})

	s.onJob(job, command.Command{Op: command.Rerun})
	s.onJob(job, command.Command{Op: command.Correct, Payload: make([]byte, long+1)})
	s.onJob(job, command.Command{Op: command.Correct, Payload: []byte("short")})
}

func stageStalledPusher(g *generator) {
	s := newStage(g, queue.Definition{})
	readIn := g.presentRound()
	s.beginRound("gone")
	s.pushRow("gone", readIn)
	s.pushRow("in time", readIn)

	g.now += queue.RoundsRemembered.Milliseconds()
	s.beginRound("other")
	s.pushRow("too late", readIn)
}

// stageUnlockByFence releases a lock that is named by its owner, its ticket and its fence.
func stageUnlockByFence(g *generator) {
	s := newStage(g, queue.Definition{})
	owner := []byte("me")
	s.play(command.Command{Op: command.Lock, Key: s.key, Payload: owner, Number: 1})
	s.play(command.Command{
		Op: command.Unlock, Key: s.key, Payload: owner, Number: 1, Count: g.fence, Flags: command.IfEqual,
	})
}

// stageValueExtended gives a lasting value a time to live.
func stageValueExtended(g *generator) {
	s := newStage(g, queue.Definition{})
	s.play(command.Command{Op: command.SetValue, Key: s.key, Payload: []byte("kept")})
	s.play(command.Command{Op: command.ExtendValue, Key: s.key, Delay: 1000})
}

// stageRise stores steps, failed keys and receipts at level 3, and uses them at level 4. A later job takes the failed
// job's key before the rise, after it, or never.
func stageRise(g *generator) {
	if g.level != 0 || g.fsm.Level() > 3 {
		return
	}
	g.enter(command.NoLag, 0, only(command.Command{Op: command.SetLevel, Number: 3}))

	s := newStage(g, queue.Definition{MaxCompleted: g.below(2)})
	keyed := command.Options{UniqueKey: s.key}
	failed := s.failWithStep(keyed, 1)
	waiting := s.start(pushWith(command.Options{}))
	s.inAttempt(waiting, suspension(command.WaitFor, time.Minute))

	keyUsedAt := oneOf[uint64](g, 0, 3, 4)
	useKey := func() {
		if g.fsm.Level() == keyUsedAt {
			s.inAttempt(s.start(pushWith(keyed)), command.Command{Op: command.Ack})
		}
	}
	useKey()
	readIn := g.presentRound()
	s.pushRow("kept", readIn)
	s.beginRound("gone")
	s.onQueue(command.Command{Op: command.Clear, From: g.fsm.Counter()}) // only the jobs of the rows, which are ready

	s.play(command.Command{Op: command.SetLevel, Number: 4})
	useKey()
	s.onQueue(approval(s.key))
	s.onJob(waiting, approval(""))
	s.onJob(failed, command.Command{Op: command.RetryFailed})
	s.beginRound("other")
	s.pushRow("kept", readIn)
	s.pushRow("gone", readIn)
}
