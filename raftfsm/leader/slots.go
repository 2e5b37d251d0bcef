package leader

import (
	"time"

	"pogod/cron"
	"pogod/raftfsm/proposer"
)

// noSpacePause is the pause between two checks of due schedules while the disk has no space for
// their jobs.
const noSpacePause = time.Second

// slotPlan holds the commands for the schedules that were due at a time.
type slotPlan struct {
	steps []cron.Step
	at    int64 // cluster time
}

// planSlots returns the commands to propose for due schedules, and when to check again. It
// evaluates time zone rules without the lock, so that pushes continue meanwhile. Only run calls it.
func (l *Leader) planSlots() (plan slotPlan, wait time.Duration) {
	next := l.cfg.State.NextSlot()
	if next == cron.Never {
		return plan, time.Hour
	}

	l.mu.Lock()
	free, now := l.leading && !l.solo, int64(0)
	if free {
		now = l.time()
	}
	l.mu.Unlock()
	if !free {
		return plan, time.Hour
	}
	if left := next - now; left > 0 {
		return plan, time.Duration(min(left, time.Hour.Milliseconds())) * time.Millisecond
	}

	full := ""
	if l.cfg.CheckSpace != nil {
		if err := l.cfg.CheckSpace(); err != nil {
			full = err.Error()
		}
	}
	due := l.cfg.State.DueSlots(now, cron.MaxDue)
	l.setAside(l.planner.Uncomputable(due))
	steps := l.planner.Plan(due, now, full)
	if len(steps) == 0 {
		return plan, noSpacePause
	}
	return slotPlan{steps, now}, time.Hour // the entry's outcome wakes run
}

// setAside takes schedules that this node cannot compute out of the way of the others. The node reports them.
func (l *Leader) setAside(found cron.Findings) {
	if len(found) > 0 && l.cfg.State.Schedules(func(s *cron.State, _ int64) { s.Note(found) }) == nil {
		l.signal() // another schedule is next now
	}
}

// stillValid returns the steps of a plan, or none if cluster time was set back behind it meanwhile. They would move
// their schedules to slots after the former time. mu is held.
func (l *Leader) stillValid(plan slotPlan) []cron.Step {
	if len(plan.steps) > 0 && l.time() < plan.at {
		l.signal() // plan again
		return nil
	}
	return plan.steps
}

// appendSlots appends commands for schedules. It returns the queue of each job that they push, so that a free process
// gets the job in the same entry.
func appendSlots(commands []byte, steps []cron.Step) (all []byte, pushes []proposer.QueueCount, added int) {
	for i := range steps {
		enc, err := steps[i].Command.Append(commands)
		if err != nil {
			break // cannot happen: the commands are small
		}
		commands = enc
		added++

		if queue := steps[i].Queue; queue != "" {
			pushes = append(pushes, proposer.QueueCount{Queue: queue, Count: 1})
		}
	}
	return commands, pushes, added
}
