package croncmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func tasksCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "tasks [TASK]",
		Short: "List the scheduled tasks of Laravel and Symfony, or show the runs of one",
		Long: `tasks lists the tasks of Laravel's scheduler and the recurring messages of Symfony's.
Those that fail, hang or are overdue come first.

With TASK it shows the last runs of one, and the error and output of the last that has
failed, or else of the newest. --json has those of all runs. TASK is an id, a name, or a
part of a name or of a command that only one task has.

A cluster watches 10,000 tasks. Further ones run unwatched. A task keeps 10 ended runs,
always with its last failure, and shows 20 that go on at once. A run keeps the last 4
KiB of its output, and the first 2 KiB of its error. Names, commands and rules are cut
at 256 bytes. Whoever may read jobs may read all this. A notice has only the name, which
may be the command.`,
		Example: `  pogod cron tasks
  pogod cron tasks invoices:send
  pogod cron tasks --json | jq -r '.tasks[] | select(.failing_since) | .name'`,
	}

	ask.Command(con, cmd, []ask.Arg{taskArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		if len(args) == 0 {
			return ask.Render(ctx, q, listTasks(), printTasks)
		}

		id, err := findTask(ctx, q, args[0])
		if err != nil {
			return err
		}
		return ask.Render(ctx, q, remote.To(api.GetScheduledTask, id).Expecting("task"), printTask)
	})

	cmd.Args = ask.OrNone(cmd.Args)
	return cmd
}

func forgetTaskCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "forget-task TASK",
		Short: "Forget a scheduled task, its runs and its trouble",
		Long: `forget-task ends the notice of a scheduled task that you have dealt with, and that is not
due again soon. The task itself goes on running: if the application still has it, it is
listed again, without its earlier runs. TASK is as in "pogod cron tasks".`,
		Example: `  pogod cron forget-task invoices:send`,
	}

	return ask.Command(con, cmd, []ask.Arg{taskArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		id, err := findTask(ctx, q, args[0])
		if err != nil {
			return err
		}
		c := remote.To(api.ForgetScheduledTask, id).About("id", id)
		return ask.Change(ctx, q, c, "the scheduled task "+terminal.Line(id)+" is forgotten")
	})
}

func listTasks() remote.Call[api.Empty, api.ScheduledTaskList] {
	return remote.To(api.ListScheduledTasks).Expecting("tasks")
}

var taskArg = ask.Arg{Name: "a scheduled task", Offers: []ask.Lister{taskIDs}}

func taskIDs(ctx context.Context, t *remote.Target, _ []string) []string {
	doc, _ := remote.Fetch(ctx, t, listTasks())
	return lists.Map(doc.Tasks, func(t api.ScheduledTask) string { return t.ID })
}

// findTask returns the id of the one task that a text stands for. A whole name goes before a part of one.
func findTask(ctx context.Context, q *ask.Question, text string) (id string, err error) {
	doc, err := remote.Fetch(ctx, q.Node, listTasks().With("match="+url.QueryEscape(text)))
	if err != nil {
		return "", err
	}

	found := doc.Tasks
	isOther := func(t api.ScheduledTask) bool { return t.ID != text && t.Name != text && t.Detail != text }
	if whole := slices.DeleteFunc(slices.Clone(found), isOther); len(whole) > 0 {
		found = whole
	}

	switch len(found) {
	case 0:
		return "", fmt.Errorf(`no scheduled task is called %q: "pogod cron tasks" lists them`, text)
	case 1:
		return found[0].ID, nil
	}
	return "", fmt.Errorf(`%d scheduled tasks are called %q: give the id of one, which "pogod cron tasks" shows`,
		len(found), text)
}

func printTasks(w io.Writer, doc *api.ScheduledTaskList, now time.Time, p view.Paint) {
	if len(doc.Tasks) == 0 {
		p.Line(w, view.Dim, "no scheduled task: the packages of Laravel and Symfony report theirs when their schedule runs")
		return
	}

	var rows [][]view.Cell
	for i := range doc.Tasks {
		t := &doc.Tasks[i]
		last, took := "-", "-"
		if t.LastRun != nil {
			last, took = view.Age(now, &t.LastRun.StartedAt), tookOf(t.LastRun)
		}
		rows = append(rows, []view.Cell{
			view.Plain(t.ID), view.Excerpt(t.Name, 40), view.Excerpt(t.Rule, 30), view.Plain(nextOfTask(t, now)),
			view.Plain(last), view.Plain(took), stateOf(t), view.Excerpt(t.Problem, 60),
		})
	}
	view.Table(w, p, []string{"ID", "TASK", "WHEN", ">NEXT", ">LAST", ">TOOK", "STATE", "ERROR"}, rows)

	if doc.Full {
		p.Line(w, view.Yellow, "pogod lists no more scheduled tasks than these: further ones run, but are not watched")
	}
}

func nextOfTask(t *api.ScheduledTask, now time.Time) string {
	switch {
	case t.NextAt == nil:
		return "-"
	case t.NextAt.After(now):
		return "in " + view.Age(*t.NextAt, &now)
	}
	return "due"
}

func stateOf(t *api.ScheduledTask) view.Cell {
	switch {
	case t.Paused:
		return view.Styled("paused", view.Yellow)
	case t.HangingSince != nil:
		return view.Styled("hanging", view.Red)
	case t.FailingSince != nil:
		return view.Styled("failing", view.Red)
	case t.StayedOutAt != nil:
		return view.Styled("overdue", view.Red)
	case t.LastRun != nil && (t.SkippedAt == nil || t.LastRun.EndedAt == nil || t.SkippedAt.Before(t.LastRun.StartedAt)):
		return outcomeOf(t.LastRun)
	case t.SkippedAt != nil:
		return view.Styled("skipped", view.Dim)
	}
	return view.Styled("no run yet", view.Dim)
}

func outcomeOf(r *api.TaskRun) view.Cell {
	styles := map[string]view.Style{"ok": view.Green, "failed": view.Red, "cut_off": view.Red, "unknown": view.Yellow}
	return view.Styled(terminal.Line(strings.ReplaceAll(r.Outcome, "_", " ")), styles[r.Outcome])
}

func tookOf(r *api.TaskRun) string {
	if r.EndedAt == nil {
		return "-"
	}
	return (time.Duration(r.DurationMS) * time.Millisecond).String()
}

func printTask(w io.Writer, doc *api.ScheduledTaskHistory, now time.Time, p view.Paint) {
	printFacts(w, &doc.Task, now, p)
	fmt.Fprintln(w)
	if len(doc.Runs) == 0 {
		p.Line(w, view.Dim, "no run yet")
		return
	}

	var rows [][]view.Cell
	for i := range doc.Runs {
		r := &doc.Runs[i]
		message, _, _ := strings.Cut(r.Error, "\n")
		rows = append(rows, []view.Cell{
			view.Plain(r.StartedAt.Format(time.RFC3339)), view.Plain(tookOf(&r.TaskRun)), outcomeOf(&r.TaskRun),
			view.Excerpt(cmp.Or(message, view.LastLine(r.Output)), 80),
		})
	}
	view.Table(w, p, []string{"STARTED", ">TOOK", "OUTCOME", "MESSAGE"}, rows)

	lastFailure := slices.IndexFunc(doc.Runs, func(r api.TaskRunDetail) bool { return r.Error != "" })
	shown := doc.Runs[max(lastFailure, 0)]
	printText(w, p, "the error of "+shown.StartedAt.Format(time.RFC3339), shown.Error)
	printText(w, p, "the output of "+shown.StartedAt.Format(time.RFC3339), shown.Output)
}

func printFacts(w io.Writer, t *api.ScheduledTask, now time.Time, p view.Paint) {
	label := view.Labels(w, p, len("schedule"))
	label("task", terminal.Line(t.Name+" ("+t.ID+")"))
	if t.Detail != "" {
		label("detail", terminal.Line(t.Detail))
	}
	label("schedule", terminal.Line(t.Schedule))
	label("when", terminal.Line(t.Rule))
	label("next", nextOfTask(t, now))
	label("runs", fmt.Sprintf("%d, of which %d failed", t.Runs, t.Failed))

	if t.Paused {
		label("paused", p.In(view.Yellow, "with its schedule"))
	}
	if t.HangingSince != nil {
		label("hanging", p.In(view.Red, "for "+view.Age(now, t.HangingSince)))
	}
	if t.FailingSince != nil {
		label("failing", p.In(view.Red, "for "+view.Age(now, t.FailingSince)))
	}
	if t.StayedOutAt != nil {
		label("overdue", p.In(view.Red, "it was due at "+t.StayedOutAt.Format(time.RFC3339)))
	}
	if t.SkippedAt != nil {
		label("skipped", view.Age(now, t.SkippedAt)+" ago: "+terminal.Line(t.SkipReason))
	}
}

// printText prints the lines of an application's text, indented so that none can pass for pogod's own.
func printText(w io.Writer, p view.Paint, title, text string) {
	text = strings.Trim(text, "\r\n")
	if text == "" {
		return
	}

	fmt.Fprintln(w)
	p.Line(w, view.Dim, "%s:", title)
	for line := range strings.Lines(text) {
		fmt.Fprintln(w, "  "+strings.Map(terminal.Harmless, strings.ReplaceAll(strings.TrimRight(line, "\r\n"), "\t", "  ")))
	}
}
