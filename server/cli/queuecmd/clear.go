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

func clearCommand(con *console.Console) *cobra.Command {
	var yes, dry bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "clear QUEUE",
		Short: "Delete all or some of the waiting jobs of a queue",
		Long: `clear permanently deletes the ready and delayed jobs of a queue, and prints how many. It
keeps running jobs and failed jobs (purge deletes failed jobs). Jobs that are pushed
meanwhile may or may not be deleted. On a terminal it asks for confirmation, unless you
give --yes.

Jobs that sleep or wait for a signal are delayed, so clear deletes them too, and their
remaining steps never run. So it is with jobs that wait for children, which are cancelled.
--state ready keeps them all. It also keeps the jobs of a paused name, which are delayed.

The flags filter the jobs. --state selects the jobs of one state instead. Reserved jobs
are asked to stop, as with delete.`,
		Example: `  pogod queue clear mail --dry-run
  pogod queue clear mail
  pogod queue clear mail --tag newsletter:42 --state delayed
  pogod queue clear mail --yes --json`,
	}

	which.stateFlag(cmd)
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "only count the jobs, and delete none")

	return choosing(con, cmd, &which, func(ctx context.Context, q *ask.Question, args []string) error {
		switch {
		case which.needsSearch() && which.state == "reserved":
			return changeMany(ctx, q, args, which, stoppingJobs, consent{yes, dry})
		case which.needsSearch():
			return changeMany(ctx, q, args, which, deletingJobs, consent{yes, dry})
		}

		asks := !yes && q.IsTerminal(q.Stderr)
		if dry || asks {
			noteHalfDone(ctx, q, args[0], which)
		}

		switch {
		case dry && len(which.query()) == 0:
			return wouldClear(ctx, q, args[0])
		case dry:
			return dryRunOn(ctx, q, args[0], which, "deleted")
		}

		if asks {
			began := q.Now()
			if err := confirmClear(ctx, q, args[0], which); err != nil {
				return err
			}
			which.before = which.before.After(q.Now().Sub(began))
		}

		c := onQueue(api.DeleteJobs, args[0]).With(which.query().Encode())
		c.Progress = countdown(ctx, q, args[0], "jobs left", which.among)
		if which.state == "reserved" {
			return showRemoved(ctx, q, c, "job", "asked to stop")
		}
		return showRemoved(ctx, q, c, which.kind(), "deleted")
	})
}

// wouldClear says what clear would do without a filter.
func wouldClear(ctx context.Context, q *ask.Question, name string) error {
	d, err := fetchQueue(ctx, q, name)
	if err != nil {
		return err
	}
	n := d.Pending + d.Delayed
	return dryRun(q, name, n,
		fmt.Sprintf("%s: %d ready, %d delayed", jobs(n, "job", "would be deleted"), d.Pending, d.Delayed))
}

// confirmClear asks the user whether to delete the chosen jobs. It returns an error unless the answer is yes.
func confirmClear(ctx context.Context, q *ask.Question, name string, which jobFilter) error {
	d, err := fetchQueue(ctx, q, name)
	if err != nil {
		return err
	}
	what := fmt.Sprintf("the jobs that wait in queue %s, %d ready and %d delayed now",
		terminal.Line(name), d.Pending, d.Delayed)

	if which != (jobFilter{}) {
		n, err := countChosen(ctx, q, name, which)
		if err != nil {
			return err
		}
		what = fmt.Sprintf("%d of %s", n, jobs(which.among(d), which.kind(), "in queue "+terminal.Line(name)))
		what += described(which.query())
	}
	return q.Confirm(ctx, "delete "+what+"?", "nothing was deleted")
}
