package datacmd

import (
	"fmt"
	"io"
	"strings"
	"time"

	"pogod/cron"
	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/cli/view"
	"pogod/server/config"
	"pogod/server/node/restorepause"
)

const (
	mostListed  = 10_000 // jobs in the JSON
	mostPrinted = 20     // jobs, and names of a kind, for people

	// signalGrace is how long after a paused restore every lost signal can still be sent.
	signalGrace = 24 * time.Hour
)

// contents is what a backup holds, as far as that decides what a restore repeats and loses.
type contents struct {
	Ready   uint64 `json:"ready"` // jobs, like the next three
	Delayed uint64 `json:"delayed"`
	Running uint64 `json:"running"`
	Failed  uint64 `json:"failed"`

	WithSteps uint64         `json:"with_steps"`       // unfinished jobs that have steps
	Awaiting  uint64         `json:"awaiting_signals"` // those of them that wait for a signal
	TimedOut  uint64         `json:"timed_out_waits"`  // those of these whose time-out has passed since
	Jobs      []jobWithSteps `json:"jobs_with_steps"`  // the first of them

	Overdue uint64 `json:"timed_out_parents,omitempty"` // whose wait for their children has passed since

	Runs       []string `json:"unfinished_runs"`       // the names of their schedules
	CatchingUp []string `json:"catching_up_schedules"` // they have been due since, and make up for late slots

	Outboxes        []string `json:"outboxes"`
	PausedQueues    []string `json:"paused_queues"` // in the backup, like the next two
	PausedSchedules []string `json:"paused_schedules"`

	PausedNames []pausedName `json:"paused_names,omitempty"`
}

type pausedName struct {
	Queue string `json:"queue"`
	Name  string `json:"name"`
}

type jobWithSteps struct {
	Queue  string `json:"queue"`
	ID     string `json:"id"`
	Name   string `json:"name"`
	Key    string `json:"unique_key"`
	Steps  uint64 `json:"steps"`  // with its sleeps and waits
	Awaits string `json:"awaits"` // the name of a signal, or ""
}

func contentsOf(in *raftfsm.Contents, now time.Time) contents {
	none := []string{}
	c := contents{Jobs: []jobWithSteps{}, Runs: none, CatchingUp: none, PausedQueues: none, PausedSchedules: none}
	hasRun := map[string]bool{}
	for i := range in.Queues {
		if q := &in.Queues[i]; queue.HoldsRuns(q.Name) {
			hasRun[q.Name] = hasUnfinished(q)
		} else {
			c.add(q)
		}
	}

	for i := range in.Schedules {
		s := &in.Schedules[i]
		if hasRun[s.Definition.Queue] {
			c.Runs = append(c.Runs, s.Name)
		}
		if s.Paused {
			c.PausedSchedules = append(c.PausedSchedules, s.Name)
		} else if catchesUp(s, now) {
			c.CatchingUp = append(c.CatchingUp, s.Name)
		}
	}
	c.Outboxes = lists.OrEmpty(lists.Map(in.Outboxes, func(o queue.Outbox) string { return o.Name }))
	return c
}

func hasUnfinished(q *queue.Stock) bool { return q.Gauges.Ready+q.Gauges.Delayed+q.Gauges.Reserved > 0 }

func catchesUp(s *cron.Status, now time.Time) bool {
	return s.Definition.CatchUp != cron.CatchUpNone && !s.Next.IsZero() && s.Next.Before(now)
}

func (c *contents) add(q *queue.Stock) {
	c.Ready += q.Gauges.Ready
	c.Delayed += q.Gauges.Delayed
	c.Running += q.Gauges.Reserved
	c.Failed += q.Gauges.Failed
	c.WithSteps += q.WithSteps
	c.Awaiting += q.Awaiting
	c.TimedOut += q.TimedOut
	c.Overdue += q.Overdue
	if q.Paused {
		c.PausedQueues = append(c.PausedQueues, q.Name)
	}
	for _, name := range q.PausedNames {
		c.PausedNames = append(c.PausedNames, pausedName{q.Name, name})
	}

	for _, j := range q.First[:min(len(q.First), mostListed-len(c.Jobs))] {
		listed := jobWithSteps{
			Queue: q.Name, ID: j.ID.String(), Name: j.Name(), Key: j.Options().UniqueKey, Steps: j.Kept.Count,
		}
		if j.Awaits.Kind == queue.SignalStep {
			listed.Awaits = j.Awaits.Name
		}
		c.Jobs = append(c.Jobs, listed)
	}
}

// toPause names what a restore pauses. Notices go on, so that trouble is still reported. The queue of a schedule's runs
// is hidden, so it is paused only if a run would start.
func toPause(in *raftfsm.Contents) (names restorepause.Names) {
	for i := range in.Queues {
		q := &in.Queues[i]
		hasNoRun := queue.HoldsRuns(q.Name) && !hasUnfinished(q)
		if q.Name != config.NoticeQueue && !hasNoRun && !q.Paused {
			names.Queues = append(names.Queues, q.Name)
		}
	}
	for i := range in.Schedules {
		if s := &in.Schedules[i]; !s.Paused {
			names.Schedules = append(names.Schedules, s.Name)
		}
	}
	return names
}

// printEffects says what a restore repeats and loses.
func printEffects(w io.Writer, doc *restored, now time.Time, p view.Paint) {
	c := &doc.Contents
	label := view.Labels(w, p, 7)
	label("age", fmt.Sprintf("%s: all that has happened since %s is undone",
		view.Age(now, &doc.TakenAt), doc.TakenAt.Format(time.RFC3339)))

	label("holds", fmt.Sprintf("%s (%d ready, %d delayed, %d running), and %d failed",
		view.Counted(c.unfinished(), "unfinished job"), c.Ready, c.Delayed, c.Running, c.Failed))
	for _, text := range doc.repeats() {
		label("repeats", text)
	}
	for _, text := range doc.loses() {
		label("loses", text)
	}

	if len(c.PausedQueues) > 0 {
		label("paused", "already in the backup, queues: "+named(c.PausedQueues))
	}
	if len(c.PausedSchedules) > 0 {
		label("paused", "already in the backup, schedules: "+named(c.PausedSchedules))
	}
	if len(c.PausedNames) > 0 {
		inQueue := func(n pausedName) string { return n.Name + " in " + n.Queue }
		label("paused", "already in the backup, names: "+named(lists.Map(c.PausedNames, inQueue)))
	}
	printJobsWithSteps(w, c, p)
	fmt.Fprintln(w)
}

func (c *contents) unfinished() uint64 { return c.Ready + c.Delayed + c.Running }

func (r *restored) repeats() (all []string) {
	c := &r.Contents
	if c.unfinished() > 0 {
		all = append(all, "each of those jobs that has finished since")
	}
	if c.WithSteps > 0 {
		all = append(all, "all later steps of "+view.Counted(c.WithSteps, "job")+" with steps")
	}
	if len(c.Runs) > 0 {
		all = append(all, "the unfinished runs of schedules: "+named(c.Runs))
	}
	if len(c.CatchingUp) > 0 && !r.Paused {
		all = append(all, "later slots within their catch_up_window, of schedules: "+named(c.CatchingUp))
	}
	return all
}

func (r *restored) loses() []string {
	c := &r.Contents
	all := []string{"all jobs and signals that were sent since, and all changes of locks and values"}
	if c.Awaiting > 0 {
		all = append(all, "the later signals that "+view.Counted(c.Awaiting, "job")+" would wait for: send them again")
	}
	if c.TimedOut > 0 && !r.Paused {
		all = append(all, "the chance of that for "+view.Counted(c.TimedOut, "wait")+
			" whose time-out has passed: a paused restore gives you a day")
	}
	if c.Overdue > 0 && !r.Paused {
		all = append(all, "the open children of "+view.Counted(c.Overdue, "job")+
			" whose time-out has passed: a paused restore gives you a day")
	}
	if len(c.Outboxes) > 0 {
		all = append(all, "the jobs of outbox rows that were deleted since: "+named(c.Outboxes))
	}
	return all
}

func printJobsWithSteps(w io.Writer, c *contents, p view.Paint) {
	if len(c.Jobs) == 0 {
		return
	}

	const width = 40
	first := c.Jobs[:min(len(c.Jobs), mostPrinted)]
	fmt.Fprintln(w)
	view.Table(w, p, []string{"QUEUE", "JOB", "NAME", "KEY", "STEPS", "WAITS FOR SIGNAL"},
		lists.Map(first, func(j jobWithSteps) []view.Cell {
			return []view.Cell{
				view.Plain(j.Queue), view.Plain(j.ID), view.Excerpt(j.Name, width), view.Excerpt(j.Key, width),
				view.Plain(fmt.Sprint(j.Steps)), view.Excerpt(j.Awaits, width),
			}
		}))
	if more := c.WithSteps - uint64(len(first)); more > 0 {
		fmt.Fprintf(w, "and %d more; --json lists up to %d\n", more, mostListed)
	}
}

// named lists the first names.
func named(names []string) string {
	text := terminal.Line(strings.Join(names[:min(len(names), mostPrinted)], ", "))
	if more := len(names) - mostPrinted; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
