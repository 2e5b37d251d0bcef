package search

import "pogod/queue"

// "user: 7" also finds the job of user 12 whose approver is user 7. That helps somebody who looks for a job, but a
// deletion cannot be undone. So a narrow query leaves such jobs out, and counts them.

// narrowPhrase returns nil if the query takes all that a search finds.
func (q *Query) narrowPhrase() *phrase {
	if !q.Narrow || newPrinted(q.Words) == nil {
		return nil
	}
	p := newPhrase(q.Words)
	p.printed.narrow = true
	return p
}

// leeway is more than the milliseconds that one call of a search can take.
const leeway = 5 * 60_000

// admit reports whether a count or a change takes a job that the search has found. It adds to LeftOut.
func (sl *slice) admit(r queue.Record) bool {
	if !sl.Until.Covers(r, sl.now+leeway) {
		return false
	}
	if sl.narrow != nil && !sl.narrow.inJob(r.Job) {
		sl.LeftOut++
		return false
	}
	return true
}
