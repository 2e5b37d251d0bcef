package queuecmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
)

func purgeCommand(con *console.Console) *cobra.Command {
	var yes, dry bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "purge QUEUE",
		Short: "Delete failed jobs of a queue",
		Long: `purge permanently deletes all failed jobs of a queue, and prints how many. It keeps all
other jobs. The flags filter the jobs. On a terminal it asks for confirmation, unless you
give --yes.

--reason takes a group of "queue reasons", and shows what it contains. --all-queues takes
the failed jobs of all queues. Without a terminal, that needs --yes.

` + wideHelp,
		Example: `  pogod queue purge mail
  pogod queue purge mail --error 'order was deleted' --before 24h
  pogod queue purge --all-queues --reason 2hcd0xq7tfn5s --dry-run
  pogod queue purge mail --yes`,
	}

	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "only count the jobs, and delete none")
	which.searchFlags(cmd)

	choosing(con, cmd, &which, func(ctx context.Context, q *ask.Question, args []string) error {
		which.state = "failed"
		switch {
		case which.needsSearch():
			return changeMany(ctx, q, args, which, deletingJobs, consent{yes, dry})
		case dry:
			return dryRunOn(ctx, q, args[0], which, "deleted")
		}

		sent := which
		sent.state = "" // the path implies it
		if !yes && q.IsTerminal(q.Stderr) {
			began := q.Now()
			if err := confirmPurge(ctx, q, args[0], which); err != nil {
				return err
			}
			sent.before = which.before.After(q.Now().Sub(began))
		}

		c := onQueue(api.PurgeFailed, args[0]).With(sent.query().Encode())
		c.Progress = countdown(ctx, q, args[0], "failed jobs left", which.among)
		return showRemoved(ctx, q, c, "failed job", "deleted")
	})
	return which.orAllQueues(cmd)
}

// confirmPurge asks the user whether to delete the chosen jobs. It returns an error unless the answer is yes.
func confirmPurge(ctx context.Context, q *ask.Question, name string, which jobFilter) error {
	n, err := countChosen(ctx, q, name, which)
	if err != nil {
		return err
	}
	what := fmt.Sprintf("delete the failed jobs of queue %s%s, %d now?", terminal.Line(name), described(which.query()),
		n)
	return q.Confirm(ctx, what, "nothing was deleted")
}
