package queuecmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
)

func pauseCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "pause QUEUE",
		Short: "Stop delivering the jobs of a queue, or of one group",
		Long: `pause stops the delivery of a queue's jobs, on all nodes, until you resume it, or for the
time of --for. Running jobs continue, pushes are accepted, and delayed jobs become ready.
The pause survives restarts, and replaces an earlier one.

With --group and --for it holds only that group back, and the other jobs go on.`,
		Example: `  pogod queue pause mail
  pogod queue pause mail --for 10m
  pogod queue pause mail --group acme --for 1h`,
	}

	var group console.OnceFlag
	cmd.Flags().Var(&group, "group", "with --for: hold only this `group` back")
	lasts := cmd.Flags().Duration("for", 0, "the `time` until the pause ends by itself, such as 10m or 2d")

	return ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		done := "paused"
		switch {
		case *lasts > 0:
			done += " for " + lasts.String()
		case cmd.Flags().Changed("for"):
			return console.Usage("--for must be above 0")
		case group != "":
			return console.Usage("--group needs --for: a group is held back for a time")
		}

		pause := api.Pause{Group: api.GroupName(group), For: api.Span(lasts.Seconds())}
		c := onQueue(api.PauseQueue, args[0]).Sending(pause)
		return ask.Change(ctx, q, c, queueOrGroup(args[0], group)+" is "+done)
	})
}

func resumeCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume QUEUE",
		Short: "Deliver the jobs of a paused queue or group again",
		Long: `resume ends a pause, and a hold that a job has put on the queue. A queue that has neither
stays as it is. The hold of a group ends only with --group.`,
		Example: `  pogod queue resume mail
  pogod queue resume mail --group acme
  pogod queue resume --all`,
	}

	var group console.OnceFlag
	var all bool
	cmd.Flags().Var(&group, "group", "end only the hold of this `group`")
	ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		if all && group != "" {
			return console.Usage("--group needs a queue, and not --all")
		}
		if all {
			return ask.ResumeAll(ctx, q, pausedQueues, resumeOne)
		}

		c := onQueue(api.ResumeQueue, args[0]).Sending(api.Resume{Group: api.GroupName(group)})
		return ask.Change(ctx, q, c, queueOrGroup(args[0], group)+" is resumed")
	})
	ask.AllowAll(cmd, &all, "resume all paused queues")
	return cmd
}

func pausedQueues(node *api.Status) (names []string) {
	for i := range node.Queues {
		if node.Queues[i].Paused {
			names = append(names, node.Queues[i].Queue)
		}
	}
	return names
}

func resumeOne(name string) remote.Call[api.Resume, api.Paused] {
	return onQueue(api.ResumeQueue, name)
}

func queueOrGroup(name string, group console.OnceFlag) string {
	if group == "" {
		return terminal.Line(name)
	}
	return terminal.Line(fmt.Sprintf("group %s of %s", group, name))
}
