// Package families keeps the outcomes of the jobs that a step has pushed in order to wait for them. It changes no job.
// What a family needs done to its jobs is a chore, which the state does in Ticks.
//
// It owns these shared buckets, and two fields of the settings. Sizes in bytes are in brackets.
//
//	bucket         key                             value
//	families       parent's queue (8), number (8)  Family
//	children       a family's key, place (2)       Child
//	family-chores  a family's key                  nothing
package families

import (
	"encoding/binary"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
)

const (
	// MaxResults limits the bytes of the results of one family.
	MaxResults = 4 << 20
	// RecordBytes is what a family or a child counts beside its texts.
	RecordBytes = 128

	keptChildReason = 512 // bytes
)

// ID begins with the number of the parent's queue, so that the families of a removed queue can be found.
type ID struct{ Queue, Number uint64 }

// Exists is false for the zero ID.
func (id ID) Exists() bool { return id.Number != 0 }

func (id ID) key() []byte { return buckets.Pair(id.Queue, id.Number) }

func familyAt(key []byte) ID {
	return ID{binary.BigEndian.Uint64(key), binary.BigEndian.Uint64(key[8:])}
}

// ChildID is a child's place in its family. It is zero for a job that is no child.
type ChildID struct {
	Family ID
	Place  uint64
}

func (id ChildID) key() []byte {
	return binary.BigEndian.AppendUint16(id.Family.key(), uint16(id.Place))
}

// Family is what one step knows of all its children.
type Family struct {
	Step   string
	Parent command.JobID // that has last pushed or retried them, or has got their outcomes from a retry

	// The children as they are now, also after the family was closed.
	Total, Completed, Failed, Cancelled uint64

	Closed    bool // the parent waits no longer, and the outcomes are fixed
	TimedOut  bool
	succeeded bool // all had completed when it was closed

	id          ID
	above       ID     // that of which the parent is a child
	group       string // the ordered group that waits with the parent; "": none does
	bytes       uint64 // see Child.Size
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

// ID returns its id.
func (f *Family) ID() ID { return f.id }

// Above returns the family of which the parent is a child.
func (f *Family) Above() ID { return f.above }

// Group returns the ordered group that waits with the parent, or "".
func (f *Family) Group() string { return f.group }

// IsCancelled reports whether its chore deletes all open descendants.
func (f *Family) IsCancelled() bool { return f.cancelled }

// IsRestarted reports whether its chore deletes the failed descendants too.
func (f *Family) IsRestarted() bool { return f.restarted }

// IsDropped reports whether its step is gone, so that its chore deletes it.
func (f *Family) IsDropped() bool { return f.dropped }

// IsOfEarlierJob reports whether a job that a retry has made has yet to take the family over.
func (f *Family) IsOfEarlierJob(parent command.JobID) bool { return f.Parent != parent && !f.succeeded }

// Recalls reports whether a child has been open ever since the family was closed.
func (f *Family) Recalls(c *Child) bool {
	return f.Closed && c.State == ChildOpen && c.fixed == ChildOpen
}

// RoomForResults returns the bytes that its children may still return.
func (f *Family) RoomForResults() uint64 { return MaxResults - f.resultBytes }

// count adds a child to the sums, or with -1 takes it out.
func (f *Family) count(c *Child, sign int) {
	n := uint64(sign)
	f.bytes += n * c.Size()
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
		8: &f.Closed, 9: &f.TimedOut, 10: &f.above.Queue, 11: &f.above.Number, 12: &f.group, 13: &f.bytes,
		14: &f.resultBytes, 15: &f.hasChore, 16: &f.swept, 17: &f.dropped, 18: &f.succeeded, 19: &f.cancelled,
		20: &f.restarted,
	}
}
