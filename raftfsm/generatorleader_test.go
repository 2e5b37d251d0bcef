//go:build !race

package raftfsm_test

import (
	"pogod/cron"
	"pogod/internal/command"
)

// The moves that concern sessions, levels, time and schedules.

var nodeNames = [generatedNodes]string{"n0", "n1", "n2"}

func (g *generator) open(node string) command.Command {
	g.opening++
	return command.Command{Op: command.OpenSession, Node: node, Number: g.opening}
}

func (g *generator) openAll() (commands []command.Command) {
	for _, node := range nodeNames {
		commands = append(commands, g.open(node))
	}
	return commands
}

func (g *generator) openSession() []command.Command {
	c := g.open(oneOf(g, nodeNames[:]...))
	if g.oneIn(8) { // it comes late, or again
		c.Number = g.below(c.Number)
	}
	return only(c)
}

// endSession mostly lets the node come back at once, because the batches of an ended session do nothing.
func (g *generator) endSession() []command.Command {
	node := g.random.IntN(generatedNodes)
	commands := only(command.Command{Op: command.EndSession, Session: g.sessions[node]})
	if !g.oneIn(3) {
		commands = append(commands, g.open(nodeNames[node]))
	}
	return commands
}

func (g *generator) setTime() []command.Command {
	by := oneOf(g, 3000, 100_000, 25*hour) * oneOf[int64](g, -1, 1)
	return only(command.Command{Op: command.SetTime, Time: g.now + by})
}

// raiseLevel may skip a level. If the plan has one level, it only repeats that.
func (g *generator) raiseLevel() []command.Command {
	level := g.level
	if level == 0 {
		level = min(g.fsm.Level()+oneOf[uint64](g, 1, 1, 1, 2), g.highest)
	}
	return only(command.Command{Op: command.SetLevel, Number: level})
}

func (g *generator) tick() []command.Command {
	return only(command.Command{Op: command.Tick, Time: oneOf(g, 0, g.now)})
}

func (g *generator) planSlots() (commands []command.Command) {
	var planner cron.Planner
	full := oneOf(g, "", "", "", "", "the disk is full")
	for _, s := range planner.Plan(g.fsm.DueSlots(g.now, cron.MaxDue), g.now, full) {
		commands = append(commands, s.Command)
	}
	return commands
}

func (g *generator) changeSchedule() []command.Command {
	all := g.fsm.DueSlots(cron.Never, cron.MaxDue)
	if len(all) == 0 {
		return only(command.Command{Op: command.ResumeSchedule, Number: g.below(9)})
	}

	schedule := oneOf(g, all...)
	c := command.Command{Number: schedule.Number}
	c.Op = oneOf(g, command.PauseSchedule, command.ResumeSchedule, command.ResumeSchedule, command.RunSchedule)
	if c.Op == command.RunSchedule {
		c.Queue, c.From = schedule.Definition.Queue, oneOf(g, 0, uint64(g.now))
	}
	return only(c)
}

// fillSlot asks for the job of a slot that may have been missed.
func (g *generator) fillSlot() []command.Command {
	all := g.fsm.DueSlots(cron.Never, cron.MaxDue)
	if len(all) == 0 {
		return g.changeSchedule()
	}

	schedule := oneOf(g, all...)
	slot := uint64(g.now)
	_ = g.fsm.Schedules(func(s *cron.State, _ int64) {
		for _, st := range s.All() {
			if st.ID == schedule.ID && !st.Unfilled.IsZero() {
				slot = uint64(st.Unfilled.UnixMilli())
			}
		}
	})
	return only(command.Command{
		Op: command.RunSchedule, Number: schedule.Number, Queue: schedule.Definition.Queue,
		From: slot, To: slot + oneOf[uint64](g, 1000, 60_000, 1<<40),
	})
}
