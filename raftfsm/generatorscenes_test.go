//go:build !race

package raftfsm_test

import (
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
)

// A scene is several entries in a row, which random moves would seldom make. A new rule may need one.
var scenes = []func(g *generator){
	(*generator).restoreBackup,
	(*generator).loseNode,
	(*generator).giveBack,
	(*generator).useQueueOnce,
	(*generator).overtakeRun,
	(*generator).signalByKey,
	(*generator).outliveReceipts,
}

func (g *generator) restoreBackup() {
	if g.withoutRestores {
		return
	}
	g.add(step{restores: true})
	g.term = 1
	g.enter(command.NoLag, 0, g.openAll())
}

// loseNode ends a session while it runs jobs of all kinds. Nothing follows that in its entry.
func (g *generator) loseNode() {
	g.enter(command.NoLag, 0, append(g.defineWithin(g.definitions()), g.open(nodeNames[0])))
	var commands []command.Command
	for _, name := range pushedQueues {
		for range 4 {
			commands = append(commands, command.Command{Op: command.Push, Queue: name, Options: g.options(command.Push)})
		}
		commands = append(commands, command.Command{Op: command.Reserve, Queue: name, Session: g.sessions[0], Count: 8})
	}
	g.enter(command.NoLag, 0, commands)

	if g.oneIn(4) {
		g.restoreBackup()
		return
	}
	g.enter(command.NoLag, 0, only(g.open(nodeNames[0])))
}

// giveBack gives jobs back that have used the rates of their queue and group.
func (g *generator) giveBack() {
	rates := queue.Override{Rate: new(g.rate()), GroupRate: new(g.rate())}
	g.enter(command.NoLag, 0, []command.Command{
		{Op: command.Push, Queue: "a", Options: g.options(command.Push)},
		{Op: command.SetLimits, Queue: "a", Payload: rates.Encode(), Delay: 30_000},
		{Op: command.Reserve, Queue: "a", Session: g.sessions[0], Count: 2},
	})

	held, _ := g.fsm.Reserved(nil, g.sessions[0])
	var releases []command.Command
	for _, j := range held {
		releases = append(releases, command.Command{
			Op: command.Release, Queue: j.Queue, Job: j.Job, Lease: j.Lease, Cause: command.Unstarted,
		})
	}
	g.enter(command.NoLag, 0, releases)
}

// useQueueOnce lets a push make a queue. Its job is done, and then the queue is removed or rests for days.
func (g *generator) useQueueOnce() {
	d := g.definitions()
	d.AutoCreate, d.Default.Limits.Rate = true, oneOf(g, weekly, weekly, g.rate())
	g.enter(command.NoLag, 0, append(g.defineWithin(d), g.open(nodeNames[0])))
	g.enter(command.NoLag, 0, []command.Command{
		{Op: command.Push, Queue: onceQueue, Options: g.options(command.Push)},
		{Op: command.Reserve, Queue: onceQueue, Session: g.sessions[0], Count: 1},
	})

	held, _ := g.fsm.Reserved(nil, g.sessions[0])
	for _, j := range held {
		g.enter(command.NoLag, 0, only(command.Command{Op: command.Ack, Queue: j.Queue, Job: j.Job, Lease: j.Lease}))
	}

	if g.oneIn(3) {
		g.enter(command.NoLag, 0, only(command.Command{Op: command.RemoveQueue, Queue: onceQueue}))
		return
	}
	for range 3 {
		g.now += 25 * hour
		g.enter(command.NoLag, 0, g.tick())
	}
}

// overtakeRun lets the next slot of a schedule come while a run holds the schedule's unique key.
func (g *generator) overtakeRun() {
	const id, every = "s0", 3 * time.Second
	schedule := cron.Definition{
		Every: every, Queue: command.RunQueues + id, Payload: cron.Slot,
		Overlap: oneOf(g, cron.OverlapReplace, cron.OverlapReplace, cron.OverlapQueue),
		Options: string((&command.Options{UniqueKey: "0"}).Encode()),
	}
	d := g.definitions()
	d.Schedules[id] = schedule.Encode()
	g.enter(command.NoLag, 0, append(g.defineWithin(d), g.open(nodeNames[0])))

	reserve := command.Command{Op: command.Reserve, Queue: schedule.Queue, Session: g.sessions[0], Count: 1}
	for range 2 {
		g.now += every.Milliseconds()
		g.enter(command.NoLag, 0, append(g.planSlots(), reserve))
	}
}
