package datacmd

import (
	"fmt"
	"io"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/cli/view"
	"pogod/server/config"
)

// mostListed is how many jobs, and how many names of a kind, a restore lists.
const mostListed = 20

// contents is what a backup holds, as far as that decides what a restore repeats and loses.
type contents struct {
	Ready   uint64 `json:"ready"` // jobs, like the next three
	Delayed uint64 `json:"delayed"`
	Running uint64 `json:"running"`
	Failed  uint64 `json:"failed"`

	WithSteps uint64         `json:"with_steps"`       // unfinished jobs that have steps
	Awaiting  uint64         `json:"awaiting_signals"` // those of them that wait for a signal
	Jobs      []jobWithSteps `json:"jobs_with_steps"`  // the first of them

	Outboxes        []string `json:"outboxes"`
	PausedQueues    []string `json:"paused_queues"` // in the backup, like the next
	PausedSchedules []string `json:"paused_schedules"`
}

type jobWithSteps struct {
	Queue  string `json:"queue"`
	ID     string `json:"id"`
	Name   string `json:"name"`
	Steps  uint64 `json:"steps"`  // with its sleeps and signals
	Awaits string `json:"awaits"` // the name of a signal, or ""
}

func contentsOf(in *raftfsm.Contents) contents {
	c := contents{Jobs: []jobWithSteps{}, PausedQueues: []string{}, PausedSchedules: []string{}}
	for i := range in.Queues {
		if q := &in.Queues[i]; !queue.HoldsRuns(q.Name) {
			c.add(q)
		}
	}
	for i := range in.Schedules {
		if s := &in.Schedules[i]; s.Paused {
			c.PausedSchedules = append(c.PausedSchedules, s.Name)
		}
	}
	c.Outboxes = lists.OrEmpty(lists.Map(in.Outboxes, func(o queue.Outbox) string { return o.Name }))
	return c
}

func (c *contents) add(q *queue.Stock) {
	c.Ready += q.Gauges.Ready
	c.Delayed += q.Gauges.Delayed
	c.Running += q.Gauges.Reserved
	c.Failed += q.Gauges.Failed
	c.WithSteps += q.WithSteps
	c.Awaiting += q.Awaiting
	if q.Paused {
		c.PausedQueues = append(c.PausedQueues, q.Name)
	}

	for _, j := range q.First[:min(len(q.First), mostListed-len(c.Jobs))] {
		listed := jobWithSteps{Queue: q.Name, ID: j.ID.String(), Name: j.Name(), Steps: j.Kept.Count}
		if j.Awaits.Kind == queue.SignalStep {
			listed.Awaits = j.Awaits.Name
		}
		c.Jobs = append(c.Jobs, listed)
	}
}

// toPause names the queues that --paused pauses. Notices go on, so that trouble is still reported. The queue of a
// schedule's runs is hidden, so it is paused only if a run would start.
func toPause(in *raftfsm.Contents) (names []string) {
	for i := range in.Queues {
		q := &in.Queues[i]
		hasNoRun := queue.HoldsRuns(q.Name) && q.Gauges.Ready+q.Gauges.Delayed+q.Gauges.Reserved == 0
		if q.Name != config.NoticeQueue && !hasNoRun {
			names = append(names, q.Name)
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

	unfinished := c.Ready + c.Delayed + c.Running
	label("holds", fmt.Sprintf("%s (%d ready, %d delayed, %d running), and %d failed",
		view.Counted(unfinished, "unfinished job"), c.Ready, c.Delayed, c.Running, c.Failed))
	if unfinished > 0 {
		label("repeats", "each of those jobs that has finished since")
	}
	if c.WithSteps > 0 {
		label("repeats", "all later steps of "+view.Counted(c.WithSteps, "job")+" with steps")
	}

	label("loses", "all jobs that were pushed since, and all changes of locks and values")
	if c.Awaiting > 0 {
		label("loses", "all later signals, which "+view.Counted(c.Awaiting, "job")+" would wait for: send them again")
	}
	if len(c.Outboxes) > 0 {
		label("loses", "the jobs of outbox rows that were deleted since: "+named(c.Outboxes))
	}

	if len(c.PausedQueues) > 0 {
		label("paused", "already in the backup, queues: "+named(c.PausedQueues))
	}
	if len(c.PausedSchedules) > 0 {
		label("paused", "already in the backup, schedules: "+named(c.PausedSchedules))
	}
	printJobsWithSteps(w, c, p)
	fmt.Fprintln(w)
}

func printJobsWithSteps(w io.Writer, c *contents, p view.Paint) {
	if len(c.Jobs) == 0 {
		return
	}

	const width = 40
	fmt.Fprintln(w)
	view.Table(w, p, []string{"QUEUE", "JOB", "NAME", "STEPS", "WAITS FOR SIGNAL"},
		lists.Map(c.Jobs, func(j jobWithSteps) []view.Cell {
			return []view.Cell{
				view.Plain(j.Queue), view.Plain(j.ID), view.Excerpt(j.Name, width), view.Plain(fmt.Sprint(j.Steps)),
				view.Excerpt(j.Awaits, width),
			}
		}))
	if more := c.WithSteps - uint64(len(c.Jobs)); more > 0 {
		fmt.Fprintf(w, "and %d more\n", more)
	}
}

// named lists the first names.
func named(names []string) string {
	text := terminal.Line(strings.Join(names[:min(len(names), mostListed)], ", "))
	if more := len(names) - mostListed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
