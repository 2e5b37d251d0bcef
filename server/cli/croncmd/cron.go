// Package croncmd has the commands below "pogod cron".
package croncmd

import (
	"context"
	"fmt"
	"io"
	"strconv"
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

// Command returns "pogod cron".
func Command(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cron",
		Short: "List, run, pause and resume the schedules of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. Each schedule is defined by a [[schedule]] in pogod.toml.`,
		Example: `  pogod cron ls
  pogod cron next report
  pogod cron run report`,
	}

	return console.Group(cmd, lsCommand(con), nextCommand(con), historyCommand(con), tasksCommand(con),
		runCommand(con), backfillCommand(con), pauseCommand(con), resumeCommand(con), forgetTaskCommand(con))
}

func lsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the schedules",
		Long: `ls lists the schedules. For each it shows when it is next due and when its last job was
pushed. It counts the slots that were fired, missed, or skipped for an overlap, and the
runs that failed. The reasons are below the table.`,
		Example: `  pogod cron ls
  pogod cron ls --json | jq -r '.schedules[] | select(.missed > 0) | .name'`,
	}

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		c := remote.To(api.ListSchedules).Expecting("schedules")
		return ask.Show(ctx, q, c, func(doc *api.ScheduleList) error {
			PrintSchedules(q.Stdout, doc.Schedules, q.Now(), q.Colours())
			return nil
		})
	})
}

// PrintSchedules prints schedules for people.
func PrintSchedules(w io.Writer, list []api.Schedule, now time.Time, p view.Paint) {
	if len(list) == 0 {
		p.Line(w, view.Dim, "no schedule: make one with [[schedule]] in pogod.toml")
		return
	}

	var rows [][]view.Cell
	for i := range list {
		s := &list[i]
		rows = append(rows, []view.Cell{
			view.Plain(s.Name), view.Plain(when(s)), view.Plain(s.Queue), nextOf(s, now),
			view.Plain(view.Age(now, s.LastFiredAt)),
			view.Count(s.Fired, ""), view.Count(s.Missed, view.Yellow), view.Count(s.Skipped, view.Yellow),
			view.Count(s.Failed, view.Red),
		})
	}
	header := []string{"SCHEDULE", "WHEN", "QUEUE", ">NEXT", ">LAST", ">FIRED", ">MISSED", ">SKIPPED", ">FAILED"}
	view.Table(w, p, header, rows)

	for i := range list {
		s := &list[i]
		if s.Refused != "" {
			p.Line(w, view.Red, "%s is due and cannot be fired: %s", terminal.Line(s.Name), terminal.Line(s.Refused))
		}
		if s.Uncomputable != "" {
			p.Line(w, view.Red, "%s does not fire while this node leads: %s", terminal.Line(s.Name),
				terminal.Line(s.Uncomputable))
		}
		if s.FailingSince != nil {
			const failing = `%s has been failing for %s: "pogod cron history %[1]s" says why`
			p.Line(w, view.Red, failing, terminal.Line(s.Name), view.Age(now, s.FailingSince))
		}
		if s.TroubledTasks > 0 {
			p.Line(w, view.Red, `%s has trouble with %d of its scheduled tasks: "pogod cron tasks" says which`,
				terminal.Line(s.Name), s.TroubledTasks)
		}
		if s.LastMissed != nil {
			p.Line(w, view.Yellow, "%s missed %s: %s", terminal.Line(s.Name), s.LastMissed.Format(time.RFC3339),
				terminal.Line(s.MissedReason))
		}
		if s.BackfillFrom != nil {
			p.Line(w, view.Dim, `"pogod cron backfill %s --missed" runs what it has missed`, terminal.Line(s.Name))
		}
	}
}

// when describes a schedule's times as the configuration does.
func when(s *api.Schedule) string {
	switch {
	case s.Every != "":
		return "every " + s.Every
	case s.At != "":
		return "at " + s.At + " " + s.Timezone
	}
	return s.Cron + " " + s.Timezone
}

func nextOf(s *api.Schedule, now time.Time) view.Cell {
	switch {
	case s.Paused:
		return view.Styled("paused", view.Yellow)
	case s.NextAt == nil:
		return view.Styled("never", view.Dim)
	}
	if due := s.NextAt.Add(time.Duration(s.JitterMS) * time.Millisecond); due.After(now) {
		return view.Plain("in " + view.Age(due, &now))
	}
	return view.Styled("due", view.Green)
}

func nextCommand(con *console.Console) *cobra.Command {
	var limit int
	cmd := &cobra.Command{
		Use:   "next SCHEDULE",
		Short: "Show when a schedule is next due",
		Long: `next prints the next times at which a schedule pushes a job. They are in the schedule's
time zone, by the zone data of the node that you ask. A paused schedule has none.`,
		Example: `  pogod cron next report
  pogod cron next report --limit 100 --json`,
	}

	cmd.Flags().IntVar(&limit, "limit", 10, "the most `times` to print, 1 to 1000")

	return ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		c := onSchedule(api.ListNextSlots, args[0]).With("limit=" + strconv.Itoa(limit))
		return ask.Show(ctx, q, c, func(doc *api.NextSlots) error {
			for _, at := range doc.Next {
				fmt.Fprintln(q.Stdout, at.Format(time.RFC3339))
			}
			if len(doc.Next) == 0 {
				fmt.Fprintln(q.Stdout, q.Colours().In(view.Dim, "never"))
			}
			return nil
		})
	})
}

func runCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "run SCHEDULE",
		Short: "Push the job of a schedule now, and print its id",
		Long: `run pushes the schedule's job now, with the current time as its slot. The schedule
itself does not change. This also works for a paused schedule.`,
		Example: `  pogod cron run report`,
	}

	return ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		return ask.Show(ctx, q, onSchedule(api.RunSchedule, args[0]), func(doc *api.ScheduleRun) error {
			return q.Printf("%s\n", terminal.Line(doc.ID))
		})
	})
}

func onSchedule[A any](op api.Operation[api.Empty, A], name string) remote.Call[api.Empty, A] {
	return remote.To(op, name).About("schedule", name)
}

var takesSchedule = []ask.Arg{{Name: "a schedule", Offers: []ask.Lister{scheduleNames}}}

func scheduleNames(ctx context.Context, t *remote.Target, _ []string) []string {
	doc, _ := remote.Fetch(ctx, t, remote.To(api.ListSchedules))
	return lists.Map(doc.Schedules, func(s api.Schedule) string { return s.Name })
}
