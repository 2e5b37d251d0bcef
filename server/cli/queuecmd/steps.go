package queuecmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// A job that sleeps or waits is delayed, but half of its work may be done. This file has the words with
// which the commands tell it from other delayed jobs.

// stepWidth is how much of the name of a step, a sleep or a signal is shown.
const stepWidth = 60

func quotedName(name string) string { return `"` + terminal.Cut(terminal.Line(name), stepWidth) + `"` }

func awaitsSignal(a *queuejson.Awaited) bool { return a != nil && a.Kind == queue.SignalStep.String() }

// isWait reports whether the due time of a job is a time-out.
func isWait(a *queuejson.Awaited) bool { return awaitsSignal(a) || awaitsChildren(a) }

// awaited names what a job awaits, as in `signal "paid"`. It returns "" for nil.
func awaited(a *queuejson.Awaited) string {
	if a == nil {
		return ""
	}
	return stepTitle(a.Kind, a.Name)
}

func stepTitle(kind, name string) string {
	return cmp.Or(tryOf(kind, name), terminal.Line(kind)+" "+quotedName(name))
}

// waitsForever reports whether a job waits without a time-out. It is then due ten years after its last attempt.
func waitsForever(j *api.ListedJob) bool {
	if !isWait(j.Awaits) || j.DueAt == nil || len(j.History) == 0 {
		return false
	}
	return j.DueAt.Sub(j.History[len(j.History)-1].EndedAt) >= queue.Forever
}

// suspension says what a job awaits, and until when. It returns "" for a job that neither sleeps nor waits.
func suspension(j *api.ListedJob, now time.Time) string {
	if j.Awaits == nil || j.DueAt == nil {
		return ""
	}

	end := j.DueAt.Format(time.RFC3339)
	text := fmt.Sprintf("for the end of %s, at %s", awaited(j.Awaits), end)
	switch {
	case waitsForever(j):
		text = "for " + awaited(j.Awaits)
	case isWait(j.Awaits):
		text = fmt.Sprintf("for %s, at most until %s", awaited(j.Awaits), end)
	}

	if j.ExpiresAt != nil && j.ExpiresAt.Before(*j.DueAt) {
		text += "; but the job expires in " + view.Age(*j.ExpiresAt, &now)
	}
	return text
}

// whereRetryGoesOn describes the retry of a failed job. It returns "" if that would begin at the top anyway.
func whereRetryGoesOn(j *api.JobWithTrail) string {
	if j.State != queue.IsFailed.String() {
		return ""
	}

	const otherwise = "; with --from-start it does its steps again"
	if effect := childrenOfRetry(j); effect != "" {
		return effect + otherwise
	}
	for _, s := range slices.Backward(j.Steps) {
		step := stepTitle(s.Kind, s.Name)
		switch {
		case s.Kind == queue.SignalStep.String() && s.Result != nil: // the handler may not be so far
		case tryOf(s.Kind, s.Name) != "": // a retry counts the tries anew
		case s.EndedAt == nil, s.Children != nil && s.Children.Open > 0:
			return "waits anew for " + step + otherwise
		case s.TimedOut && s.Children == nil:
			return "goes on after the time-out of " + step + otherwise
		default:
			return "goes on after " + step + otherwise
		}
	}
	return ""
}

// jobForMessage returns a job that a command changes, for the command's messages. It is the zero job if it cannot be
// read: the role may not allow that, and the change itself will say what else is wrong.
func jobForMessage(ctx context.Context, q *ask.Question, name, id string) api.JobWithTrail {
	j, err := remote.Fetch(ctx, q.Node, remote.To(api.GetJob, name, id))
	if err != nil || j.ID != id {
		return api.JobWithTrail{}
	}
	return j
}

// countSuspended counts the delayed jobs of a queue that a filter chooses, unless it chooses another state. The count
// is empty if the node is too old for it, or if the role does not allow it.
func countSuspended(ctx context.Context, q *ask.Question, name string, which jobFilter) (*manyJobs, error) {
	delayed := which
	delayed.state = "delayed"
	m := newManyJobs(q, []string{name}, delayed)
	if which.state != "" && which.state != delayed.state {
		return m, nil
	}

	if _, err := m.count(ctx); !remote.IsFinal(err) {
		return m, err
	}
	return m, nil
}

// halfDone says how many of the counted jobs are between their steps, in a line. It returns "" if none is.
func halfDone(found *search.Contents) string {
	if found.Sleeping+found.AwaitingSignal+found.AwaitingChildren == 0 {
		return ""
	}

	text := fmt.Sprintf("delayed jobs with steps left to do: %d in a sleep, %d waiting for a signal",
		found.Sleeping, found.AwaitingSignal)
	if found.AwaitingChildren > 0 {
		text += fmt.Sprintf(", %d waiting for children, which are cancelled with them", found.AwaitingChildren)
	}
	return text + "\n"
}

// noteHalfDone prints halfDone for the jobs of a queue that a filter chooses. It is only a hint, so the command
// goes on without it if they cannot be counted.
func noteHalfDone(ctx context.Context, q *ask.Question, name string, which jobFilter) {
	if m, err := countSuspended(ctx, q, name, which); err == nil {
		fmt.Fprint(q.Stderr, halfDone(&m.found))
	}
}
