package search

import (
	"fmt"
	"slices"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
)

// Query selects the jobs that match all of its fields, in one queue or in all. The zero Query matches every job.
type Query struct {
	Queue        string           // "": all queues, except those of schedules' runs
	States       []queue.JobState // in the order of the search; none: searchOrder
	ID           command.JobID    // is looked up, also among the runs
	queue.Filter                  // but not its Age

	Unnamed bool   // it has no name
	Words   string // a part of its name, group, tag, payload or reason, in any case; or a "key: value"

	DeadLetter   Trait // pogod has pushed it to report a failed job
	AwaitsSignal Trait // it is delayed until a signal comes

	// Newest makes Search go by falling queue.Record.Recency, through all states at once.
	Newest bool

	// Narrow makes a count or a change take a "key: value" only as a text, or as the member with that very key. It
	// leaves out references, and the headers of Symfony's mails. Search ignores it.
	Narrow bool
}

// Trait selects jobs by something that each has or lacks.
type Trait uint8

// The zero Trait selects all jobs.
const (
	With Trait = iota + 1
	Without
)

func (t Trait) admits(has bool) bool { return t == 0 || (t == With) == has }

// searchOrder begins with the states that people look for most.
var searchOrder = []queue.JobState{queue.IsFailed, queue.IsReserved, queue.IsReady, queue.IsDelayed, queue.IsCompleted}

func (q *Query) states() []queue.JobState {
	if len(q.States) == 0 {
		return searchOrder
	}
	return q.States
}

func (q *Query) hasID() bool { return q.ID != command.JobID{} }

// looksIn reports whether the query searches a queue.
func (q *Query) looksIn(name string) bool {
	if q.Queue != "" {
		return name == q.Queue
	}
	return q.hasID() || !queue.HoldsRuns(name)
}

// takesAll reports whether every job of the query's queues and states matches.
func (q *Query) takesAll() bool {
	return !q.hasID() && q.Filter == queue.Filter{} && !q.Unnamed && q.Words == "" &&
		q.DeadLetter == 0 && q.AwaitsSignal == 0
}

// matcher returns the test of a job, other than by its queue, state, id and DeadLetter. It is not safe for concurrent
// use.
func (q *Query) matcher() func(*queue.Job) bool {
	words := newPhrase(q.Words)
	return func(j *queue.Job) bool {
		return q.Matches(j, j.EndedAt) && (!q.Unnamed || j.Name() == "") && (q.Words == "" || words.inJob(j)) &&
			q.AwaitsSignal.admits(j.Awaits.Kind == queue.SignalStep)
	}
}

// ParseTypedID reads a job's id as people paste it: with spaces around it, or as the id of a delivery.
func ParseTypedID(text string) (id command.JobID, ok bool) {
	text = strings.TrimSpace(text)
	id, _, ok = queue.ParseDeliveryID(text)
	if !ok {
		id, ok = command.ParseJobID(text)
	}
	return id, ok && id.Seq > 0
}

// Cursor is where a search goes on. One position is enough for all queues, because their places come from one counter.
type Cursor struct {
	State queue.JobState
	After queue.Position
	Until queue.Mark // when the search began

	Newest bool // After is a Recency, and State means nothing
}

// newestCursor stands in place of the state, so that no cursor is taken for one of the other order.
const newestCursor = "newest"

// String returns the form that clients are given.
func (c Cursor) String() string {
	if c.Newest {
		return fmt.Sprintf("%s.%s.%s", newestCursor, c.After, c.Until)
	}
	return fmt.Sprintf("%s.%s.%s", c.State, c.After, c.Until)
}

// ParseCursor reads what String returned for a query; ok is false for anything else.
func (q *Query) ParseCursor(text string) (c *Cursor, ok bool) {
	parts := strings.Split(text, ".")
	if len(parts) != 3 {
		return nil, false
	}

	state, isState := queue.ParseJobState(parts[0])
	after, isPosition := queue.ParsePosition(parts[1])
	until, isMark := queue.ParseMark(parts[2])
	fits := isState && slices.Contains(q.states(), state)
	if q.Newest {
		fits = parts[0] == newestCursor
	}
	return &Cursor{state, after, until, q.Newest}, fits && isPosition && isMark
}
