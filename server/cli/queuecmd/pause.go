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
		Short: "Stop delivering the jobs of a queue, or of one name or group",
		Long: `pause stops the delivery of a queue's jobs, on all nodes, until you resume it, or for the
time of --for. Running jobs continue, pushes are accepted, and delayed jobs become ready.
The pause survives restarts, and replaces an earlier one.

With --name it pauses only the jobs with that name, and the other jobs go on. Paused jobs
count as delayed, spend no attempt, and keep their order. As for clear, the name must be
exact: give a class with its namespace, and in quotes. pause warns if it finds no such job.
--all pauses the name in the queues that exist now. A queue can have 64 paused names.

With --group and --for it holds only that group back, and the other jobs go on.`,
		Example: `  pogod queue pause mail
  pogod queue pause mail --for 10m
  pogod queue pause mail --name 'App\Jobs\SendInvoice'
  pogod queue pause --all --name 'App\Jobs\SendInvoice' --for 1h
  pogod queue pause mail --group acme --for 1h`,
	}

	var group, name console.OnceFlag
	var all bool
	cmd.Flags().Var(&group, "group", "with --for: hold only this `group` back")
	cmd.Flags().Var(&name, "name", "pause only the jobs with this `name`")
	lasts := cmd.Flags().Duration("for", 0, "the `time` until the pause ends by itself, such as 10m or 2d")

	ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		done := "paused"
		switch {
		case group != "" && name != "":
			return errGroupAndName
		case all && name == "":
			return console.Usage("--all needs --name: whole queues are paused one by one")
		case *lasts > 0:
			done += " for " + lasts.String()
		case cmd.Flags().Changed("for"):
			return console.Usage("--for must be above 0")
		case group != "":
			return console.Usage("--group needs --for: a group is held back for a time")
		}

		pause := api.Pause{Group: api.GroupName(group), Name: api.JobName(name), For: api.Span(lasts.Seconds())}
		switch {
		case all:
			return pauseNameEverywhere(ctx, q, pause, " are "+done)
		case name != "":
			return pauseName(ctx, q, args[0], pause, " are "+done)
		}
		c := onQueue(api.PauseQueue, args[0]).Sending(pause)
		return ask.Change(ctx, q, c, queueOrGroup(args[0], group)+" is "+done)
	})
	ask.AllowAll(cmd, &all, queueArg, "with --name: pause it in all queues; give no QUEUE")
	return cmd
}

var errGroupAndName = console.Usage("give --group or --name, but not both")

func resumeCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume QUEUE",
		Short: "Deliver the jobs of a paused queue, name or group again",
		Long: `resume ends a pause, and a hold that a job has put on the queue. A queue that has neither
stays as it is. The hold of a group ends only with --group.

The pause of a name ends only with --name, and with --all in every queue. resume lists the
names that stay paused.`,
		Example: `  pogod queue resume mail
  pogod queue resume mail --name 'App\Jobs\SendInvoice'
  pogod queue resume mail --group acme
  pogod queue resume --all`,
	}

	var group, name console.OnceFlag
	var all bool
	cmd.Flags().Var(&group, "group", "end only the hold of this `group`")
	cmd.Flags().Var(&name, "name", "end only the pause of the jobs with this `name`")
	ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) (err error) {
		var in string
		if !all {
			in = args[0]
		}

		switch {
		case group != "" && name != "":
			return errGroupAndName
		case all && group != "":
			return console.Usage("--group needs a queue, and not --all")
		case all && name != "":
			err = resumeNameEverywhere(ctx, q, string(name))
		case all:
			err = ask.ResumeAll(ctx, q, "queue", pausedQueues, resumeOne)
		case name != "":
			err = resumeName(ctx, q, in, string(name))
		default:
			c := resumeOne(in).Sending(api.Resume{Group: api.GroupName(group)})
			err = ask.Change(ctx, q, c, queueOrGroup(in, group)+" is resumed")
		}

		if err == nil {
			noteStillPaused(ctx, q, in)
		}
		return err
	})
	ask.AllowAll(cmd, &all, queueArg, "resume all paused queues, or with --name that name in all queues")
	return cmd
}

func pausedQueues(node *api.Status) []string {
	return queuesWhere(node, func(d *api.Queue) bool { return d.Paused })
}

func queuesWhere(node *api.Status, is func(*api.Queue) bool) (names []string) {
	for i := range node.Queues {
		if is(&node.Queues[i]) {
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
