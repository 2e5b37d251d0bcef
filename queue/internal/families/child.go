package families

import (
	"pogod/internal/command"
	"pogod/internal/tagged"
)

// ChildState says whether a child has ended, and how. Numbers are append-only.
type ChildState uint8

// The states. A child that has expired has failed, and one that was deleted or recalled is cancelled.
const (
	ChildOpen ChildState = iota
	ChildCompleted
	ChildFailed
	ChildCancelled
)

// String returns the name used in JSON.
func (s ChildState) String() string {
	return [...]string{"open", "completed", "failed", "cancelled"}[s]
}

// Child is what a family keeps of one job, also after that job is gone.
type Child struct {
	Key    string
	Queue  string
	Job    command.JobID // the newest, if it was retried or pushed anew
	State  ChildState
	Result string // JSON, or ""
	Reason string // the beginning of why it had failed when its family was last open

	id          ChildID
	fixed       ChildState // its outcome, if it has changed since its family was closed; otherwise ChildOpen
	awaitsRetry bool       // it counts as open, but a chore has yet to retry its failed job
}

// Outcome returns the child of a closed family as its parent sees it.
func (c *Child) Outcome() Child {
	seen := *c
	switch {
	case c.fixed != ChildOpen:
		seen.State = c.fixed
		seen.Result = ""
	case c.State == ChildOpen:
		seen.State = ChildCancelled
	}
	if seen.State != ChildFailed {
		seen.Reason = ""
	}
	return seen
}

// AwaitsRetry reports whether it counts as open, but a chore has yet to retry its failed job.
func (c *Child) AwaitsRetry() bool { return c.awaitsRetry }

// EndedBadly reports whether it has failed or was cancelled.
func (c *Child) EndedBadly() bool { return c.State == ChildFailed || c.State == ChildCancelled }

// Size is what the child counts in the Bytes of its family.
func (c *Child) Size() uint64 {
	return uint64(RecordBytes + len(c.Key) + len(c.Queue) + len(c.Result) + len(c.Reason))
}

// fields has the tags of a stored child. Append-only.
func (c *Child) fields() tagged.Fields {
	return tagged.Fields{
		1: &c.Key, 2: &c.Queue, 3: &c.Job.Millis, 4: &c.Job.Seq, 5: (*uint8)(&c.State), 6: &c.Result, 7: &c.Reason,
		8: (*uint8)(&c.fixed), 9: &c.awaitsRetry,
	}
}
