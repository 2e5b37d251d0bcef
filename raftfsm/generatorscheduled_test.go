//go:build !race

package raftfsm_test

import (
	"strings"
	"time"

	tasks "pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/internal/tagged"
)

// reportTasks reports for the slot of a run that a node holds, if there is one, so that its end finds tasks.
func (g *generator) reportTasks() []command.Command {
	schedule, slot := oneOf(g, "s0", "s1", "s2", "none", tasks.Remote("shop")), g.now/1000*1000
	for _, session := range g.sessions {
		held, _ := g.fsm.Reserved(nil, session)
		for _, d := range held {
			id, isRun := strings.CutPrefix(d.Queue, command.RunQueues)
			if at, err := time.Parse(time.RFC3339, string(d.Payload)); isRun && err == nil {
				schedule, slot = id, at.UnixMilli()
			}
		}
	}

	c := command.Command{Op: command.ReportTasks, Key: schedule}
	for range 1 + g.below(30) {
		change := g.taskChange(schedule, slot)
		c.Items = tagged.Item(c.Items, change.Encode())
	}
	if g.oneIn(20) {
		c.Items = tagged.Item(c.Items, g.payload())
	}
	return only(c)
}

func (g *generator) taskChange(schedule string, slot int64) tasks.Change {
	at := g.now - int64(g.below(20)) + oneOf[int64](g, 0, 0, 0, 0, -hour, hour)
	c := tasks.Change{
		Kind: oneOf(g, tasks.Listed, tasks.Listed, tasks.Ran, tasks.Ran, tasks.Ran, tasks.Skipped),
		Task: tasks.ID(oneOf(g, schedule, schedule, schedule, "s0"), oneOf(g, "a", "a", "b")),
		Next: oneOf(g, 0, slot, g.now+3000, g.now-hour),

		Label: tasks.Label{Name: g.nameOr("prune"), Rule: oneOf(g, "", "* * * * *")},
		Run: tasks.Run{
			Slot: slot, StartedAt: at, EndedAt: at + 5, Outcome: tasks.Outcome(g.below(5)), Background: g.oneIn(4),
		},
		Text: tasks.Text{Error: g.nameOr("", "broken"), Output: g.nameOr("", "done")},
		Skip: tasks.Skip{At: at, Reason: g.nameOr("down")},
	}
	if g.oneIn(60) {
		c.Kind = tasks.Removed
	}
	return c
}
