package cli

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/admin"
)

func (p *program) queueRun() *cobra.Command {
	var all, dry bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "run QUEUE ID",
		Short: "Make delayed jobs ready now",
		Long: `run ends the delay of a job, or its wait for the next attempt. The job keeps its id, and
goes behind the ready jobs of its priority.

--all does that for all jobs that are delayed now, and prints how many. The flags filter
the jobs.`,
		Example: `  pogod queue run mail 1763849472123-57
  pogod queue run mail --all --error 'timed out'`,
	}

	p.asking(cmd, []string{queueArg, delayedJobArg}, func(ctx context.Context, q *question, args []string) error {
		which.state = "delayed"
		switch {
		case all && dry:
			return q.dryRunOn(ctx, args[0], which, "made ready")
		case all:
			return q.runAll(ctx, args[0], which)
		}
		return q.change(ctx, onQueue(posting, args[0], "jobs", args[1], "run"), clean(args[1])+" is ready")
	})

	cmd.Flags().BoolVar(&all, "all", false, "run all delayed jobs of the queue; give no ID")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: only count the jobs, and change none")
	which.contentFlags(cmd)
	which.timeFlags(cmd)
	needAll(cmd, "name", "name-contains", "tag", "group", "text", "error", "since", "before")

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch {
		case all:
			return takes("run QUEUE --all", queueArg)(cmd, args)
		case which != (jobFilter{}) || dry:
			return usage("filters and --dry-run need --all: add it, and give no ID")
		}
		return takes(cmd.Use, queueArg, delayedJobArg)(cmd, args)
	}
	return cmd
}

const delayedJobArg = "the id of a delayed job"

// runAll makes the chosen jobs of a queue ready, in as many requests as the node needs.
func (q *question) runAll(ctx context.Context, name string, which jobFilter) error {
	filter := map[string]string{"queue": name}
	for key, values := range which.query() {
		filter[key] = values[0]
	}

	progress := q.newLine()
	defer progress.end()
	done := admin.Removed{Queue: name}
	for {
		c := posting(admin.JobsPath+"/run").expecting("until", anyValue)
		c.body, _ = json.Marshal(filter) // strings: it cannot fail
		some, err := fetch[admin.ChangedJobs](ctx, q.node, c)
		if err != nil && done.Count > 0 {
			return fmt.Errorf("%s before this: %w", jobs(done.Count, which.kind(), "made ready"), err)
		}
		if err != nil {
			return err
		}

		if done.Count += some.Count; some.NextCursor == nil {
			progress.end()
			return q.report(done, "%s\n", jobs(done.Count, which.kind(), "made ready"))
		}
		some.Pin(filter)
		filter["cursor"] = *some.NextCursor
		progress.write("%s: %d made ready", clean(name), done.Count)
	}
}
