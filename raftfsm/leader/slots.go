package leader

import (
	"time"

	"pogod/cron"
	"pogod/raftfsm"
)

// noSpacePause is the pause between two checks of due schedules while the disk has no space for
// their jobs.
const noSpacePause = time.Second

// planSlots returns the commands to propose for due schedules, and when to check again. It
// evaluates time zone rules without the lock, so that pushes continue meanwhile. Only run calls it.
func (l *Leader) planSlots() (steps []cron.Step, wait time.Duration) {
	next := l.cfg.State.NextSlot()
	if next == cron.Never {
		return nil, time.Hour
	}

	l.mu.Lock()
	free, now := l.leading && !l.solo, int64(0)
	if free {
		now = l.time()
	}
	l.mu.Unlock()
	if !free {
		return nil, time.Hour
	}
	if left := next - now; left > 0 {
		return nil, time.Duration(min(left, time.Hour.Milliseconds())) * time.Millisecond
	}

	full := ""
	if l.cfg.CheckSpace != nil {
		if err := l.cfg.CheckSpace(); err != nil {
			full = err.Error()
		}
	}
	steps = l.planner.Plan(l.cfg.State.DueSlots(now, cron.MaxDue), now, full)
	if len(steps) == 0 {
		return nil, noSpacePause
	}
	return steps, time.Hour // the entry's outcome wakes run
}

// appendSlots appends commands for schedules. It returns the queue of each job that they push, so that a free process
// gets the job in the same entry.
func appendSlots(commands []byte, steps []cron.Step) (all []byte, pushes []raftfsm.QueueCount, added int) {
	for i := range steps {
		enc, err := steps[i].Command.Append(commands)
		if err != nil {
			break // cannot happen: the commands are small
		}
		commands = enc
		added++

		if queue := steps[i].Queue; queue != "" {
			pushes = append(pushes, raftfsm.QueueCount{Queue: queue, Count: 1})
		}
	}
	return commands, pushes, added
}
