package scheduled

import (
	"slices"
	"strings"

	"pogod/internal/cut"
	"pogod/internal/tagged"
)

// Kind says what has happened to a task. Numbers are append-only.
type Kind uint8

// The kinds, with the fields of Change that each uses.
const (
	Listed  Kind = 1 // Label, Next: the application has the task
	Removed Kind = 2
	Ran     Kind = 3 // Run, Text, Next: a run has begun or ended
	Skipped Kind = 4 // Skip, Next
)

// Outcome says how a run has ended. Numbers are append-only.
type Outcome uint8

// The outcomes.
const (
	Running Outcome = iota
	OK
	Failed
	CutOff  // its process has ended first
	Unknown // its end was not reported, and nothing says that it has failed
)

var outcomeNames = []string{Running: "running", OK: "ok", Failed: "failed", CutOff: "cut_off", Unknown: "unknown"}

// String returns the name used in JSON.
func (o Outcome) String() string { return outcomeNames[o] }

// ParseOutcome reads what String returned.
func ParseOutcome(name string) (_ Outcome, ok bool) {
	i := slices.Index(outcomeNames, name)
	return Outcome(i), i >= 0
}

func (o Outcome) isFailure() bool { return o == Failed || o == CutOff }

// isReported is true if only the run's own process can have said so.
func (o Outcome) isReported() bool { return o == OK || o == Failed }

// Change is one item of the command ReportTasks. Applying it a second time changes nothing.
type Change struct {
	Kind Kind
	Task string // its id
	Next int64  // when it is due next, in unix milliseconds like all times here; 0: never

	Label Label
	Run   Run
	Text  Text
	Skip  Skip
}

// Label describes a task for people.
type Label struct {
	Name   string
	Detail string // such as its command
	Rule   string // when it is due, in the framework's words
}

// Run is one run of a task. Its times are those of the machine that ran it.
type Run struct {
	Slot       int64 // of the schedule's run that has started it
	StartedAt  int64 // it tells the runs of a task apart
	EndedAt    int64
	Outcome    Outcome
	Background bool // it may outlive the schedule's run

	session uint64 // of the node that has reported its beginning; only while it runs in the background
}

// Text is what a run has left to read.
type Text struct{ Error, Output string }

// Skip is a time at which a task was due, and the application has chosen not to run it.
type Skip struct {
	At     int64
	Reason string
}

// fields has the tags of a change. Append-only.
func (c *Change) fields() tagged.Fields {
	return tagged.Fields{
		1: (*uint8)(&c.Kind), 2: &c.Task, 3: &c.Next,
		4: &c.Label.Name, 5: &c.Label.Detail, 6: &c.Label.Rule,
		7: &c.Run.Slot, 8: &c.Run.StartedAt, 9: &c.Run.EndedAt, 10: (*uint8)(&c.Run.Outcome), 11: &c.Run.Background,
		12: &c.Text.Error, 13: &c.Text.Output,
		14: &c.Skip.At, 15: &c.Skip.Reason,
	}
}

// Encode returns the item of a change.
func (c *Change) Encode() []byte { return c.fields().Append(nil) }

// latestTime is the last time that a change may have: JSON has no year after 9999.
const latestTime = 253_402_300_799_000

// isValid reports whether the state machine can take a change.
func (c *Change) isValid() bool {
	for _, at := range []int64{c.Next, c.Run.Slot, c.Run.StartedAt, c.Run.EndedAt, c.Skip.At} {
		if at < 0 || at > latestTime {
			return false
		}
	}
	return len(c.Task) == idLength && c.Kind >= Listed && c.Kind <= Skipped && c.Run.Outcome <= Unknown
}

// bounded returns a change whose texts are within their limits.
func (c Change) bounded() Change {
	c.Label, c.Text = c.Label.bounded(), c.Text.bounded()
	c.Skip.Reason = short(c.Skip.Reason)
	return c
}

func (l Label) bounded() Label { return Label{short(l.Name), short(l.Detail), short(l.Rule)} }

func (t Text) bounded() Text {
	return Text{cut.FirstValid(t.Error, MaxError), cut.LastValid(t.Output, MaxOutput)}
}

// short returns a copy, because the state keeps it, and must not keep the long text with it.
func short(text string) string { return strings.Clone(cut.FirstValid(text, MaxLabel)) }
