//go:build !race

package raftfsm_test

import (
	"slices"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
)

// The moves, the staging and the meetings of remote workers. Their jobs are settled by the moves for all jobs.

const aYear = 365 * 86_400_000

func (g *generator) workRemotely() []command.Command {
	if !g.knows(command.Accept) {
		return nil
	}

	offers := slices.DeleteFunc(g.held(), func(d queue.Delivery) bool { return !queue.IsOffer(d.Worker) })
	remote := g.fsm.Remote()
	switch {
	case len(offers) > 0 && !g.oneIn(4):
		d := oneOf(g, offers...)
		g.accepted = command.Command{
			Op: command.Accept, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Worker: "pod", Delay: g.delay(),
		}
		if g.fsm.Features().RenewsLeases() && g.oneIn(3) {
			g.accepted.Renews, g.accepted.Delay = true, aYear
		}
		return only(g.accepted)
	case len(remote) > 0 && g.fsm.Features().Follows(command.OffersStartNothing) && g.oneIn(3):
		d := oneOf(g, remote...)
		ack := command.Command{
			Op: command.Ack, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Worker: "pod", Delay: g.delay(),
			Key: queue.JoinNames([]string{g.reserve()[0].Queue, d.Queue}),
		}
		if g.fsm.Features().RenewsLeases() && g.oneIn(3) {
			ack.Renews, ack.Delay = true, aYear
		}
		return only(ack)
	case g.knows(command.AcceptAhead) && g.oneIn(5):
		return only(command.Command{
			Op: command.AcceptAhead, Key: queue.JoinNames([]string{g.reserve()[0].Queue, g.reserve()[0].Queue}),
			Count: g.below(5), Worker: "pod", Delay: oneOf(g, g.delay(), aYear), Renews: g.oneIn(2),
		})
	case len(remote) > 0 && g.oneIn(2):
		lock := g.keyed(oneOf(g, command.Lock, command.Lock, command.ExtendLock))
		lock.Lease, lock.Flags = oneOf(g, remote...).Lease, 0
		return only(oneOf(g, lock, lock, g.accepted, command.Command{Op: command.Tick, Delay: g.delay()}))
	}

	reserve := g.reserve()
	reserve[0].Worker = queue.OfferWorker([]string{reserve[0].Queue})
	return reserve
}

// stageRemoteWorker lets a job with locks outlive its node and an outage. Then its worker vanishes.
func stageRemoteWorker(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.play(pushWith(command.Options{})).Job
	s.play(pushWith(command.Options{}))
	s.onQueue(command.Command{Op: command.Reserve, Session: g.sessions[0], Worker: "offer/" + stageQueue, Count: 2})

	g.accepted = command.Command{
		Op: command.Accept, Queue: stageQueue, Job: job, Lease: g.fsm.Counter() - 1, Worker: "pod", Delay: 1000,
	}
	lease := s.play(g.accepted).NewLease()
	s.play(command.Command{Op: command.Lock, Key: s.key, Lease: lease})
	s.play(command.Command{Op: command.Lock, Key: s.key + " outlasts", Lease: lease})
	s.play(command.Command{Op: command.ExtendLock, Key: s.key + " outlasts", Lease: lease, Delay: 600_000})
	s.play(g.open(nodeNames[0]))

	g.now += time.Minute.Milliseconds()
	s.play(command.Command{Op: command.Tick, Delay: 30_000})
	s.play(g.accepted)
	s.tickAfter(time.Minute)
	s.onQueue(command.Command{Op: command.Clear, From: job.Seq})
}

// stageScriptsOutliveNode restarts a node under two scripts. One acks its job afterwards, and the other vanishes.
func stageScriptsOutliveNode(g *generator) {
	s := newStage(g, queue.Definition{})
	s.play(pushWith(command.Options{}))
	job := s.play(pushWith(command.Options{})).Job
	s.onQueue(command.Command{Op: command.Reserve, Session: g.sessions[0], Worker: "reserve/" + stageQueue, Count: 2})
	lease := g.fsm.Counter()

	s.play(g.open(nodeNames[0]))
	s.onJob(job, command.Command{Op: command.Ack, Lease: lease})
	s.tickAfter(time.Hour)
	s.onQueue(command.Command{Op: command.Clear})
}

// stageManyErrors overflows the history of a job, and then its trail.
func stageManyErrors(g *generator) {
	s := newStage(g, queue.Definition{})
	job := s.play(pushWith(command.Options{})).Job
	for range 3 {
		for _, op := range append(slices.Repeat([]command.Op{command.Release}, 11), command.Fail) {
			s.onQueue(command.Command{Op: command.Reserve, Session: g.sessions[0], Count: 1})
			s.onJob(job, command.Command{Op: op, Lease: g.fsm.Counter(), Reason: "Exception: no in /app/Job.php:7"})
		}
		job = s.onJob(job, command.Command{Op: command.RetryFailed}).Job
	}
	s.onQueue(command.Command{Op: command.Clear})
}

// offer returns the Accept for an offer of the next job.
func (s stage) offer() command.Command {
	s.onQueue(command.Command{Op: command.Reserve, Session: s.g.sessions[0], Worker: "offer/" + stageQueue, Count: 1})

	accept := command.Command{Op: command.Accept, Queue: stageQueue, Worker: "pod", Delay: 1000}
	for _, d := range s.g.held() {
		if d.Queue == stageQueue && d.Lease > accept.Lease {
			accept.Job, accept.Lease = d.Job, d.Lease
		}
	}
	return accept
}

// stageLateWorkers accepts two offers at once under a rate. The first one's ack comes when its job is offered again.
func stageLateWorkers(g *generator) {
	rate := queue.Rate{Count: 1, Per: time.Second}
	s := newStage(g, queue.Definition{MaxCompleted: g.below(2), Limits: queue.Limits{Rate: rate, GroupRate: rate}})
	var accepts []command.Command
	for _, group := range []string{"a", "b"} {
		s.play(pushWith(command.Options{Group: group}))
		accepts = append(accepts, s.offer())
		s.tickAfter(2 * time.Second)
	}
	lease := s.play(accepts[0]).NewLease()
	s.play(accepts[1])
	s.onJob(accepts[1].Job, command.Command{Op: command.Delete})

	s.tickAfter(20 * time.Second)
	s.offer()
	s.onJob(accepts[0].Job, command.Command{Op: command.Ack, Lease: lease})
}

// stageBusyWorker lets an ack accept a job. Its answer is lost, and then the worker stops.
func stageBusyWorker(g *generator) {
	s := newStage(g, queue.Definition{})
	for _, group := range []string{"a", "b", "a"} {
		s.play(pushWith(command.Options{Group: group}))
	}
	accept := s.offer()
	lease := s.play(accept).NewLease()

	next := s.onJob(accept.Job, command.Command{
		Op: command.Ack, Lease: lease, Worker: "pod", Delay: 60_000, Key: queue.JoinNames([]string{stageQueue}),
	})
	s.onJob(next.Job, command.Command{Op: command.Accept, Lease: lease, Worker: "pod"})
	s.onJob(next.Job, command.Command{Op: command.Release, Lease: next.NewLease(), Cause: command.Unstarted})
	s.onQueue(command.Command{Op: command.Clear})
}

// stageTray accepts three jobs ahead. One is done, one goes back, and the supervisor vanishes with the third.
func stageTray(g *generator) {
	s := newStage(g, queue.Definition{})
	var jobs []command.JobID
	for range 3 {
		jobs = append(jobs, s.play(pushWith(command.Options{})).Job)
	}
	ahead := command.Command{Op: command.AcceptAhead, Key: stageQueue, Count: 4, Worker: "pod", Delay: 1000}
	first := s.play(ahead).NewLease()

	s.onJob(jobs[0], command.Command{Op: command.Ack, Lease: first})
	s.onJob(jobs[2], command.Command{Op: command.Release, Lease: first + 2, Cause: command.Unstarted})
	s.tickAfter(time.Minute)
	s.onQueue(command.Command{Op: command.Clear})
}

// stageCrashUnderSupervisor lets a job of Laravel kill its remote worker for the last time, without failed_to.
func stageCrashUnderSupervisor(g *generator) {
	s := newStage(g, queue.Definition{MaxCrashes: 1})
	push := pushWith(command.Options{})
	push.Payload = []byte(laravelPayload)
	s.play(push)

	accept := s.offer()
	accept.Worker = "pod/work-1"
	lease := s.play(accept).NewLease()
	s.onJob(accept.Job, command.Command{Op: command.Release, Lease: lease, Cause: command.Crashed})
	s.onQueue(command.Command{Op: command.Clear})
}

// stageRemoteJobReplaced cancels a schedule's job, which still runs for two more slots.
func stageRemoteJobReplaced(g *generator) {
	s := newStage(g, queue.Definition{})
	unique := command.Options{UniqueKey: s.key}
	defer s.schedule(cron.Definition{Overlap: cron.OverlapReplace, Options: string(unique.Encode())})()
	s.fire()
	accept := s.offer()
	s.play(accept)

	s.onJob(accept.Job, command.Command{Op: command.Delete})
	s.onJob(s.play(pushWith(unique)).Job, command.Command{Op: command.Delete})
	s.fire()
	s.fire()
	s.inAttempt(accept.Job, command.Command{Op: command.Ack})
}

func stageSignalAfterExpiredWait(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: 1})
	job := s.start(pushWith(command.Options{Expires: time.Minute}))
	s.inAttempt(job, suspension(command.WaitFor, time.Hour))
	s.tickAfter(time.Minute)

	job = s.onJob(job, command.Command{Op: command.RetryFailed}).Job
	s.play(s.offer())
	s.onJob(job, approval(""))
	s.inAttempt(job, command.Command{Op: command.Ack})
}

func acceptExceedsRate(m *moment) bool {
	j := m.namedJob()
	isOpen := j != nil && queue.IsOffer(j.Worker) && j.Lease == m.Lease && !j.Stopping
	return m.Op == command.Accept && isOpen && j.limits.Rate.Count > 0 && m.result.Code == command.Failure
}

func lateAckEndsOffer(m *moment) bool {
	j := m.namedJob()
	return m.Op == command.Ack && m.result.Code == command.Accepted && j != nil && queue.IsOffer(j.Worker)
}

func ackPromotesReplacement(m *moment) bool {
	return m.Op == command.Ack && m.before.hasJob(func(j *seenJob) bool {
		after := m.after.jobs[j.ID]
		return j.State == queue.IsDelayed && after != nil && after.State == queue.IsReady
	})
}

func sessionEndsUnderRemoteWorkers(m *moment) bool {
	wentBack := m.before.hasJob(func(j *seenJob) bool {
		after := m.after.jobs[j.ID]
		return queue.IsOffer(j.Worker) && after != nil && after.Attempts < j.Attempts
	})
	return m.Op == command.OpenSession && wentBack && m.after.hasJob((*seenJob).IsRemote)
}

func tickSparesLease(m *moment) bool {
	return m.Op == command.Tick && m.after.hasJob(func(j *seenJob) bool {
		return j.IsRemote() && j.Deadline > m.before.jobs[j.ID].Deadline
	})
}
