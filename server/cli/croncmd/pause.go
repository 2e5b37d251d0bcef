package croncmd

import (
	"context"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func pauseCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "pause SCHEDULE",
		Short: "Stop pushing the jobs of a schedule",
		Long: `pause stops a schedule from pushing jobs until you resume it. The pause applies to the
whole cluster, and survives restarts. Slots that pass meanwhile are not run later. Jobs
that were already pushed still run.`,
		Example: `  pogod cron pause report`,
	}

	return ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		return ask.Change(ctx, q, onSchedule(api.PauseSchedule, args[0]), terminal.Line(args[0])+" is paused")
	})
}

func resumeCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume SCHEDULE",
		Short: "Push the jobs of a paused schedule again",
		Long: `resume ends a pause, from now on. If its waiting runs are paused too, as after
"pogod restore --paused", they start. A schedule that is not paused stays as it is.`,
		Example: `  pogod cron resume report
  pogod cron resume --all`,
	}

	var all bool
	ask.Command(con, cmd, takesSchedule, func(ctx context.Context, q *ask.Question, args []string) error {
		if all {
			return ask.ResumeAll(ctx, q, "schedule", pausedSchedules, resumeOne)
		}
		return ask.Change(ctx, q, resumeOne(args[0]), terminal.Line(args[0])+" is resumed")
	})
	ask.AllowAll(cmd, &all, takesSchedule[0], "resume all paused schedules")
	return cmd
}

func pausedSchedules(node *api.Status) (names []string) {
	for i := range node.Schedules {
		if node.Schedules[i].Paused {
			names = append(names, node.Schedules[i].Name)
		}
	}
	return names
}

func resumeOne(name string) remote.Call[api.Empty, api.SchedulePaused] {
	return onSchedule(api.ResumeSchedule, name)
}
