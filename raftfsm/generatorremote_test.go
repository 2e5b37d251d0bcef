//go:build !race

package raftfsm_test

import (
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// The moves, the staging and the meetings of remote workers. Their jobs are settled by the moves for all jobs.

func (g *generator) workRemotely() []command.Command {
	if !g.fsm.Features().HasRemoteWorkers() {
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
		return only(g.accepted)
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
