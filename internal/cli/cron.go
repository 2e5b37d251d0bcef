package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) cron() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cron",
		Short: "Show the schedules of a running node, run, pause and resume them",
		Long: `These commands ask the admin endpoint of a running node. In a cluster any node will
do. Schedules are made in pogod.toml, each with a [[schedule]].`,
		Example: `  pogod cron ls
  pogod cron next report
  pogod cron run report`,
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	group(cmd)
	cmd.AddCommand(p.cronLs(), p.cronNext(), p.cronHistory())
	cmd.AddCommand(p.cronRun(), p.cronBackfill(), p.cronPause(), p.cronResume())
	return cmd
}

func (p *program) cronLs() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the schedules",
		Long: `ls lists the schedules: when each is due next, when its last job was pushed, and how many
slots were fired, missed, and skipped for an overlap, and how many runs have failed.
Below the table is why.`,
		Example: `  pogod cron ls
  pogod cron ls --json | jq -r '.schedules[] | select(.missed > 0) | .name'`,
	}
	p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		body, err := ask(ctx, q.u, http.MethodGet, admin.SchedulesPath, "")
		if err != nil {
			return err
		}
		var doc struct{ Schedules *[]admin.Schedule }
		return q.answer(body, &doc, func() error {
			if doc.Schedules == nil {
				return unreadable(q.u, nil)
			}
			schedules(q.Stdout, *doc.Schedules, q.now(), q.colours())
			return nil
		})
	})
	return cmd
}

// schedules prints them for people.
func schedules(w io.Writer, list []admin.Schedule, now time.Time, p paint) {
	if len(list) == 0 {
		fmt.Fprintln(w, p.the(dim, "no schedule: make one with [[schedule]] in pogod.toml"))
		return
	}
	var rows [][]cell
	for i := range list {
		s := &list[i]
		rows = append(rows, []cell{
			plain(s.Name), plain(when(s)), plain(s.Queue), nextOf(s, now), plain(age(now, s.LastFiredAt)), count(s.Fired, ""), count(s.Missed, yellow),
			count(s.Skipped, yellow), count(s.Failed, red),
		})
	}
	header := []string{"SCHEDULE", "WHEN", "QUEUE", ">NEXT", ">LAST", ">FIRED", ">MISSED", ">SKIPPED", ">FAILED"}
	table(w, p, header, rows)

	for i := range list {
		s := &list[i]
		if s.Refused != "" {
			fmt.Fprintln(w, p.the(red, fmt.Sprintf("%s is due and cannot be fired: %s", clean(s.Name), clean(s.Refused))))
		}
		if s.FailingSince != nil {
			const failing = `%s has been failing for %s: "pogod cron history %[1]s" says why`
			fmt.Fprintln(w, p.the(red, fmt.Sprintf(failing, clean(s.Name), age(now, s.FailingSince))))
		}
		if s.LastMissed != nil {
			fmt.Fprintln(w, p.the(yellow, fmt.Sprintf("%s missed %s: %s", clean(s.Name), s.LastMissed.Format(time.RFC3339), clean(s.MissedReason))))
		}
	}
}

// when says it as the configuration does.
func when(s *admin.Schedule) string {
	switch {
	case s.Every != "":
		return "every " + s.Every
	case s.At != "":
		return "at " + s.At + " " + s.Timezone
	}
	return s.Cron + " " + s.Timezone
}

func nextOf(s *admin.Schedule, now time.Time) cell {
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
		Short: "Say when a schedule is due next",
		Long: `next prints the next times at which a job of a schedule is pushed, in the schedule's own
time zone, as the node that is asked knows that. One that is paused has none.`,
		Example: `  pogod cron next report
  pogod cron next report --limit 100 --json`,
	}
	q := p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		body, err := ask(ctx, q.u, http.MethodGet, admin.SchedulePath(args[0], "next"), url.Values{"limit": {strconv.Itoa(limit)}}.Encode())
		if err != nil {
			return err
		}
		var doc admin.NextSlots
		return q.answer(body, &doc, func() error {
			if doc.Schedule != args[0] {
				return unreadable(q.u, nil)
			}
			for _, at := range doc.Next {
				fmt.Fprintln(q.Stdout, at.Format(time.RFC3339))
			}
			if len(doc.Next) == 0 {
				fmt.Fprintln(q.Stdout, q.colours().the(dim, "never"))
			}
			return nil
		})
	})
	cmd.ValidArgsFunction = q.offers(scheduleNames)
	cmd.Flags().IntVar(&limit, "limit", 10, "at most so many `times`, 1 to 1000")
	return cmd
}

func (p *program) cronRun() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "run SCHEDULE",
		Short: "Push the job of a schedule now, and print its id",
		Long: `run pushes a job as the schedule does when it is due, with the present time for its slot.
The schedule goes on as before. It works for one that is paused, too.`,
		Example: `  pogod cron run report`,
	}
	q := p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		body, err := askWithin(ctx, changeTimeout, q.u, http.MethodPost, admin.SchedulePath(args[0], "run"), "")
		if err != nil {
			return err
		}
		var doc admin.ScheduleRun
		return q.answer(body, &doc, func() error {
			if doc.Schedule != args[0] {
				return unreadable(q.u, nil)
			}
			_, err := fmt.Fprintln(q.Stdout, clean(doc.ID))
			return err
		})
	})
	cmd.ValidArgsFunction = q.offers(scheduleNames)
	return cmd
}

func (p *program) cronPause() *cobra.Command {
	return p.pausingSchedule(&cobra.Command{
		Use:   "pause SCHEDULE",
		Short: "Push no more jobs of a schedule",
		Long: `pause has a schedule push nothing until it is resumed, in the whole cluster and through
restarts. What passes meanwhile is not made up for. Jobs that were pushed go on.`,
		Example: `  pogod cron pause report`,
	}, "paused")
}

func (p *program) cronResume() *cobra.Command {
	return p.pausingSchedule(&cobra.Command{
		Use:     "resume SCHEDULE",
		Short:   "Push the jobs of a paused schedule again",
		Long:    `resume ends a pause, from now on. A schedule that is not paused stays as it is.`,
		Example: `  pogod cron resume report`,
	}, "resumed")
}

// pausingSchedule makes of cmd one that asks for what it is called.
func (p *program) pausingSchedule(cmd *cobra.Command, done string) *cobra.Command {
	verb := cmd.Name()
	q := p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		body, err := askWithin(ctx, changeTimeout, q.u, http.MethodPost, admin.SchedulePath(args[0], verb), "")
		if err != nil {
			return err
		}
		var doc admin.SchedulePaused
		return q.answer(body, &doc, func() error {
			if doc.Schedule != args[0] {
				return unreadable(q.u, nil)
			}
			_, err := fmt.Fprintf(q.Stdout, "%s is %s\n", clean(doc.Schedule), done)
			return err
		})
	})
	cmd.ValidArgsFunction = q.offers(scheduleNames)
	return cmd
}
