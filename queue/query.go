package queue

import (
	"fmt"
	"slices"
	"strings"

	"pogod/internal/command"
)

// Query selects the jobs that match all of its fields, in one queue or in all. The zero Query matches every job.
type Query struct {
	Queue  string        // "": all queues, except those of schedules' runs
	States []JobState    // in the order of the search; none: searchOrder
	ID     command.JobID // is looked up, also among the runs
	Filter               // but not its Age

	Unnamed bool   // it has no name
	Group   string // the key of its reason, see Reasons
	Words   string // a part of its name, a tag, its payload or its reason, in any case
}

// searchOrder begins with the states that people look for most.
var searchOrder = []JobState{IsFailed, IsReserved, IsReady, IsDelayed, IsCompleted}

func (q *Query) states() []JobState {
	if len(q.States) == 0 {
		return searchOrder
	}
	return q.States
}

func (q *Query) hasID() bool { return q.ID != command.JobID{} }

// takesAll reports whether every job of the query's queues and states matches.
func (q *Query) takesAll() bool {
	return !q.hasID() && q.Filter == Filter{} && !q.Unnamed && q.Group == "" && q.Words == ""
}

// matcher returns the test of a job, other than by its queue, state and id. It is not safe for concurrent use.
func (q *Query) matcher() func(*Job) bool {
	words := newPhrase(q.Words)
	return func(j *Job) bool {
		return q.matches(j, j.EndedAt) && (!q.Unnamed || j.Name() == "") &&
			(q.Group == "" || (j.State == IsFailed && reasonKey(j.Reason) == q.Group)) &&
			(q.Words == "" || words.inJob(j))
	}
}

// ParseTypedID reads a job's id as people paste it: with spaces around it, or as the id of a delivery.
func ParseTypedID(text string) (id command.JobID, ok bool) {
	text = strings.TrimSpace(text)
	id, _, ok = ParseDeliveryID(text)
	if !ok {
		id, ok = command.ParseJobID(text)
	}
	return id, ok && id.Seq > 0
}

// Mark is a moment in the state's history, the same on every node.
type Mark struct {
	Counter uint64 // the state's counter
	Time    int64  // cluster time, unix milliseconds
}

// String returns the form that clients are given.
func (m Mark) String() string { return fmt.Sprintf("%d-%d", m.Time, m.Counter) }

// ParseMark reads what String returned; ok is false for anything else.
func ParseMark(text string) (m Mark, ok bool) {
	id, ok := command.ParseJobID(text) // it has the same form
	return Mark{id.Seq, id.Millis}, ok
}

// leeway is more than the milliseconds that a slice can take.
const leeway = 5 * 60_000

// covers reports whether a job has been in its state since the mark, or longer. now is when the slice began.
func (m Mark) covers(r record, now int64) bool {
	switch {
	case r.State == IsReserved:
		return r.Lease <= m.Counter
	case r.State.ended():
		return r.place() <= m.Counter
	case r.State == IsReady && r.place() > m.Counter:
		return false
	}

	// The place of a delayed job is a time to come, and an interrupted job returns to its old place.
	var ended int64
	if n := len(r.History); n > 0 {
		ended = r.History[n-1].EndedAt
	}
	setBack := ended > now+leeway // cluster time was, after that attempt
	return r.ID.Seq <= m.Counter && (ended <= m.Time || setBack)
}

// Cursor is where a search goes on. One position is enough for all queues, because their places come from one counter.
type Cursor struct {
	State JobState
	After Position
	Until Mark // when the search began
}

// String returns the form that clients are given.
func (c Cursor) String() string { return fmt.Sprintf("%s.%s.%s", c.State, c.After, c.Until) }

// ParseCursor reads what String returned for a query; ok is false for anything else.
func (q *Query) ParseCursor(text string) (c *Cursor, ok bool) {
	parts := strings.Split(text, ".")
	if len(parts) != 3 {
		return nil, false
	}

	state, isState := ParseJobState(parts[0])
	after, isPosition := ParsePosition(parts[1])
	until, isMark := ParseMark(parts[2])
	return &Cursor{state, after, until}, isState && isPosition && isMark && slices.Contains(q.states(), state)
}
