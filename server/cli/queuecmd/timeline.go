package queuecmd

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/view"
)

// What the time line shows of a step. --json has all.
const (
	resultWidth = 60
	pushedShown = 5
)

// timeLine is what has happened to a job with steps, and to the jobs that it has replaced.
type timeLine struct {
	now    time.Time
	events []jobEvent
}

// jobEvent is one entry of a time line.
type jobEvent struct {
	at      time.Time
	attempt uint64 // orders the events of one millisecond
	what    string
	details []string // a line each
}

// printTimeLine prints the steps, sleeps, signals and attempts of a job in one table, the oldest first.
func printTimeLine(w io.Writer, j *api.JobWithTrail, now time.Time, p view.Paint) {
	line := timeLine{now: now}
	for i := range j.Steps {
		line.addStep(&j.Steps[i])
	}
	for _, earlier := range j.Trail {
		line.addAttempts(earlier.History, " of "+earlier.ID)
	}
	line.addAttempts(j.History, "")

	fmt.Fprintln(w)
	view.Table(w, p, []string{">WHEN", "WHAT", "DETAILS"}, line.rows())
}

func (l *timeLine) add(at time.Time, attempt uint64, what string, details ...string) {
	l.events = append(l.events, jobEvent{at, attempt, what, details})
}

func (l *timeLine) addStep(s *queuejson.StepStatus) {
	name := quotedName(s.Name)
	switch {
	case s.Children != nil:
		l.addChildren(s)
		return
	case s.StartedAt == nil:
	case s.Kind == queue.SleepStep.String():
		l.add(*s.StartedAt, s.Attempt, stepTitle(s.Kind, s.Name), "for "+planned(s)+endedEarly(s))
		return
	case s.Until == nil:
		l.add(*s.StartedAt, s.Attempt, "wait for "+name, "no time-out")
	default:
		l.add(*s.StartedAt, s.Attempt, "wait for "+name, "at most "+planned(s))
	}

	switch {
	case s.EndedAt == nil:
	case s.TimedOut:
		l.add(*s.EndedAt, s.Attempt, "time-out of "+name, "no signal came"+endedEarly(s))
	case tryOf(s.Kind, s.Name) != "":
		l.add(*s.EndedAt, s.Attempt, tryOf(s.Kind, s.Name), "failed: "+resultOf(s))
	case s.SentBy != nil:
		l.add(*s.EndedAt, s.Attempt, s.Kind+" "+name, resultOf(s), "sent by "+view.OriginOf(s.SentBy))
	default:
		l.add(*s.EndedAt, s.Attempt, s.Kind+" "+name, append([]string{resultOf(s)}, pushedBy(s)...)...)
	}
}

// addChildren counts the children as they are now, which may be later than the step's end.
func (l *timeLine) addChildren(s *queuejson.StepStatus) {
	title, tally := stepTitle(s.Kind, s.Name), tallyOf(s.Children)
	switch {
	case s.TimedOut && s.EndedAt != nil:
		l.add(*s.EndedAt, s.Attempt, "time-out of "+title, tally)
	case s.EndedAt != nil:
		l.add(*s.EndedAt, s.Attempt, title, tally)
	case s.StartedAt != nil:
		l.add(*s.StartedAt, s.Attempt, "wait for "+title, tally)
	}
}

// addAttempts adds attempts at their ends, so each comes after its steps. whose follows their numbers.
func (l *timeLine) addAttempts(attempts []queuejson.AttemptStatus, whose string) {
	for _, a := range attempts {
		took := a.EndedAt.Sub(a.StartedAt)
		details := []string{fmt.Sprintf("%s after %s, node %s, worker %s", a.Outcome, took, view.Dash(a.Node),
			view.Dash(a.Worker))}
		if a.FailedStep != "" {
			details = append(details, "step "+quotedName(a.FailedStep)+" has thrown")
		}
		if a.Reason != "" {
			details = append(details, terminal.Cut(terminal.Line(a.Reason), resultWidth))
		}
		if last := view.LastLine(a.Output); last != "" && a.FailedStep == "" {
			details = append(details, "last line: "+terminal.Cut(terminal.Line(last), resultWidth))
		}
		l.add(a.EndedAt, a.Attempt, titleOf(&a, whose), details...)
	}
}

// titleOf numbers only an attempt that was spent. The next one would have the same number.
func titleOf(a *queuejson.AttemptStatus, whose string) string {
	if wasPostponed(a) {
		return "no attempt" + whose + " spent"
	}
	return fmt.Sprintf("attempt %d%s", a.Attempt, whose)
}

func wasPostponed(a *queuejson.AttemptStatus) bool { return a.Outcome == queue.Postponed.String() }

func (l *timeLine) rows() (rows [][]view.Cell) {
	slices.SortStableFunc(l.events, func(a, b jobEvent) int {
		return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.attempt, b.attempt))
	})

	for _, e := range l.events {
		rows = append(rows, []view.Cell{
			view.Plain(view.Age(l.now, &e.at) + " ago"), view.Plain(e.what), view.Plain(e.details[0]),
		})
		for _, more := range e.details[1:] {
			rows = append(rows, []view.Cell{{}, {}, view.Plain(more)})
		}
	}
	return rows
}

// planned is how long a sleep or a wait was to last.
func planned(s *queuejson.StepStatus) string {
	if s.Until == nil {
		return "ten years"
	}
	if lasts := s.Until.Sub(*s.StartedAt); lasts < time.Second {
		return lasts.String()
	}
	return view.Age(*s.Until, s.StartedAt)
}

// endedEarly notes that someone has run the job before its time.
func endedEarly(s *queuejson.StepStatus) string {
	if s.EndedAt == nil || (s.Until != nil && !s.EndedAt.Before(*s.Until)) {
		return ""
	}
	return "; the job was run early, after " + view.Age(*s.EndedAt, s.StartedAt)
}

func resultOf(s *queuejson.StepStatus) string {
	if s.Result == nil || *s.Result == "null" {
		return "done"
	}
	return terminal.Cut(terminal.Line(jobdata.Result(*s.Result)), resultWidth)
}

// pushedBy has a line for each of the first jobs that a step has pushed.
func pushedBy(s *queuejson.StepStatus) (lines []string) {
	for _, job := range s.Pushed[:min(len(s.Pushed), pushedShown)] {
		line := fmt.Sprintf("pushed %s to queue %s", job.ID, job.Queue)
		if job.Duplicate {
			line = fmt.Sprintf("pushed no job to queue %s, because %s had its key", job.Queue, job.ID)
		}
		lines = append(lines, line)
	}
	if shown := uint64(len(lines)); s.PushedCount > shown {
		lines = append(lines, "pushed "+view.Counted(s.PushedCount-shown, "more job"))
	}
	return lines
}
