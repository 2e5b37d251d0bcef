package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) cronHistory() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "history SCHEDULE",
		Short: "Show the last runs of a schedule",
		Long: `history lists the last 20 runs, the newest first. SAID is why a run went wrong, and the
last line that it printed. --json has the last 8 KiB of that.`,
		Example: `  pogod cron history report
  pogod cron history report --json | jq -r '.runs[0].output'`,
	}
	q := p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		body, err := ask(ctx, q.u, http.MethodGet, admin.SchedulePath(args[0], "history"), "")
		if err != nil {
			return err
		}
		var doc admin.ScheduleHistory
		return q.answer(body, &doc, func() error {
			if doc.Schedule != args[0] {
				return unreadable(q.u, nil)
			}
			scheduleRuns(q.Stdout, doc.Runs, q.now(), q.colours())
			return nil
		})
	})
	cmd.ValidArgsFunction = q.offers(scheduleNames)
	return cmd
}

// scheduleRuns prints them for people.
func scheduleRuns(w io.Writer, runs []admin.RunDetail, now time.Time, p paint) {
	if len(runs) == 0 {
		fmt.Fprintln(w, p.the(dim, "no run yet"))
		return
	}

	styles := map[string]style{"ok": green, "failed": red, "stopped": yellow}
	var rows [][]cell
	for _, r := range runs {
		slot, took, exit := "-", "-", "-"
		if r.Slot != nil {
			slot = r.Slot.Format(time.RFC3339)
		}
		if r.StartedAt != nil && r.EndedAt != nil {
			took = (time.Duration(r.DurationMS) * time.Millisecond).String()
		}
		if r.ExitCode != nil {
			exit = strconv.Itoa(*r.ExitCode)
		}
		rows = append(rows, []cell{
			plain(slot), plain(r.Job), plain(age(now, r.StartedAt)), plain(took), plain(dash(r.Node)),
			{clean(r.Outcome), styles[r.Outcome]},
			plain(exit), plain(cut(dash(lastWords(&r)), 80)),
		})
	}
	table(w, p, []string{"SLOT", "JOB", ">STARTED", ">TOOK", "NODE", "OUTCOME", ">EXIT", "SAID"}, rows)
}

// lastWords is the last line of a run's output, behind its reason where no exit code says that.
func lastWords(r *admin.RunDetail) string {
	output := strings.TrimSpace(r.Output)
	line := output[strings.LastIndexByte(output, '\n')+1:]
	if r.ExitCode != nil || r.Reason == "" {
		return line
	}
	return strings.TrimSuffix(r.Reason+": "+line, ": ")
}

func (p *program) cronBackfill() *cobra.Command {
	var from, to string
	cmd := &cobra.Command{
		Use:   "backfill SCHEDULE",
		Short: "Push a job for each past slot of a range, and print their ids",
		Long: `backfill does what run does for each slot from --from to --to, both included, the oldest
first. It does not ask whether a slot has had its job. A range has 1000 slots at most.`,
		Example: `  pogod cron backfill report --from 2026-03-01T00:00:00Z --to 2026-03-08T00:00:00Z`,
	}
	q := p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		query := url.Values{"from": {from}, "to": {to}}.Encode()
		body, err := askWithin(ctx, changeTimeout, q.u, http.MethodPost, admin.SchedulePath(args[0], "backfill"), query)
		if err != nil {
			return err
		}
		var doc admin.Backfilled
		return q.answer(body, &doc, func() error {
			if doc.Schedule != args[0] {
				return unreadable(q.u, nil)
			}
			for _, id := range doc.IDs {
				fmt.Fprintln(q.Stdout, clean(id))
			}
			return nil
		})
	})

	cmd.ValidArgsFunction = q.offers(scheduleNames)
	cmd.Flags().StringVar(&from, "from", "", "the `time` at which the range begins, as 2026-03-01T00:00:00Z")
	cmd.Flags().StringVar(&to, "to", "", "the `time` at which it ends")
	return cmd
}
