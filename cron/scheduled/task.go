package scheduled

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// task is one scheduled task. All of it is stored.
type task struct {
	id       string
	schedule string // its id
	label    Label

	next     int64 // when it is due, as the application has last said; 0: never
	answered int64 // up to here, its due times have had a run, a skip or an excuse
	passed   int64 // the first due time that the application has gone past without a run or a skip; 0: none

	running   []Run // the oldest first
	ended     []Run // in the order in which their ends became known
	forgotten int64 // the latest end of a run that is no longer kept
	skip      Skip  // the last

	runs, failed uint64 // that have ended
	failingSince int64  // the end of the first run that failed since the last successful one; 0: none did
	problem      string // the first line of the last error since then
}

// skew is how far the clock of an application may be ahead of cluster time.
const skew = time.Minute

// isAhead reports whether a time is from a wrong clock, or from before cluster time was set back.
func isAhead(at, now int64) bool { return at > now+skew.Milliseconds() }

// isBefore reports whether a time is not after a mark. A mark that is ahead counts for nothing, or it would keep out
// all reports until that time.
func isBefore(at, mark, now int64) bool { return at <= mark && !isAhead(mark, now) }

// awaited returns the due time for which a run or a skip is expected next, or 0.
func (t *task) awaited() int64 {
	if t.next > t.answered {
		return t.next
	}
	return 0
}

// expect takes the next due time from a list. A list does not answer for the time before it.
func (t *task) expect(next, now int64) {
	if due := t.awaited(); due <= now && next > due {
		t.passed = cmp.Or(t.passed, due)
	}
	t.next = next
}

// answer notes a run or a skip at a time, unless a later one is known.
func (t *task) answer(at, next, now int64) {
	if !isBefore(at, t.answered, now) {
		t.next, t.answered = next, at
		t.passed = 0
	}
}

// excuse drops the due times from one time to another that have had no answer. It reports whether there were any.
func (t *task) excuse(from, to int64) (changed bool) {
	isWithin := func(due int64) bool { return due != 0 && from <= due && due <= to }
	if isWithin(t.passed) {
		t.passed = 0
		changed = true
	}
	if isWithin(t.awaited()) {
		t.answered = t.next
		changed = true
	}
	return changed
}

func indexOf(runs []Run, startedAt int64) int {
	return slices.IndexFunc(runs, func(r Run) bool { return r.StartedAt == startedAt })
}

// isNews reports whether a report tells more about a run than the task knows.
func (t *task) isNews(r Run, now int64) bool {
	if i := indexOf(t.ended, r.StartedAt); i >= 0 {
		return r.Outcome.isReported() && !t.ended[i].Outcome.isReported()
	}
	if indexOf(t.running, r.StartedAt) >= 0 {
		return r.Outcome != Running
	}
	return !isBefore(max(r.StartedAt, r.EndedAt), t.forgotten, now)
}

func (t *task) begin(r Run) {
	t.running = slices.Delete(t.running, 0, max(len(t.running)+1-MaxRunning, 0))
	t.running = append(t.running, r)
}

// end records the end of a run, in place of what was known of it.
func (t *task) end(r Run, errorText string) {
	if i := indexOf(t.running, r.StartedAt); i >= 0 {
		t.running = slices.Delete(t.running, i, i+1)
	}
	if i := indexOf(t.ended, r.StartedAt); i >= 0 {
		t.retract(i)
	}

	t.ended = append(t.ended, r)
	t.runs++
	switch {
	case r.Outcome == OK:
		t.failingSince, t.problem = 0, ""
	case r.Outcome.isFailure():
		firstLine, _, _ := strings.Cut(strings.TrimSpace(errorText), "\n")
		t.failed++
		t.failingSince, t.problem = cmp.Or(t.failingSince, r.EndedAt), short(firstLine)
	}
}

// retract takes back an end that was only presumed.
func (t *task) retract(i int) {
	t.runs--
	if t.ended[i].Outcome.isFailure() {
		t.failed--
	}
	t.ended = slices.Delete(t.ended, i, i+1)
}

// trim forgets the oldest run if there are too many, and returns it. The last failure stays, because a frequent task
// would push it out before anybody has read it.
func (t *task) trim(now int64) (old Run, ok bool) {
	if len(t.ended) <= KeptRuns {
		return Run{}, false
	}

	i := 0
	hasFailed := func(r Run) bool { return r.Outcome.isFailure() }
	if hasFailed(t.ended[0]) && !slices.ContainsFunc(t.ended[1:], hasFailed) {
		i = 1
	}

	old = t.ended[i]
	t.ended = slices.Delete(t.ended, i, i+1)
	if !isBefore(old.EndedAt, t.forgotten, now) {
		t.forgotten = old.EndedAt
	}
	return old, true
}
