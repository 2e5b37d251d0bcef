//go:build !race

package raftfsm_test

import (
	"bytes"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// gatherCrowd begins a run with its crowd. The limits are where work is put off, or something is refused or forgotten.
func (g *generator) gatherCrowd() {
	switch g.crowd {
	case manyJobs:
		g.gatherJobs()
	case largeJobs:
		g.gatherLargeJobs()
	case manySteps:
		g.gatherSteps()
	case manyLocks:
		g.gatherLocks()
	case manyNodes:
		g.gatherNodes()
	case manyQueues:
		g.gatherQueues()
	case manyLeftovers:
		leaveJobsOver(g)
		leaveValuesOver(g)
		leaveReceiptsOver(g)
	}
}

// gatherJobs pushes more jobs than one command moves, in many groups. One session reserves those that it can.
func (g *generator) gatherJobs() {
	const each = command.MaxRecords * 6 / 10
	var commands []command.Command
	for _, name := range []string{"a", "b"} {
		c := command.Command{Op: command.PushMany, Queue: name, Delay: g.below(2), Options: g.options(command.PushMany)}
		for i := range each {
			c.Items = tagged.Item(c.Items, "j")
			c.Each = tagged.Item(c.Each, command.Own{Group: fmt.Sprint(i)}.Encode())
		}
		reserve := command.Command{Op: command.Reserve, Queue: name, Session: g.sessions[0], Count: each}
		commands = append(commands, c, reserve)
	}
	g.enter(command.NoLag, 0, commands)
}

// gatherLargeJobs pushes more bytes than one entry moves.
func (g *generator) gatherLargeJobs() {
	payload := bytes.Repeat([]byte("x"), queue.EntryBudget/2)
	var commands []command.Command
	for range 3 {
		commands = append(commands, command.Command{
			Op: command.Push, Queue: "a", Payload: payload, Delay: g.below(2), Options: g.options(command.PushMany),
		})
	}
	g.enter(command.NoLag, 0, commands)
}

// gatherLocks makes more locks and values than one command deletes.
func (g *generator) gatherLocks() {
	lasts := g.delay()
	var commands []command.Command
	for i := range 600 {
		key := fmt.Sprint("k", i)
		commands = append(commands,
			command.Command{Op: command.Lock, Key: key, Flags: command.Tied},
			command.Command{Op: command.SetValue, Key: key, Delay: lasts})
	}
	g.enter(command.NoLag, 0, commands)
	g.enter(command.NoLag, 0, only(g.open(nodeNames[0])))
}

// gatherNodes lets more nodes come and go than are remembered.
func (g *generator) gatherNodes() {
	var opens, ends []command.Command
	for i := range 1010 {
		opens = append(opens, g.open(fmt.Sprint("worker", i)))
	}
	g.enter(command.NoLag, 0, opens)

	for _, a := range g.log[len(g.log)-1].answers() {
		if a.Op == command.OpenSession {
			ends = append(ends, command.Command{Op: command.EndSession, Session: a.result.Session})
		}
	}
	g.enter(command.NoLag, 0, append(ends, g.openAll()...))
}

// gatherQueues asks for more queues than there may be. A level without that limit would be slow with them.
func (g *generator) gatherQueues() {
	if !g.fsm.Features().Follows(command.QueuesBounded) {
		return
	}
	d := g.definitions()
	for i := range queue.MaxQueues {
		d.Queues[fmt.Sprint(i)] = queue.Definition{}
	}
	g.enter(command.NoLag, 0, g.defineWithin(d))
}

// leaveJobsOver has one job more than a command moves: when their session ends, when they are retried after they have
// expired, and when they are cleared.
func leaveJobsOver(g *generator) {
	s := newStage(g, queue.Definition{})
	push := pushWith(command.Options{Expires: time.Second})
	many := command.Command{Op: command.PushMany, Queue: stageQueue, Options: push.Options}
	many.Items = bytes.Repeat(tagged.Item(nil, "j"), command.MaxRecords)
	session := g.sessions[1]
	reserve := command.Command{Op: command.Reserve, Queue: stageQueue, Session: session, Count: command.MaxRecords}
	s.playAll(push, many, reserve, reserve)
	s.play(command.Command{Op: command.EndSession, Session: session})

	g.now += time.Second.Milliseconds()
	g.tickWhileDue()
	for range 2 {
		s.onQueue(command.Command{Op: command.RetryAll})
	}
	s.onQueue(command.Command{Op: command.Clear})
	s.play(g.open(nodeNames[1]))
}

func leaveValuesOver(g *generator) {
	s := newStage(g, queue.Definition{})
	var values []command.Command
	for i := range 600 {
		values = append(values, command.Command{Op: command.SetValue, Key: fmt.Sprint("k", i)})
	}
	s.playAll(values...)
	s.play(command.Command{Op: command.ClearValues})
}

// leaveReceiptsOver removes an outbox. Its rows share a unique key, so that there are few jobs. The second command
// comes when the round of the first is no longer remembered.
func leaveReceiptsOver(g *generator) {
	s := newStage(g, queue.Definition{})
	if !g.knows(command.SweepOutbox) {
		return
	}

	var rows []command.Command
	for i := range command.MaxRecords + 1 {
		row := pushWith(command.Options{UniqueKey: s.key})
		row.Outbox, row.Key = "o", fmt.Sprint(i)
		rows = append(rows, row)
	}
	s.playAll(rows...)
	for range 2 {
		s.play(command.Command{Op: command.RemoveOutbox, Outbox: "o"})
		g.now += queue.RoundsRemembered.Milliseconds()
	}
}
