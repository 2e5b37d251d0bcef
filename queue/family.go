package queue

import (
	"encoding/binary"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
)

// A step may push children, for which its job then waits. They are ordinary jobs, and their family keeps their outcomes.

// What a job's children may be, beside the limits of a step's pushes.
const (
	MaxChildKey     = 256      // bytes
	MaxChildResults = 4 << 20  // bytes of the results of one family
	MaxFamilyBytes  = 64 << 20 // a job whose families may keep so much gets no further one
	MaxGenerations  = 10       // of children, below a job that is none

	keptChildReason = 512 // bytes
	recordBytes     = 128 // what a family or a child counts beside its texts
)

// Why a child has failed, although its handler has not.
const (
	reasonParentTimedOut = "cancelled: its parent's wait has timed out"
	reasonResultTooLarge = "it is done, but its result does not fit: the children of one call may return 4 MiB in total"
	reasonNotRetried     = "it was not retried: it is gone, its queue is full, or another job has its unique key"
)

// familyID begins with the number of the parent's queue, so that the families of a removed queue can be found.
type familyID struct{ queue, number uint64 }

func (id familyID) exists() bool { return id.number != 0 }
func (id familyID) key() []byte  { return buckets.Pair(id.queue, id.number) }

func familyAt(key []byte) familyID {
	return familyID{binary.BigEndian.Uint64(key), binary.BigEndian.Uint64(key[8:])}
}

// childID is a child's place in its family. It is zero for a job that is no child.
type childID struct {
	family familyID
	place  uint64
}

func (id childID) key() []byte {
	return binary.BigEndian.AppendUint16(id.family.key(), uint16(id.place))
}

// Family is what one step knows of all its children.
type Family struct {
	Step   string
	Parent command.JobID // that has last pushed or retried them

	// The children as they are now, also after the family was closed.
	Total, Completed, Failed, Cancelled uint64

	Closed    bool // the parent waits no longer, and the outcomes are fixed
	TimedOut  bool
	succeeded bool // all had completed when it was closed

	id          familyID
	above       familyID // that of which the parent is a child
	group       string   // the ordered group that waits with the parent; "": none does
	bytes       uint64   // see Child.size
	resultBytes uint64

	hasChore  bool   // it is in choresBucket
	swept     uint64 // how many of its children that chore has dealt with
	cancelled bool   // a job above was deleted or starts anew, and the chore deletes all open descendants
	restarted bool   // with cancelled: that job starts anew, so the failed descendants go too
	dropped   bool   // its step is gone, and the chore deletes it
}

// Open is how many children wait or run.
func (f *Family) Open() uint64 { return f.Total - f.Completed - f.Failed - f.Cancelled }

// Bytes is the size of its children, with their outcomes.
func (f *Family) Bytes() int { return int(f.bytes) }

// isOfEarlierJob reports whether a job that a retry has made has yet to take the family over.
func (f *Family) isOfEarlierJob(j *Job) bool { return f.Parent != j.ID && !f.succeeded }

// recalls reports whether a child has been open ever since the family was closed.
func (f *Family) recalls(c *Child) bool {
	return f.Closed && c.State == ChildOpen && c.fixed == ChildOpen
}

func (f *Family) roomForResults() uint64 { return MaxChildResults - f.resultBytes }

// count adds a child to the sums, or with -1 takes it out.
func (f *Family) count(c *Child, sign int) {
	n := uint64(sign)
	f.bytes += n * c.size()
	f.resultBytes += n * uint64(len(c.Result))
	switch c.State {
	case ChildCompleted:
		f.Completed += n
	case ChildFailed:
		f.Failed += n
	case ChildCancelled:
		f.Cancelled += n
	}
}

// change gives a child another state. In a closed family, its outcome stays.
func (f *Family) change(c *Child, to ChildState, result, reason string) {
	f.count(c, -1)
	if f.Closed {
		c.fixed = c.Outcome().State
	} else {
		c.fixed = ChildOpen
		c.Reason = cut.First(reason, keptChildReason)
	}
	c.State = to
	c.Result = result
	c.awaitsRetry = false
	f.count(c, 1)
}

// fields has the tags of a stored family. Append-only.
func (f *Family) fields() tagged.Fields {
	return tagged.Fields{
		1: &f.Step, 2: &f.Parent.Millis, 3: &f.Parent.Seq, 4: &f.Total, 5: &f.Completed, 6: &f.Failed, 7: &f.Cancelled,
		8: &f.Closed, 9: &f.TimedOut, 10: &f.above.queue, 11: &f.above.number, 12: &f.group, 13: &f.bytes,
		14: &f.resultBytes, 15: &f.hasChore, 16: &f.swept, 17: &f.dropped, 18: &f.succeeded, 19: &f.cancelled,
		20: &f.restarted,
	}
}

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

	id          childID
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

func (c *Child) endedBadly() bool { return c.State == ChildFailed || c.State == ChildCancelled }

func (c *Child) size() uint64 {
	return uint64(recordBytes + len(c.Key) + len(c.Queue) + len(c.Result) + len(c.Reason))
}

// fields has the tags of a stored child. Append-only.
func (c *Child) fields() tagged.Fields {
	return tagged.Fields{
		1: &c.Key, 2: &c.Queue, 3: &c.Job.Millis, 4: &c.Job.Seq, 5: (*uint8)(&c.State), 6: &c.Result, 7: &c.Reason,
		8: (*uint8)(&c.fixed), 9: &c.awaitsRetry,
	}
}

// IsChild reports whether a parent has pushed the job in order to wait for it.
func (j *Job) IsChild() bool { return j.child.family.exists() }
