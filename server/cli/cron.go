package cli

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) cron() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cron",
		Short: "List, run, pause and resume the schedules of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. Each schedule is defined by a [[schedule]] in pogod.toml.`,
		Example: `  pogod cron ls
  pogod cron next report
  pogod cron run report`,
	}

	return group(cmd, p.cronLs(), p.cronNext(), p.cronHistory(),
		p.cronRun(), p.cronBackfill(), p.cronPause(), p.cronResume())
}

func (p *program) cronLs() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the schedules",
		Long: `ls lists the schedules. For each it shows when it is next due and when its last job was
pushed. It counts the slots that were fired, missed, or skipped for an overlap, and the
runs that failed. The reasons are below the table.`,
		Example: `  pogod cron ls
  pogod cron ls --json | jq -r '.schedules[] | select(.missed > 0) | .name'`,
	}

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		c := To(api.ListSchedules).Expecting("schedules")
		return show(ctx, q, c, func(doc *api.ScheduleList) error {
			schedules(q.Stdout, doc.Schedules, q.now(), q.colours())
			return nil
		})
	})
}

// schedules prints schedules for people.
func schedules(w io.Writer, list []api.Schedule, now time.Time, p paint) {
	if len(list) == 0 {
		p.line(w, dim, "no schedule: make one with [[schedule]] in pogod.toml")
		return
	}

	var rows [][]cell
	for i := range list {
		s := &list[i]
		rows = append(rows, []cell{
			plain(s.Name), plain(when(s)), plain(s.Queue), nextOf(s, now), plain(age(now, s.LastFiredAt)),
			count(s.Fired, ""), count(s.Missed, yellow), count(s.Skipped, yellow), count(s.Failed, red),
		})
	}
	header := []string{"SCHEDULE", "WHEN", "QUEUE", ">NEXT", ">LAST", ">FIRED", ">MISSED", ">SKIPPED", ">FAILED"}
	table(w, p, header, rows)

	for i := range list {
		s := &list[i]
		if s.Refused != "" {
			p.line(w, red, "%s is due and cannot be fired: %s", clean(s.Name), clean(s.Refused))
		}
		if s.Uncomputable != "" {
			p.line(w, red, "%s does not fire while this node leads: %s", clean(s.Name), clean(s.Uncomputable))
		}
		if s.FailingSince != nil {
			const failing = `%s has been failing for %s: "pogod cron history %[1]s" says why`
			p.line(w, red, failing, clean(s.Name), age(now, s.FailingSince))
		}
		if s.LastMissed != nil {
			p.line(w, yellow, "%s missed %s: %s", clean(s.Name), s.LastMissed.Format(time.RFC3339),
				clean(s.MissedReason))
		}
		if s.BackfillFrom != nil {
			p.line(w, dim, `"pogod cron backfill %s --missed" runs what it has missed`, clean(s.Name))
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

func nextOf(s *api.Schedule, now time.Time) cell {
	switch {
	case s.Paused:
		return cell{"paused", yellow}
	case s.NextAt == nil:
		return cell{"never", dim}
	}
	if due := s.NextAt.Add(time.Duration(s.JitterMS) * time.Millisecond); due.After(now) {
		return plain("in " + age(due, &now))
	}
	return cell{"due", green}
}

func (p *program) cronNext() *cobra.Command {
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

	return p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		c := onSchedule(api.ListNextSlots, args[0]).With("limit=" + strconv.Itoa(limit))
		return show(ctx, q, c, func(doc *api.NextSlots) error {
			for _, at := range doc.Next {
				fmt.Fprintln(q.Stdout, at.Format(time.RFC3339))
			}
			if len(doc.Next) == 0 {
				fmt.Fprintln(q.Stdout, q.colours().the(dim, "never"))
			}
			return nil
		})
	})
}

func (p *program) cronRun() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "run SCHEDULE",
		Short: "Push the job of a schedule now, and print its id",
		Long: `run pushes the schedule's job now, with the current time as its slot. The schedule
itself does not change. This also works for a paused schedule.`,
		Example: `  pogod cron run report`,
	}

	return p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		return show(ctx, q, onSchedule(api.RunSchedule, args[0]), func(doc *api.ScheduleRun) error {
			return q.printf("%s\n", clean(doc.ID))
		})
	})
}

func (p *program) cronPause() *cobra.Command {
	return p.pausingSchedule(&cobra.Command{
		Use:   "pause SCHEDULE",
		Short: "Stop pushing the jobs of a schedule",
		Long: `pause stops a schedule from pushing jobs until you resume it. The pause applies to the
whole cluster, and survives restarts. Slots that pass meanwhile are not run later. Jobs
that were already pushed still run.`,
		Example: `  pogod cron pause report`,
	}, api.PauseSchedule, "paused")
}

func (p *program) cronResume() *cobra.Command {
	return p.pausingSchedule(&cobra.Command{
		Use:     "resume SCHEDULE",
		Short:   "Push the jobs of a paused schedule again",
		Long:    `resume ends a pause, from now on. A schedule that is not paused stays as it is.`,
		Example: `  pogod cron resume report`,
	}, api.ResumeSchedule, "resumed")
}

// pausingSchedule completes pause or resume.
func (p *program) pausingSchedule(cmd *cobra.Command, op api.Operation[api.Empty, api.SchedulePaused], done string) *cobra.Command {
	return p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		return change(ctx, q, onSchedule(op, args[0]), clean(args[0])+" is "+done)
	})
}

func onSchedule[A any](op api.Operation[api.Empty, A], name string) Call[api.Empty, A] {
	return To(op, name).About("schedule", name)
}
