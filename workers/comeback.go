package workers

import (
	"slices"
	"time"
)

// A script with its own loop, such as Laravel's queue:work, settles a job and then calls pogo_queue_reserve again. If
// it did so quickly last time, the node asks for one job ahead while the script settles. One entry then settles this
// job and reserves the next, which is pending until the call comes.
//
// The leader reserves ahead only from a backlog, and not from a queue with limits. Package ahead gives the job back if
// the call stays out, or if a more urgent job has come. There are two more exceptions:
//
//   - In a queue with groups, a job that goes back would cost its group a turn.
//   - A cluster counts an attempt for each job of a node that dies. Only a single node knows which had not begun.

// comeback predicts the next call of a reserver. The zero value expects none.
type comeback struct {
	queue     string    // of the last call that has brought a job; "" unless it was for one job of one queue
	worker    string    // of calls for that queue
	settledAt time.Time // when the script began to settle its last job; zero once it has called again
	isQuick   bool      // it has called again within quickReturn last time
	hasAsked  bool      // a job may have been reserved for it since
}

// comebacks counts, by worker, the reservers for which a job may have been reserved ahead. It changes their comebacks.
// A worker stays in it until the last such job has started or is back.
type comebacks map[string]int

// settles records that a script begins to settle its last job, and reports whether to ask for its next one.
func (all comebacks) settles(c *comeback, now time.Time) bool {
	c.settledAt = now
	if c.isExpected(now) && !c.hasAsked {
		c.hasAsked = true
		all[c.worker]++
	}
	return c.isExpected(now)
}

// took records a call that has brought a job.
func (all comebacks) took(c *comeback, queues []string, most int) {
	all.forget(c)
	switch {
	case c.isFor(queues, most):
	case len(queues) == 1 && most == 0:
		*c = comeback{queue: queues[0], worker: reserveWorker(queues)}
	default:
		*c = comeback{}
	}
}

// forget records that a script will not come for a job that was reserved ahead.
func (all comebacks) forget(c *comeback) {
	if c.hasAsked {
		c.hasAsked = false
		all[c.worker]--
	}
}

// worksAhead reports whether a job of the worker may be one that was reserved ahead.
func (all comebacks) worksAhead(worker string) bool {
	_, has := all[worker]
	return has
}

// calls records a call. One that leaves out the queue changes nothing, because a script first looks at its more urgent
// ones. For any other call than the expected one, calls returns the worker whose job must first go back, or "".
func (c *comeback) calls(queues []string, most int, now time.Time) (returns string) {
	if !slices.Contains(queues, c.queue) {
		return ""
	}

	isExpected := c.isFor(queues, most)
	c.isQuick = isExpected && c.hasJustSettled(now)
	c.settledAt = time.Time{}
	if c.hasAsked && !isExpected {
		return c.worker
	}
	return ""
}

func (c *comeback) isFor(queues []string, most int) bool {
	return len(queues) == 1 && queues[0] == c.queue && most == 0
}

// isExpected reports whether a call for c.worker is about to come.
func (c *comeback) isExpected(now time.Time) bool { return c.isQuick && c.hasJustSettled(now) }

func (c *comeback) hasJustSettled(now time.Time) bool {
	return !c.settledAt.IsZero() && now.Sub(c.settledAt) < quickReturn
}

// mayBeAhead reports whether one of the queues may have a job that was reserved for the script, and that reconcile has
// not seen yet.
func (c *comeback) mayBeAhead(queues []string) bool {
	return c.hasAsked && slices.Contains(queues, c.queue)
}
