package croncmd

import (
	"context"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func backfillCommand(con *console.Console) *cobra.Command {
	var from, to string
	var missed bool
	cmd := &cobra.Command{
		Use:   "backfill SCHEDULE",
		Short: "Push a job for each past slot of a range, and print their ids",
		Long: `backfill pushes a job for each slot from --from to --to, both included, the oldest
first. It does not check whether a slot already had a job. A range can have at most 1000
slots. A day or a time without a zone is in the schedule's time zone, and a day counts
as a whole.

--missed takes only the slots that the schedule missed last, and gives none of them a
second job. It needs no range. With a range, it gives up the missed slots before it.

pogod remembers only the latest series of missed slots, and none with catch_up = "none".`,
		Example: `  pogod cron backfill report --missed
  pogod cron backfill report --from 2026-03-01 --to 2026-03-08
  pogod cron backfill report --from 2026-03-01T00:00:00Z --to 2026-03-01T12:00:00Z`,
	}

	cmd.Flags().StringVar(&from, "from", "", "the `time` at which the range begins, such as 2026-03-01T00:00:00Z")
	cmd.Flags().StringVar(&to, "to", "", "the `time` at which it ends")
	cmd.Flags().BoolVar(&missed, "missed", false, "only the missed slots that have no job yet")

	return ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		within := url.Values{"from": {from}, "to": {to}}
		switch {
		case !missed:
			return backfill(ctx, q, onSchedule(api.BackfillSchedule, args[0]), within)
		case cmd.Flags().Changed("from") || cmd.Flags().Changed("to"):
			return backfill(ctx, q, onSchedule(api.BackfillMissedSlots, args[0]), within)
		}
		return backfillMissed(ctx, q, args[0])
	})
}

func backfillMissed(ctx context.Context, q *ask.Question, schedule string) error {
	missed, err := remote.Fetch(ctx, q.Node, onSchedule(api.ListMissedSlots, schedule))
	if err != nil {
		return err
	}
	if len(missed.Slots) == 0 {
		fmt.Fprintf(q.Stderr, "%s has no missed slot without a job\n", terminal.Line(schedule))
		return q.Report(api.Backfilled{Schedule: schedule, IDs: []string{}}, "")
	}

	first, last := missed.Slots[0], missed.Slots[len(missed.Slots)-1]
	within := url.Values{"from": {first.Format(time.RFC3339Nano)}, "to": {last.Format(time.RFC3339Nano)}}
	if err := backfill(ctx, q, onSchedule(api.BackfillMissedSlots, schedule), within); err != nil {
		return err
	}
	if missed.More {
		fmt.Fprintln(q.Stderr, "more slots were missed: run this again for the next ones")
	}
	return nil
}

func backfill(ctx context.Context, q *ask.Question, c remote.Call[api.Empty, api.Backfilled], within url.Values) error {
	return ask.Show(ctx, q, c.With(within.Encode()), func(doc *api.Backfilled) error {
		for _, id := range doc.IDs {
			fmt.Fprintln(q.Stdout, terminal.Line(id))
		}
		return nil
	})
}
