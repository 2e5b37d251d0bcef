package scheduled

import "slices"

// A task that a list lacks may not be gone: if its command changes by itself, each list has it under a new key. To
// remove it at once would lose its failure.

// succession is what decides whether the tasks that a new list lacks stay for now.
type succession struct {
	now      int64
	busy     map[int64]bool   // the slots whose runs are at work
	fresh    map[string]bool  // the rules of listed tasks that have had no run and no skip
	lastSlot map[string]int64 // by rule: the latest slot of a run that has ended
}

func (s *State) successionOf(schedule string, list []Change) *succession {
	n := &succession{now: s.world.Now(), busy: map[int64]bool{}, fresh: map[string]bool{}, lastSlot: map[string]int64{}}
	for i := range list {
		if t := s.byID[list[i].Task]; t == nil || t.answered == 0 {
			n.fresh[list[i].Label.Rule] = true
		}
	}

	for _, t := range s.bySchedule[schedule] {
		for _, r := range t.running {
			if !r.Background && n.awaits(r) {
				n.busy[r.Slot] = true
			}
		}
		for _, r := range t.ended {
			n.lastSlot[t.label.Rule] = max(n.lastSlot[t.label.Rule], r.Slot)
		}
	}
	return n
}

// change returns what happens to a task that the list lacks. ok is false if nothing does.
func (n *succession) change(t *task) (c Change, ok bool) {
	removed := Change{Kind: Removed, Task: t.id}
	switch {
	case !n.fresh[t.label.Rule]: // no task can be its new form
		return removed, true
	case t.awaited() != 0 && n.busy[t.awaited()]: // it waits behind a slow task
		return Change{}, false
	case slices.ContainsFunc(t.running, n.awaits), n.failedLast(t):
		neverDue := Change{Kind: Listed, Task: t.id, Label: t.label}
		return neverDue, t.next != 0
	}
	return removed, true
}

func (n *succession) awaits(r Run) bool { return n.now-r.StartedAt <= longestRun.Milliseconds() }

// failedLast reports whether a task is failing, and no task with its rule has run for a later slot.
func (n *succession) failedLast(t *task) bool {
	isLatest := func(r Run) bool { return r.EndedAt >= n.lastSlot[t.label.Rule] }
	return t.failingSince != 0 && slices.ContainsFunc(t.ended, isLatest)
}
