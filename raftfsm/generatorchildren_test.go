//go:build !race

package raftfsm_test

import (
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// The move, the stagings and the meetings of children.

// fanOut lets any running job push children, and mostly wait for them.
func (g *generator) fanOut() []command.Command {
	held := g.held()
	if len(held) == 0 {
		return nil
	}

	var pushes []command.Command
	for range g.below(4) {
		plain := command.Command{Op: command.Push, Queue: "a"}
		pushes = append(pushes, oneOf(g, plain, plain, g.push()[0], g.push()[0], g.push()[0], g.oddPush()[0]))
	}
	wait := g.suspend()
	wait.Op = command.AwaitChildren
	push := pushChildren(pushes...)
	push.Step = wait.Step

	d := oneOf(g, held...)
	commands := []command.Command{push, oneOf(g, wait, wait, wait, push, g.settlement())}
	for i := range commands {
		commands[i].Queue, commands[i].Job, commands[i].Lease = d.Queue, d.Job, d.Lease
	}
	return commands
}

func pushChildren(pushes ...command.Command) command.Command {
	c := command.Command{Op: command.PushChildren, Step: "s", Pushes: stepThatPushes(pushes...).Pushes}
	for i := range pushes {
		c.Items = tagged.Item(c.Items, fmt.Sprint(i))
	}
	return c
}

const childrenTimeout = 10 * time.Second

func (s stage) fanOut(parent command.JobID, children int, o command.Options) {
	child := pushWith(o)
	child.Payload = []byte(`{"pogodChild":"notify"}`)
	s.inAttempt(parent, pushChildren(slices.Repeat(only(child), children)...))
	s.inAttempt(parent, suspension(command.AwaitChildren, childrenTimeout))
}

// next reserves a job, and returns it.
func (s stage) next() command.JobID {
	before := s.g.fsm.Counter()
	s.reserve()
	for _, d := range s.g.held() {
		if d.Lease > before {
			return d.Job
		}
	}
	return command.JobID{}
}

// stageParentRetried has three children: one is done, one fails, and one is retried by hand and then timed out.
func stageParentRetried(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: g.below(2), FailedTo: oneOf(g, "", "a")})
	parent := s.start(pushWith(command.Options{}))
	s.fanOut(parent, 3, command.Options{Group: g.group()})
	s.inAttempt(s.next(), command.Command{Op: command.Ack, Result: []byte("1")})
	for range 2 {
		s.onQueue(command.Command{Op: command.RetryAll})
		s.inAttempt(s.next(), command.Command{Op: command.Fail, Reason: "boom"})
	}
	s.tickAfter(childrenTimeout)
	g.tickWhileDue()

	s.inAttempt(s.next(), command.Command{Op: command.Fail})
	s.onJob(parent, command.Command{Op: oneOf(g, command.RetryFailed, command.Correct)})
	s.fanOut(s.next(), 3, command.Options{})
	g.tickWhileDue()
	for range 3 {
		s.inAttempt(s.next(), command.Command{Op: command.Ack})
	}
}

// stageGrandparentDeleted leaves the chores to a restored state.
func stageGrandparentDeleted(g *generator) {
	s := newStage(g, queue.Definition{})
	top := s.start(pushWith(command.Options{}))
	s.fanOut(top, 1, command.Options{})
	s.fanOut(s.next(), 2, command.Options{AtMostOnce: g.oneIn(2)})
	s.reserve()

	s.onJob(top, command.Command{Op: command.Delete})
	s.reserve()
	g.restoreBackup()
	g.tickWhileDue()
}

// stageGrandparentTimedOut lets a parent's time end while its child waits for children of its own.
func stageGrandparentTimedOut(g *generator) {
	s := newStage(g, queue.Definition{})
	s.fanOut(s.start(pushWith(command.Options{})), 1, command.Options{})
	s.tickAfter(childrenTimeout / 2)
	s.fanOut(s.next(), 1, command.Options{})

	s.tickAfter(childrenTimeout / 2)
	g.tickWhileDue()
}

// stageFailedFamilyEnded has three failed children under a cap of one. One is retried by hand before its parent's end.
func stageFailedFamilyEnded(end command.Command) func(*generator) {
	return func(g *generator) {
		s := newStage(g, queue.Definition{MaxFailed: 1})
		parent := s.start(pushWith(command.Options{}))
		s.fanOut(parent, 3, command.Options{})
		var child command.JobID
		for range 3 {
			child = s.next()
			s.inAttempt(child, command.Command{Op: command.KeepStep, Step: "s: try 1 of job 1-2 failed"})
			s.inAttempt(child, command.Command{Op: command.Fail})
		}
		g.tickWhileDue()

		s.inAttempt(s.next(), command.Command{Op: command.Fail})
		s.onJob(child, command.Command{Op: command.RetryFailed})
		s.onJob(parent, end)
		g.tickWhileDue()
	}
}

// stageHalfDoneChildTimedOut has two children with a step: one sleeps, and one fails by itself after the time-out.
func stageHalfDoneChildTimedOut(g *generator) {
	s := newStage(g, queue.Definition{FailedTo: oneOf(g, "a", "")})
	s.fanOut(s.start(pushWith(command.Options{})), 2, command.Options{})
	s.inAttempt(s.next(), suspension(command.Sleep, time.Hour))
	running := s.next()
	s.inAttempt(running, command.Command{Op: command.KeepStep, Step: "s"})

	s.tickAfter(childrenTimeout)
	g.tickWhileDue()
	s.inAttempt(running, command.Command{Op: command.Fail, Reason: "boom"})
}

// stageResultsBesideOldJobs fills a cap with rare names, and then completes jobs with handles.
func stageResultsBesideOldJobs(g *generator) {
	s := newStage(g, queue.Definition{MaxCompleted: 4, MaxCompletedBytes: 1 << 20})
	for _, name := range []string{"a", "b", "c", "export", "export"} {
		o := command.Options{Name: name}
		if name == "export" {
			o.Tags = []string{queue.HandlePrefix + name}
		}
		s.inAttempt(s.start(pushWith(o)), command.Command{Op: command.Ack})
	}
}

// stageWakingBeyondBudget ends the last child in an entry that has spent its budget.
func stageWakingBeyondBudget(g *generator) {
	s := newStage(g, queue.Definition{})
	s.fanOut(s.start(pushWith(command.Options{})), 1, command.Options{})
	s.onQueue(command.Command{Op: command.Push, Payload: make([]byte, queue.EntryBudget)})
	s.onQueue(command.Command{Op: command.Clear, From: g.fsm.Counter()}) // only the ready jobs
	g.tickWhileDue()
}

// stageRunWithChildren removes a schedule, and so its queue, while a run waits for children.
func stageRunWithChildren(g *generator) {
	const runs = command.RunQueues + stagedSchedule
	s := newStage(g, queue.Definition{})
	remove := s.schedule(cron.Definition{Queue: runs})
	s.fire()
	s.play(command.Command{Op: command.Reserve, Queue: runs, Session: g.sessions[0], Count: 1})

	push := pushChildren(pushWith(command.Options{}))
	other := push
	other.Step = "t"
	for _, d := range slices.DeleteFunc(g.held(), func(d queue.Delivery) bool { return d.Queue != runs }) {
		for _, c := range []command.Command{push, other, suspension(command.AwaitChildren, math.MaxInt64)} {
			c.Queue, c.Job, c.Lease = d.Queue, d.Job, d.Lease
			s.play(c)
		}
	}

	remove()
	s.inAttempt(s.next(), command.Command{Op: command.Ack})
	g.tickWhileDue()
}

func (j *seenJob) awaitsChildren() bool { return j.Awaits.Kind == queue.ChildrenStep }

// wakesParent is for a command after which a parent is ready that had so many open children.
func wakesParent(op command.Op, open uint64) func(*moment) bool {
	return func(m *moment) bool {
		return m.Op == op && m.before.hasJob(func(j *seenJob) bool {
			after := m.after.jobs[j.ID]
			return j.awaitsChildren() && j.Children.Open() == open && after != nil && after.State == queue.IsReady
		})
	}
}

func tickCancelsParent(m *moment) bool {
	return m.Op == command.Tick && m.before.hasJob(func(j *seenJob) bool {
		return j.IsChild() && j.awaitsChildren() && m.after.jobs[j.ID] == nil
	})
}

func tickRetriesChild(m *moment) bool {
	return m.Op == command.Tick && m.after.hasJob(func(j *seenJob) bool {
		return j.IsChild() && m.before.jobs[j.ID] == nil
	})
}

func reservationWithholds(m *moment) bool {
	return m.Op == command.Reserve && m.before.hasJob(func(j *seenJob) bool {
		after := m.after.jobs[j.ID]
		return j.IsChild() && j.State == queue.IsReady && after != nil && after.State == queue.IsDelayed
	})
}

func definitionsRemoveParent(m *moment) bool {
	return m.Op == command.Define && m.before.hasJob(func(j *seenJob) bool {
		after := m.after.jobs[j.ID]
		return j.Parent != nil && after != nil && after.Parent == nil
	})
}
