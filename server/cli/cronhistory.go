package cli

import (
	"context"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) cronHistory() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "history SCHEDULE",
		Short: "Show the last runs of a schedule",
		Long: `history lists the last 20 runs, the newest first. MESSAGE shows why a run failed, and
the last line that it printed. --json includes the last 8 KiB of its output.`,
		Example: `  pogod cron history report
  pogod cron history report --json | jq -r '.runs[0].output'`,
	}

	return p.asking(cmd, []string{scheduleArg}, func(ctx context.Context, q *question, args []string) error {
		return show(ctx, q, onSchedule(api.ListRuns, args[0]), func(doc *api.ScheduleHistory) error {
			named := q.nodeNames(ctx)
			for i, r := range doc.Runs {
				doc.Runs[i].Node = named(r.Node)
			}
			scheduleRuns(q.Stdout, doc.Runs, q.now(), q.colours())
			return nil
		})
	})
}

// scheduleRuns prints runs for people.
func scheduleRuns(w io.Writer, runs []api.RunDetail, now time.Time, p paint) {
	if len(runs) == 0 {
		p.line(w, dim, "no run yet")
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
	table(w, p, []string{"SLOT", "JOB", ">STARTED", ">TOOK", "NODE", "OUTCOME", ">EXIT", "MESSAGE"}, rows)
}

// lastWords is the last line of a run's output. If the run has no exit code, its reason comes first.
func lastWords(r *api.RunDetail) string {
	line := lastLine(r.Output)
	if r.ExitCode != nil || r.Reason == "" {
		return line
	}

	reason := r.Reason
	switch r.CutOff {
	case "":
	case reason:
		reason = "cut off: " + reason
	default:
		reason = "cut off: " + r.CutOff + ", then " + reason
	}
	return strings.TrimSuffix(reason+": "+line, ": ")
}
