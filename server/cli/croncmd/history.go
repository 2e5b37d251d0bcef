package croncmd

import (
	"context"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/view"
)

func historyCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "history SCHEDULE",
		Short: "Show the last runs of a schedule",
		Long: `history lists the last 20 runs, the newest first. MESSAGE shows why a run failed, and
the last line that it printed. --json includes the last 8 KiB of its output.`,
		Example: `  pogod cron history report
  pogod cron history report --json | jq -r '.runs[0].output'`,
	}

	return ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		return ask.Show(ctx, q, onSchedule(api.ListRuns, args[0]), func(doc *api.ScheduleHistory) error {
			named := q.NodeNames(ctx)
			for i, r := range doc.Runs {
				doc.Runs[i].Node = named(r.Node)
			}
			scheduleRuns(q.Stdout, doc.Runs, q.Now(), q.Colours())
			return nil
		})
	})
}

// scheduleRuns prints runs for people.
func scheduleRuns(w io.Writer, runs []api.RunDetail, now time.Time, p view.Paint) {
	if len(runs) == 0 {
		p.Line(w, view.Dim, "no run yet")
		return
	}

	styles := map[string]view.Style{"ok": view.Green, "failed": view.Red, "stopped": view.Yellow}
	var rows [][]view.Cell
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
		rows = append(rows, []view.Cell{
			view.Plain(slot), view.Plain(r.Job), view.Plain(view.Age(now, r.StartedAt)), view.Plain(took),
			view.Plain(view.Dash(r.Node)),
			view.Styled(terminal.Line(r.Outcome), styles[r.Outcome]),
			view.Plain(exit), view.Plain(terminal.Cut(view.Dash(runMessage(&r)), 80)),
		})
	}
	view.Table(w, p, []string{"SLOT", "JOB", ">STARTED", ">TOOK", "NODE", "OUTCOME", ">EXIT", "MESSAGE"}, rows)
}

// runMessage is the last line of a run's output. If the run has no exit code, its reason comes first.
func runMessage(r *api.RunDetail) string {
	line := view.LastLine(r.Output)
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
