package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queuePause() *cobra.Command {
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

	var group onceFlag
	cmd.Flags().Var(&group, "group", "with --for: hold only this `group` back")
	lasts := cmd.Flags().Duration("for", 0, "the `time` until the pause ends by itself, such as 10m or 2d")

	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		done := "paused"
		switch {
		case *lasts > 0:
			done += " for " + lasts.String()
		case cmd.Flags().Changed("for"):
			return usage("--for must be above 0")
		case group != "":
			return usage("--group needs --for: a group is held back for a time")
		}

		c := onQueue(api.PauseQueue, args[0])
		if *lasts > 0 { // an older node takes no body
			c = c.Sending(api.Pause{Group: api.GroupName(group), For: api.Span(lasts.Seconds())})
		}
		return change(ctx, q, c, queueOrGroup(args[0], group)+" is "+done)
	})
}

func (p *program) queueResume() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume QUEUE",
		Short: "Deliver the jobs of a paused queue or group again",
		Long: `resume ends a pause, and a hold that a job has put on the queue. A queue that has neither
stays as it is. The hold of a group ends only with --group.`,
		Example: `  pogod queue resume mail
  pogod queue resume mail --group acme`,
	}

	var group onceFlag
	cmd.Flags().Var(&group, "group", "end only the hold of this `group`")
	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		c := onQueue(api.ResumeQueue, args[0])
		if group != "" { // an older node takes no body
			c = c.Sending(api.Resume{Group: api.GroupName(group)})
		}
		return change(ctx, q, c, queueOrGroup(args[0], group)+" is resumed")
	})
}

func queueOrGroup(name string, group onceFlag) string {
	if group == "" {
		return clean(name)
	}
	return clean(fmt.Sprintf("group %s of %s", group, name))
}
