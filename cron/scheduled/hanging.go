package scheduled

import (
	"slices"
	"time"
)

// No task says how long it may take. So whether it hangs is judged by its other runs, and is not stored.
const (
	pile     = 3         // so many runs at once hang after Grace, because each keeps a process
	longRun  = time.Hour // fewer hang after this time
	slowdown = 2         // and none before it has taken this many times as long as any kept run that has succeeded
)

// hangingSince returns the start of the oldest run of a task if that hangs, or 0.
func (v *sight) hangingSince(t *task) int64 {
	runs := t.unended()
	if len(runs) == 0 {
		return 0
	}
	oldest := runs[0]
	usual, hasSucceeded := t.longestSuccess()

	limit := longRun
	switch {
	case len(runs) >= pile:
		limit = Grace
	case isRemote(t.schedule): // the report of an end may be lost
		return 0
	case !hasSucceeded && (oldest.Background || !t.wasDueDuring(oldest, v.now)): // it may be meant to take long
		return 0
	}

	if !v.hasPassed(oldest.StartedAt + max(limit.Milliseconds(), slowdown*usual)) {
		return 0
	}
	return oldest.StartedAt
}

// unended returns the runs that go on. A remote one may have been killed, and counts only until a later one has ended.
func (t *task) unended() []Run {
	if !isRemote(t.schedule) || len(t.ended) == 0 {
		return t.running
	}
	last := t.ended[len(t.ended)-1]
	return slices.DeleteFunc(slices.Clone(t.running), func(r Run) bool { return r.StartedAt < last.StartedAt })
}

func (t *task) longestSuccess() (milliseconds int64, ok bool) {
	for _, r := range t.ended {
		if r.Outcome == OK {
			milliseconds = max(milliseconds, r.EndedAt-r.StartedAt)
			ok = true
		}
	}
	return milliseconds, ok
}

// wasDueDuring also holds for a task that is never due again, as one that is now listed under another key.
func (t *task) wasDueDuring(r Run, now int64) bool {
	due := t.awaited()
	return t.next == 0 || t.answered > r.StartedAt || due != 0 && due < now
}
