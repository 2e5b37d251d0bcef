package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
)

func (p *program) queuePurge() *cobra.Command {
	var yes, dry bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "purge QUEUE",
		Short: "Delete failed jobs of a queue",
		Long: `purge permanently deletes all failed jobs of a queue, and prints how many. It keeps all
other jobs. --name, --tag, --group, --text, --error and --before filter the jobs. On a
terminal it asks for confirmation, unless you give --yes.`,
		Example: `  pogod queue purge mail
  pogod queue purge mail --error 'order was deleted' --before 24h
  pogod queue purge mail --yes`,
	}

	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "only count the jobs, and delete none")

	return p.choosing(cmd, &which, func(ctx context.Context, q *question, args []string) error {
		query := which.query().Encode()

		which.state = "failed" // not in the query, because the path implies it
		if dry {
			return q.dryRunOn(ctx, args[0], which, "deleted")
		}

		if !yes && q.screen(q.Stderr) {
			n, err := q.countChosen(ctx, args[0], which)
			if err != nil {
				return err
			}
			what := fmt.Sprintf("delete the failed jobs of queue %s, %d now?", clean(args[0]), n)
			if err := q.confirm(ctx, what, "nothing was deleted"); err != nil {
				return err
			}
		}

		c := onQueue(deleting, args[0], "failed").with(query)
		c.progress = q.countdown(ctx, args[0], "failed jobs left", which.among)
		return q.removed(ctx, c, "failed job", "deleted")
	})
}
