package workers

import "time"

// A script with its own loop, such as Laravel's queue:work, settles a job and then calls pogo_queue_reserve again. If it
// did so quickly last time, the node asks for one job ahead while the script settles. One entry then settles this job
// and reserves the next, which is pending until the call comes.
//
// The leader reserves ahead only from a backlog, and not from a queue with limits. Package ahead gives the job back if
// the call stays out, or if a more urgent job has come.

// comeback predicts the next call of a reserver. The zero value expects none.
type comeback struct {
	worker    string    // of the last call that has brought a job; "" unless it was for one job of one queue
	settledAt time.Time // when the script began to settle its last job; zero once it has called again
	isQuick   bool      // it has called again within quickReturn last time
}

// took records a call that has brought a job. worker is "" if no job is to be reserved ahead for such calls.
func (c *comeback) took(worker string) {
	c.isQuick = c.isQuick && worker == c.worker
	c.worker = worker
	c.settledAt = time.Time{}
}

// settles records that the script begins to settle its last job.
func (c *comeback) settles(now time.Time) { c.settledAt = now }

// calls records a call. One for other queues changes nothing, because a script first looks at its more urgent ones.
func (c *comeback) calls(worker string, now time.Time) {
	if worker != c.worker {
		return
	}
	c.isQuick = c.hasJustSettled(now)
	c.settledAt = time.Time{}
}

// isExpected reports whether a call for c.worker is about to come.
func (c *comeback) isExpected(now time.Time) bool {
	return c.worker != "" && c.isQuick && c.hasJustSettled(now)
}

func (c *comeback) hasJustSettled(now time.Time) bool {
	return !c.settledAt.IsZero() && now.Sub(c.settledAt) < quickReturn
}
